package health.countersign.lab.cluster;

import static health.countersign.processes.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import health.countersign.server.PrometheusScraperFixture;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks the alerting rules and the Grafana dashboard against a Prometheus that scrapes every kind of program. */
record MonitoringQueryCheck(PrometheusScraperFixture prometheus) {
    private static final Path CHART = Path.of("../../helm/countersign");

    /** Matches a metric name with its label matchers. Only the names of metrics and labels have such separators. */
    private static final Pattern SELECTOR =
            Pattern.compile("(?<![\\w:$\"])(?:up\\b|ALERTS|[a-z]+[_:][\\w:]+\\b(?!\\s*\\())(?:\\{[^}]*})?");

    private static final Pattern GROUPING = Pattern.compile("\\b(?:by|without|on|ignoring) \\(([^)]*)\\)");
    private static final Pattern ALTERNATIVES = Pattern.compile("=~\"([^\"]*\\|[^\"]*)\"");
    private static final Pattern TEMPLATE_LABEL = Pattern.compile("(?:\\$labels\\.|\\{\\{)(\\w+)");
    private static final Pattern LABEL_VALUES = Pattern.compile("label_values\\((.+), (\\w+)\\)");

    /** The series that need the chart, Kubernetes or a key service. AlertRulesTest covers the rules that use them. */
    private static final Pattern EXTERNAL =
            Pattern.compile("kube_.*|countersign_vault_token_.*|countersign:(expected_replicas|scheduled_backup)");

    void checkAll() throws IOException {
        JsonNode rules = new YAMLMapper().readTree(CHART.resolve("alerts.yaml").toFile());
        checkRules(rules);
        for (String use : List.of("http", "mllp-hl7v2", "kafka")) {
            checkResult("countersign_certificate_expiration_seconds{use=\"%s\"} > time()".formatted(use), List.of());
        }
        checkHealthChecksHaveAlerts(rules);
        checkDashboard(new JsonMapper().readTree(CHART.resolve("dashboard.json").toFile()));
    }

    /** Asserts that the programs export every series and label that a rule uses, and that every rule can run. */
    private void checkRules(JsonNode file) {
        for (JsonNode rule : file.findParents("expr")) {
            checkSeries(
                    rule.path("expr").asText(), rule.at("/annotations/summary").asText());
        }
        eventually(() -> assertThat(prometheus.ruleHealth()).containsOnly("ok"));
    }

    /** Asserts that every health check of the programs has an alert. */
    private void checkHealthChecksHaveAlerts(JsonNode file) {
        List<String> watched = file.findParents("alert").stream()
                .flatMap(rule -> selectors(rule.path("expr").asText()).stream())
                .filter(selector -> selector.startsWith("countersign_available"))
                .toList();

        String unwatched = "countersign_available unless (%s)".formatted(String.join(" or ", watched));

        assertThat(prometheus.series(unwatched)).isEmpty();
    }

    /** Asserts that every query and every variable of the dashboard returns data with the labels that it displays. */
    private void checkDashboard(JsonNode dashboard) {
        List<JsonNode> targets = dashboard.findParents("expr");
        assertThat(targets).hasSizeGreaterThan(20);
        for (JsonNode target : targets) {
            String query = selectAll(target.path("expr").asText());
            checkSeries(query, "");
            checkResult(
                    query, groups(TEMPLATE_LABEL, target.path("legendFormat").asText()));
        }
        for (JsonNode variable : dashboard.at("/templating/list")) {
            if (variable.path("type").asText().equals("query")) {
                Matcher call =
                        LABEL_VALUES.matcher(selectAll(variable.path("query").asText()));
                assertThat(call.matches()).as(variable.toString()).isTrue();
                checkResult(call.group(1), List.of(call.group(2)));
            }
        }
    }

    /** Replaces Grafana's variables with the values that they have when nothing is filtered. */
    private static String selectAll(String query) {
        return query.replace("$__rate_interval", "5m").replaceAll("\\$(job|organization|program)\\b", ".*");
    }

    private void checkResult(String query, List<String> labels) {
        eventually(() -> assertThat(prometheus.series(query))
                .as(query)
                .isNotEmpty()
                .allSatisfy(series -> assertThat(series.keySet()).containsAll(labels)));
    }

    private void checkSeries(String query, String summary) {
        List<String> selectors = selectors(query);
        assertThat(selectors).as(query).isNotEmpty();
        Set<String> exported = new HashSet<>();
        for (String selector : selectors) {
            if (!EXTERNAL.matcher(selector).matches()) {
                alternatives(selector).forEach(alternative -> checkResult(alternative, List.of()));
                prometheus.series(selector).stream().map(Map::keySet).forEach(exported::addAll);
            }
        }
        List<String> used = new ArrayList<>(groups(TEMPLATE_LABEL, summary));
        groups(GROUPING, query).forEach(list -> used.addAll(List.of(list.split(", ", -1))));
        if (!exported.isEmpty()) {
            assertThat(exported).as(query).containsAll(used);
        }
    }

    private static List<String> selectors(String query) {
        String withoutGroupings = GROUPING.matcher(query).replaceAll("");
        return SELECTOR.matcher(withoutGroupings)
                .results()
                .map(MatchResult::group)
                .toList();
    }

    /** Splits a selector such as {@code m{a=~"x|y"}} into one selector for each alternative. */
    private static List<String> alternatives(String selector) {
        return groups(ALTERNATIVES, selector).stream()
                .findFirst()
                .map(all -> Stream.of(all.split("\\|", -1))
                        .map(one -> selector.replace(all, one))
                        .toList())
                .orElse(List.of(selector));
    }

    private static List<String> groups(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(found -> found.group(1)).toList();
    }
}

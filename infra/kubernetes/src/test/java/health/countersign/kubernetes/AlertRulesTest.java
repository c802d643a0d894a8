package health.countersign.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.processes.CommandRunner;
import health.countersign.processes.ExecutableLocator;
import health.countersign.processes.TestPrerequisiteCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("campaign")
class AlertRulesTest {
    private static final Path RULES = HelmChartRenderer.DIRECTORY.resolve("alerts.yaml");
    private static final Path TESTS = Path.of("src/test/resources");
    private static final Pattern ROW = Pattern.compile("(?m)^\\| `(Countersign\\w+)` \\| .+ \\| .+ \\|$");

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"alerts-test.yaml", "alerts-days-test.yaml"})
    void eachAlertFiresWhenItShouldAndNotBefore(String file) throws Exception {
        assertPromtoolPasses(file, RULES);
    }

    @Test
    void everyAlertIsTested() throws Exception {
        String tests = Files.readString(TESTS.resolve("alerts-test.yaml"))
                + Files.readString(TESTS.resolve("alerts-days-test.yaml"));

        assertThat(tests).contains(HelmChartRenderer.tree(RULES).findValuesAsText("alert"));
    }

    @Test
    void everyAlertIsDocumented() throws Exception {
        String page = Files.readString(HelmChartRenderer.DIRECTORY.resolve("../../docs/monitoring/guide.md"));
        List<String> documented = ROW.matcher(page)
                .results()
                .map(MatchResult::group)
                .map(row -> row.split("`", 3)[1])
                .toList();

        assertThat(documented)
                .containsExactlyInAnyOrderElementsOf(
                        HelmChartRenderer.tree(RULES).findValuesAsText("alert"));
    }

    @Test
    void chartInstallsRulesWhenMonitoringIsEnabled() throws Exception {
        ObjectNode values = HelmChartRenderer.tree(HelmChartRenderer.values("hospital"));
        assertThat(HelmChartRenderer.render(HelmChartRenderer.values("hospital")))
                .extracting(KubernetesObject::kind)
                .doesNotContain("PrometheusRule", "PodMonitor");

        values.putObject("monitoring").put("enabled", true).putObject("labels").put("release", "prometheus");
        List<KubernetesObject> objects = HelmChartRenderer.render(values, directory.resolve("values.yaml"));

        JsonNode rules =
                HelmChartRenderer.find(objects, "PrometheusRule", "demo").tree();
        assertThat(rules.path("spec")).isEqualTo(HelmChartRenderer.tree(RULES));
        assertThat(rules.at("/metadata/labels/release").asText()).isEqualTo("prometheus");
        JsonNode pods = only(objects, "PodMonitor");
        assertThat(pods.at("/spec/podMetricsEndpoints/0/port").asText()).isEqualTo("management");
    }

    @Test
    void chartNoticesPodThatNeverGetsAnAddressButNotScaleDown() throws Exception {
        List<KubernetesObject> objects = render("hospital", "monitoring: {enabled: true}");
        Path inventory = Files.writeString(
                directory.resolve("inventory.yaml"), inventory(objects).toString());

        assertPromtoolPasses("alerts-chart-test.yaml", inventory, RULES);
    }

    @Test
    void inventoryListsEveryScrapedWorkloadWithTheLabelsOfItsTargets() throws Exception {
        List<KubernetesObject> objects = render("everything", "monitoring: {enabled: true}");
        JsonNode relabelings = only(objects, "PodMonitor").at("/spec/podMetricsEndpoints/0/relabelings");
        List<KubernetesObject> scraped = HelmChartRenderer.ofKind(objects, "Deployment", "StatefulSet")
                .filter(workload -> workload.spec().findValuesAsText("name").contains("management"))
                .toList();

        List<JsonNode> rules = recordingRules(objects, "countersign:expected_replicas");

        assertThat(rules).isNotEmpty().hasSameSizeAs(scraped);
        for (KubernetesObject workload : scraped) {
            assertThat(rules).anySatisfy(rule -> {
                assertThat(rule.path("labels")).isEqualTo(targetLabels(workload, relabelings));
                assertThat(rule.path("expr").asText())
                        .contains("%s=\"%s\"".formatted(workload.kind().toLowerCase(Locale.ROOT), workload.name()))
                        .endsWith("vector(%s)".formatted(workload.spec().path("replicas")));
            });
        }
    }

    @Test
    void inventoryListsEveryScheduledBackup() throws Exception {
        List<KubernetesObject> objects = render("everything", "monitoring: {enabled: true}");

        assertThat(recordingRules(objects, "countersign:scheduled_backup"))
                .map(rule -> rule.at("/labels/cronjob").asText())
                .containsExactlyInAnyOrderElementsOf(HelmChartRenderer.ofKind(objects, "CronJob")
                        .map(KubernetesObject::name)
                        .toList());
    }

    @Test
    void chartInstallsDashboardOnlyOnRequest() throws Exception {
        assertThat(HelmChartRenderer.render(HelmChartRenderer.values("hospital")))
                .extracting(KubernetesObject::name)
                .doesNotContain("demo-grafana-dashboard");

        List<KubernetesObject> objects = render("hospital", "monitoring: {dashboard: {enabled: true}}");

        JsonNode map = HelmChartRenderer.find(objects, "ConfigMap", "demo-grafana-dashboard")
                .tree();
        assertThat(map.at("/metadata/labels/grafana_dashboard").textValue()).isEqualTo("1");
        assertThat(map.at("/data/countersign.json").asText())
                .isEqualTo(Files.readString(HelmChartRenderer.DIRECTORY.resolve("dashboard.json")));
    }

    private List<KubernetesObject> render(String values, String changes) throws IOException {
        return HelmChartRenderer.render(HelmChartRenderer.values(values, changes), directory.resolve("values.yaml"));
    }

    private static JsonNode inventory(List<KubernetesObject> objects) {
        return HelmChartRenderer.find(objects, "PrometheusRule", "demo-inventory")
                .spec();
    }

    private static List<JsonNode> recordingRules(List<KubernetesObject> objects, String series) {
        return inventory(objects).findParents("record").stream()
                .filter(rule -> rule.path("record").asText().equals(series))
                .toList();
    }

    /** Applies the PodMonitor's relabelings to a workload's pods, as Prometheus does. */
    private static JsonNode targetLabels(KubernetesObject workload, JsonNode relabelings) {
        Map<String, JsonNode> discovered = new HashMap<>();
        workload.spec()
                .at("/template/metadata/labels")
                .properties()
                .forEach(label -> discovered.put(
                        "__meta_kubernetes_pod_label_" + label.getKey().replaceAll("\\W", "_"), label.getValue()));
        ObjectNode labels = JsonNodeFactory.instance.objectNode().put("namespace", "records");
        for (JsonNode step : relabelings) {
            labels.set(
                    step.path("targetLabel").asText(),
                    discovered.getOrDefault(step.at("/sourceLabels/0").asText(), step.path("replacement")));
        }
        return labels;
    }

    private void assertPromtoolPasses(String tests, Path... rules) throws IOException {
        Path promtool = TestPrerequisiteCheck.require(
                () -> ExecutableLocator.require("promtool", "apt-get install prometheus"));
        String header =
                Stream.of(rules).map(Path::toString).collect(Collectors.joining("', '", "rule_files: ['", "']\n"));
        Path file = Files.writeString(directory.resolve(tests), header + Files.readString(TESTS.resolve(tests)));

        assertThat(CommandRunner.run(directory, promtool.toString(), "test", "rules", file.toString()))
                .contains("SUCCESS");
    }

    private static JsonNode only(List<KubernetesObject> objects, String kind) {
        return HelmChartRenderer.ofKind(objects, kind).findFirst().orElseThrow().tree();
    }
}

package health.countersign.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.processes.CommandRunner;
import health.countersign.processes.ExecutableLocator;
import health.countersign.processes.TestPrerequisiteCheck;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AlertRulesTest {
    private static final Path RULES = HelmChartRenderer.DIRECTORY.resolve("alerts.yaml");
    private static final Pattern ROW = Pattern.compile("(?m)^\\| `(Countersign\\w+)` \\| .+ \\| .+ \\|$");

    @TempDir
    private Path directory;

    @Test
    void eachAlertFiresWhenItShouldAndNotBefore() throws Exception {
        Path promtool = TestPrerequisiteCheck.require(
                () -> ExecutableLocator.require("promtool", "apt-get install prometheus"));
        Path test = directory.resolve("test.yaml");
        Files.writeString(
                test,
                "rule_files: ['" + RULES + "']\n" + Files.readString(Path.of("src/test/resources/alerts-test.yaml")));

        assertThat(CommandRunner.run(directory, promtool.toString(), "test", "rules", test.toString()))
                .contains("SUCCESS");
    }

    @Test
    void everyAlertIsDocumented() throws Exception {
        String page = Files.readString(HelmChartRenderer.DIRECTORY.resolve("../../docs/how-to/operations.md"));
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

        JsonNode rules = only(objects, "PrometheusRule");
        assertThat(rules.path("spec")).isEqualTo(HelmChartRenderer.tree(RULES));
        assertThat(rules.at("/metadata/labels/release").asText()).isEqualTo("prometheus");
        JsonNode pods = only(objects, "PodMonitor");
        assertThat(pods.at("/spec/podMetricsEndpoints/0/port").asText()).isEqualTo("management");
    }

    private static JsonNode only(List<KubernetesObject> objects, String kind) {
        return HelmChartRenderer.ofKind(objects, kind).findFirst().orElseThrow().tree();
    }
}

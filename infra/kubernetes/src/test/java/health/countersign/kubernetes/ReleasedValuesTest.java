package health.countersign.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.kubernetes.HelmChartRenderer.Command;
import health.countersign.platform.ReleasedApiBaseline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("campaign")
class ReleasedValuesTest {
    private final Set<String> values = new TreeSet<>();
    private final JsonNode schema;

    ReleasedValuesTest() throws IOException {
        schema = new ObjectMapper()
                .readTree(HelmChartRenderer.DIRECTORY
                        .resolve("values.schema.json")
                        .toFile());
    }

    @Test
    void everyValueOfReleasedChartsCanStillBeSet() throws Exception {
        add("", schema);
        add(".organizations.*", schema.at("/definitions/organization"));

        ReleasedApiBaseline.check("chart-values.txt", values);
    }

    /** With {@code helm upgrade --reuse-values}, the templates do not see the defaults of new values. */
    @ParameterizedTest
    @ValueSource(strings = {"trial", "gateway"})
    void rendersTheSameWithoutTheDefaultsOfNewValues(String example, @TempDir Path scratch) throws Exception {
        Set<String> released = new TreeSet<>();
        for (ReleasedApiBaseline version : ReleasedApiBaseline.versions()) {
            released.addAll(version.items("chart-values.txt"));
        }
        ObjectNode defaults = HelmChartRenderer.tree(HelmChartRenderer.DIRECTORY.resolve("values.yaml"));
        retain(released, "", defaults);
        ObjectNode given = HelmChartRenderer.tree(HelmChartRenderer.values(example));
        retain(released, "", given);
        Path file = Files.writeString(scratch.resolve("values.yaml"), given.toString());

        assertThat(HelmChartRenderer.renderWithDefaults(defaults, file, scratch))
                .isEqualTo(HelmChartRenderer.render(file));
    }

    static List<Path> releasedExamples() throws IOException {
        return ReleasedApiBaseline.versions().stream()
                .map(version -> version.file("chart/ci"))
                .filter(Files::isDirectory)
                .flatMap(directory -> HelmChartRenderer.files(directory).stream())
                .toList();
    }

    /** Compares an upgrade that uses the current defaults with one that uses {@code --reuse-values}. */
    @ParameterizedTest
    @MethodSource("releasedExamples")
    void releasedValuesFileUpgradesWithTheBehaviorOfItsDefaults(Path example, @TempDir Path scratch) throws Exception {
        ObjectNode defaults = HelmChartRenderer.tree(example.getParent().resolveSibling("values.yaml"));
        // The ledger node's tag is the only default whose effect is meant to change.
        defaults.withObject("/ledgerNode/image").put("tag", "");

        assertThat(HelmChartRenderer.render(Command.UPGRADE, HelmChartRenderer.tree(example), scratch))
                .filteredOn(ReleasedValuesTest::affectsBehavior)
                .isNotEmpty()
                .isEqualTo(HelmChartRenderer.renderWithDefaults(defaults, example, scratch).stream()
                        .filter(ReleasedValuesTest::affectsBehavior)
                        .toList());
    }

    @Test
    void reusedValuesKeepTheLedgerImage(@TempDir Path scratch) throws Exception {
        Path chart = new ReleasedApiBaseline("0.4.0").file("chart");

        List<KubernetesObject> release = HelmChartRenderer.renderWithDefaults(
                HelmChartRenderer.tree(chart.resolve("values.yaml")), chart.resolve("ci/ledger-values.yaml"), scratch);

        assertThat(release)
                .flatMap(object -> object.tree().findValuesAsText("image"))
                .filteredOn(image -> image.contains("bigchaindb"))
                .containsExactly("countersign/bigchaindb:2.2.2");
    }

    private static boolean affectsBehavior(KubernetesObject object) {
        return !object.name().equals("demo-unsafe-values");
    }

    /** Removes every value that is not among the released values. */
    private static void retain(Set<String> released, String prefix, JsonNode tree) {
        if (released.stream().anyMatch(path -> path.startsWith(prefix + "*") || prefix.equals(path + "."))) {
            return;
        }
        tree.properties()
                .removeIf(value ->
                        released.stream().noneMatch(path -> (path + ".").startsWith(prefix + value.getKey() + ".")));
        tree.properties().forEach(value -> retain(released, prefix + value.getKey() + ".", value.getValue()));
    }

    /**
     * Collects the paths of the Helm values that the JSON schema allows under the given path. A list counts as one
     * value.
     */
    private void add(String path, JsonNode node) {
        JsonNode resolved =
                node.has("$ref") ? schema.at(node.path("$ref").asText().substring(1)) : node;
        if (resolved.has("properties")) {
            resolved.path("properties")
                    .properties()
                    .forEach(value -> add(path + "." + value.getKey(), value.getValue()));
        } else if (resolved.path("additionalProperties").isObject()) {
            add(path + ".*", resolved.path("additionalProperties"));
        } else {
            values.add(path.substring(1));
        }
    }
}

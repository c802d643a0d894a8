package health.countersign.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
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

    static List<Path> releasedExamples() throws IOException {
        return HelmChartRenderer.files(ReleasedApiBaseline.file("chart/ci"));
    }

    /** Compares an upgrade that uses the current defaults with one that uses {@code --reuse-values}. */
    @ParameterizedTest
    @MethodSource("releasedExamples")
    void releasedValuesFileUpgradesWithTheBehaviorOfItsDefaults(Path example, @TempDir Path scratch) throws Exception {
        ObjectNode defaults = HelmChartRenderer.tree(example.getParent().resolveSibling("values.yaml"));
        ObjectNode given = afterUpgradeSteps(HelmChartRenderer.tree(example));
        Path file = Files.writeString(scratch.resolve("given.yaml"), given.toString());

        assertThat(HelmChartRenderer.render(Command.UPGRADE, given, scratch))
                .isNotEmpty()
                .isEqualTo(HelmChartRenderer.renderWithDefaults(defaults, file, scratch));
    }

    @Test
    void productionExampleUpgradesWithoutAnyStep() throws Exception {
        assertThat(HelmChartRenderer.render(ReleasedApiBaseline.file("chart/ci/hospital-values.yaml")))
                .isEqualTo(HelmChartRenderer.render(HelmChartRenderer.values("hospital")));
    }

    /** Applies the steps of the upgrade guide for connections without TLS, and for issuers without an organization. */
    private static ObjectNode afterUpgradeSteps(ObjectNode values) {
        values.withObject("/kafka").put("allowPlaintext", true);
        for (JsonNode postgres : values.path("organizations").findValues("postgres")) {
            String url = postgres.path("url").asText();
            ((ObjectNode) postgres).put("url", url.contains("sslmode") ? url : url + "?sslmode=disable");
        }
        for (JsonNode issuer : values.at("/auth/issuers")) {
            if (!issuer.has("organization") && !issuer.has("organizations")) {
                ArrayNode all = ((ObjectNode) issuer).putArray("organizations");
                values.path("organizations").forEach(organization -> all.add(organization.path("id")));
            }
        }
        return values;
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

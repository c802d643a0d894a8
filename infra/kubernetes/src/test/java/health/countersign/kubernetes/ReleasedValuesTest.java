package health.countersign.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import health.countersign.platform.ReleasedApiBaseline;
import java.io.IOException;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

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

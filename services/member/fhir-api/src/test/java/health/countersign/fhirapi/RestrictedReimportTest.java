package health.countersign.fhirapi;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that an import does not remove a label that someone has added to the imported resource. */
class RestrictedReimportTest {

    private static final String A = "hospital-a";
    private static final String B = "hospital-b";

    @Test
    void onlyAClientThatHasReadTheRestrictedVersionRemovesTheLabel(@TempDir Path directory) throws Exception {
        try (BundleTestDriver server = new BundleTestDriver(directory)) {
            server.send(A, List.of(put(BundleTestDriver.tree("""
{"resourceType":"Patient","id":"p1","name":[{"family":"Rivera"}],"birthDate":"1980-01-01"}
"""))));
            ObjectNode labeled = note("first");
            labeled.putObject("meta").putArray("security").addObject().put("code", "V");
            server.send(A, List.of(put(labeled)));

            assertThat(server.send(A, List.of(put(note("second"))))).containsExactly("written");
            assertThat(server.send(A, List.of(put(note("second")))))
                    .singleElement()
                    .asString()
                    .startsWith("200 unchanged");
            assertThat(server.stored(A, "/valueString", "/meta/security/0/code"))
                    .contains("Observation second V v2");
            assertThat(server.stored(B)).containsExactly("Patient v1");

            ObjectNode read = (ObjectNode) server.read(A, "Observation", "note");
            read.withObject("/meta").remove("security");
            assertThat(server.send(A, List.of(put(read)))).containsExactly("written");
            assertThat(server.stored(B, "/valueString")).contains("Observation second v1");
        }
    }

    private static ObjectNode note(String text) {
        return (ObjectNode) BundleTestDriver.tree("""
{"resourceType":"Observation","id":"note","status":"final","code":{"text":"note"},
 "subject":{"reference":"Patient/p1"},"valueString":"%s"}
""".formatted(text));
    }

    private static ObjectNode put(JsonNode resource) {
        return BundleTestDriver.request(
                "PUT",
                "",
                resource,
                resource.path("resourceType").asText() + "/"
                        + resource.path("id").asText());
    }
}

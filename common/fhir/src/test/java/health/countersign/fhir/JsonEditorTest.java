package health.countersign.fhir;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class JsonEditorTest {
    private static final String DOSE =
            "{ \"a/b\" : [ {\"x\": 1.00 , \"r\":\"ü\\n\"} ],\t\"n\":1.00065022141624642e+2, \"m\":{ } }";

    @Test
    void preservesAllBytesExceptTheReplacedValue() {
        assertThat(apply(new JsonEditor().replace("/a~1b/0/r", "say \"Zoë\"")))
                .isEqualTo(DOSE.replace("\"ü\\n\"", "\"say \\\"Zoë\\\"\""));
    }

    @Test
    void addsFieldsToEmptyAndNonEmptyObjects() {
        JsonEditor edits =
                new JsonEditor().add("", "id", "7").add("/m", "source", "s").addJson("", "z", "{}");

        assertThat(apply(edits))
                .isEqualTo(DOSE.replace("{ \"a/b\"", "{\"id\":\"7\",\"z\":{}, \"a/b\"")
                        .replace("{ } }", "{\"source\":\"s\" } }"));
    }

    @Test
    void replacesNonStringValueWithString() {
        assertThat(apply(new JsonEditor().replace("/n", "x"))).contains("\"n\":\"x\", \"m\"");
    }

    @Test
    void removesFieldTogetherWithItsComma() {
        assertThat(apply(new JsonEditor().remove("/a~1b"))).isEqualTo(DOSE.replaceFirst("\"a/b\".*?],", ""));
        assertThat(apply(new JsonEditor().remove("/n").remove("/m"))).endsWith("} ] }");
        assertThat(apply(
                        new JsonEditor().remove("/a~1b/0/x").remove("/a~1b/0/r").add("/a~1b/0", "y", "")))
                .startsWith("{ \"a/b\" : [ {\"y\":\"\"} ]");
    }

    @Test
    void objectsAreReplacedAsAWhole() {
        assertThat(apply(new JsonEditor().replace("/a~1b", "x"))).startsWith("{ \"a/b\" : \"x\",\t\"n\"");
    }

    private static String apply(JsonEditor edits) {
        return new String(edits.apply(DOSE.getBytes(UTF_8)), UTF_8);
    }
}

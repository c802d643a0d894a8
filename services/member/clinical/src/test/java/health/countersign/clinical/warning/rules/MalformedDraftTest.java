package health.countersign.clinical.warning.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Drafts need not be valid FHIR, and can be as large as a request. */
class MalformedDraftTest {

    private static final String ODD_VALUES = """
            [null, "", "|", "2026-02-30", "0000", "9999-12-31T23:59:60+99:00",
             -1, 1e308, 1e999, true, [], [[null]], {}]""";

    private final WarningFixture record = new WarningFixture(
            "allergy Penicillin && order Amoxicillin; on -3; until 2 && result TSH; value 2 mU/L; on -6");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "order Amoxicillin @rxnorm:723; dose 5 mg; every 8; from 1; until 5; number 1; replaces old",
                "order; ingredient Amoxicillin",
                "vaccine MMR",
                "test TSH; due 2; site left knee; stay 1",
                "result Pulse; value 160 /min; pressure 240 140"
            })
    void acceptsAnyValueInAnyElement(String notation) throws IOException {
        ObjectNode draft = ResourceNotation.parse(notation);
        for (JsonNode value : new ObjectMapper().readTree(ODD_VALUES)) {
            replaceEachElement(draft, draft, value);
        }
    }

    @Test
    @Timeout(20)
    void checksDraftWithManyCodings() {
        ObjectNode draft = ResourceNotation.parse("order Amoxicillin");
        ArrayNode codings = draft.withArray("/medicationCodeableConcept/coding");
        for (int i = 0; i < 8_000; i++) {
            codings.addObject().put("system", "urn:local").put("code", "c" + i).put("display", "Name " + i);
        }

        assertThat(WarningFixture.describe(record.check(draft))).contains("allergy/same-class");
    }

    @ParameterizedTest
    @ValueSource(strings = {"(", "1", "x", "no ", "5 mg/"})
    @Timeout(20)
    void checksDraftWithLongName(String repeated) {
        assertThat(WarningFixture.describe(record.check("order Amoxicillin " + repeated.repeat(20_000))))
                .contains("allergy/same-class");
    }

    private void replaceEachElement(ObjectNode draft, JsonNode node, JsonNode value) {
        List<JsonNode> children = new ArrayList<>();
        node.forEach(children::add);
        if (node instanceof ObjectNode object) {
            for (Map.Entry<String, JsonNode> element : object.deepCopy().properties()) {
                JsonNode original = object.replace(element.getKey(), value);
                assertThatCode(() -> record.check(draft)).as("%s", draft).doesNotThrowAnyException();
                object.set(element.getKey(), original);
            }
        }
        children.forEach(child -> replaceEachElement(draft, child, value));
    }
}

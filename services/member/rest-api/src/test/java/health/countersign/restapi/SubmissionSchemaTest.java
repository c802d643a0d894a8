package health.countersign.restapi;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.domain.MalformedException;
import health.countersign.member.submit.SubmissionRequestParser;
import health.countersign.platform.http.OpenApiContractValidator;
import health.countersign.platform.http.ProblemException;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/**
 * Checks that the OpenAPI schemas and the submission parser accept the same request bodies. The test starts with a
 * valid body and changes one value at a time.
 */
class SubmissionSchemaTest {
    private static final JsonMapper JSON = new JsonMapper();
    private static final String VERSION = "ab".repeat(32);
    private static final String CHANGE = """
            {"reason": "a test", "repeat": true, "deadlineSeconds": 60, "facts": ["a fact"], "requires": ["%1$s"],
             "bases": {"Patient/1": "%1$s"},
             "entries": [
               {"resource": {"resourceType": "Patient", "id": "1", "active": true}},
               {"body": "eyJyZXNvdXJjZVR5cGUiOiJQYXRpZW50IiwiaWQiOiIyIn0="}],
             "citations": [{"change": "%1$s", "leaves": 7, "opened": [
               {"entry": 0, "field": "type", "random": "%2$s", "value": "UGF0aWVudA", "path": ["%1$s"]}]}]}
            """.formatted(VERSION, "A".repeat(43));
    /**
     * A JSON string that is valid both as base64 and as a version id. The test never tries it as an entry's {@code
     * body}. A body must decode to a FHIR resource, and the schema cannot check that.
     */
    private static final String BASE64 = "\"%s\"".formatted(VERSION);

    private static final List<String> PROBES = List.of(
            "null",
            "true",
            "0",
            "7",
            "-1",
            "1.5",
            "2592001",
            "\"\"",
            "\"x\"",
            BASE64,
            "[]",
            "{}",
            "[null]",
            "[\"x\"]",
            "{\"x\":null}",
            "{\"x\":%s}".formatted(BASE64));

    private final OpenApiContractValidator contract = new OpenApiContractValidator(MemberApiRouter.document());

    @Test
    void changeIsAcceptedExactlyWhenItMatchesSchema() throws Exception {
        ObjectNode change = (ObjectNode) JSON.readTree(CHANGE);

        assertThat(disagreements("Change", change, reader -> reader.change(CardId.random())))
                .isEmpty();
    }

    @Test
    void openingIsAcceptedExactlyWhenItMatchesSchema() throws Exception {
        ObjectNode opening = (ObjectNode) JSON.readTree(CHANGE);
        opening.putArray("parties").add("hospital-a").add("hospital-b");

        assertThat(disagreements("Opening", opening, reader -> reader.opening(CardId.random())))
                .isEmpty();
    }

    private List<String> disagreements(String schema, ObjectNode valid, Consumer<SubmissionRequestParser> read)
            throws Exception {
        assertThat(contract.findViolation(schema, new JsonObject(valid.toString())))
                .isEmpty();
        assertThat(status(valid, read)).isEqualTo(202);
        List<String> disagreements = new ArrayList<>();
        for (JsonNode body : mutations(valid)) {
            int status = status(body, read);
            int wrong = contract.findViolation(schema, new JsonObject(body.toString()))
                            .isEmpty()
                    ? 400
                    : 202;
            if (status == wrong) {
                disagreements.add(status + ": " + body);
            }
        }
        return disagreements;
    }

    /**
     * Returns the HTTP status with which the service would respond to a request body. Status 422 means that the body is
     * well-formed but semantically invalid. The test therefore accepts 422 both for bodies that match the schema and
     * for bodies that do not.
     */
    private static int status(JsonNode body, Consumer<SubmissionRequestParser> read) {
        try {
            SubmissionRequestParser reader =
                    SubmissionRequestParser.of(body.toString().getBytes(UTF_8));
            read.accept(reader);
            reader.repeat();
            return 202;
        } catch (ProblemException problem) {
            return problem.problem().status();
        } catch (IllegalArgumentException | MalformedException malformed) {
            return 400;
        }
    }

    /**
     * Returns mutated copies of a request body. In each copy, one value is replaced or removed, or one unknown field is
     * added.
     */
    private static List<JsonNode> mutations(ObjectNode body) throws Exception {
        List<JsonNode> all = new ArrayList<>();
        for (JsonPointer pointer : pointers(JsonPointer.empty(), body)) {
            for (String probe : PROBES) {
                if (!pointer.toString().endsWith("/body") || !probe.equals(BASE64)) {
                    all.add(with(body, pointer, JSON.readTree(probe)));
                }
            }
            ObjectNode removed = body.deepCopy();
            JsonNode parent = removed.at(pointer.head());
            if (parent instanceof ObjectNode object) {
                object.remove(pointer.last().getMatchingProperty());
            } else {
                ((ArrayNode) parent).remove(pointer.last().getMatchingIndex());
            }
            all.add(removed);
            if (body.at(pointer) instanceof ObjectNode object) {
                all.add(with(body, pointer, object.deepCopy().put("unknown", 1)));
            }
        }
        all.add(body.deepCopy().put("unknown", 1));
        return all;
    }

    private static JsonNode with(ObjectNode body, JsonPointer pointer, JsonNode value) {
        ObjectNode copy = body.deepCopy();
        JsonNode parent = copy.at(pointer.head());
        if (parent instanceof ObjectNode object) {
            object.set(pointer.last().getMatchingProperty(), value);
        } else {
            ((ArrayNode) parent).set(pointer.last().getMatchingIndex(), value);
        }
        return copy;
    }

    private static List<JsonPointer> pointers(JsonPointer at, JsonNode node) {
        List<JsonPointer> pointers = new ArrayList<>();
        node.fieldNames().forEachRemaining(name -> add(pointers, at.appendProperty(name), node.path(name)));
        for (int i = 0; node.isArray() && i < node.size(); i++) {
            add(pointers, at.appendIndex(i), node.path(i));
        }
        return pointers;
    }

    private static void add(List<JsonPointer> pointers, JsonPointer at, JsonNode node) {
        pointers.add(at);
        pointers.addAll(pointers(at, node));
    }
}

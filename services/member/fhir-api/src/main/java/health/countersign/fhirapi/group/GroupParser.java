package health.countersign.fhirapi.group;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.fhir.ResourceSubsetter;
import health.countersign.fhir.StructureValidator;
import health.countersign.fhirapi.plan.BundleRequest;
import health.countersign.fhirapi.response.OperationOutcomeIssue;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.Problems;
import health.countersign.rules.resource.FhirJsonCodec;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** Validates a Group that a client writes, and separates its members from its other elements. */
public final class GroupParser {
    static final String TYPE = "Group";

    private static final int MAX_MEMBERS = 10_000;
    private static final int MAX_BODY_LENGTH = 10_000;

    /** The elements that can name members outside {@code Group.member}, where an erasure would not find them. */
    private static final List<String> UNERASABLE = List.of("text", "contained");

    private GroupParser() {}

    /**
     * A valid Group.
     *
     * @param body the resource without its id, its version metadata and its members
     * @param members the elements of {@code Group.member}
     */
    public record ParsedGroup(String body, List<JsonNode> members) {}

    /** Returns whether a string is a valid FHIR id. */
    static boolean isValidId(String id) {
        return id.matches("[A-Za-z0-9.-]{1,64}");
    }

    static JsonNode tree(String json) {
        return FhirJsonCodec.read(json.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Parses a request body.
     *
     * @param id the id in the URL of an update; empty for a create
     * @throws ProblemException with status 400 or 422 if the Group cannot be stored
     */
    public static ParsedGroup parse(byte[] json, Optional<String> id) {
        ObjectNode group = (ObjectNode) BundleRequest.parseJson(json);
        if (!group.path("resourceType").asText().equals(TYPE)) {
            throw Problems.malformed("The request body must be a Group.");
        }
        if (id.filter(named -> !isValidId(named) || !group.path("id").asText().equals(named))
                .isPresent()) {
            throw Problems.malformed("Group.id must be a valid FHIR id, and equal the id in the URL.");
        }
        List<OperationOutcomeIssue> issues = StructureValidator.r4().check(group).stream()
                .map(OperationOutcomeIssue::of)
                .toList();
        if (!issues.isEmpty()) {
            throw OperationOutcomeIssue.invalid(issues).exception();
        }
        requireSupported(group);
        List<JsonNode> members = group.path("member").valueStream().toList();
        group.remove(List.of("id", "member"));
        group.withObjectProperty("meta").remove(List.of("versionId", "lastUpdated"));
        String body = group.toString();
        require(members.size() <= MAX_MEMBERS, "A Group can have at most " + MAX_MEMBERS + " members.");
        require(
                body.length() <= MAX_BODY_LENGTH,
                "A Group can have at most " + MAX_BODY_LENGTH + " characters, not counting its members.");
        return new ParsedGroup(body, members);
    }

    private static void requireSupported(JsonNode group) {
        if (ResourceSubsetter.isSubsetted(group)) {
            throw new ProblemException(
                    422,
                    "subsetted",
                    "Partial resource",
                    "This Group lacks its members, because it comes from a search. Read it by its id first.");
        }
        require(
                group.path("type").asText().equals("person")
                        && group.path("actual").asBoolean(),
                "A Group must list patients. Set Group.type to 'person' and Group.actual to true.");
        UNERASABLE.forEach(element -> require(
                !group.has(element),
                "Group." + element + " is not supported, because an erasure cannot remove a patient from it."));
        require(
                group.findValue("modifierExtension") == null,
                "A Group cannot have a modifierExtension, because an export would ignore it.");
    }

    static void require(boolean condition, String detail) {
        if (!condition) {
            throw new ProblemException(422, "group-unsupported", "Group not supported", detail);
        }
    }
}

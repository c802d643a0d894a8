package health.countersign.fhir.value;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads HL7's confidentiality codes {@code R} (restricted) and {@code V} (very restricted) from security labels. */
public final class ConfidentialityCodes {

    /** HL7's code system of confidentiality levels. */
    public static final String SYSTEM = "http://terminology.hl7.org/CodeSystem/v3-Confidentiality";

    public static final String RESTRICTED = "R";
    public static final String VERY_RESTRICTED = "V";

    /** The security label of a resource whose content has been removed. */
    public static final String REDACTED = "REDACTED";

    /** The names under which senders refer to that code system: its URL in R4 and in STU3, and its OID. */
    private static final Set<String> SYSTEM_NAMES =
            Set.of(SYSTEM, "http://hl7.org/fhir/v3/Confidentiality", "urn:oid:2.16.840.1.113883.5.25");

    private static final List<String> ASCENDING = List.of(RESTRICTED, VERY_RESTRICTED);

    private ConfidentialityCodes() {}

    /**
     * Returns the highest code in {@code meta.security} and, for a DocumentReference, in {@code securityLabel}. Returns
     * empty if the resource is not labeled restricted.
     */
    public static Optional<String> ofResource(JsonNode resource) {
        Stream<JsonNode> ofDocument = resource.path("resourceType").asText().equals("DocumentReference")
                ? resource.path("securityLabel")
                        .valueStream()
                        .flatMap(label -> label.path("coding").valueStream())
                : Stream.empty();
        return Stream.concat(resource.path("meta").path("security").valueStream(), ofDocument)
                .flatMap(coding -> ofCoding(coding).stream())
                .max(Comparator.comparingInt(ASCENDING::indexOf));
    }

    /** Returns whether a resource has lost its content, because only restricted entries use it. */
    public static boolean isEmptied(JsonNode resource) {
        return resource.size() == 3
                && resource.at("/meta/security/0/code").asText().equals(REDACTED);
    }

    /** Returns the code of a Coding if it is R or V. A Coding without a system is read as an HL7 code. */
    public static Optional<String> ofCoding(JsonNode coding) {
        return Optional.of(coding.path("code").asText())
                .filter(code -> ASCENDING.contains(code)
                        && SYSTEM_NAMES.contains(coding.path("system").asText(SYSTEM)));
    }

    /** Returns the highest of the given codes. Codes other than R and V are ignored. */
    public static Optional<String> highest(Stream<String> codes) {
        return codes.filter(ASCENDING::contains).max(Comparator.comparingInt(ASCENDING::indexOf));
    }

    /** Returns a copy of a resource's {@code meta} in which the given code is the only confidentiality label. */
    public static ObjectNode labeledMeta(JsonNode resource, String code) {
        ObjectNode meta = resource.get("meta") instanceof ObjectNode sent
                ? sent.deepCopy()
                : JsonNodeFactory.instance.objectNode();
        List<JsonNode> others = meta.path("security")
                .valueStream()
                .filter(label -> !SYSTEM_NAMES.contains(label.path("system").asText()))
                .toList();
        meta.putArray("security")
                .addAll(others)
                .addObject()
                .put("system", SYSTEM)
                .put("code", code);
        return meta;
    }
}

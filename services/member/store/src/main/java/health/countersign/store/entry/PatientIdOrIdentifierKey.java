package health.countersign.store.entry;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.Bytes;
import health.countersign.domain.Digest;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A key for looking up a patient: a logical id, or an identifier with or without its system. */
public record PatientIdOrIdentifierKey(Digest digest) {
    /**
     * The maximum number of identifiers to index per Patient. No real patient has more identifiers, and indexing each
     * one takes time.
     */
    private static final int MAX_IDENTIFIERS = 1_000;

    /** Returns the key for a Patient's logical id. */
    public static PatientIdOrIdentifierKey ofId(String id) {
        return of("id", "", id);
    }

    /** Returns the key for an identifier value in any system. */
    public static PatientIdOrIdentifierKey ofIdentifier(String value) {
        return of("value", "", value);
    }

    /**
     * Returns the key for an identifier in the given system.
     *
     * @param system empty for an identifier without a system
     */
    public static PatientIdOrIdentifierKey ofIdentifier(String system, String value) {
        return of("identifier", system, value);
    }

    /** Returns all keys under which a Patient is indexed. */
    static Stream<PatientIdOrIdentifierKey> of(String id, Bytes resource) {
        return Stream.concat(Stream.of(ofId(id)), identifiers(resource).flatMap(PatientIdOrIdentifierKey::of))
                .distinct();
    }

    private static Stream<JsonNode> identifiers(Bytes resource) {
        JsonNode identifiers = FhirIdAndSearchIndex.read(resource).path("identifier");
        return IntStream.range(0, Math.min(identifiers.size(), MAX_IDENTIFIERS)).mapToObj(identifiers::path);
    }

    private static Stream<PatientIdOrIdentifierKey> of(JsonNode identifier) {
        String system = identifier.path("system").asText("");
        return Optional.of(identifier.path("value")).filter(JsonNode::isTextual).map(JsonNode::textValue).stream()
                .flatMap(value -> Stream.of(ofIdentifier(value), ofIdentifier(system, value)));
    }

    private static PatientIdOrIdentifierKey of(String kind, String system, String value) {
        String text = "%s %d %s%s".formatted(kind, system.length(), system, value);
        return new PatientIdOrIdentifierKey(Digest.of(text.getBytes(StandardCharsets.UTF_8)));
    }
}

package health.countersign.gateway.write;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Decides whether a stored entry still belongs to the gateway that wrote it, so that an HL7 v2 message or a CDA
 * document may retract it. An entry that someone else has corrected does not.
 *
 * @param stored the stored resources, keyed by {@code Type/id}, with the Provenance of their current versions
 */
public record EntryOwnership(Map<String, ObjectNode> stored) {
    private static final String CHECKSUM = "https://countersign.health/imported-content-checksum";

    /** The elements that the server assigns, and the security labels, which are not a correction. */
    private static final Set<String> VOLATILE = Set.of("id", "meta", "reference");

    /** Returns whether the organization wrote the current version, and the entry's checksum, if any, is still valid. */
    public boolean belongsTo(JsonNode entry, String organization) {
        return author(entry).filter(organization::equals).isPresent()
                && (storedChecksum(entry).isEmpty() || hasValidChecksum(entry));
    }

    /** Returns the organization that wrote the current version of an entry. */
    public Optional<String> author(JsonNode entry) {
        return Optional.ofNullable(
                        stored.get("Provenance/" + entry.at("/meta/versionId").asText()))
                .stream()
                .flatMap(provenance -> provenance.path("agent").valueStream())
                .filter(agent -> agent.at("/type/coding/0/code").asText().equals("author"))
                .map(agent -> agent.at("/who/identifier/value").asText())
                .findFirst();
    }

    /**
     * Stores a checksum of the entry's content in the entry. A Provenance names only an organization, so only the
     * checksum reveals a correction by a clinician of the gateway's own organization.
     */
    public static void writeChecksum(ObjectNode entry) {
        entry.withArrayProperty("extension").removeIf(EntryOwnership::isChecksum);
        String checksum = checksum(entry);
        entry.withArrayProperty("extension").addObject().put("url", CHECKSUM).put("valueString", checksum);
    }

    /** Returns whether the entry has a checksum, and nobody has changed its content since that was written. */
    public static boolean hasValidChecksum(JsonNode entry) {
        return storedChecksum(entry).filter(checksum(entry)::equals).isPresent();
    }

    private static Optional<String> storedChecksum(JsonNode entry) {
        return entry.path("extension")
                .valueStream()
                .filter(EntryOwnership::isChecksum)
                .map(extension -> extension.path("valueString").asText())
                .findFirst();
    }

    private static boolean isChecksum(JsonNode extension) {
        return extension.path("url").asText().equals(CHECKSUM);
    }

    private static String checksum(JsonNode entry) {
        return UUID.nameUUIDFromBytes(canonical(entry).getBytes(UTF_8)).toString();
    }

    /** Serializes JSON independently of field order and number format. Stored checksums depend on this format. */
    private static String canonical(JsonNode node) {
        if (node.isArray()) {
            return node.valueStream()
                    .filter(item -> !isChecksum(item))
                    .map(EntryOwnership::canonical)
                    .collect(Collectors.joining(",", "[", "]"));
        }
        if (node.isObject()) {
            return node.propertyStream()
                    .filter(field -> !VOLATILE.contains(field.getKey()))
                    .map(field -> field.getKey() + ":" + canonical(field.getValue()))
                    .sorted()
                    .collect(Collectors.joining(",", "{", "}"));
        }
        return node.isNumber() ? node.decimalValue().stripTrailingZeros().toString() : node.toString();
    }
}

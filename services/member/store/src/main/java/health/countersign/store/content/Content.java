package health.countersign.store.content;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.Bytes;
import health.countersign.domain.CanonicalJson;
import health.countersign.domain.Citation;
import health.countersign.domain.InvalidChangeException;
import health.countersign.domain.MalformedException;
import health.countersign.domain.StrictObjectReader;
import health.countersign.json.JsonLimits;
import health.countersign.json.MalformedJsonException;
import health.countersign.json.StrictJson;
import health.countersign.rules.resource.CitableFieldPaths;
import health.countersign.rules.resource.FhirJsonCodec;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The decrypted content of a change, which only its readers can see.
 *
 * @param seed 32 random bytes from which the salts of the content's Merkle tree are derived
 * @param reason the author's reason for the change
 * @param facts the names of the one-time business events that the change records, such as paying a claim, in ascending
 *     order
 * @param citations fields that this change quotes from earlier changes, with Merkle proofs that the fields are
 *     authentic
 */
public record Content(Bytes seed, String reason, List<Entry> entries, List<String> facts, List<Citation> citations) {
    /** The maximum number of entries (FHIR resources) in a change. More would not fit into one Kafka record. */
    public static final int MAX_ENTRIES = 250;

    private static final int SEED_BYTES = 32;
    private static final int MAX_REASON = 2_000;
    private static final int MAX_NAME = 256;
    private static final JsonLimits LIMITS = JsonLimits.ofBytes(4_000_000);

    public Content {
        entries = List.copyOf(entries);
        facts = List.copyOf(new TreeSet<>(facts));
        citations = List.copyOf(citations);
        Set<String> names = new HashSet<>(facts);
        entries.forEach(entry -> names.add(entry.name()));
        if (seed.length() != SEED_BYTES) {
            throw new IllegalArgumentException(
                    "the random seed for hashing a change's content must have " + SEED_BYTES + " bytes");
        }
        if (reason.length() > MAX_REASON) {
            throw new InvalidChangeException("a change's reason must have at most " + MAX_REASON + " characters");
        }
        if (entries.isEmpty() || entries.size() > MAX_ENTRIES) {
            throw new InvalidChangeException("a change must have 1 to " + MAX_ENTRIES + " entries");
        }
        if (names.size() != entries.size() + facts.size()) {
            throw new InvalidChangeException(
                    "a change must not contain duplicate entries, or two entries for the same one-time"
                            + " event, such as paying a claim");
        }
    }

    /** One FHIR resource, byte for byte as it was received. */
    public record Entry(String type, String id, Bytes body) {
        /**
         * Returns the entry's name, which consists of its type and id, such as {@code Observation/123}. The unencrypted
         * header of a change identifies the entry only by a keyed hash of this name.
         */
        public String name() {
            return type + "/" + id;
        }

        /** Parses the resource, which must have this entry's type and id. */
        public JsonNode resource() {
            JsonNode resource = FhirJsonCodec.read(body.array());
            if (!type.equals(resource.path("resourceType").asText(""))
                    || !id.equals(resource.path("id").asText(""))) {
                throw new MalformedException(
                        "/entries", "an entry's resource does not match the entry's declared type and id");
            }
            return resource;
        }

        private Object tree() {
            return Map.of("type", type, "id", id, "body", body.base64());
        }

        private static Entry of(Object tree) {
            return StrictObjectReader.read(
                    tree,
                    fields -> new Entry(
                            fields.value("type", Entry::requireStorable),
                            fields.value("id", Entry::requireStorable),
                            fields.value("body", Bytes::ofBase64)));
        }

        /**
         * Checks that an entry's type or id fits the database columns and their indexes. A review rule would not be
         * enough: a change can be committed without this organization's approval, and must then still be stored here.
         */
        static String requireStorable(String name) {
            if (name.length() > MAX_NAME) {
                throw new IllegalArgumentException(
                        "an entry's type or id must have at most %d characters".formatted(MAX_NAME));
            }
            if (name.indexOf('\0') >= 0) {
                throw new IllegalArgumentException("an entry's type or id must not contain a NUL character");
            }
            return name;
        }
    }

    /** Creates the content of a change, with a new random seed. */
    public static Content of(String reason, List<Entry> entries, Set<String> facts, List<Citation> citations) {
        return new Content(Bytes.random(SEED_BYTES), reason, entries, List.copyOf(facts), citations);
    }

    /**
     * Returns the names of the items that the change modifies: first its entries, and then the one-time business events
     * that it records, such as the payment of a claim.
     */
    public Stream<String> names() {
        return Stream.concat(entries.stream().map(Entry::name), facts.stream());
    }

    /** Returns whether any entry contains an {@link AttachmentReference}. */
    public boolean hasAttachments() {
        return entries.stream()
                .anyMatch(entry ->
                        !AttachmentReference.findAll(entry.body().array()).isEmpty());
    }

    /** Returns the lowest version of the content format that supports all entries. */
    public long version() {
        return entries.stream().map(Entry::type).anyMatch(CitableFieldPaths::needsContentVersion2) ? 2 : 1;
    }

    /** Returns the serialized plaintext to encrypt. */
    public byte[] bytes() {
        return CanonicalJson.bytes(Map.of(
                "v",
                version(),
                "seed",
                seed.base64(),
                "reason",
                reason,
                "entries",
                entries.stream().map(Entry::tree).toList(),
                "facts",
                facts,
                "citations",
                citations.stream().map(Citation::tree).toList()));
    }

    /**
     * Parses the decrypted content of a change, whether or not it is compressed, and checks its structure strictly.
     * This method applies the highest size limit of any epoch. To apply the limit of the change's own epoch, call
     * {@link CompressedContentCodec#accepts} first.
     *
     * @throws MalformedException if the content does not have the expected structure
     */
    public static Content of(byte[] plain) {
        return CompressedContentCodec.isCompressed(plain)
                ? CompressedContentCodec.LARGE_CLAIMS.decode(plain)
                : ofJson(plain);
    }

    static Content ofJson(byte[] plain) {
        try {
            StrictObjectReader fields = StrictObjectReader.of(StrictJson.read(plain, LIMITS));
            Content content = new Content(
                    fields.value("seed", Bytes::ofBase64),
                    fields.string("reason"),
                    fields.list("entries", Entry::of),
                    fields.list("facts", String.class::cast),
                    fields.list("citations", Citation::of));
            fields.constant("v", content.version());
            fields.end();
            return content;
        } catch (MalformedJsonException | IllegalArgumentException e) {
            throw new MalformedException("", "the decrypted content of the change is malformed");
        }
    }
}

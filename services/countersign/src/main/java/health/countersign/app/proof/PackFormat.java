package health.countersign.app.proof;

import health.countersign.domain.CanonicalJson;
import health.countersign.domain.CardId;
import health.countersign.domain.Digest;
import health.countersign.domain.MalformedException;
import health.countersign.json.JsonLimits;
import health.countersign.json.MalformedJsonException;
import health.countersign.json.StrictJson;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/** The file names and size limits of a pack ({@code docs/proof/reference.md}). */
final class PackFormat {
    static final String KIND = "countersign-pack";
    static final long VERSION = 1;

    /**
     * The format version that a pack has if it includes commit proofs. These proofs show that the ledger's nodes
     * committed the pack's transactions.
     */
    static final long VERSION_WITH_PROOFS = 2;

    /**
     * The format version of a pack that contains attachment files. It applies whether or not the pack includes commit
     * proofs.
     */
    static final long VERSION_WITH_ATTACHMENTS = 3;

    /** The format version of an excerpt, and of any pack that contains a FHIR Bundle. */
    static final long VERSION_WITH_BUNDLES = 4;

    /** The format version of a pack with lanes in which some entries are masked, whichever files it contains. */
    static final long VERSION_WITH_MASKS = 5;

    /** The file with an International Patient Summary. */
    static final String SUMMARY = "summary.json";

    /** The files that can hold a FHIR Bundle, in the order in which they are verified. */
    static final List<String> BUNDLES = List.of(SUMMARY, "record.json");

    /** The signed changes of an excerpt, which is a pack without lanes. */
    static final String CHANGES = "changes.jsonl";

    /** The amendments of an excerpt. */
    static final String AMENDMENTS = "amendments.jsonl";

    /** The maximum size of a FHIR Bundle, in bytes. */
    static final int MAX_BUNDLE_LENGTH = 256 << 20;

    static final String DESCRIPTION = "pack.json";
    static final String CONSORTIUM = "consortium.json";
    static final Pattern LANE = Pattern.compile("lanes/(0|[1-9][0-9]{0,2})\\.jsonl");
    static final String BLOCKS = "blocks.jsonl";
    static final Pattern PROOFS = Pattern.compile("proofs/(0|[1-9][0-9]{0,2})\\.jsonl");
    static final Pattern CARD =
            Pattern.compile("cards/([0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12})\\.jsonl");

    static final Pattern ATTACHMENT = Pattern.compile("attachments/([0-9a-f-]{36})/([0-9a-f]{64})");

    /** The maximum number of ZIP entries. */
    static final int MAX_FILES = 100_000;

    /** The maximum uncompressed size of all files together, in bytes. */
    static final long MAX_BYTES = 64L << 30;

    /** The maximum size of {@link #DESCRIPTION} and of {@link #CONSORTIUM}, in bytes. */
    static final int MAX_DOCUMENT_LENGTH = 4_000_000;

    /** The maximum length of a transaction line, in bytes. */
    static final int MAX_TRANSACTION_LENGTH = 1 << 20;

    /** The maximum length of a line with a block or a transaction proof, in bytes. */
    static final int MAX_PROOF_LENGTH = 4 << 20;

    /** The maximum length of a line with the content of one change, in bytes. */
    static final int MAX_CONTENT_LENGTH = 32 << 20;

    static final JsonLimits PROOF_LIMITS = JsonLimits.ofBytes(MAX_PROOF_LENGTH);
    static final JsonLimits CONTENT_LIMITS = JsonLimits.ofBytes(MAX_CONTENT_LENGTH);

    private PackFormat() {}

    static String lane(int lane) {
        return "lanes/%d.jsonl".formatted(lane);
    }

    static String proofs(int lane) {
        return "proofs/%d.jsonl".formatted(lane);
    }

    static String card(CardId card) {
        return "cards/%s.jsonl".formatted(card);
    }

    /**
     * Returns the file name of an attachment.
     *
     * @param plain the SHA-256 digest of the attachment's bytes
     */
    static String attachment(CardId card, Digest plain) {
        return "attachments/%s/%s".formatted(card, plain);
    }

    /**
     * Returns the JSON content of the pack's description file ({@link #DESCRIPTION}). The names of the pack's
     * other files determine the format version, unless the pack has lanes and masked entries.
     */
    static Map<String, Object> description(
            int lanes, NavigableSet<CardId> cards, Collection<String> files, boolean hasMasks) {
        Map<String, Object> tree = new LinkedHashMap<>();
        tree.put("v", hasMasks && !files.contains(CHANGES) ? VERSION_WITH_MASKS : version(files));
        tree.put("kind", KIND);
        tree.put("lanes", (long) lanes);
        tree.put("cards", List.<Object>copyOf(cards.stream().map(CardId::value).toList()));
        return tree;
    }

    private static long version(Collection<String> files) {
        if (files.contains(CHANGES) || BUNDLES.stream().anyMatch(files::contains)) {
            return VERSION_WITH_BUNDLES;
        }
        if (files.stream().anyMatch(ATTACHMENT.asMatchPredicate())) {
            return VERSION_WITH_ATTACHMENTS;
        }
        return files.contains(BLOCKS) ? VERSION_WITH_PROOFS : VERSION;
    }

    /** Parses a line with the given reader. Returns empty if the line is malformed or is not canonical JSON. */
    static <T> Optional<T> parseCanonical(byte[] line, JsonLimits limits, Function<Object, T> reader) {
        try {
            Object tree = StrictJson.read(line, limits);
            return Arrays.equals(CanonicalJson.bytes(tree), line) ? Optional.of(reader.apply(tree)) : Optional.empty();
        } catch (MalformedJsonException | MalformedException | IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }
}

package health.countersign.member.citation;

import health.countersign.domain.ChangeId;
import health.countersign.domain.StrictObjectReader;
import health.countersign.platform.http.Problems;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The body of a request for several citations of one card.
 *
 * @param after a committed change of the card that the requester knows. A service that has not applied this change yet
 *     must not report an entry as missing.
 */
public record CitationBatch(List<CitationQuery> entries, Optional<ChangeId> after) {
    /** The maximum number of citations in one request. */
    static final int MAX_ENTRIES = 100;

    public CitationBatch {
        entries = List.copyOf(entries);
        if (entries.isEmpty() || entries.size() > MAX_ENTRIES) {
            throw Problems.malformed("'entries' must list 1 to %d entries.".formatted(MAX_ENTRIES));
        }
    }

    Object tree() {
        Map<String, Object> tree = new HashMap<>(
                Map.of("entries", entries.stream().map(CitationQuery::tree).toList()));
        after.ifPresent(change -> tree.put("after", change.hex()));
        return tree;
    }

    /**
     * Parses a request body strictly.
     *
     * @throws MalformedException if the body does not have the expected structure
     */
    public static CitationBatch of(Object tree) {
        return StrictObjectReader.read(
                tree,
                fields -> new CitationBatch(
                        fields.list("entries", CitationQuery::of),
                        fields.has("after") ? fields.optional("after", ChangeId::new) : Optional.empty()));
    }
}

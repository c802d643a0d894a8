package health.countersign.claims.report;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A page of a billing report.
 *
 * @param cards the cards that have a row
 * @param next the card after which the next page starts; empty on the last page
 */
public record ReportPage(List<ObjectNode> rows, List<CardId> cards, Optional<CardId> next) {
    /** The maximum number of cards that a page examines in vain. Cards that are hidden from the caller do not count. */
    public static final int MAX_CARDS = 500;

    /**
     * Collects rows until there are at least {@code limit}. The rows of a card are never split between pages.
     *
     * @param cards the next {@link #MAX_CARDS} cards, or fewer at the end of the report
     */
    public static ReportPage of(List<CardId> cards, int limit, Function<CardId, List<ObjectNode>> rowsOfCard) {
        List<ObjectNode> rows = new ArrayList<>();
        List<CardId> disclosed = new ArrayList<>();
        int read = 0;
        for (; read < cards.size() && rows.size() < limit; read++) {
            if (rows.addAll(rowsOfCard.apply(cards.get(read)))) {
                disclosed.add(cards.get(read));
            }
        }
        boolean hasMore = read < cards.size() || read == MAX_CARDS;
        return new ReportPage(rows, disclosed, hasMore ? Optional.of(cards.get(read - 1)) : Optional.empty());
    }

    /** Returns the rows that have the given member's id in a field, or all rows if no member is given. */
    public static List<ObjectNode> filter(List<ObjectNode> rows, String field, Optional<OrganizationId> member) {
        return rows.stream()
                .filter(row -> member.stream()
                        .allMatch(id -> id.value().equals(row.path(field).asText())))
                .toList();
    }
}

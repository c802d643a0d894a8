package health.countersign.claims.authorization;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.store.receivable.AuthorizationIndexTable.Deadline;
import java.time.Instant;
import java.util.Comparator;

/**
 * The position of an authorization in every list.
 *
 * @param entry the id of the first request on its card
 */
public record AuthorizationPosition(Deadline deadline, String entry) {
    public static final Comparator<AuthorizationPosition> ORDER =
            Comparator.comparing(AuthorizationPosition::deadline).thenComparing(AuthorizationPosition::entry);

    public static AuthorizationPosition of(JsonNode row) {
        long due = Instant.parse(row.path("due").asText()).toEpochMilli();
        return new AuthorizationPosition(
                new Deadline(due, new CardId(row.path("card").asText())),
                row.path("entry").asText());
    }

    /** Parses the result of {@link #text}. */
    public static AuthorizationPosition parse(String text) {
        String[] parts = text.split(" ", 3);
        return new AuthorizationPosition(new Deadline(Long.parseLong(parts[0]), new CardId(parts[1])), parts[2]);
    }

    /** Returns the content of a paging cursor. */
    public String text() {
        return deadline.due() + " " + deadline.card().value() + " " + entry;
    }
}

package health.countersign.rules;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.accounts.authorization.AuthorizationEntry;
import java.time.Instant;
import java.util.Set;

/**
 * The author and the arrival of an entry's first version.
 *
 * @param timeConfirmedBy the ids of the members that approved the content without doubting its stated time
 */
public record EntryOrigin(String author, Instant arrival, Set<String> timeConfirmedBy) {
    public EntryOrigin {
        timeConfirmedBy = Set.copyOf(timeConfirmedBy);
    }

    /**
     * Returns a request or a decision with its effective time.
     *
     * @param otherSide the member id of a request's payer, or of a decision's requester
     */
    public AuthorizationEntry toEntry(JsonNode resource, String otherSide) {
        return AuthorizationEntry.of(resource, author, arrival, timeConfirmedBy.contains(otherSide));
    }
}

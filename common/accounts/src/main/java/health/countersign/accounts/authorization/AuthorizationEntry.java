package health.countersign.accounts.authorization;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.Optional;

/**
 * A request or a decision, with its author and the time that counts for deadlines.
 *
 * @param author the member id of the organization that wrote the first version
 * @param time the stated time if it is confirmed, and otherwise the time of arrival
 */
public record AuthorizationEntry(JsonNode resource, String author, Instant time, boolean confirmed) {
    /** The review remark with which a reviewer declines to confirm a stated time. */
    public static final String TIME_UNCONFIRMED = "time-unconfirmed";

    /**
     * Creates an entry with its effective time.
     *
     * @param confirmed whether the other side has approved the content without {@link #TIME_UNCONFIRMED}. The other
     *     side is the payer for a request, and the requester for a decision.
     */
    public static AuthorizationEntry of(JsonNode resource, String author, Instant arrival, boolean confirmed) {
        Optional<Instant> stated = AuthorizationResources.statedTime(resource).filter(time -> confirmed);
        return new AuthorizationEntry(resource, author, stated.orElse(arrival), stated.isPresent());
    }

    public String id() {
        return resource.path("id").asText();
    }
}

package health.countersign.notification.stream;

import health.countersign.domain.OrganizationId;
import health.countersign.platform.auth.Caller;
import java.util.Optional;

/**
 * The identity of a caller that receives notifications.
 *
 * @param purpose the purpose of use, if the caller stated one
 */
public record SubscriberIdentity(Caller caller, Optional<String> purpose) {
    /**
     * The OAuth scope that a token needs to receive notifications. It is the scope for reading cards, because
     * notifications report changes to cards.
     */
    public static final String SCOPE = "cards:read";

    public OrganizationId organization() {
        return caller.organization();
    }
}

package health.countersign.app.consortium;

import static health.countersign.member.api.Scopes.CITE;
import static health.countersign.member.api.Scopes.ERASE;
import static health.countersign.member.api.Scopes.READ;
import static health.countersign.member.api.Scopes.READS;
import static health.countersign.member.api.Scopes.WRITE;

import health.countersign.notification.webhook.SubscriptionsApi;
import java.util.Set;

/** The scopes that locally issued tokens can have. */
public final class LocalScopes {
    public static final Set<String> ALL = Set.of(READ, WRITE, CITE, READS, ERASE, SubscriptionsApi.SCOPE);

    private LocalScopes() {}
}

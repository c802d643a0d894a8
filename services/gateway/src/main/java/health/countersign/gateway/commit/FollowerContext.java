package health.countersign.gateway.commit;

import health.countersign.domain.OrganizationId;
import health.countersign.domain.Participant;
import health.countersign.domain.SiteId;
import health.countersign.gateway.delivery.MemberServiceConnection;
import health.countersign.gateway.journal.Journal;
import health.countersign.platform.auth.PeerServiceCallSettings;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.Callable;

/**
 * The dependencies that all commit followers of a gateway share.
 *
 * @param site the site that the gateway serves. The commit stream is always the host's, and has no content.
 * @param tokens the settings with which the gateway obtains access tokens
 */
public record FollowerContext(
        Vertx vertx,
        OrganizationId self,
        Optional<SiteId> site,
        PeerServiceCallSettings tokens,
        InstantSource clock,
        MemberServiceConnection service,
        Journal journal)
        implements Recipient {
    @Override
    public String organization() {
        return new Participant(self, site).value();
    }

    @Override
    public Instant now() {
        return clock.instant();
    }

    @Override
    public <T> Future<T> compute(Callable<T> work) {
        return vertx.executeBlocking(work, false);
    }
}

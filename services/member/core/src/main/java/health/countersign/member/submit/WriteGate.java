package health.countersign.member.submit;

import health.countersign.domain.Epoch;
import health.countersign.domain.ProtocolFeature;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.PeriodicTaskScheduler;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.Problems;
import health.countersign.store.engine.SqlSession;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Refuses this organization's writes until the consortium has the protocol features that the writing code relies on.
 * A consortium that an earlier release founded may lack them. Reads, reviews, seals and amendments are not affected.
 */
public final class WriteGate {
    /** The error code of a refused write. */
    public static final String AMENDMENT_MISSING = "amendment-missing";

    /** The features of release 0.5.0. A new feature stays optional, so that members can upgrade one at a time. */
    private static final Set<ProtocolFeature> REQUIRED = EnumSet.of(
            ProtocolFeature.ATTACHMENTS,
            ProtocolFeature.AUTHORIZATION,
            ProtocolFeature.CHECKS,
            ProtocolFeature.COMPRESSION,
            ProtocolFeature.CONFIDENTIAL_CLAIMS,
            ProtocolFeature.CONSENT,
            ProtocolFeature.DIRECTORY,
            ProtocolFeature.ERASURE,
            ProtocolFeature.GROUPS,
            ProtocolFeature.HANDOVER,
            ProtocolFeature.LARGE_CLAIMS,
            ProtocolFeature.NUMBERS,
            ProtocolFeature.RELOCATION,
            ProtocolFeature.RESTRICTIONS,
            ProtocolFeature.ROLES);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);
    private static final int MAX_POLLS = 40;

    private final Vertx vertx;
    private final LocalMember self;
    private final StoreExecutor store;

    /** An amendment cannot disable a feature, so an open gate stays open. */
    private volatile boolean open;

    WriteGate(Vertx vertx, LocalMember self, StoreExecutor store) {
        this.vertx = vertx;
        this.self = self;
        this.store = store;
    }

    /**
     * Checks that this organization can write under an epoch.
     *
     * @throws ProblemException 503 {@value #AMENDMENT_MISSING} if the members must amend the consortium, or a retryable
     *     503 if their amendment has not reached the epoch's lane yet
     */
    public static void require(LocalMember self, Epoch epoch) {
        if (hasRequiredFeatures(epoch)) {
            return;
        }
        if (hasRequiredFeatures(self.epoch())) {
            throw Problems.unavailable("The consortium's amendment is still taking effect. Try again shortly.");
        }
        // Gateways, including those of release 0.5.0, hold a message after a 503, but give up after a 422.
        throw new ProblemException(
                503,
                AMENDMENT_MISSING,
                "Consortium must be amended",
                "Nothing was written, because the consortium lacks protocol features that this release requires."
                        + " One member must run 'countersign consortium amend', and the members must sign the"
                        + " amendment with 'consortium agree'. Then send the request again.");
    }

    /**
     * Admits a request, before it is planned. Waits up to ten seconds while an amendment takes effect on the lanes, and
     * otherwise fails like {@link #require}.
     */
    public Future<Void> admit() {
        return admit(MAX_POLLS);
    }

    private Future<Void> admit(int polls) {
        if (open) {
            return Future.succeededFuture();
        }
        return store.read(this::requireOnAllLanes)
                .recover(failure -> polls > 0
                                && failure instanceof ProblemException refused
                                && refused.problem().retryable()
                        ? vertx.timer(POLL_INTERVAL.toMillis()).compose(v -> admit(polls - 1))
                        : Future.failedFuture(failure));
    }

    private Void requireOnAllLanes(SqlSession session) {
        IntStream.range(0, self.document().lanes())
                .mapToObj(lane -> self.epochContext(session, lane).epoch())
                .forEach(epoch -> require(self, epoch));
        open = true;
        return null;
    }

    /** Returns a future that succeeds once all lanes accept writes, and never fails. */
    public Future<Void> awaitOpen(PeriodicTaskScheduler periodicTasks) {
        Promise<Void> opened = Promise.promise();
        periodicTasks.every(
                POLL_INTERVAL,
                "check the consortium's protocol features",
                () -> admit(0).onSuccess(opened::tryComplete).otherwiseEmpty());
        return opened.future();
    }

    private static boolean hasRequiredFeatures(Epoch epoch) {
        return REQUIRED.stream().allMatch(epoch::allows);
    }
}

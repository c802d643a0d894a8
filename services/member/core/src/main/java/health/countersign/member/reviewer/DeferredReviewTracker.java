package health.countersign.member.reviewer;

import health.countersign.domain.BoundedMap;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Header;
import health.countersign.domain.Proposal;
import health.countersign.member.identity.LocalMember;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.proposal.ProposalState;
import health.countersign.store.proposal.ProposalTable;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Tracks the proposals that this organization cannot review yet. The state is held only in memory. After a restart it
 * is rebuilt from the proposals that this organization has not yet approved or refused, and their timeouts start again.
 */
final class DeferredReviewTracker {
    /**
     * How long a review waits for the missing content of a card's earlier changes. After this time the review proceeds
     * without the content. The content may be permanently lost, so an unlimited wait could block the card forever.
     */
    static final Duration HISTORY_TIMEOUT = Duration.ofMinutes(10);

    private static final int MAX_INCOMPLETE_CARDS = 50_000;

    private final LocalMember self;
    private final InstantSource clock;
    private final Map<ChangeId, Header> deferred = new LinkedHashMap<>();
    private final Map<CardId, Instant> incompleteSince = BoundedMap.lru(MAX_INCOMPLETE_CARDS);

    DeferredReviewTracker(LocalMember self, InstantSource clock) {
        this.self = self;
        this.clock = clock;
    }

    /**
     * Returns whether the review of a change must wait for missing content. If the card's Patient or a pending
     * dependency is missing, the review waits indefinitely. If other parts of the card's history are missing, it waits
     * at most {@link #HISTORY_TIMEOUT}, counted from when the gap was first noticed.
     */
    synchronized boolean mustWait(Header header, ReviewReadiness readiness) {
        return switch (readiness) {
            case READY -> {
                incompleteSince.remove(header.card());
                yield false;
            }
            case HISTORY_MISSING -> {
                Instant now = clock.instant();
                Instant since = incompleteSince.computeIfAbsent(header.card(), card -> now);
                yield now.isBefore(since.plus(HISTORY_TIMEOUT));
            }
            case BLOCKED -> true;
        };
    }

    synchronized void add(Proposal proposal) {
        deferred.put(proposal.id(), proposal.header());
    }

    synchronized boolean isEmpty() {
        return deferred.isEmpty();
    }

    /** Returns the deferred changes in the order of their arrival. */
    synchronized List<ChangeId> changes() {
        return List.copyOf(deferred.keySet());
    }

    /**
     * Takes a change off the list of postponed reviews if it can now be reviewed, or if it no longer needs a review.
     * Returns true if the caller should review it now.
     */
    synchronized boolean release(SqlSession session, ChangeId change) {
        Header header = deferred.get(change);
        boolean pending = new ProposalTable(session)
                .state(change)
                .filter(ProposalState.PENDING::equals)
                .isPresent();
        if (pending && mustWait(header, ReviewReadiness.of(self, session, header))) {
            return false;
        }
        deferred.remove(change);
        return pending;
    }
}

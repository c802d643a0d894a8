package health.countersign.member.restriction;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.TouchKey;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.party.SubstituteFinder;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.member.submit.Submitter;
import health.countersign.platform.PeriodicTaskScheduler;
import health.countersign.platform.SequentialFutures;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.CardTable;
import health.countersign.store.ledger.RestrictionCheckQueue;
import health.countersign.store.proposal.ProposalTable;
import health.countersign.store.proposal.StoredProposal;
import health.countersign.store.proposal.TouchVersionTable;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * A periodic task that finds this organization's writes whose approvers are silent. It queues their cards for the
 * {@link RestrictionPlanner}. A card that is not on the ledger yet has no handover, so it is opened again instead.
 */
public record RescueScheduler(LocalMember self, StoreExecutor store, Submitter submitter, InstantSource clock) {
    /** The minimum age of a pending write whose card is checked for silent approvers. */
    private static final Duration MIN_WAIT = Duration.ofSeconds(5);

    /**
     * A card that needs a substitute.
     *
     * @param opening the pending change that opens the card, unless the card is on the ledger
     */
    record BlockedCard(CardId card, Optional<ChangeId> opening) {}

    /**
     * Starts the task.
     *
     * @param caughtUp whether the read model is current. An outdated one lacks the responses of the other members.
     */
    public void start(PeriodicTaskScheduler periodicTasks, BooleanSupplier caughtUp) {
        periodicTasks.every(
                Duration.ofSeconds(2),
                "rescue the cards whose approvers are silent",
                () -> caughtUp.getAsBoolean() && self.epoch().sharing().isPresent()
                        ? store.read(session -> blockedCards(self, session, clock.instant()))
                                .compose(cards -> SequentialFutures.each(cards, this::rescue))
                        : Future.succeededFuture());
    }

    static List<BlockedCard> blockedCards(LocalMember self, SqlSession session, Instant now) {
        SubstituteFinder substitutes = new SubstituteFinder(self, self.epoch(), session, now);
        CardTable cards = new CardTable(session);
        return new ProposalTable(session)
                .undecided(now.minus(MIN_WAIT)).stream()
                        .filter(change -> SubstituteFinder.isWaiting(self, change))
                        .map(StoredProposal.Summary::card)
                        .distinct()
                        .filter(card -> cards.expectedParties(card)
                                .flatMap(parties -> substitutes.find(card, parties))
                                .isPresent())
                        .map(card -> new BlockedCard(
                                card,
                                new TouchVersionTable(session)
                                        .latest(card, TouchKey.structural(card, TouchKey.CARD))
                                        .filter(_ -> cards.parties(card).isEmpty())))
                        .toList();
    }

    private Future<?> rescue(BlockedCard blocked) {
        return blocked.opening()
                .map(opening -> submitter.reopen(blocked.card(), opening))
                .orElseGet(() -> store.update(
                        session -> new RestrictionCheckQueue(session).schedule(blocked.card(), clock.instant())));
    }
}

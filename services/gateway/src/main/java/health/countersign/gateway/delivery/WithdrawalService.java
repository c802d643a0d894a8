package health.countersign.gateway.delivery;

import health.countersign.gateway.delivery.ProposalClient.Outcome;
import health.countersign.gateway.delivery.WithdrawalResult.Pending;
import health.countersign.gateway.delivery.WithdrawalResult.TooLate;
import health.countersign.gateway.delivery.WithdrawalResult.Withdrawn;
import health.countersign.gateway.journal.Journal;
import health.countersign.gateway.journal.JournalEntry;
import health.countersign.gateway.journal.MessageProposals;
import health.countersign.gateway.journal.MessageProposals.Phase;
import health.countersign.gateway.journal.MessageState;
import health.countersign.gateway.journal.SensitiveMessageDetails;
import health.countersign.gateway.journal.UndeliveredReason;
import io.vertx.core.Future;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Withdraws the undecided changes of a message that a user discards or corrects. The caller must have exclusive access
 * to the message.
 */
record WithdrawalService(Journal journal, ProposalClient client, InstantSource clock) {
    private static final String PENDING = "withdrawal-pending";
    private static final String DELIVERY_CONTINUES =
            "The message's changes were committed before they could be withdrawn, so its delivery continues.";

    /** A withdrawal's result, and the journal's record after it. */
    private record Progress(WithdrawalResult result, MessageProposals proposals) {}

    /**
     * The result of a delivery attempt that only continued a withdrawal.
     *
     * @param proposals the record to store, or empty if nothing is left to withdraw
     */
    record Continuation(DeliveryResult result, Optional<MessageProposals> proposals) {}

    /** Withdraws a message's changes at a user's request. If the result is pending, {@link #resume} continues. */
    Future<WithdrawalResult> withdraw(JournalEntry message) {
        return journal.proposals(message).compose(stored -> {
            if (message.state() == MessageState.DELIVERED) {
                return stored.isPresent()
                        ? journal.saveProposals(message, Optional.empty()).map(new TooLate())
                        : Future.succeededFuture(new Withdrawn(Set.of()));
            }
            if (stored.isEmpty()) {
                return Future.succeededFuture(new Withdrawn(knownCommitted(message)));
            }
            if (stored.get().lacksChangeIds()) {
                return Future.succeededFuture(new Pending("An older release may have proposed a change for the"
                        + " message, and only the next delivery attempt can identify that change."));
            }
            MessageProposals withdrawing = stored.get().withPhase(Phase.WITHDRAWING);
            UndeliveredReason reason = UndeliveredReason.of(PENDING, "The message's changes are being withdrawn.");
            return journal.recordWithdrawal(message, withdrawing, reason)
                    .compose(saved -> run(message, withdrawing))
                    .compose(progress -> saveProgress(message, progress).map(progress.result()));
        });
    }

    private Future<Void> saveProgress(JournalEntry message, Progress progress) {
        return progress.result() instanceof TooLate
                ? journal.recordWithdrawal(
                        message,
                        progress.proposals().withTooLateUnreported(false),
                        UndeliveredReason.of(DELIVERY_CONTINUES))
                : journal.saveProposals(message, Optional.of(progress.proposals()));
    }

    /** Continues a pending withdrawal, in place of a delivery attempt. */
    Future<Continuation> resume(JournalEntry message, MessageProposals proposals) {
        return run(message, proposals).map(progress -> {
            if (progress.result() instanceof Withdrawn withdrawn) {
                return new Continuation(afterWithdrawal(message, withdrawn), Optional.empty());
            }
            return progress.result() instanceof Pending pending
                    ? new Continuation(
                            DeliveryResult.waiting(UndeliveredReason.of(PENDING, pending.reason())),
                            Optional.of(progress.proposals()))
                    : new Continuation(
                            DeliveryResult.waiting(DELIVERY_CONTINUES),
                            Optional.of(progress.proposals().withTooLateUnreported(true)));
        });
    }

    private static DeliveryResult afterWithdrawal(JournalEntry message, Withdrawn withdrawn) {
        if (message.state() == MessageState.QUEUED) {
            return DeliveryResult.waiting("The message was resent after a withdrawal, and will be proposed again.");
        }
        String applied = withdrawn.committed().isEmpty()
                ? ""
                : " These changes were already committed: " + String.join(", ", withdrawn.committed()) + ".";
        UndeliveredReason reason = UndeliveredReason.of(
                "withdrawn",
                "The message's undecided changes were withdrawn at a user's request. Erase or resend the message."
                        + applied);
        return new DeliveryResult(MessageState.REFUSED, reason.text(), List.of(), reason.codes());
    }

    private Future<Progress> run(JournalEntry message, MessageProposals stored) {
        MessageProposals proposals = stored.withBusyUntil(ProposalTracker.busyUntil(stored, clock));
        // Decide this before the search, because a write that is still being processed can add a change after it.
        boolean busy = clock.millis() < proposals.busyUntil();
        return client.find(proposals.reference())
                .map(proposals::withChanges)
                .compose(all -> withdrawAll(message, all)
                        .map(outcomes -> busy
                                ? new Progress(
                                        new Pending("The service may still be processing a write of the message."), all)
                                : evaluate(message, all, outcomes))
                        .recover(failure -> pending(failure, all)))
                .recover(failure -> pending(failure, proposals));
    }

    private Future<List<Outcome>> withdrawAll(JournalEntry message, MessageProposals proposals) {
        Set<String> committed = knownCommitted(message);
        List<Future<Outcome>> outcomes = proposals.changes().stream()
                .filter(change -> !committed.contains(change))
                .map(client::withdraw)
                .toList();
        return Future.join(outcomes)
                .map(all -> outcomes.stream().map(Future::result).toList());
    }

    /**
     * Decides whether the withdrawal came too late. That is the case if the message may be applied completely: a change
     * was committed since the last attempt, and no part of the message was withdrawn or refused.
     */
    private static Progress evaluate(JournalEntry message, MessageProposals proposals, List<Outcome> outcomes) {
        Set<String> committed = new HashSet<>(knownCommitted(message));
        boolean newlyCommitted = committed.addAll(outcomes.stream()
                .filter(Outcome::committed)
                .map(Outcome::change)
                .toList());
        boolean incomplete =
                message.state() == MessageState.REFUSED || outcomes.stream().anyMatch(Outcome::withdrawn);
        return newlyCommitted && !incomplete
                ? new Progress(new TooLate(), proposals.withPhase(Phase.DECIDED))
                : new Progress(new Withdrawn(committed), proposals);
    }

    private static Future<Progress> pending(Throwable failure, MessageProposals proposals) {
        return failure instanceof UnavailableException
                ? Future.succeededFuture(new Progress(new Pending(failure.getMessage()), proposals))
                : Future.failedFuture(failure);
    }

    private static Set<String> knownCommitted(JournalEntry message) {
        return Set.copyOf(
                message.details().map(SensitiveMessageDetails::changes).orElse(List.of()));
    }
}

package health.countersign.notification.log;

import health.countersign.domain.Bytes;
import health.countersign.domain.Consortium;
import health.countersign.domain.EndorsedChange;
import health.countersign.domain.Epoch;
import health.countersign.domain.Event;
import health.countersign.domain.Event.ApprovalGiven;
import health.countersign.domain.Event.ApprovalRefused;
import health.countersign.domain.Event.BatchDrafted;
import health.countersign.domain.Event.BatchSealed;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.MalformedException;
import health.countersign.domain.Organization;
import health.countersign.domain.Proposal;
import health.countersign.domain.PublicKey;
import health.countersign.domain.Seal;
import health.countersign.domain.SignatureVerifier;
import health.countersign.ledger.EpochTransactionRules;
import health.countersign.ledger.UnsignedTransaction;
import health.countersign.notification.event.NotificationPosition;
import health.countersign.notification.event.VerifiedEvent;
import health.countersign.platform.log.DecodedKafkaRecord;
import health.countersign.platform.log.RecordBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Verifies events read from Kafka. Verification is needed because anyone with write access to Kafka can write arbitrary
 * records. An event must be in the correct topic and lane, and must be signed by the organization that it names. The
 * signing key may come from any validly signed version of the consortium document. An event that fails verification
 * produces no notifications. Signature checks are slow, so do not use this class on an event loop.
 */
record EventVerifier(Consortium consortium, ConsortiumVersionTracker versions, SignatureVerifier verifier) {
    private static final Logger LOG = LoggerFactory.getLogger(EventVerifier.class);

    /**
     * The result of verifying the events from one Kafka poll. Both lists are in log order.
     *
     * @param unverified the events that failed verification under every known version of the consortium document
     */
    record VerificationResult(List<VerifiedEvent> accepted, List<VerifiedEvent> unverified) {
        /**
         * Returns the accepted events, and logs a warning for each event that failed verification. Read all versions of
         * the consortium document before calling this method. Otherwise a valid event may fail verification because its
         * version of the document is still unknown.
         */
        List<VerifiedEvent> finish() {
            unverified.forEach(logged -> LOG.atWarn()
                    .addKeyValue("topic", logged.position().topic().wire())
                    .addKeyValue("lane", logged.position().lane())
                    .addKeyValue("offset", logged.position().offset())
                    .addKeyValue("event", logged.event().getClass().getSimpleName())
                    .log(
                            logged.event() instanceof BatchDrafted
                                    ? "ignored a proposed batch: its position in the lane differs from the"
                                            + " position given in its Kafka event"
                                    : "ignored an event that has an invalid signature, is in the"
                                            + " wrong lane or names an unknown consortium version"));
            return accepted;
        }
    }

    VerificationResult verify(RecordBatch poll) {
        VerificationResult result = new VerificationResult(new ArrayList<>(), new ArrayList<>());
        for (DecodedKafkaRecord loggedEvents : poll.records()) {
            List<Event> events = loggedEvents.events();
            for (int i = 0; i < events.size(); i++) {
                NotificationPosition position = new NotificationPosition(
                        poll.topic(), poll.lane(), loggedEvents.position().offset(), i * NotificationPosition.WIDTH);
                verify(
                        new VerifiedEvent(
                                position, loggedEvents.appendTime(), events.get(i), versions.inForce(), List.of()),
                        result);
            }
        }
        return result;
    }

    private void verify(VerifiedEvent candidate, VerificationResult result) {
        if (!candidate.position().topic().accepts(candidate.event())) {
            return;
        }
        Optional<VerifiedEvent> authentic = authenticate(candidate);
        authentic.ifPresent(result.accepted()::add);
        if (authentic.isPresent() || isRecoverySeal(candidate.event())) {
            return;
        }
        result.unverified().add(candidate);
        if (candidate.event() instanceof BatchDrafted) {
            // This event announces an invalid ledger transaction. Pass it on anyway, with an empty list of changes.
            // This service holds back every seal until it has seen the event that announces the sealed transaction, so
            // dropping this event would delay its seals.
            result.accepted().add(candidate);
        }
    }

    private Optional<VerifiedEvent> authenticate(VerifiedEvent candidate) {
        Event event = candidate.event();
        Optional<VerifiedEvent> logged = Optional.of(candidate);
        return switch (event) {
            case ProposalSubmitted submitted -> verifyProposal(candidate, submitted.proposal());
            case BatchDrafted drafted ->
                versions.agreed().stream()
                        .flatMap(epochContext -> verifyDraft(candidate, drafted, epochContext).stream())
                        .findFirst();
            case ApprovalGiven given ->
                logged.filter(v ->
                        inAnyVersion(epochContext -> epochContext.validator().hasValidSignature(given.approval())));
            case ApprovalRefused refused ->
                logged.filter(v ->
                        inAnyVersion(epochContext -> epochContext.validator().hasValidSignature(refused.refusal())));
            case BatchSealed sealed -> logged.filter(v -> isValidSeal(sealed.seal(), Organization.Keys::seal));
            default -> logged;
        };
    }

    private boolean inAnyVersion(Predicate<EpochTransactionRules> condition) {
        return versions.agreed().stream().anyMatch(condition);
    }

    private Optional<VerifiedEvent> verifyProposal(VerifiedEvent candidate, Proposal proposal) {
        boolean authentic = proposal.header().card().lane(consortium.document().lanes())
                        == candidate.position().lane()
                && inAnyVersion(epochContext -> epochContext.validator().hasAuthorSignature(proposal));
        Optional<Epoch> named = versions.agreed().stream()
                .map(EpochTransactionRules::epoch)
                .filter(epoch ->
                        epoch.document().version().equals(proposal.header().consortium()))
                .findFirst();
        return named.filter(epoch -> authentic)
                .map(epoch -> new VerifiedEvent(
                        candidate.position(), candidate.time(), withoutContent(proposal), epoch, List.of()));
    }

    /**
     * Returns the proposal's event without the encrypted content. This saves memory, because many events may be
     * buffered.
     */
    private static Event withoutContent(Proposal proposal) {
        return new ProposalSubmitted(proposal, Bytes.of(new byte[0]), List.of());
    }

    /**
     * Returns whether the event is a seal made with an organization's offline recovery key. The notification service
     * can skip such an event. These seals only activate a new version of the consortium document, and subscribers are
     * not notified of that.
     */
    private boolean isRecoverySeal(Event event) {
        return event instanceof BatchSealed sealed && isValidSeal(sealed.seal(), Organization.Keys::recovery);
    }

    private boolean isValidSeal(Seal seal, Function<Organization.Keys, PublicKey> key) {
        return inAnyVersion(epochContext -> epochContext
                .document()
                .organization(seal.organization())
                .filter(member -> verifier.verifies(
                        key.apply(member.keys()), seal.batch().message().bytes(), seal.signature()))
                .isPresent());
    }

    /**
     * Verifies a proposed, unsigned batch against one version of the consortium document. Returns empty in either of
     * these cases:
     *
     * <ul>
     *   <li>The batch was built for another version of the document.
     *   <li>The batch and the Kafka event that carries it disagree about the batch's position in the lane.
     *       Organizations refuse to sign such a batch.
     * </ul>
     */
    private Optional<VerifiedEvent> verifyDraft(
            VerifiedEvent candidate, BatchDrafted drafted, EpochTransactionRules epochContext) {
        try {
            UnsignedTransaction draft = epochContext
                    .transactions()
                    .read(consortium, candidate.position().lane(), drafted.transaction());
            if (draft.position().equals(drafted.batch())
                    && draft.batch().consortium().equals(epochContext.document().version())) {
                return Optional.of(new VerifiedEvent(
                        candidate.position(),
                        candidate.time(),
                        new BatchDrafted(drafted.batch(), ""),
                        epochContext.epoch(),
                        draft.batch().changes().stream().map(EndorsedChange::id).toList()));
            }
        } catch (MalformedException e) {
            LOG.atDebug()
                    .setCause(e)
                    .log("failed to parse a proposed batch under one of the known consortium versions");
        }
        return Optional.empty();
    }
}

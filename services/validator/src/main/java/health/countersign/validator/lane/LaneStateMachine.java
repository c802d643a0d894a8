package health.countersign.validator.lane;

import health.countersign.domain.Amendment;
import health.countersign.domain.BatchDraftId;
import health.countersign.domain.BatchValidator;
import health.countersign.domain.BatchValidityCondition;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Consortium;
import health.countersign.domain.Event;
import health.countersign.domain.Event.ApprovalGiven;
import health.countersign.domain.Event.ApprovalRefused;
import health.countersign.domain.Event.BatchCommitted;
import health.countersign.domain.Event.BatchObjected;
import health.countersign.domain.Event.BatchSealed;
import health.countersign.domain.Event.EpochAsked;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.Event.Ticked;
import health.countersign.domain.Event.TransactionRefused;
import health.countersign.domain.LaneState;
import health.countersign.domain.MutableLaneState;
import health.countersign.domain.ProtocolFeature;
import health.countersign.domain.Rejection;
import health.countersign.domain.SignatureVerifier;
import health.countersign.ledger.AmendmentSignatureCounter;
import health.countersign.ledger.EpochRegistry;
import health.countersign.ledger.EpochTransactionRules;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Holds the validator's state of one lane and updates it for each event. The output and the new state depend only on
 * the stored state and the event. Not thread-safe.
 */
public final class LaneStateMachine {
    /**
     * The stores and helper objects that all parts of the lane's state machine share. Each epoch needs its own
     * instance.
     */
    record Components(
            EpochTransactionRules rules,
            ChangeStateStore changes,
            PendingChangeIndex waiting,
            CommittedLane ledger,
            ChangeFinalizer finalizer,
            PostCommitRefusalQueue late,
            InFlightBatchStore flight,
            PendingAmendmentStore next) {
        BatchValidator check() {
            return rules.validator();
        }

        Components withEpoch(EpochTransactionRules other) {
            return new Components(other, changes, waiting, ledger, finalizer, late, flight, next);
        }

        ChangeGroupFinder groups() {
            return new ChangeGroupFinder(changes, waiting);
        }

        /**
         * Returns the new version of the consortium document that an organization has asked to put into force on this
         * lane, if any.
         */
        Optional<Amendment> requestedEpoch() {
            return next.after(rules.version());
        }
    }

    private final EpochRegistry epochs;
    private final SignatureVerifier verifier;
    private final LaneStateKeyValueStore table;
    private final String laneId;
    private Components components;
    private ProposalOutcomeDecider proposalOutcomeDecider;
    private BatchBuilder batchBuilder;
    private BatchSignatureCollector signatureCollector;

    /**
     * The version of the consortium document against which the pending changes were last validated. This field is held
     * only in memory, so it resets to 1 on restart.
     */
    private long evaluatedVersion = 1;

    /** Restores the state of a lane from its state store alone, without any data from the ledger. */
    public LaneStateMachine(Consortium consortium, int lane, SignatureVerifier verifier, LaneStateKeyValueStore table) {
        this(
                consortium,
                verifier,
                table,
                MutableLaneState.genesis(lane, consortium.lanes().get(lane)),
                new EpochRegistry(consortium, verifier));
    }

    /**
     * Restores the state of a lane from its state store.
     *
     * @param laneVerifier the lane's state according to the ledger. Another thread updates it, and it may lag behind
     *     the events in Kafka.
     * @param epochs the versions of the consortium document that this process has read from the ledger
     * @throws UnsupportedTransactionException if the stored state uses a version that is not in {@code epochs} yet
     */
    public LaneStateMachine(
            Consortium consortium,
            SignatureVerifier verifier,
            LaneStateKeyValueStore table,
            LaneState laneVerifier,
            EpochRegistry epochs) {
        this.epochs = epochs;
        this.verifier = verifier;
        this.table = table;
        this.laneId = consortium.lanes().get(laneVerifier.lane());
        ChangeStateStore changes = new ChangeStateStore(table, laneVerifier);
        CommittedLane ledger = new CommittedLane(table, changes, laneVerifier, laneVerifier.lane(), laneId);
        PendingChangeIndex waitIndex = new PendingChangeIndex(table);
        EpochTransactionRules epochContext = epochs.at(ledger.version());
        Components restored = new Components(
                epochContext,
                changes,
                waitIndex,
                ledger,
                new ChangeFinalizer(changes, waitIndex, ledger),
                new PostCommitRefusalQueue(table),
                new InFlightBatchStore(table, epochContext.transactions(), laneId),
                new PendingAmendmentStore(table));
        ChangelogGapRepairer.repair(restored);
        open(restored);
    }

    private void open(Components shared) {
        components = shared;
        proposalOutcomeDecider = new ProposalOutcomeDecider(shared, epochs, verifier, table);
        batchBuilder = new BatchBuilder(shared, laneId);
        signatureCollector = new BatchSignatureCollector(shared, verifier);
    }

    /**
     * Processes one event of the lane and returns the resulting events and alarms. Events that need no reaction are
     * ignored, such as those that the validator publishes itself.
     *
     * @param logTime the time and position of the event in Kafka; the position matters only for review responses
     */
    public LaneEventResult process(Event event, EventTimeAndPosition logTime) {
        LaneEventResult output = new LaneEventResult();
        if (components.ledger().hasNewEpoch()) {
            syncWithLedger(output);
        }
        if (event instanceof ProposalSubmitted submitted) {
            proposalOutcomeDecider.onProposal(submitted, logTime.latest(), output);
        } else if (event instanceof ApprovalGiven given) {
            proposalOutcomeDecider.onResponse(given.approval(), logTime, output);
        } else if (event instanceof ApprovalRefused refused) {
            proposalOutcomeDecider.onResponse(refused.refusal(), logTime, output);
        } else if (event instanceof Ticked) {
            proposalOutcomeDecider.advanceTime(logTime, output);
        } else if (event instanceof BatchSealed sealed) {
            signatureCollector.onSeal(sealed.seal(), output);
        } else if (event instanceof BatchObjected objected) {
            signatureCollector.onObjection(objected.objection(), output);
        } else if (event instanceof BatchCommitted committed) {
            signatureCollector.onCommitted(committed, output);
        } else if (event instanceof TransactionRefused refused) {
            signatureCollector.onRefused(refused, output);
        } else if (event instanceof EpochAsked asked) {
            requestEpoch(asked.amendment(), output);
        }
        return output;
    }

    /**
     * Handles a request to switch the lane to a new version of the consortium document. Any batch that is still
     * collecting signatures is abandoned, because the switch may have been requested after a key was lost or stolen. In
     * that case, the batch's missing signatures might never arrive, or might come from an attacker.
     */
    private void requestEpoch(Amendment amendment, LaneEventResult output) {
        long version = components.rules().version();
        if (amendment.version() != version + 1 || components.requestedEpoch().isPresent()) {
            return;
        }
        if (!AmendmentSignatureCounter.isValid(components.rules().epoch(), amendment, verifier)) {
            output.violation("amendment-invalid");
        } else if (ProtocolFeature.supportedNames().containsAll(amendment.features())) {
            components.next().request(epochs.amendmentAfter(version).orElse(amendment));
            if (components.flight().assembled().isEmpty()) {
                components.flight().end();
            }
        }
    }

    /**
     * Brings the lane's state up to date with the ledger, which may hold transactions that were never announced in
     * Kafka. Pending changes that those transactions contain are marked as committed. Pending changes that those
     * transactions invalidate are marked as rejected. Finally, the lane switches to the ledger's current version of the
     * consortium document.
     */
    private void syncWithLedger(LaneEventResult output) {
        CommittedLane ledger = components.ledger();
        if (!ledger.isLedgerRead()) {
            return;
        }
        ledger.catchUp();
        signatureCollector.endIfOvertaken();
        components.finalizer().reconcileWithLedger(output);
        if (ledger.version() > components.rules().version()) {
            components.next().clear();
            open(components.withEpoch(epochs.at(ledger.version())));
        }
        if (evaluatedVersion < ledger.version()) {
            evaluatedVersion = ledger.version();
            new PendingChangeRevalidator(
                            components,
                            proposalOutcomeDecider,
                            components.rules().epoch())
                    .run(output);
        }
    }

    /**
     * Builds the next batch, with at most {@code maxChanges} changes. A batch is built only if a change is ready and no
     * earlier batch is waiting to be committed. If necessary, the method first updates the pending changes from the
     * ledger, because the ledger may hold transactions that were never announced in Kafka.
     */
    public LaneEventResult draft(int maxChanges) {
        LaneEventResult output = new LaneEventResult();
        CommittedLane ledger = components.ledger();
        if (ledger.isUnsure() || ledger.isBehind() || ledger.hasNewEpoch()) {
            syncWithLedger(output);
        }
        if (isIdle() && !awaitsLedger()) {
            batchBuilder.draft(maxChanges, output).ifPresent(next -> {
                components.flight().begin(next);
                output.publish(next.event());
            });
        }
        return output;
    }

    /**
     * Returns whether {@link #draft} has work to do: building the next batch, or checking pending changes against the
     * ledger.
     */
    public boolean mayDraft() {
        return isIdle()
                || (components.ledger().isLedgerRead()
                        && (components.ledger().isUnsure()
                                || components.ledger().hasNewEpoch()));
    }

    /**
     * Returns whether the next batch is waiting only for this process to catch up with the ledger. A batch needs the
     * current version of the consortium document and the cards' sequence numbers, and only the ledger provides these
     * values.
     */
    public boolean awaitsLedger() {
        return isIdle()
                && (!components.rules().epoch().usesOriginalProtocol()
                        || components.requestedEpoch().isPresent())
                && (!components.ledger().isLedgerRead()
                        || components.ledger().isBehind()
                        || components.ledger().hasNewEpoch());
    }

    private boolean isIdle() {
        return components.flight().current().isEmpty()
                && (components.waiting().endorsed() > 0
                        || components.requestedEpoch().isPresent());
    }

    /** Returns the position of the batch that has been built but not yet committed. */
    public Optional<BatchDraftId> inFlight() {
        return components.flight().current().map(InFlightBatch::position);
    }

    /**
     * Republishes the latest event about the batch that is waiting to be committed, in case Kafka lost that event or
     * the responses to it. The event contains either the request to sign the batch or the fully signed transaction.
     */
    public LaneEventResult republish() {
        LaneEventResult output = new LaneEventResult();
        signatureCollector.republish(output);
        return output;
    }

    /**
     * Returns the approved changes that are stuck, each mapped to a description of what it is waiting for. A change is
     * stuck if it has an unmet prerequisite that none of the pending changes will fulfill.
     */
    public Map<ChangeId, String> stuck() {
        return batchBuilder.stuck();
    }

    /**
     * Rejects the given change if it depends on a proposal that never arrived from Kafka. Call this method once the
     * change has waited so long that the missing proposal is considered lost.
     */
    public LaneEventResult giveUp(ChangeId id) {
        LaneEventResult output = new LaneEventResult();
        components
                .changes()
                .open(id)
                .flatMap(change -> components
                        .finalizer()
                        .unknownDependency(change)
                        .<Rejection>map(Rejection.RequirementRejected::new)
                        .or(() -> Optional.of(new Rejection.Unsealable(BatchValidityCondition.GROUP, List.of()))
                                .filter(unsealable -> components.groups().isIncomplete(change))))
                .ifPresent(rejection -> components.finalizer().reject(id, rejection, output));
        return output;
    }

    /**
     * Returns how many attempts to commit the lane's next batch to the ledger have failed. The higher the count, the
     * longer the validator waits before the next attempt. A failure is not counted if a change in the batch caused it.
     */
    public int setbacks() {
        return components.flight().setbacks(components.ledger().seq() + 1);
    }

    /** Returns the number of endorsed changes that are waiting to be committed. */
    public int waiting() {
        return components.waiting().endorsed();
    }

    /** Returns whether a change is undecided and still lacks approvals. */
    public boolean isUnderReview(ChangeId id) {
        return components
                .changes()
                .open(id)
                .filter(change -> change.endorsed().isEmpty())
                .isPresent();
    }

    /** Returns the earliest deadline among the proposals that have no quorum yet. */
    public Optional<Instant> nextDeadline() {
        return components.waiting().nextDeadline();
    }

    /** Returns the current time as derived from the timestamps of the lane's Kafka records. */
    public Instant now() {
        return proposalOutcomeDecider.now();
    }

    /** Returns the committed state of the lane. */
    public LaneState ledger() {
        return components.ledger();
    }
}

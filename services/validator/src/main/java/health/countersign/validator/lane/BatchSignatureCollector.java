package health.countersign.validator.lane;

import health.countersign.domain.BatchSealRefusal;
import health.countersign.domain.BatchValidityCondition;
import health.countersign.domain.ChangeId;
import health.countersign.domain.ConsortiumDocument;
import health.countersign.domain.Digest;
import health.countersign.domain.EndorsedChange;
import health.countersign.domain.Event.BatchCommitted;
import health.countersign.domain.Event.TransactionAssembled;
import health.countersign.domain.Event.TransactionRefused;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Rejection;
import health.countersign.domain.ResolvedPolicy;
import health.countersign.domain.ReviewResponse.Refusal;
import health.countersign.domain.Seal;
import health.countersign.domain.Signature;
import health.countersign.domain.SignatureVerifier;
import health.countersign.ledger.LaneSpendingCondition.Branch;
import health.countersign.ledger.LaneTransactionBuilder;
import health.countersign.ledger.Transaction;
import health.countersign.ledger.TransactionAssemblyResult;
import health.countersign.ledger.UnsignedTransaction;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Collects the organizations' signatures on a lane's pending batch, and assembles the signed ledger transaction. Also
 * reacts when an organization refuses to sign, and when the ledger commits or refuses the transaction.
 */
final class BatchSignatureCollector {
    private static final String INVALID_SIGNATURE = "InvalidSignature";

    private final LaneStateMachine.Components components;
    private final ConsortiumDocument document;
    private final ResolvedPolicy policy;
    private final SignatureVerifier verifier;
    private final LaneTransactionBuilder transactions;

    BatchSignatureCollector(LaneStateMachine.Components components, SignatureVerifier verifier) {
        this.components = components;
        this.document = components.rules().document();
        this.policy = document.resolvedSealPolicy();
        this.verifier = verifier;
        this.transactions = components.rules().transactions();
    }

    /**
     * Stores an organization's signature if it is valid for the batch that is being signed. Assembles the ledger
     * transaction once there are enough signatures.
     */
    void onSeal(Seal seal, LaneEventResult output) {
        InFlightBatchStore flight = components.flight();
        Optional<InFlightBatch> current =
                flight.current().filter(inFlight -> inFlight.position().equals(seal.batch()));
        if (current.isEmpty() || flight.isDropped(seal.organization())) {
            return;
        }
        UnsignedTransaction draft = current.get().draft();
        Optional<Branch> branch = branches(current.get())
                .filter(each -> document.organization(seal.organization())
                        .filter(member -> verifier.verifies(each.of(member), draft.message(), seal.signature()))
                        .isPresent())
                .findFirst();
        if (branch.isEmpty()) {
            output.violation("seal-signature");
        } else if (!flight.objections().containsKey(seal.organization())) {
            flight.addSeal(branch.get(), seal);
            assemble(current.get(), output);
        }
    }

    /**
     * Returns the kinds of key that are allowed to sign the transaction. The organizations' regular seal keys are
     * always allowed. If the transaction amends the consortium document, their offline recovery keys are allowed too.
     * An organization that has lost its seal key can thus still sign the amendment that replaces it.
     */
    private static Stream<Branch> branches(InFlightBatch inFlight) {
        return inFlight.draft().batch().amendment().isPresent() ? Stream.of(Branch.values()) : Stream.of(Branch.SEAL);
    }

    /**
     * Records an organization's signed statement that the proposed batch is invalid. An objection does not necessarily
     * stop the batch: the batch is abandoned only when too few organizations remain that could still sign it.
     */
    void onObjection(BatchSealRefusal objection, LaneEventResult output) {
        InFlightBatchStore flight = components.flight();
        OrganizationId organization = objection.organization();
        if (flight.current()
                        .filter(inFlight -> inFlight.position().equals(objection.batch()))
                        .isEmpty()
                || flight.assembled().isPresent()) {
            return;
        }
        boolean verifies = document.organization(organization)
                .map(member ->
                        verifier.verifies(member.keys().approval(), objection.signedBytes(), objection.signature()))
                .orElse(false);
        if (!verifies) {
            output.violation("objection-signature");
        } else if (!flight.seals(Branch.SEAL).containsKey(organization)) {
            flight.addObjection(objection);
            Map<OrganizationId, BatchSealRefusal> objections = flight.objections();
            if (!policy.reachableWithout(objections.keySet())) {
                abandonDraft(objections, output);
            }
        }
    }

    private void abandonDraft(Map<OrganizationId, BatchSealRefusal> objections, LaneEventResult output) {
        InFlightBatch failed = components.flight().current().orElseThrow();
        Map<ChangeId, BatchValidityCondition> violated = new LinkedHashMap<>();
        Map<ChangeId, Set<OrganizationId>> objecting = new LinkedHashMap<>();
        objections
                .values()
                .forEach(objection -> objection
                        .violations()
                        .forEach(violation -> violation
                                .change()
                                .filter(failed.changes()::contains)
                                .ifPresent(change -> {
                                    violated.putIfAbsent(change, violation.condition());
                                    objecting
                                            .computeIfAbsent(change, id -> new TreeSet<>())
                                            .add(objection.organization());
                                })));
        output.alarm("organizations objected to a batch");
        if (violated.isEmpty()) {
            components.flight().recordSetback(failed.position().seq());
            components.next().clear();
        }
        components.flight().end();
        violated.forEach((change, condition) -> components
                .finalizer()
                .reject(
                        change,
                        new Rejection.Unsealable(
                                condition, objecting.get(change).stream().toList()),
                        output));
    }

    /**
     * Handles a transaction that the ledger refused. If the cause was an invalid signature and enough other signers
     * remain, the transaction is reassembled without that signature. In all other cases, the transaction's changes go
     * into a new batch.
     */
    void onRefused(TransactionRefused refused, LaneEventResult output) {
        InFlightBatchStore flight = components.flight();
        Optional<InFlightBatchStore.Assembled> assembled =
                flight.assembled().filter(each -> each.id().equals(refused.id()));
        if (assembled.isEmpty()) {
            return;
        }
        InFlightBatch current = flight.current().orElseThrow();
        flight.clearAssembled();
        if (refused.error().equals(INVALID_SIGNATURE)) {
            dropOffender(current, assembled.get(), output);
            assemble(current, output);
            if (flight.assembled().isPresent() || !isExhausted()) {
                return;
            }
        }
        output.alarm("the ledger permanently refused a transaction: " + refused.error());
        flight.recordSetback(current.position().seq());
        components.next().clear();
        flight.end();
    }

    /**
     * Returns whether it has become impossible to collect enough seals for the pending ledger transaction. An
     * organization no longer counts as a possible signer once the ledger has refused its signature.
     */
    private boolean isExhausted() {
        Set<OrganizationId> remaining = new HashSet<>(policy.organizations());
        remaining.removeIf(components.flight()::isDropped);
        return !policy.satisfiedBy(remaining);
    }

    /**
     * Drops the suspect signatures after the ledger has refused a transaction because of an invalid signature. The
     * method verifies all signatures again and drops the invalid ones. If all appear valid, it drops the first one as a
     * guess, so that the next attempt uses a different set of signatures.
     */
    private void dropOffender(InFlightBatch current, InFlightBatchStore.Assembled assembled, LaneEventResult output) {
        Set<OrganizationId> invalid = transactions
                .assemble(current.draft(), signatures(Branch.SEAL), verifier)
                .invalid();
        Set<OrganizationId> offenders =
                invalid.isEmpty() ? Set.of(assembled.sealedBy().get(0)) : invalid;
        offenders.forEach(offender -> {
            components.flight().drop(offender);
            output.alarm("the ledger refused a batch signature; continuing without the signature of " + offender);
        });
    }

    private void assemble(InFlightBatch current, LaneEventResult output) {
        if (components.flight().assembled().isPresent()) {
            return;
        }
        branches(current)
                .filter(branch -> policy.satisfiedBy(signatures(branch).keySet()))
                .map(branch -> assembly(current, branch, signatures(branch)))
                .filter(assembly -> assembly.transaction().isPresent())
                .findFirst()
                .ifPresent(assembly -> {
                    Transaction tx = assembly.transaction().orElseThrow();
                    components
                            .flight()
                            .assembled(new InFlightBatchStore.Assembled(tx.id(), List.copyOf(assembly.sealedBy())));
                    output.publish(new TransactionAssembled(current.position(), tx.id(), text(tx)));
                });
    }

    private TransactionAssemblyResult assembly(
            InFlightBatch current, Branch branch, Map<OrganizationId, Signature> seals) {
        return branch == Branch.SEAL
                ? transactions.assemble(current.draft(), seals, verifier)
                : transactions.recover(current.draft(), seals, verifier);
    }

    /**
     * Republishes the latest Kafka event about the batch that the ledger has not committed yet. The event is sent again
     * byte for byte. It is either the request to sign the batch or, once the signatures have been assembled, the signed
     * ledger transaction.
     */
    void republish(LaneEventResult output) {
        InFlightBatchStore flight = components.flight();
        flight.current()
                .ifPresent(current -> flight.assembled()
                        .ifPresentOrElse(
                                assembled -> republish(current, assembled, output),
                                () -> output.publish(current.event())));
    }

    private void republish(InFlightBatch current, InFlightBatchStore.Assembled assembled, LaneEventResult output) {
        branches(current)
                .flatMap(branch -> {
                    Map<OrganizationId, Signature> used = signatures(branch);
                    used.keySet().retainAll(assembled.sealedBy());
                    return assembly(current, branch, used).transaction().stream();
                })
                .filter(tx -> tx.id().equals(assembled.id()))
                .forEach(tx -> output.publish(new TransactionAssembled(current.position(), tx.id(), text(tx))));
    }

    private Map<OrganizationId, Signature> signatures(Branch branch) {
        Map<OrganizationId, Signature> signatures = new LinkedHashMap<>();
        components
                .flight()
                .seals(branch)
                .forEach((organization, seal) -> signatures.put(organization, seal.signature()));
        return signatures;
    }

    private static String text(Transaction tx) {
        return new String(tx.bytes(), StandardCharsets.UTF_8);
    }

    /**
     * Marks a batch's changes as committed after the ledger commits the batch. The batch may have been built by another
     * validator. If this validator still has an uncommitted batch of its own, it discards that batch. Any changes in
     * the discarded batch that remain uncommitted wait for the next one.
     */
    void onCommitted(BatchCommitted committed, LaneEventResult output) {
        CommittedLane ledger = components.ledger();
        long seq = committed.position().seq();
        if (committed.position().lane() != ledger.lane() || seq <= ledger.seq()) {
            return;
        }
        if (seq > ledger.seq() + 1) {
            output.alarm("the validator received a batch's commit event, but missed those of earlier batches");
        }
        Optional<InFlightBatch> ours = components
                .flight()
                .current()
                .filter(inFlight -> Digest.ofBytes(inFlight.draft().message()).equals(committed.message()));
        ours.ifPresent(this::carryOverLateRefusals);
        components.flight().end();
        ledger.advance(committed.position());
        if (committed.changes().isEmpty()) {
            // The event lists no changes, but the transaction may still have committed some. An empty list can mean
            // that the transaction amended the consortium document. It can also mean that the event was stored by a
            // release that could not read the transaction's changes. Therefore check the pending changes against the
            // ledger.
            ledger.markUnsure();
        }
        committed.changes().forEach(change -> components.finalizer().commit(change, output));
    }

    /**
     * Discards the pending batch if the ledger already has a transaction at the batch's position in the lane. Normally,
     * that transaction's commit event arrives from Kafka and causes the batch to be discarded. This method is the
     * fallback for when the event never arrives.
     */
    void endIfOvertaken() {
        CommittedLane ledger = components.ledger();
        components
                .flight()
                .current()
                .filter(inFlight -> inFlight.position().seq() <= ledger.seq())
                .ifPresent(inFlight -> {
                    if (inFlight.changes().stream().allMatch(ledger::committed)) {
                        carryOverLateRefusals(inFlight);
                    }
                    components.flight().end();
                });
    }

    /**
     * Updates the queue of late refusals after the ledger commits a batch of changes. A refusal is late if it arrives
     * when the change already has enough approvals and is in a batch. Such a refusal is queued until a later batch
     * records it on the ledger.
     */
    private void carryOverLateRefusals(InFlightBatch committed) {
        components.late().remove(committed.late());
        for (EndorsedChange change : committed.draft().batch().changes()) {
            components
                    .changes()
                    .open(change.id())
                    .ifPresent(open -> open.answers().forEach(received -> {
                        if (received.answer() instanceof Refusal refusal
                                && !change.refusals().contains(refusal)) {
                            components.late().add(refusal, received.moment().order());
                        }
                    }));
        }
    }
}

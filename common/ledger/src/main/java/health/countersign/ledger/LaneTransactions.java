package health.countersign.ledger;

import health.countersign.domain.Batch;
import health.countersign.domain.Consortium;
import health.countersign.domain.ConsortiumDocument;
import health.countersign.domain.MalformedException;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Signature;
import health.countersign.domain.SignatureVerifier;
import health.countersign.json.MalformedJsonException;
import health.countersign.json.StrictJson;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Builds the transactions of a consortium's lanes. A draft is fully determined by the document, the lane and the batch,
 * so a recipient can rebuild it and compare.
 */
public final class LaneTransactions {
    private static final String KIND = "countersign-lane";

    private final ConsortiumDocument document;
    private final LaneSpendingCondition lock;
    private final Set<OrganizationId> sealers;

    /**
     * Creates the builder for the given document.
     *
     * @throws IllegalArgumentException if the seal policy cannot be expressed as a spending condition
     */
    public LaneTransactions(ConsortiumDocument document) {
        this.document = document;
        this.lock = LaneSpendingCondition.of(document);
        this.sealers = document.resolvedSealPolicy().organizations();
    }

    public LaneSpendingCondition lock() {
        return lock;
    }

    /** Returns whether the seal policy names the organization. */
    public boolean isSealer(OrganizationId organization) {
        return sealers.contains(organization);
    }

    /**
     * Returns the unsigned genesis transaction of a lane. Each founder signs its {@code message(0)} with its seal key.
     */
    public TransactionBody genesis(int lane) {
        if (lane < 0 || lane >= document.lanes()) {
            throw new IllegalArgumentException("lane " + lane + " is out of range");
        }
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("v", 1L);
        data.put("kind", KIND);
        data.put("consortium", document.version().id());
        data.put("document", document.hash().hex());
        data.put("lane", (long) lane);
        data.put("lanes", (long) document.lanes());
        return TransactionBody.of(
                new Asset.Created(data),
                List.of(new Input(genesisCondition().keys(), Optional.empty())),
                null,
                List.of(Output.of(lock.condition())));
    }

    /**
     * Returns the signed genesis transaction of a lane. Its id is the lane id.
     *
     * @param signatures each founder's signature over the genesis message, made with its seal key
     */
    public Transaction signedGenesis(int lane, Map<OrganizationId, Signature> signatures) {
        List<Fulfillment> signed = genesisSigners()
                .<Fulfillment>map(founder -> new Fulfillment.Signed(sealKey(founder), signatures.get(founder.id())))
                .toList();
        return genesis(lane).withFulfillments(List.of(new Fulfillment.Threshold(signed, List.of())));
    }

    /** Returns all founders, or only those in the seal policy if a transaction cannot hold that many signatures. */
    private Stream<Organization> genesisSigners() {
        boolean all = document.organizations().size() <= Condition.MAX_LEAVES;
        return document.organizations().stream().filter(founder -> all || isSealer(founder.id()));
    }

    /** Returns the condition that the input of a genesis transaction fulfills. */
    Condition genesisCondition() {
        List<Condition> keys = genesisSigners()
                .<Condition>map(founder -> new Condition.Key(sealKey(founder)))
                .toList();
        return new Condition.Threshold(keys.size(), keys);
    }

    /**
     * Returns the unsigned transaction that carries the batch on the lane. If the batch starts an epoch, the output
     * uses the new epoch's spending condition.
     */
    public UnsignedTransaction draft(String laneId, Batch batch) {
        LaneSpendingCondition after = batch.amendment()
                .map(next -> LaneSpendingCondition.of(next.document()))
                .orElse(lock);
        OutputReference head = new OutputReference(batch.parent(), 0);
        TransactionBody body = TransactionBody.of(
                new Asset.Existing(laneId),
                List.of(new Input(lock.condition().keys(), Optional.of(head))),
                batch.tree(),
                List.of(Output.of(after.condition())));
        return new UnsignedTransaction(batch, body);
    }

    /**
     * Parses a draft received for this lane, and accepts it only if it equals the result of {@link #draft}.
     *
     * @throws MalformedException if the draft differs or does not contain a batch
     */
    public UnsignedTransaction read(String laneId, String text) {
        try {
            Object tree = StrictJson.read(text.getBytes(StandardCharsets.UTF_8), TransactionReader.LIMITS);
            Batch batch = Batch.of(tree instanceof Map<?, ?> map ? map.get("metadata") : null);
            UnsignedTransaction draft = draft(laneId, batch);
            if (draft.text().equals(text)) {
                return draft;
            }
        } catch (MalformedJsonException notJson) {
            throw new MalformedException("", notJson.reason().description());
        } catch (IllegalArgumentException notABatch) {
            throw new MalformedException("/metadata", "the transaction's metadata is not a valid batch");
        }
        throw new MalformedException(
                "", "the draft does not match the transaction rebuilt from its batch for this lane");
    }

    /** Parses a draft like {@link #read(String, String)}, taking the lane id from the consortium's annex. */
    public UnsignedTransaction read(Consortium consortium, int lane, String text) {
        return read(consortium.lanes().get(lane), text);
    }

    /**
     * Assembles the transaction from the valid seals of the lowest-id organizations that satisfy the seal policy. The
     * same seals always produce the same bytes.
     */
    public AssemblyResult assemble(
            UnsignedTransaction draft, Map<OrganizationId, Signature> seals, SignatureVerifier verifier) {
        return assemble(draft, LaneSpendingCondition.Branch.SEAL, seals, verifier);
    }

    /** Assembles the transaction from signatures made with the organizations' offline recovery keys. */
    public AssemblyResult recover(
            UnsignedTransaction draft, Map<OrganizationId, Signature> signatures, SignatureVerifier verifier) {
        return assemble(draft, LaneSpendingCondition.Branch.RECOVERY, signatures, verifier);
    }

    private AssemblyResult assemble(
            UnsignedTransaction draft,
            LaneSpendingCondition.Branch branch,
            Map<OrganizationId, Signature> seals,
            SignatureVerifier verifier) {
        byte[] message = draft.message();
        Map<OrganizationId, Signature> valid = new HashMap<>(seals);
        valid.entrySet()
                .removeIf(seal -> !document.organization(seal.getKey())
                        .map(member -> verifier.verifies(branch.of(member), message, seal.getValue()))
                        .orElse(false));
        TreeSet<OrganizationId> invalid = new TreeSet<>(seals.keySet());
        invalid.removeAll(valid.keySet());
        Optional<LaneSpendingCondition.SignedFulfillment> opening = lock.fulfill(branch, valid);
        return new AssemblyResult(
                opening.map(opened -> draft.body().withFulfillments(List.of(opened.fulfillment()))),
                opening.map(LaneSpendingCondition.SignedFulfillment::organizations)
                        .orElseGet(TreeSet::new),
                invalid);
    }

    private static String sealKey(Organization organization) {
        return Base58.encode(organization.keys().seal().bytes());
    }
}

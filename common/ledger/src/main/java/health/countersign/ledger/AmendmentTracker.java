package health.countersign.ledger;

import health.countersign.domain.Amendment;
import health.countersign.domain.Digest;
import health.countersign.domain.Epoch;
import health.countersign.domain.EpochStartAttestation;
import health.countersign.domain.Event;
import health.countersign.domain.Event.AmendmentSigned;
import health.countersign.domain.Event.EpochEntered;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.SignatureVerifier;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Tracks amendments to the consortium document by consuming their Kafka topic. For each amendment, the tracker records
 * which members signed it, and which members saw it take effect on each lane. Events without valid signatures are
 * discarded. Thread-safe.
 */
public final class AmendmentTracker {
    /**
     * The maximum number of partly signed amendments (updates of the consortium document) that are kept in memory per
     * set of signers. When the limit is exceeded, the oldest amendment with the same signers is evicted. The limit is
     * per set of signers to contain flooding: a member that floods the Kafka topic can evict only amendments that it
     * alone has signed.
     */
    private static final int MAX_OPEN = 16;

    private final Epoch first;
    private final SignatureVerifier verifier;
    private final Map<Digest, Epoch> byDocument = new HashMap<>();
    private final Map<Digest, AmendmentSigningStatus> statuses = new LinkedHashMap<>();
    private final Map<Digest, Set<OrganizationId>> backers = new HashMap<>();
    private final Map<Digest, Map<Integer, Set<OrganizationId>>> witnesses = new HashMap<>();

    public AmendmentTracker(Epoch first, SignatureVerifier verifier) {
        this.first = first;
        this.verifier = verifier;
        byDocument.put(first.hash(), first);
    }

    /**
     * Registers an epoch that was read from the ledger, together with all earlier epochs. The tracker then knows these
     * epochs even if the Kafka topic of amendments has no events for them.
     */
    public synchronized void registerEpochs(Epoch latest) {
        latest.all().forEach(epoch -> byDocument.put(epoch.hash(), epoch));
    }

    /**
     * Processes an event from the Kafka topic for amendments to the consortium document. Events must be passed in topic
     * order.
     */
    public synchronized void accept(Event event) {
        if (event instanceof AmendmentSigned signed) {
            statusOf(signed.amendment()).ifPresent(this::store);
        } else if (event instanceof EpochEntered entered) {
            accept(entered.witness());
        }
    }

    /**
     * Merges an amendment's signatures with those already received for it, and returns the resulting signing status.
     * The result is empty if the amendment is malformed or no current member signed it.
     */
    public synchronized Optional<AmendmentSigningStatus> statusOf(Amendment amendment) {
        AmendmentSigningStatus known = statuses.get(amendment.fingerprint());
        Amendment all = known == null
                ? amendment
                : amendment.plusSignatures(known.amendment().signatures());
        return precedingEpoch(amendment)
                .filter(before -> AmendmentContentValidator.findViolation(before, amendment)
                        .isEmpty())
                .map(before -> AmendmentSignatureCounter.of(before, all, verifier))
                .filter(status -> !backers(status.amendment()).isEmpty());
    }

    /**
     * Returns the members that signed the amendment with their current offline recovery key. An amendment can also
     * introduce new keys. Signatures made with those keys are ignored, because anyone could have created them.
     */
    private Set<OrganizationId> backers(Amendment amendment) {
        return AmendmentSignatureCounter.agreeing(precedingEpoch(amendment).orElseThrow(), amendment, verifier);
    }

    private Optional<Epoch> precedingEpoch(Amendment amendment) {
        return amendment.document().previous().map(byDocument::get);
    }

    private void store(AmendmentSigningStatus status) {
        Amendment amendment = status.amendment();
        Epoch before = precedingEpoch(amendment).orElseThrow();
        statuses.put(amendment.fingerprint(), status);
        if (status.isComplete()) {
            byDocument.putIfAbsent(amendment.document().hash(), before.next(amendment));
        }
        Set<OrganizationId> signers = backers(amendment);
        backers.put(amendment.fingerprint(), signers);
        List<Digest> open = candidatesAfter(before).stream()
                .filter(each -> !each.isComplete())
                .map(each -> each.amendment().fingerprint())
                .filter(each -> backers.get(each).equals(signers))
                .toList();
        if (open.size() > MAX_OPEN) {
            statuses.remove(open.get(0));
            backers.remove(open.get(0));
        }
    }

    private void accept(EpochStartAttestation witness) {
        boolean genuine = witness.lane() < first.document().lanes()
                && find(witness.amendment())
                        .filter(AmendmentSigningStatus::isComplete)
                        .flatMap(status -> status.amendment().document().organization(witness.organization()))
                        .filter(member ->
                                verifier.verifies(member.keys().approval(), witness.signedBytes(), witness.signature()))
                        .isPresent();
        if (genuine) {
            witnesses
                    .computeIfAbsent(witness.amendment(), amendment -> new HashMap<>())
                    .computeIfAbsent(witness.lane(), lane -> new TreeSet<>())
                    .add(witness.organization());
        }
    }

    public synchronized Optional<AmendmentSigningStatus> find(Digest fingerprint) {
        return Optional.ofNullable(statuses.get(fingerprint));
    }

    /**
     * Returns the amendments that have been proposed as the next version after the given epoch. They are listed in the
     * order in which they were first received.
     */
    public synchronized List<AmendmentSigningStatus> candidatesAfter(Epoch epoch) {
        Optional<Digest> hash = Optional.of(epoch.hash());
        return statuses.values().stream()
                .filter(status -> status.amendment().document().previous().equals(hash))
                .toList();
    }

    /**
     * Returns the members that have reported that an amendment took effect on a lane. They are listed in ascending
     * order.
     */
    public synchronized List<OrganizationId> witnesses(Digest amendment, int lane) {
        return List.copyOf(witnesses.getOrDefault(amendment, Map.of()).getOrDefault(lane, Set.of()));
    }

    /**
     * Returns the consortium version that is in force, according to the members' signed reports. Each member publishes
     * a report when it sees a new version take effect on lane 0, which is always the first lane to switch. If the
     * reports disagree, the version with the most reports is chosen.
     */
    public synchronized Epoch witnessedEpoch() {
        Epoch epoch = first;
        for (Optional<Amendment> next = witnessedAfter(epoch); next.isPresent(); next = witnessedAfter(epoch)) {
            epoch = epoch.next(next.get());
        }
        return epoch;
    }

    private Optional<Amendment> witnessedAfter(Epoch epoch) {
        return candidatesAfter(epoch).stream()
                .map(AmendmentSigningStatus::amendment)
                .filter(amendment -> !witnesses(amendment.fingerprint(), 0).isEmpty())
                .max(Comparator.comparingInt(
                        amendment -> witnesses(amendment.fingerprint(), 0).size()));
    }
}

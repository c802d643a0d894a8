package health.countersign.notification.log;

import health.countersign.domain.Amendment;
import health.countersign.domain.Consortium;
import health.countersign.domain.Digest;
import health.countersign.domain.Epoch;
import health.countersign.domain.Event;
import health.countersign.domain.Event.EpochEntered;
import health.countersign.domain.SignatureVerifier;
import health.countersign.ledger.AmendmentSigningStatus;
import health.countersign.ledger.AmendmentTracker;
import health.countersign.ledger.EpochTransactionRules;
import health.countersign.platform.log.DecodedKafkaRecord;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/**
 * Tracks the versions of the consortium from the amendments topic. One thread applies records; any thread may query.
 */
public final class ConsortiumVersionTracker {
    private final SignatureVerifier verifier;
    private final AmendmentTracker amendments;
    private final EpochTransactionRules founding;
    private final Map<Digest, EpochTransactionRules> byAmendment = new ConcurrentHashMap<>();
    private final Map<Digest, Instant> entered = new ConcurrentHashMap<>();
    private volatile List<EpochTransactionRules> agreed;

    public ConsortiumVersionTracker(Consortium consortium, SignatureVerifier verifier) {
        this.verifier = verifier;
        this.founding = EpochTransactionRules.of(Epoch.first(consortium), verifier);
        this.amendments = new AmendmentTracker(founding.epoch(), verifier);
        this.agreed = List.of(founding);
    }

    /** Applies records of the amendments topic. It verifies signatures, so do not call it on an event loop. */
    void apply(List<DecodedKafkaRecord> records) {
        for (DecodedKafkaRecord record : records) {
            record.events().forEach(event -> apply(event, record.appendTime()));
        }
        List<EpochTransactionRules> all = new ArrayList<>(List.of(founding));
        for (int i = 0; i < all.size(); i++) {
            all.addAll(successors(all.get(i).epoch()));
        }
        List<Optional<Digest>> witnessed = amendments.witnessedEpoch().all().stream()
                .map(ConsortiumVersionTracker::fingerprint)
                .toList();
        all.sort(Comparator.comparingInt(epochContext -> -witnessed.indexOf(fingerprint(epochContext.epoch()))));
        agreed = List.copyOf(all);
    }

    private void apply(Event event, Instant time) {
        amendments.accept(event);
        if (event instanceof EpochEntered seen
                && !amendments.witnesses(seen.witness().amendment(), 0).isEmpty()) {
            entered.putIfAbsent(seen.witness().amendment(), time);
        }
    }

    private List<EpochTransactionRules> successors(Epoch before) {
        return amendments.candidatesAfter(before).stream()
                .filter(AmendmentSigningStatus::isComplete)
                .map(AmendmentSigningStatus::amendment)
                .map(next -> byAmendment.computeIfAbsent(
                        next.fingerprint(), id -> EpochTransactionRules.of(before.next(next), verifier)))
                .toList();
    }

    private static Optional<Digest> fingerprint(Epoch epoch) {
        return epoch.amendment().map(Amendment::fingerprint);
    }

    /**
     * Returns the current epoch, which holds the version of the consortium document that is in force. The method
     * returns the same instance until the epoch changes.
     *
     * <p>The lanes switch to a new epoch one by one, starting with lane 0. The new epoch becomes current as soon as any
     * organization publishes a signed report that lane 0 has switched.
     */
    public Epoch inForce() {
        return agreed.get(0).epoch();
    }

    /**
     * Returns all validly signed versions of the consortium document. The list starts with the current version,
     * continues with the earlier versions, and ends with those that are not yet known to have taken effect.
     */
    List<EpochTransactionRules> agreed() {
        return agreed;
    }

    /**
     * Returns the time at which the epoch became {@linkplain #inForce current}, or empty for the consortium's initial
     * epoch. This is the Kafka append time of the first signed report in which an organization states that lane 0 has
     * entered the epoch.
     */
    public Optional<Instant> since(Epoch epoch) {
        return fingerprint(epoch).map(entered::get);
    }

    /**
     * Returns the numbers of the lanes that have switched to the given epoch, in ascending order. A lane is included
     * once any organization has published a signed report of the switch.
     */
    public List<Integer> lanesIn(Epoch epoch) {
        Optional<Digest> amendment = fingerprint(epoch);
        return IntStream.range(0, epoch.document().lanes())
                .filter(lane -> amendment
                        .map(id -> !amendments.witnesses(id, lane).isEmpty())
                        .orElse(true))
                .boxed()
                .toList();
    }

    /** Returns the proposed amendments to the consortium document that could start the epoch after the given one. */
    public List<AmendmentSigningStatus> pending(Epoch epoch) {
        return amendments.candidatesAfter(epoch);
    }
}

package health.countersign.validator.lane;

import health.countersign.domain.CardId;
import health.countersign.domain.CardSequenceNumber;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Header;
import health.countersign.domain.LaneState;
import health.countersign.domain.LedgerTransactionPosition;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.StrictObjectReader;
import health.countersign.domain.Touch;
import health.countersign.domain.TouchKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The validator's view of what is committed in a lane. The view combines two sources: the Kafka events that announce
 * ledger commits, and the transactions that this process reads directly from the ledger. The two are read
 * independently, so either can be ahead. The position that the view reports for the lane is the one from the latest
 * Kafka event.
 */
final class CommittedLane implements LaneState {
    private static final String HEAD = "head";
    private static final String VERSION = "version";
    private static final String CURRENT = "current|";
    private static final String NEXT = "next|";
    private static final String PARTIES = "parties|";

    private final LaneStateKeyValueStore table;
    private final ChangeStateStore changes;
    private final LaneState ledger;
    private final int lane;
    private String head;
    private long seq;
    private long version;
    private boolean unsure = true;

    CommittedLane(LaneStateKeyValueStore table, ChangeStateStore changes, LaneState ledger, int lane, String genesis) {
        this.table = table;
        this.changes = changes;
        this.ledger = ledger;
        this.lane = lane;
        Optional<StrictObjectReader> stored = table.get(HEAD).map(StrictObjectReader::of);
        this.head = stored.map(fields -> fields.string("transaction")).orElse(genesis);
        this.seq = stored.map(fields -> fields.integer("seq")).orElse(0L);
        this.version = table.get(VERSION).map(Long.class::cast).orElse(1L);
    }

    void advance(LedgerTransactionPosition position) {
        advance(position.transaction(), position.seq());
    }

    private void advance(String transaction, long newSeq) {
        unsure |= newSeq > seq + 1;
        head = transaction;
        seq = newSeq;
        table.put(HEAD, Map.of("transaction", head, "seq", seq));
    }

    /**
     * Returns whether this process has caught up with the ledger. It has caught up if it has read the last transaction
     * that Kafka reports as committed.
     */
    boolean isLedgerRead() {
        return ledger.seq() >= seq;
    }

    /**
     * Flags that the pending changes must be rechecked against the ledger. Call it when a commit event from Kafka does
     * not reveal which items the commit modified.
     */
    void markUnsure() {
        unsure = true;
    }

    /**
     * Returns whether the pending changes must be checked against the ledger. This is necessary if the ledger may have
     * committed a transaction that affects them, but Kafka has not reported its changes. The result is always true
     * right after the validator starts.
     */
    boolean isUnsure() {
        return unsure;
    }

    /** Returns whether the ledger has commits that have not yet been reported in Kafka. */
    boolean isBehind() {
        return ledger.seq() > seq;
    }

    /**
     * Returns whether the ledger shows a newer epoch for the lane than this object has recorded. The validator learns
     * of a new epoch only from the ledger, not from Kafka.
     */
    boolean hasNewEpoch() {
        return ledger.version() > version;
    }

    /**
     * Copies the lane's latest transaction and epoch from the ledger into this object. If another transaction is
     * committed during the call, the update is skipped, because it could mix values from two transactions.
     */
    void catchUp() {
        long newSeq = ledger.seq();
        String transaction = ledger.head();
        long ledgerVersion = ledger.version();
        if (newSeq > seq && newSeq == ledger.seq()) {
            advance(transaction, newSeq);
        }
        if (ledgerVersion > version && seq == ledger.seq()) {
            version = ledgerVersion;
            table.put(VERSION, version);
        }
        unsure = false;
    }

    /** Records a committed change in the lane's state. Each item that the change modifies advances to a new version. */
    void apply(ChangeId id, Header header) {
        CardId card = header.card();
        for (Touch touch : header.touches()) {
            table.put(NEXT + onBase(card, touch), id.hex());
            if (recordedNext(card, new Touch(touch.key(), Optional.of(id))).isEmpty()) {
                table.put(CURRENT + card + "|" + touch.key(), id.hex());
            }
        }
        unsure |= header.handover().isPresent();
        if (header.newParties().isPresent()) {
            Optional<List<OrganizationId>> listed = header.newParties().get().listed();
            table.put(
                    PARTIES + card,
                    Map.of(
                            "all",
                            listed.isEmpty(),
                            "listed",
                            listed.orElse(List.of()).stream()
                                    .map(OrganizationId::value)
                                    .toList()));
        }
    }

    /**
     * Checks whether a touch is based on an outdated version of its item. If so, returns a committed change that wrote
     * a newer version. If several such changes exist, the result is not necessarily the earliest.
     */
    Optional<ChangeId> next(CardId card, Touch touch) {
        return recordedNext(card, touch).or(() -> {
            // Read the ledger state in this order, because it can advance between the two reads. First confirm that the
            // touch's base (the version that the change builds on) is committed. Then read the item's current version,
            // which can therefore not be older than the base.
            boolean based =
                    isLedgerRead() && touch.base().map(ledger::committed).orElse(true);
            return based
                    ? ledger.current(card, touch.key())
                            .filter(current -> !touch.base().equals(Optional.of(current)))
                    : Optional.empty();
        });
    }

    private Optional<ChangeId> recordedNext(CardId card, Touch touch) {
        return table.get(NEXT + onBase(card, touch)).map(id -> new ChangeId((String) id));
    }

    /**
     * Returns whether the card has been handed over, so that the change's list of parties is outdated. The result is
     * false until all changes on which this change depends are committed.
     */
    boolean isHandedOver(Header header) {
        // Read the card's parties only after confirming that all changes on which this change depends are committed.
        // One of those changes may be a handover that replaces the parties.
        boolean partiesDiffer = !header.opensCard()
                && unmet(header).isEmpty()
                && parties(header.card())
                        .filter(now -> !now.equals(header.parties()))
                        .isPresent();
        unsure |= partiesDiffer && !isLedgerRead();
        return partiesDiffer && isLedgerRead();
    }

    /** Returns the dependencies of a change that are not committed yet. */
    List<ChangeId> unmet(Header header) {
        return header.dependencies().stream().filter(need -> !committed(need)).toList();
    }

    static String onBase(CardId card, Touch touch) {
        return card + "|" + touch.key() + "|" + touch.base().map(ChangeId::hex).orElse("");
    }

    @Override
    public int lane() {
        return lane;
    }

    @Override
    public String head() {
        return head;
    }

    @Override
    public long seq() {
        return seq;
    }

    @Override
    public long version() {
        return version;
    }

    @Override
    public CardSequenceNumber next(CardId card) {
        return ledger.next(card);
    }

    @Override
    public boolean committed(ChangeId change) {
        return changes.finalOutcome(change).map(FinalOutcome::committed).orElse(false);
    }

    @Override
    public Optional<ChangeId> current(CardId card, TouchKey key) {
        Optional<ChangeId> recorded = table.get(CURRENT + card + "|" + key).map(id -> new ChangeId((String) id));
        return isLedgerRead() || recorded.isEmpty() ? ledger.current(card, key) : recorded;
    }

    @Override
    public Optional<Parties> parties(CardId card) {
        Optional<Parties> recorded = table.get(PARTIES + card).map(tree -> {
            StrictObjectReader fields = StrictObjectReader.of(tree);
            List<OrganizationId> listed = fields.values("listed", OrganizationId::new);
            return fields.bool("all") ? Parties.ALL : Parties.of(listed);
        });
        return isLedgerRead() ? ledger.parties(card).or(() -> recorded) : recorded.or(() -> ledger.parties(card));
    }
}

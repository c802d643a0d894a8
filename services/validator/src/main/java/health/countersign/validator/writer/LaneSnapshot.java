package health.countersign.validator.writer;

import health.countersign.domain.CardId;
import health.countersign.domain.CardNumber;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Header;
import health.countersign.domain.LaneState;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.Proposal;
import health.countersign.domain.TouchKey;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** One lane in {@link LaneSnapshots}, up to a transaction of which the log has heard. */
final class LaneSnapshot implements LaneState {
    /** The offset of what the log told so long ago that it has forgotten it. */
    static final long NOWHERE = -1;

    private static final String ALL = "*";

    private final LaneSnapshots lanes;
    private final int lane;
    private final String genesis;
    private String head;
    private long seq;
    private long heardAt;

    /** @param genesis the id of the lane's first transaction */
    LaneSnapshot(LaneSnapshots lanes, int lane, String genesis) {
        this.lanes = lanes;
        this.lane = lane;
        this.genesis = genesis;
        String[] stored =
                lanes.get(key("head", "")).orElse(genesis + " 0 " + NOWHERE).split(" ", 3);
        this.head = stored[0];
        this.seq = Long.parseLong(stored[1]);
        this.heardAt = Long.parseLong(stored[2]);
    }

    /**
     * A transaction after the head.
     *
     * @param seq its place in the lane
     * @param changes those of it that stand
     */
    record Step(String transaction, long seq, List<Proposal> changes) {}

    /**
     * Moves on by these transactions.
     *
     * @param offset of the outcome that told of the last one, or {@link #NOWHERE}
     */
    void advance(List<Step> steps, long offset) {
        Step last = steps.get(steps.size() - 1);
        Map<String, String> entries = new HashMap<>();
        steps.forEach(step -> step.changes().forEach(change -> add(entries, change)));
        entries.put(key("head", ""), "%s %d %d".formatted(last.transaction(), last.seq(), offset));
        lanes.put(entries);
        head = last.transaction();
        seq = last.seq();
        heardAt = offset;
    }

    private void add(Map<String, String> entries, Proposal change) {
        Header header = change.header();
        String id = change.id().hex();
        entries.put(key("committed", id), "");
        header.touches().forEach(touch -> entries.put(version(header.card(), touch.key()), id));
        if (header.opensCard()) {
            entries.put(
                    key("parties", header.card().value()),
                    header.parties()
                            .listed()
                            .map(listed ->
                                    listed.stream().map(OrganizationId::value).collect(Collectors.joining(" ")))
                            .orElse(ALL));
        }
    }

    private String version(CardId card, TouchKey touched) {
        return key("current", card.value() + "|" + touched.hex());
    }

    /** Lanes of another consortium are others. */
    private String key(String kind, String of) {
        return genesis + "|" + kind + "|" + of;
    }

    /** The offset of the outcome that told of the head, or {@link #NOWHERE}. */
    long heardAt() {
        return heardAt;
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
        return 1;
    }

    @Override
    public CardNumber next(CardId card) {
        return next(lanes.get(key("next", card.value())));
    }

    @Override
    public boolean committed(ChangeId change) {
        return lanes.get(key("committed", change.hex())).isPresent();
    }

    @Override
    public Optional<ChangeId> current(CardId card, TouchKey key) {
        return lanes.get(version(card, key)).map(ChangeId::new);
    }

    @Override
    public Optional<Parties> parties(CardId card) {
        return lanes.get(key("parties", card.value()))
                .map(listed -> listed.equals(ALL)
                        ? Parties.ALL
                        : Parties.of(Arrays.stream(listed.split(" ", -1))
                                .map(OrganizationId::new)
                                .toList()));
    }

    private static CardNumber next(Optional<String> stored) {
        return stored.map(text -> text.split(" ", 2))
                .map(words -> new CardNumber(Long.parseLong(words[0]), Optional.of(new ChangeId(words[1]))))
                .orElse(CardNumber.FIRST);
    }
}

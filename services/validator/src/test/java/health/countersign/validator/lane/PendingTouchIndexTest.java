package health.countersign.validator.lane;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.CardId;
import health.countersign.domain.Touch;
import health.countersign.domain.TouchKey;
import health.countersign.ledger.LedgerConsortiumFixture;
import health.countersign.validator.MemberSigningFixture;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PendingTouchIndexTest {
    private final MemberSigningFixture members = new MemberSigningFixture(1);
    private final CardId card = LedgerConsortiumFixture.card(0);
    private final Touch opening = MemberSigningFixture.touch(card, TouchKey.CARD, null);
    private final MemoryTable table = new MemoryTable();
    private final ChangeIdMultimap stored = new ChangeIdMultimap(table);
    private final Map<Integer, PendingChange> changes = new HashMap<>();

    @Test
    void findsCompetitorsWithoutWriting() {
        PendingTouchIndex index = new PendingTouchIndex(table, stored);
        Stream.of(1, 2, 3, 2).map(this::change).forEach(index::add);

        index.remove(change(1));

        assertThat(index.find(card, opening))
                .isSorted()
                .containsExactlyInAnyOrder(change(2).id(), change(3).id());
        assertThat(index.find(LedgerConsortiumFixture.card(1), opening)).isEmpty();
        assertThat(table.writes()).isZero();
    }

    @Test
    void deletesTheStoredIndexOfAnEarlierRelease() {
        stored.add("claim|" + card + "|" + opening.key() + "|", change(2).id());

        new PendingTouchIndex(table, stored).add(change(2));

        assertThat(table.size()).isZero();
    }

    private PendingChange change(int number) {
        return changes.computeIfAbsent(
                number,
                first -> new PendingChange(
                        members.opening(
                                card, Instant.parse("2026-01-01T00:00:00Z").plusSeconds(number)),
                        List.of(),
                        OptionalLong.empty()));
    }
}

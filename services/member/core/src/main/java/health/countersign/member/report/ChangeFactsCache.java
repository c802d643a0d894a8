package health.countersign.member.report;

import health.countersign.domain.BoundedMap;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Header;
import health.countersign.domain.ReviewResponse.Approval;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable.EntryVersion;
import health.countersign.store.ledger.CommittedChangeTable;
import health.countersign.store.ledger.CommittedChangeTable.Receipt;
import health.countersign.store.proposal.ProposalTable;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Caches what the entries of a card show about the changes that wrote them. Entries are rendered in the order of their
 * ids, so the entries of one change are spread over the whole response.
 */
final class ChangeFactsCache {
    private static final int MAX_CHANGES = 5_000;

    private final ApprovalRemarkRenderer remarks;
    private final Map<ChangeId, ChangeFacts> cache = BoundedMap.lru(MAX_CHANGES);

    /**
     * The facts about one change.
     *
     * @param receipt the change's receipt, which has only the approvals with remarks
     */
    record ChangeFacts(Optional<Instant> time, Optional<Receipt> receipt) {}

    ChangeFactsCache(ApprovalRemarkRenderer remarks) {
        this.remarks = remarks;
    }

    /** Returns the facts about the changes that wrote some entries. */
    Map<ChangeId, ChangeFacts> of(SqlSession session, List<EntryVersion> entries) {
        Map<ChangeId, ChangeFacts> found = new HashMap<>();
        List<ChangeId> unknown = new ArrayList<>();
        entries.stream()
                .map(EntryVersion::change)
                .distinct()
                .forEach(change -> Optional.ofNullable(cache.get(change))
                        .ifPresentOrElse(facts -> found.put(change, facts), () -> unknown.add(change)));
        found.putAll(load(session, unknown));
        cache.putAll(found);
        return found;
    }

    private Map<ChangeId, ChangeFacts> load(SqlSession session, List<ChangeId> changes) {
        CommittedChangeTable committed = new CommittedChangeTable(session);
        Map<ChangeId, Receipt> receipts = committed.receiptsOf(changes);
        Map<ChangeId, Instant> times = new ProposalTable(session).appendTimesOf(changes);
        Map<ChangeId, List<Approval>> logged = ApprovalRemarkRenderer.logged(session, changes);
        Map<ChangeId, ChangeFacts> loaded = new HashMap<>();
        for (ChangeId change : changes) {
            Supplier<Header> header =
                    () -> committed.find(change).orElseThrow().evidence().header();
            Optional<Receipt> receipt = Optional.ofNullable(receipts.get(change))
                    .map(all -> new Receipt(
                            all.position(),
                            all.author(),
                            remarks.withRemarks(all.approvals(), logged.getOrDefault(change, List.of()), header)));
            loaded.put(change, new ChangeFacts(Optional.ofNullable(times.get(change)), receipt));
        }
        return loaded;
    }
}

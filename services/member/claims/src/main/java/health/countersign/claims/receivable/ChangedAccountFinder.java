package health.countersign.claims.receivable;

import health.countersign.accounts.account.AccountKeys;
import health.countersign.accounts.claim.ClaimIndex;
import health.countersign.domain.Epoch;
import health.countersign.member.billing.BillingEntryLoader;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.CurrentResourceVersion.Version;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.receivable.AccountIndexTable;
import health.countersign.store.receivable.StaleReceivableTable;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds the entries of the accounts that have changed since a card was indexed, without reading any others. */
record ChangedAccountFinder(Epoch epoch, SqlSession session, StaleReceivableTable.Mark mark) {
    /**
     * The changed entries and all entries that are related to them.
     *
     * @param newKeys the hashes of the keys that each changed entry offers
     */
    record ChangedAccounts(List<CurrentResourceVersion> entries, Map<Version, List<Long>> newKeys) {}

    /** Returns empty if any account can have changed. */
    Optional<ChangedAccounts> find() {
        StaleReceivableTable stale = new StaleReceivableTable(session);
        AccountIndexTable index = new AccountIndexTable(session, mark.card());
        if (!stale.isPartial(mark) || index.isEmpty()) {
            return Optional.empty();
        }
        Set<Version> changed = Set.copyOf(stale.changedEntries(mark, ClaimIndex.TYPES));
        ChangedAccounts found = new ChangedAccounts(new ArrayList<>(), new HashMap<>());
        Set<Version> seen = new HashSet<>(changed);
        Set<Long> sought = new HashSet<>();
        Deque<Version> unread = new ArrayDeque<>(changed);
        while (!unread.isEmpty()) {
            CurrentResourceVersion entry =
                    new ResourceRepository(session).current(unread.remove()).orElseThrow();
            Optional<AccountKeys> keys = keysOf(entry);
            if (keys.isEmpty()) {
                return Optional.empty();
            }
            found.entries().add(entry);
            if (changed.contains(entry.version())) {
                found.newKeys()
                        .put(
                                entry.version(),
                                AccountIndexTable.hashes(keys.get().offered()));
            }
            List<Long> next = AccountIndexTable.hashes(keys.get().sought()).stream()
                    .filter(sought::add)
                    .toList();
            index.find(next).stream().filter(seen::add).forEach(unread::add);
        }
        return Optional.of(found);
    }

    /** Returns empty if the current version is malformed, because the account that it has left is then unknown. */
    private Optional<AccountKeys> keysOf(CurrentResourceVersion entry) {
        BillingEntryLoader loader =
                new BillingEntryLoader(epoch, new ResourceRepository(session), List.of(), (stored, version) -> true);
        return loader.load(entry).map(loader::accountKeys);
    }
}

package health.countersign.claims.receivable;

import health.countersign.domain.CardId;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentResourceVersion.Version;
import health.countersign.store.receivable.AccountIndexTable;
import health.countersign.store.receivable.AuthorizationIndexTable;
import health.countersign.store.receivable.ReceivableIndexTable;
import health.countersign.store.receivable.ReceivableIndexTable.Listing;
import java.util.List;
import java.util.Map;

/** The computed rows of one card for the indexes of receivables and authorizations. */
sealed interface IndexRows {
    /** Stores the rows in place of the outdated ones. */
    void store(SqlSession session, CardId card);

    /**
     * The rows of the accounts that have changed. The patient has no prior authorization.
     *
     * @param keys the hashes of the keys of the changed entries
     * @param listings the listings of every claim of these accounts that is on the card, by its id
     */
    record OfChangedAccounts(Map<Version, List<Long>> keys, Map<String, List<Listing>> listings) implements IndexRows {
        @Override
        public void store(SqlSession session, CardId card) {
            AccountIndexTable accounts = new AccountIndexTable(session, card);
            accounts.addKeys(keys);
            accounts.removeListings(listings.keySet());
            accounts.addListings(listings);
            new ReceivableIndexTable(session).put(card, accounts.oldestListings());
        }
    }

    /**
     * All rows of a card.
     *
     * @param keys the hashes of the keys of all entries; empty if the card cannot be updated account by account
     * @param listings the listings of each claim, by its id
     */
    record OfWholeCard(
            Map<Version, List<Long>> keys,
            Map<String, List<Listing>> listings,
            List<AuthorizationIndexTable.Listing> authorizations)
            implements IndexRows {
        @Override
        public void store(SqlSession session, CardId card) {
            AccountIndexTable accounts = new AccountIndexTable(session, card);
            accounts.clear();
            if (!keys.isEmpty()) {
                accounts.addKeys(keys);
                accounts.addListings(listings);
            }
            new ReceivableIndexTable(session)
                    .put(card, listings.values().stream().flatMap(List::stream).toList());
            new AuthorizationIndexTable(session).put(card, authorizations);
        }
    }
}

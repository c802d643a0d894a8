package health.countersign.claims.receivable;

import health.countersign.accounts.authorization.AuthorizationResources;
import health.countersign.claims.account.BillingReport;
import health.countersign.claims.authorization.AuthorizationQuery;
import health.countersign.claims.authorization.AuthorizationReport;
import health.countersign.claims.patient.PatientClaims;
import health.countersign.domain.CardId;
import health.countersign.member.billing.BillingEntryLoader;
import health.countersign.rules.LookupKeys;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentResourceVersion.Version;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.LookupKeyIndex;
import health.countersign.store.receivable.AccountIndexTable;
import health.countersign.store.receivable.ReceivableIndexTable.Listing;
import health.countersign.store.receivable.StaleReceivableTable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Computes the index rows of a marked card, if possible only for the accounts that have changed. */
record IndexRowCalculator(BillingReport report, StaleReceivableTable.Mark mark) {
    IndexRows compute() {
        SqlSession session = report.access().session();
        Set<CardId> cards = new LinkedCardFinder(session).of(mark.card());
        if (cards.stream().anyMatch(this::joinsAccounts)) {
            return ofWholeCard(false);
        }
        return new ChangedAccountFinder(report.self().epoch(), session, mark)
                .find()
                .map(changed -> ofChangedAccounts(cards, changed))
                .orElseGet(() -> ofWholeCard(true));
    }

    /**
     * Returns whether an entry can affect the rows of unrelated ones. All bills use up the quantities of a prior
     * authorization, and on a locked card a visit decides which claims are visible.
     */
    private boolean joinsAccounts(CardId card) {
        return report.access().lock(card).isPresent()
                || new LookupKeyIndex(report.access().session(), card)
                        .find("Claim", Set.of(LookupKeys.AUTHORIZATION_REQUEST)).stream()
                                .flatMap(claim ->
                                        FhirJsonCodec.tryRead(claim.body().array()).stream())
                                .anyMatch(AuthorizationResources::isRequest);
    }

    private IndexRows ofChangedAccounts(Set<CardId> cards, ChangedAccountFinder.ChangedAccounts changed) {
        PatientClaims claims = PatientClaims.forReports(report.self(), report.access(), cards, changed.entries());
        Map<String, List<Listing>> listings = new HashMap<>(report.listings(claims, mark.card()));
        // A claim that now concerns another insurer must lose its listings.
        claims.entries().values().stream()
                .filter(claim -> claim.card().equals(mark.card()))
                .forEach(claim -> listings.putIfAbsent(claim.id(), List.of()));
        return new IndexRows.OfChangedAccounts(changed.newKeys(), listings);
    }

    private IndexRows ofWholeCard(boolean withKeys) {
        CardId card = mark.card();
        PatientClaims claims = PatientClaims.forReports(report.self(), report.access(), card);
        return new IndexRows.OfWholeCard(
                withKeys && !claims.entries().isEmpty() ? keysOf(claims.loader()) : Map.of(),
                report.listings(claims, card),
                new AuthorizationReport(report.self(), report.access())
                        .rows(claims, card).stream()
                                .flatMap(AuthorizationQuery::listingsOf)
                                .toList());
    }

    private static Map<Version, List<Long>> keysOf(BillingEntryLoader loader) {
        return loader.loaded()
                .collect(Collectors.toMap(
                        tree -> loader.origin(tree).entry().version(),
                        tree -> AccountIndexTable.hashes(
                                loader.accountKeys(tree).offered())));
    }
}

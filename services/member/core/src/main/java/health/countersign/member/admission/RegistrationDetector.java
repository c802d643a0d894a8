package health.countersign.member.admission;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Participant;
import health.countersign.member.identity.LocalMember;
import health.countersign.rules.resource.SiteTag;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.ledger.CardTable;
import health.countersign.store.ledger.ImportedCardTable;
import health.countersign.store.ledger.SiteCardTable;
import health.countersign.store.proposal.ProposalTable;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Decides whether this organization treats the patient of a card, and therefore looks for her other cards. */
record RegistrationDetector(LocalMember self, SqlSession session) {
    private static final String VISIT = "Encounter";

    /** A change with this many entries comes from an import, even if it has only one visit. */
    private static final int IMPORT_SIZE = 50;

    /**
     * Returns whether this organization has created the card or recorded a visit on it. An import of earlier visits is
     * not treatment, so it counts only once another provider has linked a card.
     */
    boolean asksFor(CardId card) {
        Optional<ChangeId> lastVisit = lastOwnVisit(card);
        boolean hasRegistered =
                lastVisit.isPresent() || new CardTable(session).opener(card).equals(Optional.of(self.id()));
        boolean isImported =
                lastVisit.map(this::isImport).orElseGet(() -> new ImportedCardTable(session).contains(card));
        return hasRegistered
                && (!isImported
                        || session.asSite(
                                providerOf(self, session, card).site(),
                                visible -> new LinkedCardFinder(visible)
                                        .person(card)
                                        .hasUnavailableCard()));
    }

    /** Returns the provider on whose behalf this service asks: the site that has created a card, or else the member. */
    static Participant providerOf(LocalMember self, SqlSession session, CardId card) {
        return new SiteCardTable(session)
                .opener(card)
                .filter(opener -> opener.member().equals(self.id()))
                .orElse(Participant.of(self.id()));
    }

    private Optional<ChangeId> lastOwnVisit(CardId card) {
        Participant provider = providerOf(self, session, card);
        Optional<ChangeId> pending = new EntryTable(session)
                .proposed(card, VISIT, true).stream()
                        .filter(visit ->
                                SiteTag.authorOf(self.id(), visit.body()).equals(provider))
                        .map(EntryTable.EntryVersion::change)
                        .distinct()
                        .filter(new ProposalTable(session)::isSignedLocally)
                        .reduce((_, later) -> later);
        return pending.or(() -> new ResourceRepository(session)
                .contents(card, VISIT).entrySet().stream()
                        .filter(visit -> visit.getValue().writtenBy().equals(provider))
                        .max(Map.Entry.comparingByKey())
                        .map(visit -> visit.getValue().change()));
    }

    private boolean isImport(ChangeId change) {
        List<EntryTable.EntryKey> entries = new EntryTable(session).keys(change);
        return entries.size() >= IMPORT_SIZE
                || entries.stream().filter(entry -> entry.type().equals(VISIT)).count() > 1;
    }
}

package health.countersign.member.party;

import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.ledger.SiteCardTable;
import java.util.stream.Stream;

/** Tells apart the sites on a card that treat its patient, and those that a wrong match has admitted. */
public record TreatingSiteFinder(SqlSession session, CardId card) {
    /** Returns whether a host must remain a party, because one of its sites treats the card's patient. */
    boolean hasTreatingSite(OrganizationId host) {
        return activeSitesOf(host).anyMatch(row -> !isForAnotherPatient(row));
    }

    /** Returns the sites of a host whose own card belongs to another patient, according to a person's decision. */
    public Stream<SiteCardTable.Row> admittedForAnother(OrganizationId host) {
        return activeSitesOf(host).filter(this::isForAnotherPatient);
    }

    private Stream<SiteCardTable.Row> activeSitesOf(OrganizationId host) {
        return new SiteCardTable(session)
                .of(card).stream()
                        .filter(row -> row.active() && row.site().host().equals(host));
    }

    private boolean isForAnotherPatient(SiteCardTable.Row row) {
        return row.cause()
                .filter(cause -> new LinkedCardFinder(session).person(card).isDifferentFrom(cause))
                .isPresent();
    }
}

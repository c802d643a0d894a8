package health.countersign.store.ledger;

import health.countersign.domain.CardId;
import health.countersign.domain.SiteId;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.rules.resource.RefusalInterpreter;
import health.countersign.store.content.StoredBodyCodec;
import health.countersign.store.engine.SqlSession;
import java.time.Instant;
import java.util.stream.Stream;

/** Finds the Consents that exclude a site. No header publishes them, because only the site's host can enforce them. */
public record SiteExclusionFinder(SqlSession session, Instant now) {
    private static final String CONSENTS = "SELECT e.body FROM current_entries c"
            + " JOIN entries e ON e.ord = c.ord AND e.place = c.place WHERE c.card = ? AND c.type = 'Consent'"
            + " UNION ALL SELECT e.body FROM entries e JOIN proposals p ON p.ord = e.ord"
            + " WHERE e.ord IN (SELECT ord FROM pending_touches WHERE card = ?) AND e.type = 'Consent'"
            + " AND p.state IN ('submitted', 'pending', 'endorsed')";

    /** Returns whether a Consent on the card excludes the site. A proposed exclusion applies at once. */
    public boolean excludes(CardId card, SiteId site) {
        return session
                .list(CONSENTS, row -> StoredBodyCodec.decode(row.getBytes(1)), card.value(), card.value())
                .stream()
                .flatMap(body -> FhirJsonCodec.tryRead(body.array()).stream())
                .anyMatch(
                        consent -> RefusalInterpreter.refusedSites(consent, now).contains(site));
    }

    Stream<CardId> cardsExcluding(SiteId site) {
        return session
                .list(
                        "SELECT s.card FROM site_cards s WHERE s.site = ? AND (EXISTS (SELECT 1 FROM current_entries c"
                                + " WHERE c.card = s.card AND c.type = 'Consent')"
                                + " OR EXISTS (SELECT 1 FROM pending_touches t WHERE t.card = s.card))",
                        row -> new CardId(row.getString(1)),
                        site.value())
                .stream()
                .filter(card -> excludes(card, site));
    }
}

package health.countersign.member.access;

import health.countersign.domain.CardId;
import health.countersign.domain.Section;
import health.countersign.rules.resource.ResourceSectionTable;
import health.countersign.rules.resource.SiteTag;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.ledger.RestrictedChangeTable;
import java.util.HashMap;
import java.util.Map;

/**
 * Hides from a site the earlier versions of an entry that another author has labeled. The host stores these versions,
 * even if it admits the site only later. It caches its lookups for one request.
 */
final class SiteLabelFilter {
    private final SqlSession session;
    private final Map<CardId, Boolean> hasWithheldEntries = new HashMap<>();

    SiteLabelFilter(SqlSession session) {
        this.session = session;
    }

    /** Returns whether some versions of a type, or of {@link SmartScope#ANY} type, may be hidden on a card. */
    boolean mayHide(String type, CardId card) {
        ResourceSectionTable sections = ResourceSectionTable.r4();
        return session.site().isPresent()
                && (!sections.supports(type) || sections.sectionOf(type) == Section.MEDICAL)
                && hasWithheldEntries.computeIfAbsent(card, new RestrictedChangeTable(session)::hasWithheldEntries);
    }

    /** Returns whether the site neither wrote a version, nor reads a current or pending version of its entry. */
    boolean hides(AuthoredEntry entry) {
        return mayHide(entry.type(), entry.card())
                && !SiteTag.authorOf(entry.author(), entry.body()).site().equals(session.site())
                && new EntryTable(session)
                        .liveVersions(entry.card(), entry.id(), true).stream()
                                .noneMatch(live -> live.version().type().equals(entry.type()));
    }
}

package health.countersign.member.access;

import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import health.countersign.fhir.value.ConfidentialityCodes;
import health.countersign.rules.resource.ResourceSectionTable;
import health.countersign.rules.resource.SiteTag;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CommittedEntryFinder;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.EntryTable.EntryVersion;
import health.countersign.store.ledger.RestrictedChangeTable;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Hides the stored versions of an entry that another author has labeled since, if the label withholds the entry from
 * this organization or from the session's site. An author still sees its own versions. An instance caches its lookups,
 * so it serves only one request.
 */
public final class LateLabelFilter {

    private static final String LOCATION = "Location";

    private final SqlSession session;
    private final OrganizationId self;
    private final Map<CardId, Boolean> hasWithheldEntries = new HashMap<>();

    public LateLabelFilter(SqlSession session, OrganizationId self) {
        this.session = session;
        this.self = self;
    }

    /** Returns whether any version on a card may be hidden. */
    boolean mayHide(CardId card) {
        return hasWithheldEntries.computeIfAbsent(card, new RestrictedChangeTable(session)::hasWithheldEntries);
    }

    /** Returns whether a committed, pending or rejected version is hidden. A current version never is. */
    public boolean hides(AuthoredEntry version) {
        boolean isLocation = version.type().equals(LOCATION);
        return (isLocation || isMedical(version.type()))
                && mayHide(version.card())
                && !isOwn(version)
                && (isLocation ? isEmptiedSince(version) : isWithheld(version));
    }

    private static boolean isMedical(String type) {
        ResourceSectionTable sections = ResourceSectionTable.r4();
        return !sections.supports(type) || sections.sectionOf(type) == Section.MEDICAL;
    }

    private boolean isOwn(AuthoredEntry version) {
        return version.author().equals(self)
                && (session.site().isEmpty()
                        || SiteTag.authorOf(self, version.body()).site().equals(session.site()));
    }

    /**
     * An entry without a current version is withheld, unless its first version is still pending. That includes an entry
     * with only rejected versions, because its author may have submitted it again with a label.
     */
    private boolean isWithheld(AuthoredEntry version) {
        return current(version).isEmpty()
                && (new CommittedEntryFinder(session).exists(version.card(), version.type(), version.id())
                        || new EntryTable(session)
                                .liveVersions(version.card(), version.id(), true).stream()
                                        .noneMatch(live -> live.version().type().equals(version.type())));
    }

    /** A Location cannot have a label, so a label on its only users empties it. */
    private boolean isEmptiedSince(AuthoredEntry location) {
        return current(location)
                .filter(current -> !current.body().equals(location.body())
                        && ConfidentialityCodes.isEmptied(AuthoredEntry.parse(current.body())))
                .isPresent();
    }

    private Optional<EntryVersion> current(AuthoredEntry version) {
        return new EntryTable(session).current(version.card(), Optional.of(version.type()), version.id());
    }
}

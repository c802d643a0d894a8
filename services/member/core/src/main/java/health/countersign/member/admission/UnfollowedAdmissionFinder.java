package health.countersign.member.admission;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Participant;
import health.countersign.domain.Section;
import health.countersign.domain.SiteId;
import health.countersign.member.access.FilteredPager;
import health.countersign.store.audit.AuditAction;
import health.countersign.store.audit.AuditLogTable;
import health.countersign.store.audit.AuditLogTable.LoggedAccess;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.CommittedChangeTable;
import health.countersign.store.ledger.SiteCardTable;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the admissions that this organization has granted to a provider that has recorded no care for the patient. A
 * provider only states that it treats her, so these are the admissions to ask about.
 */
public record UnfollowedAdmissionFinder(SqlSession session) {
    private static final Duration TIMEOUT = Duration.ofDays(30);

    /** Returns the description of an admission in the audit log. */
    public static String describe(ChangeId handover, AdmissionRequest request) {
        return AuditAction.ADMISSION.wire() + " " + handover.hex() + AuditLogTable.FOR
                + request.query().card();
    }

    /** Searches the audit log, starting after the entry with the sequence number {@code after}. */
    public List<LoggedAccess> find(long after, Instant now, int limit) {
        return FilteredPager.fill(
                last -> new AuditLogTable(session)
                        .admissions(
                                last.map(entry -> entry.position().length()).orElse(after), now.minus(TIMEOUT), limit),
                entry -> isUnfollowed(entry.event()),
                Optional.empty(),
                limit);
    }

    /** The ledger shows which member writes to the medical section of any card. Only the content shows a site. */
    private boolean isUnfollowed(AuditLogTable.AccessEvent admission) {
        String[] words = admission.what().split(" ", -1);
        CommittedChangeTable changes = new CommittedChangeTable(session);
        CardId own = new CardId(words[3]);
        SiteCardTable sites = new SiteCardTable(session);
        Optional<SiteId> site = sites.opener(own).flatMap(Participant::site);
        return changes.isCommitted(new ChangeId(words[1]))
                && Stream.of(admission.card(), own)
                        .flatMap(changes::stream)
                        .map(change -> change.evidence().header())
                        .noneMatch(header -> header.section() == Section.MEDICAL
                                && header.author().equals(admission.organization())
                                && sites.siteOf(ChangeId.of(header)).equals(site));
    }
}

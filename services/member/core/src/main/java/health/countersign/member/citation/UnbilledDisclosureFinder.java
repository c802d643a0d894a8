package health.countersign.member.citation;

import health.countersign.domain.ChangeId;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import health.countersign.store.audit.AuditLogTable;
import health.countersign.store.audit.AuditLogTable.AccessEvent;
import health.countersign.store.audit.AuditLogTable.LoggedAccess;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.EntryTable.EntryVersion;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.proposal.ProposalTable;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds organizations that requested proof of care for billing but never submitted a claim. Such a proof (a citation)
 * discloses clinical fields. If no claim follows, the requester may have been reading those fields out of curiosity.
 */
public record UnbilledDisclosureFinder(OrganizationId self, SqlSession session) {
    /**
     * How long an organization has to submit a claim after it has requested proof of the care. If no claim arrives in
     * this time, the request is reported.
     */
    private static final Duration TIMEOUT = Duration.ofDays(30);
    /** Tolerance for skew between the event log's clock and the local clock. */
    private static final Duration CLOCK_SKEW = Duration.ofMinutes(10);

    private static final int PAGE_SIZE = 1_000;

    /**
     * Searches the audit log for disclosures that were not followed by a claim. In such a case, another organization
     * requested proof that a patient received some care, but did not bill for that care. The search starts after the
     * audit log entry with the sequence number {@code after}.
     */
    public List<LoggedAccess> find(long after, Instant now, int limit) {
        List<LoggedAccess> found = new ArrayList<>();
        long last = after;
        List<LoggedAccess> page;
        do {
            page = new AuditLogTable(session).citations(last, now.minus(TIMEOUT), PAGE_SIZE);
            for (LoggedAccess citation : page) {
                last = citation.position().length();
                boolean isForeign = !citation.event().organization().equals(self);
                if (isForeign && found.size() < limit && !isClaimed(citation.event())) {
                    found.add(citation);
                }
            }
        } while (found.size() < limit && page.size() == PAGE_SIZE);
        return found;
    }

    private boolean isClaimed(AccessEvent citation) {
        Instant requestedAt = Instant.ofEpochMilli(citation.at());
        List<ChangeId> bills = new LinkedCardFinder(session)
                .of(citation.card()).stream()
                        .flatMap(card -> new ProposalTable(session)
                                        .committed(
                                                card,
                                                Section.BILLING,
                                                citation.organization(),
                                                requestedAt.minus(CLOCK_SKEW),
                                                requestedAt.plus(TIMEOUT))
                                        .stream())
                        .toList();
        int visit = citation.what().indexOf(AuditLogTable.FOR);
        return bills.stream()
                .anyMatch(bill -> visit < 0
                        || referencesVisit(bill, citation.what().substring(visit + AuditLogTable.FOR.length())));
    }

    /**
     * Returns whether a billing change references the given Encounter. If this organization cannot read the change, it
     * cannot rule out such a reference, so the result is true.
     */
    private boolean referencesVisit(ChangeId change, String visit) {
        String id = visit.substring(Math.max(visit.lastIndexOf('/'), visit.lastIndexOf(':')) + 1);
        List<EntryVersion> entries = new EntryTable(session).of(change);
        return entries.isEmpty()
                || entries.stream()
                        .anyMatch(entry -> new String(entry.body().array(), StandardCharsets.UTF_8).contains(id));
    }
}

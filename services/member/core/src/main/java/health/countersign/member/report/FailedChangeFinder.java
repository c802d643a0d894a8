package health.countersign.member.report;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Header;
import health.countersign.member.access.PatientNameReader;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.report.ProposalStatusRenderer.Report;
import health.countersign.store.content.Content;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.proposal.ProposalTable;
import health.countersign.store.proposal.StoredProposal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds the organization's own rejected and expired changes that still need attention. A change needs none if it was
 * withdrawn, resubmitted or erased, or if the organization has since committed a version of each of its entries.
 */
public record FailedChangeFinder(LocalMember self, ProposalStatusRenderer reports, ResourceAccessPolicy access) {
    /** Limits the work for one page, because each examined change must be decrypted. */
    private static final int MAX_EXAMINED = 200;

    /**
     * A page of reports, newest first.
     *
     * @param next the value of {@code before} for the next page; a page can be empty although more pages follow
     */
    public record Page(List<Report> reports, Optional<Long> next) {
        /** Returns the cards that the page discloses. */
        public List<CardId> cards() {
            return reports.stream()
                    .map(report -> report.header().card())
                    .distinct()
                    .toList();
        }
    }

    /** Returns up to {@code limit} reports of changes whose sequence number in the store is below {@code before}. */
    public Page page(long before, int limit) {
        ProposalTable proposals = new ProposalTable(access.session());
        List<Report> found = new ArrayList<>();
        long last = before;
        int examined = 0;
        for (ChangeId change : proposals.failed(self.id(), before, MAX_EXAMINED + 1)) {
            if (found.size() == limit || examined == MAX_EXAMINED) {
                return new Page(found, Optional.of(last));
            }
            StoredProposal proposal = proposals.find(change).orElseThrow();
            if (needsAttention(proposal)) {
                report(proposal).ifPresent(found::add);
            }
            last = proposal.ord();
            examined++;
        }
        return new Page(found, Optional.empty());
    }

    private boolean needsAttention(StoredProposal proposal) {
        SqlSession session = access.session();
        return !reports.isWithdrawn(session, proposal)
                && !self.isErased(session, proposal.header())
                && !isCorrected(proposal);
    }

    private boolean isCorrected(StoredProposal proposal) {
        Header header = proposal.header();
        EntryTable versions = new EntryTable(access.session());
        List<Content.Entry> entries = new ChangeEntryReader(self, access.session()).of(proposal);
        return !entries.isEmpty()
                && proposal.appended()
                        .filter(failed -> entries.stream()
                                .allMatch(entry -> versions.isCommittedAfter(
                                        header.card(), entry.type(), entry.id(), self.id(), failed)))
                        .isPresent();
    }

    private Optional<Report> report(StoredProposal proposal) {
        Optional<Report> report = reports.withEntries(access.session(), proposal.change())
                .flatMap(new ChangeReportFilter(self, access)::apply);
        report.ifPresent(visible -> visible.body()
                .put(
                        "patient",
                        new PatientNameReader(access).of(proposal.header().card())));
        return report;
    }
}

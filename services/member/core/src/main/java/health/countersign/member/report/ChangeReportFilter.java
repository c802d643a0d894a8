package health.countersign.member.report;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Header;
import health.countersign.domain.SiteId;
import health.countersign.member.access.AuthoredEntry;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.report.ProposalStatusRenderer.Report;
import health.countersign.store.content.Content;
import health.countersign.store.ledger.SiteCardTable;
import health.countersign.store.proposal.ContentState;
import health.countersign.store.proposal.ProposalTable;
import health.countersign.store.proposal.StoredProposal;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Removes from the reports of changes everything that an access policy hides from the caller. */
public record ChangeReportFilter(LocalMember self, ResourceAccessPolicy access) {
    /** Returns whether the caller may learn of a pending, failed or committed change. */
    boolean lists(ChangeId change) {
        return new ProposalTable(access.session())
                .find(change)
                .filter(proposal -> !lists(proposal.header(), () -> entries(proposal)))
                .isEmpty();
    }

    /** Returns whether a lock hides a change whatever it contains, so that its content need not be read. */
    boolean isLockedAway(Header header) {
        return !access.lists(header.card())
                && !isOwn(header)
                && header.handover().isEmpty()
                && header.erasure().isEmpty();
    }

    /** Returns the report as the caller may see it, or empty if the caller may not learn of the change. */
    public Optional<Report> apply(Report report) {
        Header header = report.header();
        ObjectNode body = report.body();
        if (!lists(header, () -> entries(header))) {
            return Optional.empty();
        }
        if (access.isWithheld(header) && !self.isErased(access.session(), header)) {
            body.put("content", ContentState.CLOSED.wire());
        }
        if (!access.allowsAllVersions(header.card())) {
            List<Content.Entry> all = entries(header);
            List<Content.Entry> allowed =
                    all.stream().filter(entry -> allows(header, entry)).toList();
            if (body.has("entries")) {
                body.set("entries", ChangeEntryReader.list(allowed));
            }
            if (allowed.size() < all.size() || access.isScopeLimited(header.card())) {
                removeFindings(body);
            }
        }
        if (!header.section().holdsClaims() && body.path("content").asText().equals(ContentState.OPEN.wire())) {
            new SiteCardTable(access.session())
                    .siteOf(ChangeId.of(header))
                    .ifPresent(site -> body.put("site", site.value()));
        }
        return Optional.of(report);
    }

    /** Returns whether the card's history shows a stored entry of a committed change to the caller. */
    boolean shows(Header header, Content.Entry entry) {
        boolean isRead = self.reads(header.section());
        return !isLockedAway(header)
                && lists(header, () -> isRead ? List.of(entry) : List.of())
                && (access.allowsAllVersions(header.card()) || (isRead && allows(header, entry)));
    }

    private boolean isOwn(Header header) {
        Optional<SiteId> site = access.caller().site();
        return header.author().equals(self.id())
                && (site.isEmpty()
                        || new SiteCardTable(access.session())
                                .siteOf(ChangeId.of(header))
                                .equals(site));
    }

    /** Removes the reviewers' findings, which can describe other entries, such as an allergy to a prescribed drug. */
    private static void removeFindings(ObjectNode body) {
        body.path("approvals").forEach(approval -> ((ObjectNode) approval).putArray("remarks"));
        body.path("refusals").forEach(refusal -> ((ObjectNode) refusal).putArray("reasons"));
    }

    private boolean lists(Header header, Supplier<List<Content.Entry>> content) {
        CardId card = header.card();
        if (access.conceals(header) || isConcealedByRedaction(header, content)) {
            return false;
        }
        if (access.allowsAllVersions(card)
                || header.handover().isPresent()
                || header.erasure().isPresent()) {
            return true;
        }
        List<Content.Entry> entries = content.get();
        return entries.isEmpty()
                ? !access.isScopeLimited(card) && (access.lock(card).isEmpty() || isOwn(header))
                : entries.stream().anyMatch(entry -> allows(header, entry));
    }

    /** A change whose entries are all masked would tell the caller that a restricted entry exists. */
    private boolean isConcealedByRedaction(Header header, Supplier<List<Content.Entry>> content) {
        return !self.isAddressed(header)
                && !access.announcesWithheldEntries()
                && new ProposalTable(access.session())
                        .find(ChangeId.of(header))
                        .filter(StoredProposal::isRedacted)
                        .isPresent()
                && content.get().isEmpty();
    }

    private boolean allows(Header header, Content.Entry entry) {
        return access.allows(AuthoredEntry.of(header, entry));
    }

    private List<Content.Entry> entries(Header header) {
        return new ProposalTable(access.session())
                .find(ChangeId.of(header))
                .map(this::entries)
                .orElse(List.of());
    }

    private List<Content.Entry> entries(StoredProposal proposal) {
        return new ChangeEntryReader(self, access.session()).of(proposal);
    }
}

package health.countersign.member.report;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.ReviewResponse.Approval;
import health.countersign.domain.Section;
import health.countersign.member.access.AuthoredEntry;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.card.EvidenceEntryCodec;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.reviewer.ResubmittableProposalDetector;
import health.countersign.store.content.Content;
import health.countersign.store.engine.ReadMeter;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentEntryPager;
import health.countersign.store.proposal.ProposalState;
import health.countersign.store.proposal.ProposalTable;
import health.countersign.store.proposal.StoredProposal;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * Renders the entries of a card that were proposed but are not committed. Their proposals are either still pending, or
 * failed without a refusal, for example by expiring. An entry from a failed proposal is shown until it has a newer
 * version, or until the author withdraws the proposal.
 */
final class UnconfirmedEntryRenderer {
    private final LocalMember self;
    private final ProposalStatusRenderer reports;
    private final CardId card;
    private final List<ListedProposal> proposals = new ArrayList<>();
    private Optional<Parties> parties = Optional.empty();

    /**
     * A proposal as it was when this renderer was created. Its content is read only while it is rendered.
     *
     * @param superseded the positions of the entries that have a newer version, if the proposal has failed
     */
    record ListedProposal(
            ChangeId change, Section section, ProposalState state, List<OrganizationId> awaiting, BitSet superseded) {}

    UnconfirmedEntryRenderer(LocalMember self, SqlSession session, ProposalStatusRenderer reports, CardId card) {
        this.self = self;
        this.reports = reports;
        this.card = card;
        AtomicInteger entries = new AtomicInteger();
        new ProposalTable(session)
                .uncommitted(card)
                .filter(proposal -> (self.isAmong(proposal.header().parties())
                                || proposal.header().isInRelationship(self.id()))
                        && isUndecided(session, proposal))
                .forEachOrdered(proposal -> {
                    Header header = proposal.header();
                    List<OrganizationId> awaiting = proposal.state() == ProposalState.ENDORSED
                            ? List.of()
                            : List.copyOf(reports.awaited(session, proposal));
                    proposals.add(new ListedProposal(
                            proposal.change(), header.section(), proposal.state(), awaiting, new BitSet(0)));
                    if (parties.isEmpty() && header.opensCard()) {
                        parties = Optional.of(header.parties());
                    }
                    session.meter()
                            .onRows(
                                    card,
                                    ReadMeter.ALL_TYPES,
                                    entries.addAndGet(header.contentTouches().size()));
                });
    }

    /** Returns the parties of a card whose creation is proposed but not committed yet. */
    Optional<Parties> parties() {
        return parties;
    }

    /** Returns the proposals whose entries are shown, in arrival order. Call it in the snapshot of the constructor. */
    List<ListedProposal> proposals(SqlSession session) {
        List<ListedProposal> sinceFirstFailure = proposals.stream()
                .dropWhile(listed -> !listed.state().isFinal())
                .toList();
        CurrentEntryPager committed = new CurrentEntryPager(session, card);
        Set<String> proposedLater = new HashSet<>();
        for (ListedProposal listed : sinceFirstFailure.reversed()) {
            StoredProposal proposal = find(session, listed);
            List<Content.Entry> entries = new ChangeEntryReader(self, session).of(proposal);
            for (int index = 0; listed.state().isFinal() && index < entries.size(); index++) {
                Content.Entry entry = entries.get(index);
                boolean isSuperseded = proposedLater.contains(entry.name())
                        || committed.isNewerThan(entry.type(), entry.id(), proposal.ord());
                listed.superseded().set(index, isSuperseded);
            }
            entries.forEach(entry -> proposedLater.add(entry.name()));
        }
        return proposals;
    }

    /** Renders the entries of one proposal that the caller may read. */
    Stream<ObjectNode> render(ResourceAccessPolicy access, ListedProposal listed) {
        SqlSession session = access.session();
        StoredProposal proposal = find(session, listed);
        List<Content.Entry> entries = new ChangeEntryReader(self, session).of(proposal);
        ApprovalRemarkRenderer remarks = reports.remarks();
        List<Approval> logged = ApprovalRemarkRenderer.logged(session, List.of(proposal.change()))
                .getOrDefault(proposal.change(), List.of());
        List<Approval> approvals = remarks.withRemarks(List.of(), logged, proposal::header);
        List<ObjectNode> nodes = new ArrayList<>();
        for (int index = 0; index < entries.size(); index++) {
            Content.Entry entry = entries.get(index);
            if (!listed.superseded().get(index)
                    && !EvidenceEntryCodec.isEvidence(entry.type(), entry.id())
                    && access.allows(AuthoredEntry.of(proposal.header(), entry))) {
                nodes.add(node(proposal, listed, entry).set("remarks", remarks.render(access, card, approvals, index)));
            }
        }
        return nodes.stream();
    }

    private static StoredProposal find(SqlSession session, ListedProposal listed) {
        return new ProposalTable(session).find(listed.change()).orElseThrow();
    }

    private boolean isUndecided(SqlSession session, StoredProposal proposal) {
        boolean ended = proposal.state().isFinal();
        boolean known = proposal.outcome().isPresent() && proposal.replacedBy().isEmpty();
        return (!ended || (known && ResubmittableProposalDetector.endedUndecided(session, proposal)))
                && !reports.isWithdrawn(session, proposal);
    }

    private static ObjectNode node(StoredProposal proposal, ListedProposal listed, Content.Entry entry) {
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        node.put("type", entry.type()).put("id", entry.id());
        node.put("version", proposal.change().hex());
        ProposalStatusRenderer.putTime(node, proposal.appended());
        node.put("author", proposal.header().author().value());
        proposal.header()
                .audience()
                .ifPresent(audience -> node.put("restricted", audience.level().code()));
        node.put("state", listed.state().wire());
        ArrayNode awaiting = node.putArray("awaiting");
        listed.awaiting().forEach(id -> awaiting.add(id.value()));
        node.put("deadline", proposal.header().deadline().toString());
        node.putRawValue("resource", CardJsonRenderer.raw(entry.body()));
        return node;
    }
}

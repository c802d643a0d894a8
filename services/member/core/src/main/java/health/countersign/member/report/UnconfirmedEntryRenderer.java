package health.countersign.member.report;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.domain.Header;
import health.countersign.domain.Parties;
import health.countersign.domain.Section;
import health.countersign.member.access.AuthoredEntry;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.card.EvidenceEntryCodec;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.reviewer.ResubmittableProposalDetector;
import health.countersign.store.content.Content;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.proposal.ProposalState;
import health.countersign.store.proposal.ProposalTable;
import health.countersign.store.proposal.StoredProposal;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Renders the entries of a card that were proposed but are not committed. Their proposals are either still pending, or
 * failed without a refusal, for example by expiring. An entry from a failed proposal is shown until it has a newer
 * version, or until the author withdraws the proposal.
 */
final class UnconfirmedEntryRenderer {
    private final LocalMember self;
    private final SqlSession session;
    private final ProposalStatusRenderer reports;
    private final List<StoredProposal> proposals;

    UnconfirmedEntryRenderer(LocalMember self, SqlSession session, ProposalStatusRenderer reports, CardId card) {
        this.self = self;
        this.session = session;
        this.reports = reports;
        this.proposals = new ProposalTable(session)
                .uncommitted(card).stream()
                        .filter(proposal -> self.isAmong(proposal.header().parties()))
                        .filter(this::isUndecided)
                        .toList();
    }

    /** Returns the parties of a card whose creation is proposed but not committed yet. */
    Optional<Parties> parties() {
        return proposals.stream()
                .map(StoredProposal::header)
                .filter(Header::opensCard)
                .map(Header::parties)
                .findFirst();
    }

    private record ProposalWithEntries(StoredProposal proposal, List<Content.Entry> entries) {}

    /**
     * Adds each proposed but uncommitted entry to the JSON array of its section, if the caller may read that entry.
     */
    void addTo(
            Map<Section, ArrayNode> lists, CardId card, ApprovalRemarkRenderer remarks, ResourceAccessPolicy access) {
        if (proposals.isEmpty()) {
            return;
        }
        Map<String, Long> newest = new EntryTable(session).currentOrdinals(card);
        ChangeEntryReader entries = new ChangeEntryReader(self, session);
        List<ProposalWithEntries> all = proposals.stream()
                .map(proposal -> new ProposalWithEntries(proposal, entries.of(proposal)))
                .toList();
        all.forEach(proposed -> proposed.entries()
                .forEach(entry -> newest.merge(entry.name(), proposed.proposal().ord(), Math::max)));
        for (ProposalWithEntries proposed : all) {
            StoredProposal proposal = proposed.proposal();
            ArrayNode list = lists.get(proposal.header().section());
            for (int index = 0; index < proposed.entries().size(); index++) {
                Content.Entry entry = proposed.entries().get(index);
                if ((!proposal.state().isFinal() || newest.get(entry.name()) == proposal.ord())
                        && !EvidenceEntryCodec.isEvidence(entry.type(), entry.id())
                        && access.allows(AuthoredEntry.of(proposal.header(), entry))) {
                    list.add(node(proposal, entry)
                            .set("remarks", remarks.of(proposal.change(), proposal::header, List.of(), index)));
                }
            }
        }
    }

    private boolean isUndecided(StoredProposal proposal) {
        boolean ended = proposal.state().isFinal();
        boolean known = proposal.outcome().isPresent() && proposal.replacedBy().isEmpty();
        return (!ended || (known && ResubmittableProposalDetector.endedUndecided(session, proposal)))
                && !reports.isWithdrawn(session, proposal);
    }

    private ObjectNode node(StoredProposal proposal, Content.Entry entry) {
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        node.put("type", entry.type()).put("id", entry.id());
        node.put("version", proposal.change().hex());
        ProposalStatusRenderer.putTime(node, proposal.appended());
        node.put("author", proposal.header().author().value());
        proposal.header()
                .audience()
                .ifPresent(audience -> node.put("restricted", audience.level().code()));
        node.put("state", proposal.state().wire());
        ArrayNode awaiting = node.putArray("awaiting");
        if (proposal.state() != ProposalState.ENDORSED) {
            reports.awaited(session, proposal).forEach(id -> awaiting.add(id.value()));
        }
        node.put("deadline", proposal.header().deadline().toString());
        node.putRawValue("resource", CardJsonRenderer.raw(entry.body()));
        return node;
    }
}

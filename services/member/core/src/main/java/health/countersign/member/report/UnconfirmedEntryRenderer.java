package health.countersign.member.report;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.domain.Header;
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
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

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

    /** Returns each section's proposed but uncommitted entries that the caller may read. */
    Map<Section, ArrayNode> render(CardId card, ResourceAccessPolicy access) {
        Map<Section, ArrayNode> lists = new EnumMap<>(Section.class);
        Stream.of(Section.values()).forEach(section -> lists.put(section, JsonNodeFactory.instance.arrayNode()));
        List<ProposalWithEntries> all = new ArrayList<>();
        Map<String, Long> newest = new HashMap<>();
        for (StoredProposal proposal : proposals) {
            List<Content.Entry> entries = new ChangeEntryReader(self, session).of(proposal);
            all.add(new ProposalWithEntries(proposal, entries));
            entries.forEach(entry -> newest.merge(entry.name(), proposal.ord(), Math::max));
            session.meter().onRows(card, ReadMeter.ALL_TYPES, newest.size());
        }
        all.forEach(proposed -> add(lists.get(proposed.proposal().header().section()), proposed, newest, access));
        return lists;
    }

    /**
     * Adds the entries of one proposal to a list.
     *
     * @param newest the sequence number of the latest of these proposals that writes an entry, by {@code Type/id}
     */
    private void add(
            ArrayNode list, ProposalWithEntries proposed, Map<String, Long> newest, ResourceAccessPolicy access) {
        StoredProposal proposal = proposed.proposal();
        CardId card = proposal.header().card();
        ApprovalRemarkRenderer remarks = reports.remarks();
        List<Approval> logged = ApprovalRemarkRenderer.logged(session, List.of(proposal.change()))
                .getOrDefault(proposal.change(), List.of());
        List<Approval> approvals = remarks.withRemarks(List.of(), logged, proposal::header);
        Predicate<Content.Entry> isSuperseded = entry -> newest.get(entry.name()) > proposal.ord()
                || new CurrentEntryPager(session, card).isNewerThan(entry.type(), entry.id(), proposal.ord());
        for (int index = 0; index < proposed.entries().size(); index++) {
            Content.Entry entry = proposed.entries().get(index);
            if ((!proposal.state().isFinal() || !isSuperseded.test(entry))
                    && !EvidenceEntryCodec.isEvidence(entry.type(), entry.id())
                    && access.allows(AuthoredEntry.of(proposal.header(), entry))) {
                list.add(node(proposal, entry).set("remarks", remarks.render(access, card, approvals, index)));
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

package health.countersign.member.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Digest;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.importgap.ImportGapFinder;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.ledger.MissingContentTable;
import health.countersign.store.ledger.RestrictedChangeTable;
import health.countersign.store.proposal.ProposalTable;
import health.countersign.store.proposal.StoredProposal;
import java.util.ArrayList;
import java.util.List;

/**
 * Calculates the revision of a card, an opaque value that changes when the caller should read the card again. Changes
 * that are hidden from the caller do not affect the revision, so it does not reveal that they exist.
 */
public record CardRevisionCalculator(LocalMember self, ResourceAccessPolicy access) {
    /** Returns the revision as 64 hexadecimal digits. */
    public String of(CardId card) {
        SqlSession session = access.session();
        ProposalTable proposals = new ProposalTable(session);
        List<String> parts = new ArrayList<>();
        proposals
                .newestFirst(card)
                .filter(this::isVisible)
                .findFirst()
                .ifPresent(newest -> parts.add("newest " + newest.hex()));
        proposals.uncommittedSummaries(card).reversed().stream()
                .filter(change -> !change.state().isFinal() && isVisible(change.change()))
                .forEach(pending -> parts.add("pending " + pending.change().hex()));
        new MissingContentTable(session)
                .of(card).stream()
                        .filter(access::reports)
                        .forEach(missing ->
                                parts.add("missing " + missing.change().hex()));
        // The key of a restricted change arrives some time after the Consent that shares it, without a further change.
        new RestrictedChangeTable(session)
                .readable(card).stream()
                        .filter(this::isVisible)
                        .forEach(shared -> parts.add("restricted " + shared.hex()));
        new LinkedCardFinder(session)
                .of(card).stream()
                        .filter(access::lists)
                        .sorted()
                        .forEach(linked -> parts.add("linked " + linked.value()));
        new ImportGapFinder(access)
                .of(card)
                .forEach(gap -> parts.add("gap " + gap.id().hex()));
        access.lock(card).ifPresent(cause -> parts.add("locked " + cause.wire()));
        return Digest.of(String.join("\n", parts).getBytes(UTF_8)).hex();
    }

    private boolean isVisible(ChangeId change) {
        ChangeReportFilter filter = new ChangeReportFilter(self, access);
        return new ProposalTable(access.session())
                        .find(change)
                        .map(StoredProposal::header)
                        .filter(header -> self.isInvolved(header) && !filter.isLockedAway(header))
                        .isPresent()
                && filter.lists(change);
    }
}

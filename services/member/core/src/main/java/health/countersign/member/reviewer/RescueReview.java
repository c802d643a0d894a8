package health.countersign.member.reviewer;

import health.countersign.domain.ChangeId;
import health.countersign.domain.Epoch;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.ResolvedPolicy;
import health.countersign.domain.ReviewResponse;
import health.countersign.domain.Section;
import health.countersign.domain.Touch;
import health.countersign.domain.TouchKey;
import health.countersign.ledger.EpochTransactionRules;
import health.countersign.member.card.MandatoryRefusalReason;
import health.countersign.member.card.RestrictedEntryAccess;
import health.countersign.member.identity.LocalMember;
import health.countersign.rules.ReviewVerdict;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.proposal.ProposalTable;
import health.countersign.store.proposal.ReviewResponseTable;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reviews a handover that adds a substitute to a card, because its author has found the other approvers silent. */
record RescueReview(LocalMember self, EpochTransactionRules context, SqlSession session, Header header) {
    /** The time that the substitute leaves to the parties. It is too short to make the substitute look silent. */
    static final Duration GRACE = Duration.ofSeconds(20);

    /** Returns whether this organization is a party whose approval would make the rescue unnecessary. */
    boolean isUnneeded() {
        return header.substitute().isPresent()
                && ordinaryPolicy()
                        .filter(policy -> policy.satisfiedBy(Set.of(self.id())))
                        .isPresent();
    }

    boolean isSubstitute() {
        return header.substitute().equals(Optional.of(self.id()));
    }

    /** Returns the substitute's verdict on a valid header, or empty while the parties may still respond. */
    Optional<ReviewVerdict> verdict(ChangeId change, Instant now) {
        if (!touchesOnlyOwnRecord()) {
            return refusal(MandatoryRefusalReason.HANDOVER_UNFIT);
        }
        Optional<ResolvedPolicy> ordinary = ordinaryPolicy();
        if (ordinary.filter(policy -> isRefusedBy(policy.organizations(), change))
                .isPresent()) {
            return refusal(MandatoryRefusalReason.RESCUE_UNNEEDED);
        }
        Instant appended = new ProposalTable(session).firstAppendTime(change).orElse(now);
        return ordinary.isPresent() && now.isBefore(appended.plus(GRACE))
                ? Optional.empty()
                : Optional.of(new ReviewVerdict(List.of(), List.of()));
    }

    /** Returns the policy without the substitute, or empty if the approvers have left the consortium. */
    private Optional<ResolvedPolicy> ordinaryPolicy() {
        Epoch epoch = context.epoch();
        return epoch.canApprove(Section.IDENTITY, header.parties(), header.author())
                ? Optional.of(epoch.resolve(Section.IDENTITY, header.parties(), header.author()))
                : Optional.empty();
    }

    /** Nobody reviews the content of a rescue, so it may replace only the entry of its author's last handover. */
    private boolean touchesOnlyOwnRecord() {
        TouchKey parties = TouchKey.structural(header.card(), TouchKey.CARD);
        List<Touch> entries = header.contentTouches().stream()
                .filter(touch -> !touch.key().equals(parties))
                .toList();
        return entries.size() == 1
                && header.readers().isEmpty()
                && entries.getFirst().base().stream()
                        .allMatch(base -> RestrictedEntryAccess.findHeader(session, base)
                                .filter(earlier -> earlier.handover().isPresent()
                                        && earlier.author().equals(header.author()))
                                .isPresent());
    }

    private boolean isRefusedBy(Set<OrganizationId> approvers, ChangeId change) {
        return new ReviewResponseTable(session)
                .of(change).stream()
                        .anyMatch(response -> response instanceof ReviewResponse.Refusal
                                && approvers.contains(response.organization())
                                && context.validator().isValidResponse(response, header));
    }

    private static Optional<ReviewVerdict> refusal(MandatoryRefusalReason reason) {
        return Optional.of(new ReviewVerdict(List.of(reason.finding()), List.of()));
    }
}

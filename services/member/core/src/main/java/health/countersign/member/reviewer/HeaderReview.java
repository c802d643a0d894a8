package health.countersign.member.reviewer;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Epoch;
import health.countersign.domain.Handover;
import health.countersign.domain.Header;
import health.countersign.domain.Parties;
import health.countersign.domain.ProtocolFeature;
import health.countersign.domain.ReviewFinding;
import health.countersign.domain.Section;
import health.countersign.domain.Touch;
import health.countersign.domain.TouchKey;
import health.countersign.domain.UnsatisfiablePolicyException;
import health.countersign.ledger.EpochTransactionRules;
import health.countersign.member.card.CardHandoverApplier;
import health.countersign.member.card.MandatoryRefusalReason;
import health.countersign.member.card.PayerAudience;
import health.countersign.member.card.RestrictedEntryAccess;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.reviewer.RestrictionCheck.Violation;
import health.countersign.store.ErasureTable;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.CardTable;
import health.countersign.store.ledger.CommittedChangeTable;
import health.countersign.store.proposal.ProposalState;
import health.countersign.store.proposal.ProposalTable;
import health.countersign.store.proposal.RestrictionTable;
import health.countersign.store.proposal.StoredProposal.Summary;
import health.countersign.store.proposal.TouchVersionTable;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The checks on a change that every member can make, even without access to the change's content. They compare the
 * change's header with the committed changes and with earlier proposals in Kafka.
 */
record HeaderReview(LocalMember self, EpochTransactionRules context, SqlSession session) {
    private static final Duration CLOCK_SKEW = Duration.ofMinutes(10);

    /**
     * Returns the reasons to refuse a change's header, or an empty list if the header is valid. The change's deadline
     * is checked against both {@code appended} and {@code now}, and passing one of the two checks is sufficient.
     *
     * @param appended the time at which Kafka appended the proposal
     * @param now the current time on this organization's clock
     */
    List<ReviewFinding> review(Header header, Instant appended, Instant now) {
        List<ReviewFinding> findings = new ArrayList<>();
        checkTerms(header).ifPresent(reason -> findings.add(reason.finding()));
        checkDeadline(header.deadline(), appended, now).ifPresent(reason -> findings.add(reason.finding()));
        checkCard(header).ifPresent(reason -> findings.add(reason.finding()));
        checkRequirements(header).ifPresent(reason -> findings.add(reason.finding()));
        checkRestrictions(header, now).ifPresent(reason -> findings.add(reason.finding()));
        checkBases(header).ifPresent(reason -> findings.add(reason.finding()));
        if (new RescueReview(self, context, session, header).isUnneeded()) {
            findings.add(MandatoryRefusalReason.RESCUE_UNNEEDED.finding());
        }
        if (context.epoch().mayRespond(header, self.id())) {
            new RelationshipHeaderCheck(self, session)
                    .findViolation(context.epoch(), header)
                    .ifPresent(reason -> findings.add(reason.finding()));
        }
        return findings;
    }

    private Optional<MandatoryRefusalReason> checkTerms(Header header) {
        if (context.epoch().at(header.consortium()).isEmpty()) {
            return Optional.of(MandatoryRefusalReason.CONSORTIUM_CHANGED);
        }
        if (!context.validator().policies().matchesPolicy(header)) {
            return Optional.of(MandatoryRefusalReason.POLICY_OTHER);
        }
        if (!context.validator().usesEnabledFeatures(header)
                || (header.card().isDirectory() && !context.epoch().allows(ProtocolFeature.DIRECTORY))
                || (header.card().isCheck() && !context.epoch().allows(ProtocolFeature.CHECKS))) {
            return Optional.of(MandatoryRefusalReason.FORM_NOT_AGREED);
        }
        if (context.epoch().allows(ProtocolFeature.ERASURE) && new ErasureTable(session).cover(header)) {
            return Optional.of(MandatoryRefusalReason.SECTION_ERASED);
        }
        if (!context.epoch().mayWrite(header)) {
            return Optional.of(MandatoryRefusalReason.AUTHOR_NOT_ENTITLED);
        }
        try {
            context.validator().policies().resolve(header);
            return Optional.empty();
        } catch (UnsatisfiablePolicyException e) {
            return Optional.of(MandatoryRefusalReason.POLICY_UNSATISFIABLE);
        }
    }

    private static Optional<MandatoryRefusalReason> checkDeadline(Instant deadline, Instant appended, Instant now) {
        Instant farthest = deadline.minus(Header.MAX_DEADLINE).minus(CLOCK_SKEW);
        if (farthest.isAfter(appended) && farthest.isAfter(now)) {
            return Optional.of(MandatoryRefusalReason.DEADLINE_TOO_FAR);
        }
        return deadline.isBefore(appended) && deadline.isBefore(now)
                ? Optional.of(MandatoryRefusalReason.DEADLINE_PASSED)
                : Optional.empty();
    }

    private Optional<MandatoryRefusalReason> checkRestrictions(Header header, Instant now) {
        if (context.epoch().allows(ProtocolFeature.RESTRICTIONS)
                && !RestrictedEntryAccess.touchesOnlyOwnEntries(session, header)) {
            return Optional.of(MandatoryRefusalReason.RESTRICTED_ENTRY_FOREIGN);
        }
        if (header.relationship().isEmpty() && !hasValidClaimAudience(header)) {
            return Optional.of(MandatoryRefusalReason.AUDIENCE_UNFIT);
        }
        return restrictionViolation(header, now).map(violation -> MandatoryRefusalReason.RESTRICTION_VIOLATED);
    }

    private boolean hasValidClaimAudience(Header header) {
        if (header.isPayerRestricted()) {
            return hasValidPayerAudience(header);
        }
        return !header.isConfidentialClaim()
                || context.epoch()
                        .at(header.consortium())
                        .orElseGet(context::epoch)
                        .readers(header.section(), header.parties())
                        .containsAll(header.audience().orElseThrow().members());
    }

    /**
     * A settlement on a paused card can omit providers too. The pause may have begun or ended since the author signed,
     * so any restriction that the card has had permits such an audience.
     */
    private boolean hasValidPayerAudience(Header header) {
        Epoch epoch = context.epoch().at(header.consortium()).orElseGet(context::epoch);
        return new PayerAudience(epoch).isValid(header)
                || (epoch.allowsSettlementsWhilePaused()
                        && new RestrictionTable(session).hasAny(header.card())
                        && epoch.readers(header.section(), epoch.addressees(header))
                                .containsAll(header.audience().orElseThrow().members()));
    }

    private Optional<Violation> restrictionViolation(Header header, Instant now) {
        return RestrictionCheck.forReviewer(context.epoch(), session, header, now)
                .ofHeader(header);
    }

    private Optional<MandatoryRefusalReason> checkCard(Header header) {
        if (header.card().isDirectory() && !keepsDirectoryAvailable(header)) {
            return Optional.of(MandatoryRefusalReason.DIRECTORY_MISUSED);
        }
        if (header.handover().isPresent()
                && !mayHandOver(header, header.handover().get())) {
            return Optional.of(MandatoryRefusalReason.HANDOVER_UNFIT);
        }
        if (header.opensCard()) {
            boolean first = header.section() == Section.IDENTITY && header.startsSection();
            return first ? Optional.empty() : Optional.of(MandatoryRefusalReason.CARD_NOT_OPEN);
        }
        if (header.handover().isEmpty() && header.structuralTouch(TouchKey.CARD).isPresent()) {
            return Optional.of(MandatoryRefusalReason.CARD_ALREADY_OPEN);
        }
        Optional<Parties> parties = new CardTable(session).expectedParties(header.card());
        if (parties.isEmpty()) {
            return Optional.of(MandatoryRefusalReason.CARD_NOT_OPEN);
        }
        if (!parties.get().equals(header.parties()) && !followsHandover(header)) {
            return Optional.of(MandatoryRefusalReason.PARTIES_DIFFER);
        }
        return sectionHasKeys(header) ? Optional.empty() : Optional.of(MandatoryRefusalReason.SECTION_WITHOUT_KEYS);
    }

    /**
     * Returns whether the change is allowed to hand the card over to a new set of organizations. All of them must be
     * consortium members. Together, they must also have the roles needed to write the card's identity section.
     * Otherwise the card could never be handed over again, because a handover is a write to that section.
     */
    private boolean mayHandOver(Header header, Handover handover) {
        Epoch epoch = context.epoch();
        return context.validator().mayHandOver(header)
                && epoch.members().containsAll(handover.parties())
                && epoch.canBeWritten(Section.IDENTITY, Parties.of(handover.parties()));
    }

    /**
     * Returns whether the change depends on a handover that the local database still shows as pending. If so, this
     * organization is lagging behind the ledger, because the change's author has already seen the handover committed.
     */
    boolean followsHandover(Header header) {
        return header.requires().stream()
                .flatMap(need -> new ProposalTable(session).find(need).stream())
                .filter(need -> !need.state().isFinal() && need.header().card().equals(header.card()))
                .anyMatch(need -> need.header().handover().isPresent()
                        && need.header().newParties().equals(Optional.of(header.parties())));
    }

    /**
     * Returns whether a proposal is outdated. This happens if the consortium or the card's parties changed after the
     * proposal was signed, or if an excluded party is about to be removed. The author is not at fault, so reviewers
     * send no refusal. Instead, the validator service rejects the proposal as outdated, and the author resubmits it.
     */
    boolean isOvertaken(Header header, Instant now) {
        return context.epoch().invalidates(header)
                || restrictionViolation(header, now).equals(Optional.of(Violation.HANDOVER_PENDING))
                || (context.epoch().allows(ProtocolFeature.HANDOVER)
                        && CardHandoverApplier.hasOutdatedParties(session, header)
                        && !followsHandover(header));
    }

    /** Patients' records refer to a directory, so it is never erased, and all members must be its parties. */
    private boolean keepsDirectoryAvailable(Header header) {
        Epoch epoch = context.epoch().at(header.consortium()).orElseGet(context::epoch);
        return header.erasure().isEmpty()
                && header.newParties().map(epoch::members).stream().allMatch(epoch.members()::equals);
    }

    private boolean sectionHasKeys(Header header) {
        TouchKey keys = TouchKey.structural(header.card(), TouchKey.keys(header.section()));
        TouchVersionTable touches = new TouchVersionTable(session);
        return !context.epoch().needsSectionKeys(header)
                || header.startsSection()
                || touches.exists(header.card(), keys)
                || header.dependencies().stream().anyMatch(need -> touches.isPending(header.card(), keys, need));
    }

    private Optional<MandatoryRefusalReason> checkRequirements(Header header) {
        Optional<MandatoryRefusalReason> worst = Optional.empty();
        for (ChangeId need : header.dependencies()) {
            Optional<MandatoryRefusalReason> reason = checkRequirement(need, header.card());
            if (reason.filter(MandatoryRefusalReason.UNKNOWN_REQUIREMENT::equals)
                    .isPresent()) {
                return reason;
            }
            worst = worst.or(() -> reason);
        }
        return worst;
    }

    private Optional<MandatoryRefusalReason> checkRequirement(ChangeId need, CardId card) {
        if (new CommittedChangeTable(session).isCommitted(need, card)) {
            return Optional.empty();
        }
        Optional<Summary> found = new ProposalTable(session)
                .summary(need)
                .filter(summary -> summary.card().equals(card));
        if (found.isEmpty()) {
            return Optional.of(MandatoryRefusalReason.UNKNOWN_REQUIREMENT);
        }
        ProposalState state = found.get().state();
        if (state.isKnown()) {
            return Optional.empty();
        }
        return Optional.of(
                state.isFinal()
                        ? MandatoryRefusalReason.REQUIREMENT_REJECTED
                        : MandatoryRefusalReason.UNKNOWN_REQUIREMENT);
    }

    private Optional<MandatoryRefusalReason> checkBases(Header header) {
        List<TouchKey> keys = header.touches().stream().map(Touch::key).toList();
        Map<TouchKey, ChangeId> current = new TouchVersionTable(session).current(header.card(), keys);
        return header.touches().stream()
                .filter(touch -> !touch.base().equals(Optional.ofNullable(current.get(touch.key()))))
                .flatMap(touch -> checkOtherBase(header.card(), touch).stream())
                .findFirst();
    }

    /** Checks a base that is not the committed version of its item. It is valid only if it is a pending version. */
    private Optional<MandatoryRefusalReason> checkOtherBase(CardId card, Touch touch) {
        if (touch.base().isEmpty()) {
            return Optional.of(MandatoryRefusalReason.STALE_BASE);
        }
        ChangeId base = touch.base().get();
        if (new TouchVersionTable(session).isPending(card, touch.key(), base)) {
            return Optional.empty();
        }
        return Optional.of(
                new CommittedChangeTable(session).isCommitted(base)
                        ? MandatoryRefusalReason.STALE_BASE
                        : MandatoryRefusalReason.UNKNOWN_BASE);
    }
}

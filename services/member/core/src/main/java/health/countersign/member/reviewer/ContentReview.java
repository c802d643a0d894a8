package health.countersign.member.reviewer;

import health.countersign.domain.ChangeId;
import health.countersign.domain.Epoch;
import health.countersign.domain.Header;
import health.countersign.domain.HistoryScope;
import health.countersign.domain.ProtocolFeature;
import health.countersign.domain.RestrictedAudience;
import health.countersign.domain.ReviewFinding;
import health.countersign.domain.Section;
import health.countersign.domain.Touch;
import health.countersign.domain.TouchKey;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.FoundReference;
import health.countersign.member.billing.CheckReview;
import health.countersign.member.billing.CitationVerifier;
import health.countersign.member.billing.ClaimOwnershipCheck;
import health.countersign.member.billing.ConfidentialClaimReview;
import health.countersign.member.billing.CoverageOwnershipCheck;
import health.countersign.member.billing.HostedClaimReview;
import health.countersign.member.billing.LimitedWriterCheck;
import health.countersign.member.billing.RelationshipReview;
import health.countersign.member.billing.RequestEvidenceCheck;
import health.countersign.member.billing.StoredAuthorizationContext;
import health.countersign.member.card.ContentDecryptionResult.Opened;
import health.countersign.member.card.HandoverCause;
import health.countersign.member.card.MandatoryRefusalReason;
import health.countersign.member.card.ParsedEntryCache;
import health.countersign.member.card.PartyHistory;
import health.countersign.member.card.StoredCardView;
import health.countersign.member.identity.LocalMember;
import health.countersign.rules.AuthorizationContext;
import health.countersign.rules.CardEntry;
import health.countersign.rules.ProposedChange;
import health.countersign.rules.ReviewVerdict;
import health.countersign.rules.ReviewerCardView;
import health.countersign.rules.RuleSet;
import health.countersign.rules.resource.DirectoryContentPolicy;
import health.countersign.rules.resource.ResourceSectionTable;
import health.countersign.rules.resource.SecurityLabels;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.PartialCardTable;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reviews the decrypted content of a change. The content must match the change's header and pass this organization's
 * review rules. Only organizations that can read the section can make these checks.
 */
record ContentReview(LocalMember self, RuleSet rules, SqlSession session, ParsedEntryCache resources) {
    private static final Set<String> NEED_HISTORY = Set.of("reference-unresolved", "correction-of-nothing");

    ReviewVerdict review(Header header, Opened opened, Instant now) {
        List<ReviewFinding> findings = new ArrayList<>(checkSections(header, opened));
        Optional<Map<String, Optional<ChangeId>>> names = touchedNames(header, opened);
        if (names.isEmpty()) {
            findings.add(MandatoryRefusalReason.TOUCHES_DIFFER.finding());
        }
        CitationVerifier.VerificationResult citations =
                new CitationVerifier(session).check(header, opened.content().citations());
        findings.addAll(citations.findings());
        checkDirectory(header, opened).ifPresent(reason -> findings.add(reason.finding()));
        checkRestrictions(header, opened, now).ifPresent(reason -> findings.add(reason.finding()));
        Epoch epoch = self.epoch().at(header.consortium()).orElseGet(self::epoch);
        new RequestEvidenceCheck(epoch, session, header)
                .findViolation(opened.content().entries(), opened.resources(), opened.keys())
                .ifPresent(reason -> findings.add(reason.finding()));
        new LimitedWriterCheck(epoch, header.author())
                .findViolation(session, header, opened.resources(), opened.keys())
                .ifPresent(index -> findings.add(MandatoryRefusalReason.ROLE_EXCEEDED.at("/entries/" + index)));
        if (!findings.isEmpty()) {
            return new ReviewVerdict(findings, List.of());
        }
        if (header.card().isCheck()) {
            return new CheckReview(self.epoch(), session, header).review(opened.content(), names.get());
        }
        HostedClaimReview hosted =
                new HostedClaimReview(self, session, header, opened.resources().getFirst());
        return hosted.isWithinSite()
                ? hosted.run(() -> applyRules(header, opened, names.get(), citations, now))
                : new ReviewVerdict(List.of(MandatoryRefusalReason.CLAIM_FOREIGN.finding()), List.of());
    }

    private ReviewVerdict applyRules(
            Header header,
            Opened opened,
            Map<String, Optional<ChangeId>> names,
            CitationVerifier.VerificationResult citations,
            Instant now) {
        ProposedChange change = new ProposedChange(
                header.card(),
                header.section(),
                header.author(),
                opened.content().reason(),
                opened.resources().stream()
                        .map(resource -> CardEntry.proposed(resource, header.section()))
                        .toList(),
                names,
                citations.entries(),
                authorizationContext(header, opened, now));
        ReviewerCardView card = view(header, change);
        boolean onlyRestricts = new ConfidentialClaimReview(session, header, opened).onlyRestricts(change);
        List<ReviewFinding> foreign = header.relationship().isPresent()
                ? checkRelationship(header, change, card)
                : onlyRestricts ? List.of() : checkOwnership(header, change, card);
        return foreign.isEmpty() && !onlyRestricts
                ? withoutMissingHistory(header, rules.review(change, card))
                : new ReviewVerdict(foreign, List.of());
    }

    /** A substitute without the history cannot tell whether an earlier entry exists. */
    private ReviewVerdict withoutMissingHistory(Header header, ReviewVerdict verdict) {
        boolean lacksHistory = !verdict.approves()
                && !HistoryScope.isAlwaysShared(header.section())
                && new PartialCardTable(session).of(header.card()).contains(PartialCardTable.Cause.HISTORY_NOT_SHARED)
                && new PartyHistory(self, session, header.card())
                        .lastStepOf(self.id())
                        .filter(step -> step.is(HandoverCause.Kind.RESCUE))
                        .isPresent();
        return lacksHistory
                ? new ReviewVerdict(
                        verdict.refusals().stream()
                                .filter(finding -> !NEED_HISTORY.contains(finding.code()))
                                .toList(),
                        verdict.remarks())
                : verdict;
    }

    private List<ReviewFinding> checkRelationship(Header header, ProposedChange change, ReviewerCardView card) {
        RelationshipReview review = new RelationshipReview(self, self.epoch(), session, header, change, card);
        if (new RelationshipHeaderCheck(self, session).judgesAudience(header) && !review.hasFitAudience()) {
            return List.of(MandatoryRefusalReason.AUDIENCE_UNFIT.finding());
        }
        return IntStream.range(0, change.entries().size())
                .filter(index -> !review.allows(change.entries().get(index)))
                .limit(ReviewVerdict.MAX_PER_RULE)
                .mapToObj(index -> MandatoryRefusalReason.CLAIM_FOREIGN.at("/entries/" + index))
                .toList();
    }

    private List<ReviewFinding> checkOwnership(Header header, ProposedChange change, ReviewerCardView card) {
        if (!header.section().holdsClaims()) {
            return List.of();
        }
        Epoch epoch = self.epoch().at(header.consortium()).orElseGet(self::epoch);
        ClaimOwnershipCheck claims = new ClaimOwnershipCheck(self, epoch, session, header);
        CoverageOwnershipCheck coverages = new CoverageOwnershipCheck(epoch, session, header);
        List<ReviewFinding> findings = new ArrayList<>();
        for (int index = 0; index < change.entries().size() && findings.size() < ReviewVerdict.MAX_PER_RULE; index++) {
            CardEntry entry = change.entries().get(index);
            if (!claims.allows(entry, change, card)) {
                findings.add(MandatoryRefusalReason.CLAIM_FOREIGN.at("/entries/" + index));
            } else if (!coverages.allows(entry, change, card)) {
                findings.add(MandatoryRefusalReason.COVERAGE_FOREIGN.at("/entries/" + index));
            }
        }
        return List.copyOf(findings);
    }

    /** The lane's epoch counts too, so that an author cannot avoid the rules by naming an earlier one. */
    private Optional<AuthorizationContext> authorizationContext(Header header, Opened opened, Instant now) {
        boolean isEnabled =
                self.epoch().at(header.consortium()).orElseGet(self::epoch).allows(ProtocolFeature.AUTHORIZATION)
                        || self.epochContext(session, self.lane(header.card()))
                                .epoch()
                                .allows(ProtocolFeature.AUTHORIZATION);
        return isEnabled
                ? Optional.of(new StoredAuthorizationContext(
                        self,
                        session,
                        header,
                        () -> new FirstAppendFinder(self, session).find(header, opened.content(), now)))
                : Optional.empty();
    }

    private ReviewerCardView view(Header header, ProposedChange change) {
        StoredCardView card = new RelationshipHeaderCheck(self, session).countsOwnUnsentChanges(header)
                ? StoredCardView.underOwnReview(self, session, resources, header.card(), header.dependencies())
                : StoredCardView.underReview(self, session, resources, header.card(), header.dependencies());
        card.prefetch(change.entries().stream()
                .flatMap(entry -> Stream.concat(
                        Stream.of(entry.id()),
                        entry.references()
                                .map(FoundReference::reference)
                                .filter(FhirReference::isLocal)
                                .map(FhirReference::id))));
        return header.section().holdsClaims() ? card.withLinkedCards() : card;
    }

    private Optional<MandatoryRefusalReason> checkDirectory(Header header, Opened opened) {
        Epoch epoch = self.epoch().at(header.consortium()).orElseGet(self::epoch);
        if (opened.content().version() > 1 && !epoch.allows(ProtocolFeature.DIRECTORY)) {
            return Optional.of(MandatoryRefusalReason.FORM_NOT_AGREED);
        }
        return header.card().isDirectory() && !opened.resources().stream().allMatch(DirectoryContentPolicy::allows)
                ? Optional.of(MandatoryRefusalReason.DIRECTORY_MISUSED)
                : Optional.empty();
    }

    /** Checks the content against the restrictions and the confidentiality level in the header, and on the card. */
    private Optional<MandatoryRefusalReason> checkRestrictions(Header header, Opened opened, Instant now) {
        Epoch epoch = self.epoch().at(header.consortium()).orElseGet(self::epoch);
        if (!epoch.allows(ProtocolFeature.RESTRICTIONS)) {
            return Optional.empty();
        }
        if (!RestrictionCheck.statedIn(opened.resources(), opened.keys(), epoch).equals(header.restrictions())) {
            return Optional.of(MandatoryRefusalReason.RESTRICTIONS_DIFFER);
        }
        if (header.section() == Section.MEDICAL
                && !SecurityLabels.of(opened.resources())
                        .equals(header.audience().map(RestrictedAudience::level))) {
            return Optional.of(MandatoryRefusalReason.LABEL_DIFFERS);
        }
        if (epoch.allowsConfidentialClaims()
                && !new ConfidentialClaimReview(session, header, opened).hasSufficientLevel()) {
            return Optional.of(MandatoryRefusalReason.LABEL_DIFFERS);
        }
        RestrictionCheck check = RestrictionCheck.forReviewer(epoch, session, header, now);
        return check.ofContent(header, opened.resources(), now)
                .or(() -> check.ofSettlement(
                        self, header, opened.resources(), opened.content().citations()))
                .map(violation -> MandatoryRefusalReason.RESTRICTION_VIOLATED);
    }

    private static List<ReviewFinding> checkSections(Header header, Opened opened) {
        ResourceSectionTable table = ResourceSectionTable.r4();
        return IntStream.range(0, opened.content().entries().size())
                .filter(i -> table.sectionOf(
                                header.card(), opened.content().entries().get(i).type())
                        != header.section())
                .mapToObj(i -> MandatoryRefusalReason.SECTION_OTHER.at("/entries/" + i))
                .toList();
    }

    /**
     * Finds the name, such as {@code Type/id}, of each item that a change modifies. The touches in the change's header
     * contain only hashes of these names. This method therefore hashes the names in the decrypted content and matches
     * them to the touches.
     *
     * @return a map from each name to the version that the change replaces, if any; or no map if the header and the
     *     content list different items
     */
    private static Optional<Map<String, Optional<ChangeId>>> touchedNames(Header header, Opened opened) {
        Map<TouchKey, String> names = new HashMap<>();
        opened.content().names().forEach(name -> names.put(opened.keys().touch(name), name));
        int required = names.size();
        Stream.of(TouchKey.CARD, TouchKey.keys(header.section()))
                .forEach(name -> names.put(TouchKey.structural(header.card(), name), name));
        header.relationship().ifPresent(sides -> names.put(sides.touchKey(header.card()), sides.touchName()));
        Map<String, Optional<ChangeId>> touched = new HashMap<>();
        for (Touch touch : header.touches()) {
            String name = names.get(touch.key());
            if (name == null) {
                return Optional.empty();
            }
            touched.put(name, touch.base());
        }
        long structural = Stream.of(TouchKey.CARD, TouchKey.keys(header.section()))
                .filter(touched::containsKey)
                .count();
        return touched.size() - structural - header.relationship().stream().count() == required
                ? Optional.of(touched)
                : Optional.empty();
    }
}

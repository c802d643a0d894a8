package health.countersign.domain;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.BatchValidator.ChangeVerdict;
import health.countersign.domain.ReviewResponse.Approval;
import health.countersign.domain.ReviewResponse.Refusal;
import java.security.KeyPair;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Tests batch validation with real signatures. Each test violates one validity condition. */
class BatchValidatorTest {
    private static final String GENESIS = "aa".repeat(32);
    private static final TouchKey OBSERVATION = new TouchKey("0b".repeat(16));

    private final ConsortiumFixture fixture = new ConsortiumFixture();
    private final CardId card = CardId.random();
    private final int lane = card.lane(4);
    private final MutableLaneState state = MutableLaneState.genesis(lane, GENESIS);
    private final BatchValidator validator =
            new BatchValidator(Epoch.first(fixture.document), ConsortiumFixture::verifies);
    private final EndorsedChange opening = endorsed(header(
            Section.IDENTITY,
            ConsortiumFixture.HOSPITAL_A,
            touch(TouchKey.CARD),
            touch(TouchKey.keys(Section.IDENTITY))));

    @Test
    void acceptsCardOpeningSectionStartAndEntryInOneBatch() {
        EndorsedChange start = endorsed(start());
        EndorsedChange entry = endorsed(entry(ConsortiumFixture.HOSPITAL_B, Optional.empty()));

        assertThat(validator.violations(batch(opening, start, entry), state)).isEmpty();
    }

    @Test
    void rejectsBatchThatDoesNotContinueLane() {
        Batch good = batch(opening);
        assertThat(conditions(new Batch(good.consortium(), lane, 2, GENESIS, 1, good.changes(), List.of())))
                .containsExactly(BatchValidityCondition.SEQUENCE);
        assertThat(conditions(new Batch(good.consortium(), lane, 1, "bb".repeat(32), 1, good.changes(), List.of())))
                .containsExactly(BatchValidityCondition.PARENT);
        assertThat(conditions(new Batch(good.consortium(), lane, 1, GENESIS, 1, List.of(), List.of())))
                .containsExactly(BatchValidityCondition.LIMITS);
        assertThat(conditions(
                        new Batch(new ConsortiumVersion("laptop", 2), lane, 1, GENESIS, 1, good.changes(), List.of())))
                .containsExactly(BatchValidityCondition.CONSORTIUM);
    }

    @Test
    void reportsChangeWithoutQuorum() {
        EndorsedChange bare =
                new EndorsedChange(opening.proposal(), opening.approvals().subList(0, 1), List.of());

        assertThat(validator.violations(batch(bare), state))
                .containsExactly(
                        new BatchSealRefusal.Violation(Optional.of(opening.id()), BatchValidityCondition.QUORUM));
    }

    @Test
    void reportsForgedApproval() {
        KeyPair mallory = ConsortiumFixture.generateKeyPair();
        EndorsedChange forged = with(
                opening,
                approval -> new Approval(
                        approval.change(),
                        approval.organization(),
                        approval.basis(),
                        approval.remarks(),
                        ConsortiumFixture.sign(mallory, approval.signedBytes(fixture.document.version()))));

        assertThat(conditions(batch(forged))).containsExactly(BatchValidityCondition.ANSWERS);
    }

    @Test
    void reportsDuplicateApprovalAndApprovalByAuthor() {
        List<Approval> twice = new ArrayList<>(opening.approvals());
        twice.add(twice.get(0));
        List<Approval> own = new ArrayList<>(opening.approvals());
        own.add(approval(opening.proposal(), ConsortiumFixture.HOSPITAL_A, ReviewScope.CONTENT));

        assertThat(conditions(batch(new EndorsedChange(opening.proposal(), twice, List.of()))))
                .containsExactly(BatchValidityCondition.ANSWERS);
        assertThat(conditions(batch(new EndorsedChange(opening.proposal(), own, List.of()))))
                .containsExactly(BatchValidityCondition.ANSWERS);
    }

    @Test
    void rejectsHeaderOnlyApprovalFromReader() {
        EndorsedChange unread =
                with(opening, approval -> approval(opening.proposal(), approval.organization(), ReviewScope.HEADER));

        assertThat(conditions(batch(unread))).containsExactly(BatchValidityCondition.ANSWERS);
    }

    @Test
    void rejectsApprovalSignedForAnotherChange() {
        EndorsedChange other = endorsed(header(
                Section.IDENTITY,
                ConsortiumFixture.HOSPITAL_A,
                touch(TouchKey.CARD),
                touch(TouchKey.keys(Section.IDENTITY))));
        EndorsedChange swapped = with(
                opening,
                approval -> new Approval(
                        opening.id(),
                        approval.organization(),
                        approval.basis(),
                        approval.remarks(),
                        other.approvals().stream()
                                .filter(each -> each.organization().equals(approval.organization()))
                                .findFirst()
                                .orElseThrow()
                                .signature()));

        assertThat(conditions(batch(swapped))).containsExactly(BatchValidityCondition.ANSWERS);
    }

    @Test
    void reportsStaleBaseAndDependentChanges() {
        EndorsedChange start = endorsed(start());
        EndorsedChange first = endorsed(entry(ConsortiumFixture.HOSPITAL_A, Optional.empty()));
        EndorsedChange stale = endorsed(entry(ConsortiumFixture.HOSPITAL_B, Optional.empty()));
        EndorsedChange follower = endorsed(entry(ConsortiumFixture.CLINIC, Optional.of(stale.id())));

        List<ChangeVerdict> verdicts =
                validator.validateAndApply(batch(opening, start, first, stale, follower), new MutableLaneState(state));

        assertThat(verdicts.stream().map(ChangeVerdict::violation))
                .containsExactly(
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(BatchValidityCondition.BASES),
                        Optional.of(BatchValidityCondition.BASES));
    }

    @Test
    void rejectsAlreadyCommittedChange() {
        state.apply(opening.proposal());

        assertThat(conditions(batch(opening))).containsExactly(BatchValidityCondition.REPEATED);
    }

    @Test
    void rejectsChangeWithUncommittedRequirement() {
        EndorsedChange start = endorsed(start());
        Map<String, Object> requiring =
                entry(ConsortiumFixture.HOSPITAL_A, Optional.empty()).tree();
        requiring.put("requires", List.of("cd".repeat(32)));

        assertThat(conditions(batch(opening, start, endorsed(Header.of(requiring)))))
                .containsExactly(BatchValidityCondition.REQUIREMENTS);
    }

    @Test
    void rejectsWriteToUnopenedCardOrSectionWithoutKeys() {
        assertThat(conditions(batch(endorsed(start())))).containsExactly(BatchValidityCondition.CARD);
        assertThat(conditions(batch(opening, endorsed(entry(ConsortiumFixture.CLINIC, Optional.empty())))))
                .containsExactly(BatchValidityCondition.SECTION_KEYS);
    }

    @Test
    void rejectsUnauthorizedAuthorAndWrongPolicy() {
        Parties others = Parties.of(List.of(ConsortiumFixture.CLINIC, ConsortiumFixture.INSURER));
        Header outsiders = header(
                Section.IDENTITY,
                ConsortiumFixture.HOSPITAL_A,
                ConsortiumFixture.clinicalPolicy(),
                others,
                touch(TouchKey.CARD));
        Header byInsurer = header(Section.IDENTITY, ConsortiumFixture.INSURER, touch(TouchKey.CARD));
        Header policy = header(
                Section.IDENTITY, ConsortiumFixture.HOSPITAL_A, "any(clinic)", Parties.ALL, touch(TouchKey.CARD));

        assertThat(conditions(batch(endorsed(outsiders)))).containsExactly(BatchValidityCondition.AUTHOR);
        assertThat(conditions(batch(endorsed(byInsurer)))).containsExactly(BatchValidityCondition.AUTHOR);
        assertThat(conditions(batch(endorsed(policy)))).containsExactly(BatchValidityCondition.POLICY);
    }

    @Test
    void rejectsForgedAuthorSignature() {
        Proposal forged = new Proposal(
                opening.header(), ConsortiumFixture.sign(ConsortiumFixture.generateKeyPair(), new byte[] {1}));

        assertThat(conditions(batch(new EndorsedChange(forged, opening.approvals(), List.of()))))
                .containsExactly(BatchValidityCondition.AUTHOR_SIGNATURE);
    }

    @Test
    void rejectsPartiesThatDifferFromCardOpening() {
        Header narrowed = header(
                Section.MEDICAL,
                ConsortiumFixture.HOSPITAL_A,
                ConsortiumFixture.clinicalPolicy(),
                Parties.of(List.of(ConsortiumFixture.HOSPITAL_A, ConsortiumFixture.CLINIC, ConsortiumFixture.INSURER)),
                touch(TouchKey.keys(Section.MEDICAL)));

        assertThat(conditions(batch(opening, endorsed(narrowed)))).containsExactly(BatchValidityCondition.PARTIES);
    }

    /**
     * At least one approver must be able to read a change. Here the insurer's approval alone satisfies the policy, but
     * the insurer cannot read the hospital's change, so the change is rejected.
     */
    @Test
    void rejectsChangeEndorsedWithoutAnyReader() {
        String policy = "all(role:medical, role:insurance)";
        Set<Role> medical = Set.of(ConsortiumFixture.MEDICAL);
        ConsortiumDocument document = fixture.with(Map.of(
                Section.IDENTITY,
                ConsortiumFixture.terms(
                        medical, Set.of(ConsortiumFixture.MEDICAL, ConsortiumFixture.INSURANCE_ROLE), policy),
                Section.MEDICAL,
                ConsortiumFixture.terms(medical, medical, policy)));
        Parties two = Parties.of(List.of(ConsortiumFixture.HOSPITAL_A, ConsortiumFixture.INSURER));
        Touch[] opens = opening.header().touches().toArray(Touch[]::new);
        Touch keys = touch(TouchKey.keys(Section.MEDICAL));
        EndorsedChange read = endorsed(header(Section.IDENTITY, ConsortiumFixture.HOSPITAL_A, policy, two, opens));
        EndorsedChange unread = endorsed(header(Section.MEDICAL, ConsortiumFixture.HOSPITAL_A, policy, two, keys));

        assertThat(new BatchValidator(Epoch.first(document), ConsortiumFixture::verifies)
                        .violations(batch(read, unread), state))
                .containsExactly(
                        new BatchSealRefusal.Violation(Optional.of(unread.id()), BatchValidityCondition.QUORUM));
    }

    @Test
    void reportsCardOfAnotherLane() {
        CardId elsewhere = CardId.random();
        while (elsewhere.lane(4) == lane) {
            elsewhere = CardId.random();
        }
        MutableLaneState other = MutableLaneState.genesis(elsewhere.lane(4), GENESIS);
        Batch misplaced =
                new Batch(fixture.document.version(), other.lane(), 1, GENESIS, 1, List.of(opening), List.of());

        assertThat(validator.violations(misplaced, other))
                .containsExactly(
                        new BatchSealRefusal.Violation(Optional.of(opening.id()), BatchValidityCondition.LANE));
    }

    @Test
    void acceptsRefusalThatDoesNotBreakQuorum() {
        List<ReviewFinding> reasons = List.of(ReviewFinding.of("a-reason"));
        byte[] bytes =
                Refusal.signedBytes(fixture.document.version(), opening.id(), ConsortiumFixture.INSURER, reasons);
        Refusal refusal = new Refusal(
                opening.id(), ConsortiumFixture.INSURER, reasons, fixture.sign(ConsortiumFixture.INSURER, bytes));
        List<Approval> others = opening.approvals().stream()
                .filter(approval -> !approval.organization().equals(ConsortiumFixture.INSURER))
                .toList();

        assertThat(conditions(batch(new EndorsedChange(opening.proposal(), others, List.of(refusal)))))
                .isEmpty();
    }

    private List<BatchValidityCondition> conditions(Batch batch) {
        return validator.violations(batch, state).stream()
                .map(BatchSealRefusal.Violation::condition)
                .toList();
    }

    private Batch batch(EndorsedChange... changes) {
        return new Batch(fixture.document.version(), lane, 1, GENESIS, 1, List.of(changes), List.of());
    }

    private Header start() {
        return header(Section.MEDICAL, ConsortiumFixture.HOSPITAL_A, touch(TouchKey.keys(Section.MEDICAL)));
    }

    private Header entry(OrganizationId author, Optional<ChangeId> base) {
        return header(Section.MEDICAL, author, new Touch(OBSERVATION, base));
    }

    private Touch touch(String structural) {
        return new Touch(TouchKey.structural(card, structural), Optional.empty());
    }

    private Header header(Section section, OrganizationId author, Touch... touches) {
        return header(section, author, ConsortiumFixture.clinicalPolicy(), Parties.ALL, touches);
    }

    private Header header(Section section, OrganizationId author, String policy, Parties parties, Touch... touches) {
        return fixture.header(card, section, author, policy, parties, touches);
    }

    private EndorsedChange endorsed(Header header) {
        Proposal proposal = new Proposal(header, fixture.sign(header.author(), Proposal.signedBytes(header)));
        List<Approval> approvals = fixture.document.organizations().stream()
                .map(Organization::id)
                .filter(id -> !id.equals(header.author()) && header.parties().isListedOrHasNoList(id))
                .map(id -> approval(
                        proposal,
                        id,
                        fixture.document.reads(id, header.section()) ? ReviewScope.CONTENT : ReviewScope.HEADER))
                .toList();
        return new EndorsedChange(proposal, approvals, List.of());
    }

    private Approval approval(Proposal proposal, OrganizationId id, ReviewScope basis) {
        byte[] bytes = Approval.signedBytes(fixture.document.version(), proposal.id(), id, basis, List.of());
        return new Approval(proposal.id(), id, basis, List.of(), fixture.sign(id, bytes));
    }

    private static EndorsedChange with(EndorsedChange change, UnaryOperator<Approval> approval) {
        return new EndorsedChange(
                change.proposal(), change.approvals().stream().map(approval).toList(), List.of());
    }
}

package health.countersign.domain;

import static health.countersign.domain.BatchValidityCondition.ANSWERS;
import static health.countersign.domain.BatchValidityCondition.AUTHOR;
import static health.countersign.domain.BatchValidityCondition.FORM;
import static health.countersign.domain.BatchValidityCondition.QUORUM;
import static health.countersign.domain.BatchValidityCondition.RELATIONSHIP;
import static health.countersign.domain.ConsortiumFixture.BILLING;
import static health.countersign.domain.ConsortiumFixture.CLINIC;
import static health.countersign.domain.ConsortiumFixture.HOSPITAL_A;
import static health.countersign.domain.ConsortiumFixture.HOSPITAL_B;
import static health.countersign.domain.ConsortiumFixture.INSURER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.domain.ReviewResponse.Approval;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the rules of relationships through {@link BatchValidator}. Every signature counts as valid. */
class RelationshipRulesTest {
    private static final ConsortiumFixture CONSORTIUM = new ConsortiumFixture();
    private static final CardId CARD = TestVectorFixtures.CARD;
    private static final Signature SIGNATURE = Signature.of(new byte[64]);
    private static final Relationship INSURED = new Relationship(HOSPITAL_A, Optional.of(INSURER));
    private static final Relationship RIVAL = new Relationship(HOSPITAL_B, Optional.of(INSURER));
    private static final Relationship SELF_PAY = new Relationship(HOSPITAL_A, Optional.empty());
    private static final TouchKey ENTRY = new TouchKey("a".repeat(32));
    private static final Epoch BEFORE =
            Epoch.first(CONSORTIUM.document.withFeatures(List.of("erasure", "restrictions")));
    private static final Epoch ENABLED = amend(BEFORE, BEFORE.members());

    private final MutableLaneState state = MutableLaneState.genesis(CARD.lane(4), "00".repeat(32));
    private Epoch epoch = ENABLED;

    @BeforeEach
    void openCard() {
        commit(plain(Section.IDENTITY, HOSPITAL_A, structural(TouchKey.CARD)));
    }

    @Test
    void providerAndPayerBothSignAndNobodyElseResponds() {
        Header claim = claim(BILLING, INSURED);

        assertThat(violation(claim, HOSPITAL_A, INSURER)).isEmpty();
        assertThat(violation(claim, HOSPITAL_A)).contains(QUORUM);
        assertThat(violation(claim, INSURER)).contains(QUORUM);
        assertThat(violation(claim, CLINIC, HOSPITAL_A, INSURER)).contains(ANSWERS);
        assertThat(violation(claim(HOSPITAL_A, INSURED), INSURER)).isEmpty();
        assertThat(violation(claim(INSURER, INSURED), HOSPITAL_A)).isEmpty();
    }

    @Test
    void providerOutsideTheAudienceSignsInAdditionToAReader() {
        Header claim = readBy(claim(BILLING, SELF_PAY), BILLING, CLINIC);

        assertThat(violation(claim, CLINIC, HOSPITAL_A)).isEmpty();
        assertThat(violation(claim, HOSPITAL_A)).contains(QUORUM);
        assertThat(violation(claim, CLINIC)).contains(QUORUM);
    }

    @Test
    void anotherPartyApprovesOnlyIfTheAuthorIsAlone() {
        Header alone = claim(HOSPITAL_A, SELF_PAY);
        Header withOffice = readBy(alone, BILLING, HOSPITAL_A);

        assertThat(violation(alone, CLINIC)).isEmpty();
        assertThat(violation(alone)).contains(QUORUM);
        assertThat(violation(withOffice, BILLING)).isEmpty();
        assertThat(violation(withOffice, CLINIC)).contains(ANSWERS);
        setParties(HOSPITAL_A);
        assertThat(epoch.canApprove(claim(HOSPITAL_A, SELF_PAY))).isFalse();
    }

    @Test
    void formerMemberNeitherSignsNorWrites() {
        epoch = amend(ENABLED, List.of(BILLING, CLINIC, HOSPITAL_A, INSURER));

        assertThat(violation(claim(BILLING, RIVAL), INSURER)).isEmpty();
        assertThat(violation(claim(HOSPITAL_B, RIVAL), INSURER)).contains(AUTHOR);
    }

    @Test
    void formerPartiesContinueARelationshipButAFormerProviderStartsNone() {
        commit(claim(HOSPITAL_A, INSURED));
        commit(plain(Section.BILLING, HOSPITAL_A, SELF_PAY.touchKey(CARD)));
        setParties(BILLING, CLINIC);

        assertThat(violation(claim(INSURER, INSURED), HOSPITAL_A)).isEmpty();
        assertThat(violation(claim(HOSPITAL_B, RIVAL), INSURER)).contains(RELATIONSHIP);
        assertThat(violation(claim(HOSPITAL_A, SELF_PAY), CLINIC)).contains(RELATIONSHIP);
    }

    @Test
    void changeHasNoPublicTouchKeyExceptThatOfItsRelationship() {
        Stream<TouchKey> foreign = Stream.of(
                RIVAL.touchKey(CARD),
                structural(TouchKey.CARD),
                structural(TouchKey.keys(Section.BILLING)),
                structural(TouchKey.erasure(Section.MEDICAL)));

        assertThat(foreign)
                .allSatisfy(key -> assertThat(violation(claim(HOSPITAL_A, INSURED, key), INSURER))
                        .contains(FORM));
        assertThat(violation(plain(Section.MEDICAL, CLINIC, RIVAL.touchKey(CARD))))
                .contains(FORM);
        assertThat(violation(edit(claim(HOSPITAL_A, INSURED), Map.of("touches", touches(ENTRY))), INSURER))
                .contains(FORM);
    }

    @Test
    void billingChangeHasARelationshipIfAndOnlyIfTheFeatureIsEnabled() {
        Header older = plain(Section.BILLING, BILLING, structural(TouchKey.keys(Section.BILLING)));

        assertThat(violation(older, CLINIC, INSURER)).contains(FORM);
        epoch = BEFORE;
        assertThat(violation(older, CLINIC, INSURER)).isEmpty();
        assertThat(violation(claim(HOSPITAL_A, INSURED), INSURER)).contains(FORM);
    }

    @Test
    void directoriesAndChecksHaveNoRelationships() {
        for (CardId card : List.of(CardId.directoryOf(CLINIC), CardId.checkOf(INSURER, new UUID(0, 1)))) {
            assertThat(epoch.mayWrite(edit(claim(HOSPITAL_A, INSURED), Map.of("card", card.value()))))
                    .isFalse();
        }
    }

    @Test
    void onlyItsOwnRelationshipReplacesAnEntry() {
        commit(claim(HOSPITAL_A, INSURED, ENTRY));

        assertThat(violation(claim(INSURER, INSURED, ENTRY), HOSPITAL_A)).isEmpty();
        assertThat(violation(claim(HOSPITAL_B, RIVAL, ENTRY), INSURER)).contains(RELATIONSHIP);
        assertThat(violation(claim(HOSPITAL_A, SELF_PAY, ENTRY), CLINIC)).contains(RELATIONSHIP);
        assertThat(violation(plain(Section.MEDICAL, CLINIC, ENTRY, structural(TouchKey.keys(Section.MEDICAL)))))
                .contains(RELATIONSHIP);
    }

    @Test
    void olderEntryJoinsARelationshipOnlyInItsSectionAndWithItsAuthor() {
        commit(plain(Section.BILLING, BILLING, ENTRY));
        assertThat(violation(claim(BILLING, INSURED, ENTRY), HOSPITAL_A, INSURER))
                .isEmpty();
        assertThat(violation(claim(HOSPITAL_A, INSURED, ENTRY), INSURER)).contains(RELATIONSHIP);

        commit(plain(Section.BILLING, HOSPITAL_A, ENTRY));
        assertThat(violation(claim(INSURER, INSURED, ENTRY), HOSPITAL_A)).isEmpty();

        commit(plain(Section.MEDICAL, HOSPITAL_A, ENTRY));
        assertThat(violation(claim(HOSPITAL_A, INSURED, ENTRY), INSURER)).contains(RELATIONSHIP);
    }

    @Test
    void sectionWithoutKeysIsErasableOnlyWithTheFeature() {
        Header erasure = edit(
                plain(Section.BILLING, BILLING, structural(TouchKey.erasure(Section.BILLING))),
                Map.of("v", 2L, "erasure", Map.of("card", false, "others", List.of())));

        assertThat(violation(erasure, CLINIC, HOSPITAL_A, HOSPITAL_B, INSURER)).isEmpty();
        epoch = BEFORE;
        assertThat(violation(erasure)).contains(BatchValidityCondition.SECTION_KEYS);
    }

    @Test
    void enablingTheFeatureInvalidatesOnlyPendingChangesToSectionsWithClaims() {
        Header claim = edit(
                claim(HOSPITAL_A, INSURED),
                Map.of("consortium", ENABLED.document().version().tree()));

        assertThat(ENABLED.invalidates(plain(Section.BILLING, BILLING, ENTRY))).isTrue();
        assertThat(ENABLED.invalidates(plain(Section.MEDICAL, CLINIC, ENTRY))).isFalse();
        assertThat(amend(ENABLED, ENABLED.members()).invalidates(claim)).isFalse();
    }

    @ParameterizedTest
    @MethodSource("malformedFields")
    void rejectsMalformedHeader(Map<String, Object> fields) {
        Header claim = claim(HOSPITAL_A, INSURED);

        assertThatThrownBy(() -> edit(claim, fields)).isInstanceOf(MalformedException.class);
    }

    static Stream<Map<String, Object>> malformedFields() {
        return Stream.of(
                Map.of("v", 3L),
                Map.of("section", "medical"),
                Map.of("relationship", Map.of("provider", "hospital-a")),
                Map.of("relationship", Map.of("payer", "insurer")),
                Map.of("relationship", Map.of("provider", "hospital-a", "payer", "")),
                Map.of("relationship", Map.of("provider", "hospital-a", "payer", "insurer", "more", 1L)),
                Map.of("readers", List.of("clinic")),
                Map.of("handover", Map.of("history", true, "parties", List.of("clinic"))),
                Map.of("erasure", Map.of("card", false, "others", List.of())));
    }

    @Test
    void relationshipNeedsAnAudience() {
        Map<String, Object> tree = claim(HOSPITAL_A, INSURED).tree();
        tree.remove("audience");

        assertThatThrownBy(() -> Header.of(tree)).isInstanceOf(MalformedException.class);
    }

    /** Returns the next epoch, which has the feature and the given members. */
    private static Epoch amend(Epoch before, List<OrganizationId> members) {
        ConsortiumDocument old = before.document();
        ConsortiumDocument document = new ConsortiumDocument(
                new ConsortiumVersion("laptop", before.version() + 1),
                Optional.of(old.hash()),
                old.lanes(),
                members.stream().flatMap(id -> old.organization(id).stream()).toList(),
                old.sections(),
                PolicyParser.parse("2 of (billing-office, clinic, hospital-a)"),
                old.ledger(),
                Map.of());
        List<String> features = List.of("erasure", "relationships", "restrictions");
        return before.next(new Amendment(document, Optional.empty(), features, List.of(), List.of()));
    }

    private static TouchKey structural(String name) {
        return TouchKey.structural(CARD, name);
    }

    private static Header edit(Header header, Map<String, Object> fields) {
        Map<String, Object> tree = header.tree();
        tree.putAll(fields);
        return Header.of(tree);
    }

    private static Object audience(Stream<OrganizationId> members) {
        KeyId key = new KeyId("33".repeat(32));
        return new RestrictedAudience(
                        Confidentiality.NORMAL, members.distinct().sorted().toList(), key, key)
                .tree();
    }

    private static Header readBy(Header header, OrganizationId... members) {
        return edit(header, Map.of("audience", audience(Stream.of(members))));
    }

    private Touch touch(TouchKey key) {
        return new Touch(key, state.current(CARD, key));
    }

    private List<Object> touches(TouchKey... keys) {
        return Stream.of(keys).sorted().<Object>map(key -> touch(key).tree()).toList();
    }

    private Header plain(Section section, OrganizationId author, TouchKey... keys) {
        String policy = epoch.document().terms(section).orElseThrow().policy().text();
        Touch[] touches = Stream.of(keys).map(this::touch).toArray(Touch[]::new);
        return CONSORTIUM.header(
                CARD, section, author, policy, state.parties(CARD).orElse(Parties.ALL), touches);
    }

    /** Returns a billing change whose audience is its author, the provider and the payer. */
    private Header claim(OrganizationId author, Relationship relationship, TouchKey... entries) {
        TouchKey[] keys = Stream.concat(Stream.of(entries), Stream.of(relationship.touchKey(CARD)))
                .toArray(TouchKey[]::new);
        Object audience = audience(Stream.concat(Stream.of(author), relationship.sides().stream()));
        return edit(
                plain(Section.BILLING, author, keys),
                Map.of("v", 4L, "audience", audience, "relationship", relationship.tree()));
    }

    private void setParties(OrganizationId... parties) {
        commit(edit(
                plain(Section.IDENTITY, HOSPITAL_A, structural(TouchKey.CARD)),
                Map.of("v", 2L, "handover", new Handover(List.of(parties), true).tree())));
    }

    private void commit(Header header) {
        state.apply(new Proposal(header, SIGNATURE));
    }

    private Optional<BatchValidityCondition> violation(Header header, OrganizationId... approvers) {
        Proposal proposal = new Proposal(header, SIGNATURE);
        List<Approval> approvals = Stream.of(approvers)
                .map(id -> new Approval(
                        proposal.id(),
                        id,
                        header.isWithheldFrom(id) ? ReviewScope.HEADER : ReviewScope.CONTENT,
                        List.of(),
                        SIGNATURE))
                .toList();
        List<EndorsedChange> changes = List.of(new EndorsedChange(proposal, approvals, List.of()));
        Batch batch = new Batch(epoch.document().version(), state.lane(), 1, state.head(), 1, changes, List.of());
        return new BatchValidator(epoch, (_, _, _) -> true)
                .validateAndApply(batch, new MutableLaneState(state))
                .getFirst()
                .violation();
    }
}

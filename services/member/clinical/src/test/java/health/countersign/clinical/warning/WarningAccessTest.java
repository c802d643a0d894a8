package health.countersign.clinical.warning;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.chart.warning.ClinicalWarning;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Handover;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.Section;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.InMemoryConsortiumTestBase;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.erasure.ErasureFixture;
import health.countersign.member.report.CardDocumentParser;
import health.countersign.member.report.CardJsonRenderer;
import health.countersign.member.report.EntryFieldSource;
import health.countersign.member.report.FindingCatalog;
import health.countersign.member.report.ProposalStatusRenderer;
import health.countersign.member.restriction.RestrictionFixtures;
import health.countersign.member.submit.CardHandoverRequestParser;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.auth.SmartScopeOperation;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.content.Content;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.FhirIdAndSearchIndex;
import health.countersign.store.entry.ResourceRepository;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that the warnings of a stored order follow erasures, handovers, Consents and restrictions. */
class WarningAccessTest extends InMemoryConsortiumTestBase {
    private static final String A = "hospital-a";
    private static final String B = "hospital-b";
    private static final String CLINIC = "clinic";
    private static final String ALLERGIC = "same-class";
    private static final String INCOMPLETE = "record-incomplete";
    private static final Content.Entry ALLERGY = InMemoryConsortium.entry("AllergyIntolerance", "a", """
            "code": {"text": "Penicillin"}, "patient": {"reference": "Patient/p1"}""");
    private static final Content.Entry ORDER = InMemoryConsortium.entry("MedicationRequest", "m", """
            "status": "active", "intent": "order", "medicationCodeableConcept": {"text": "Amoxicillin"},
            "subject": {"reference": "Patient/p1"}""");

    private final CardId card = CardId.random();

    @BeforeEach
    void openCardOfTwoHospitals() {
        consortium.write(A, InMemoryConsortium.opening(card, Parties.of(ids(A, B)), InMemoryConsortium.patient()));
    }

    @Test
    void erasureLeavesNoWarningAndNoClaimThatAllergiesAreNotRecorded() {
        write(A, ALLERGY);
        write(B, ORDER);
        assertThat(checkStored(B)).containsExactly(ALLERGIC);

        ErasureFixture.erase(consortium, card, Section.MEDICAL);

        assertThat(checkStored(B)).isEmpty();
        assertThat(checkDraft(B)).containsExactly(INCOMPLETE);
    }

    @Test
    void erasureAlsoRemovesTheWarningOfAPendingAllergy() {
        write(A, InMemoryConsortium.observation("o", "final"));
        consortium.propose(A, InMemoryConsortium.change(card, ALLERGY));

        ErasureFixture.erase(consortium, card, Section.MEDICAL);

        assertThat(checkDraft(B)).containsExactly(INCOMPLETE);
    }

    @Test
    void optOutHidesTheEvidenceAgainstAnOwnOrder() {
        write(A, ALLERGY);
        write(B, ORDER);

        write(A, RestrictionFixtures.optOut("active"));

        assertThat(checkStored(B)).containsExactly(INCOMPLETE);
    }

    @Test
    void laterLabelHidesTheEvidence() {
        ChangeId base = consortium
                .proposeAndCommit(A, InMemoryConsortium.change(card, ALLERGY))
                .proposal()
                .id();
        write(B, ORDER);

        consortium.write(
                A,
                InMemoryConsortium.change(
                        card, Map.of(ALLERGY.name(), Optional.of(base)), RestrictionFixtures.labeled("R", ALLERGY)));

        assertThat(checkStored(A)).containsExactly(ALLERGIC);
        assertThat(checkStored(B)).containsExactly(INCOMPLETE);
    }

    @Test
    void formerPartyKeepsItsWarningAndIsToldThatTheRecordIsIncomplete() {
        write(A, ALLERGY);

        handOver(true, A, CLINIC);

        assertThat(checkDraft(B)).containsExactly(ALLERGIC, INCOMPLETE);
        assertThat(checkDraft(A)).containsExactly(ALLERGIC);
    }

    @Test
    void formerPartyGetsNoWarningFromALaterAllergy() {
        handOver(true, A, CLINIC);

        write(A, ALLERGY);

        assertThat(checkDraft(B)).containsExactly(INCOMPLETE);
        assertThat(checkDraft(CLINIC)).contains(ALLERGIC);
    }

    @Test
    void newPartyWithoutTheHistoryIsToldThatTheCheckIsIncomplete() {
        write(A, ALLERGY);

        handOver(false, A, CLINIC);

        assertThat(checkDraft(CLINIC)).containsExactly(INCOMPLETE);
    }

    @Test
    void readerByConsentIsWarnedOnlyOfAllergiesThatItMayRead() {
        write(A, InMemoryConsortium.consent("active", CLINIC));
        write(A, ALLERGY);
        assertThat(checkDraft(CLINIC)).contains(ALLERGIC);

        write(A, RestrictionFixtures.exclusion("active", CLINIC));

        assertThat(checkDraft(CLINIC)).containsExactly(INCOMPLETE);
    }

    @Test
    void readerByConsentIsNotToldThatAnEarlierAllergyIsAbsent() {
        write(A, ALLERGY);

        write(A, InMemoryConsortium.consent("active", CLINIC));

        assertThat(checkDraft(CLINIC)).isNotEmpty().isSubsetOf(ALLERGIC, INCOMPLETE);
    }

    @Test
    void unlabeledEntryOfARestrictedChangeCountsAsRestricted() {
        Content.Entry secret = RestrictionFixtures.labeled("R", InMemoryConsortium.observation("o", "final"));
        consortium.write(
                A,
                RestrictionFixtures.withStoredEntries(
                        InMemoryConsortium.change(card, secret, RestrictionFixtures.labeled("R", ALLERGY)),
                        secret,
                        ALLERGY));
        write(A, ORDER);

        assertThat(checkDraft(A)).contains(ALLERGIC);
        assertThat(check(
                        A,
                        (warnings, access) -> warnings.openUnrestricted(access, card, false)
                                .check(List.of(FhirJsonCodec.read(ORDER.body().array())))))
                .contains(INCOMPLETE)
                .doesNotContain(ALLERGIC);
        assertThat(entriesMarkedAsRestricted(A)).containsExactlyInAnyOrder("o", "a");
    }

    @Test
    void cardNamesTheFirstAuthorOnlyIfThatVersionMayBeRead() {
        ChangeId base = consortium
                .proposeAndCommit(A, InMemoryConsortium.change(card, ALLERGY))
                .proposal()
                .id();
        assertThat(renderCard(B).findValuesAsText("firstAuthor")).isEmpty();

        consortium.write(B, InMemoryConsortium.change(card, Map.of(ALLERGY.name(), Optional.of(base)), ALLERGY));
        assertThat(renderCard(B).findParents("firstAuthor"))
                .extracting(entry -> entry.path("firstAuthor").asText() + " "
                        + entry.path("author").asText())
                .containsExactly(A + " " + B);

        write(A, RestrictionFixtures.optOut("active"));
        assertThat(renderCard(B).findValuesAsText("type")).contains("AllergyIntolerance");
        assertThat(renderCard(B).findValuesAsText("firstAuthor")).isEmpty();
    }

    private List<String> entriesMarkedAsRestricted(String member) {
        return renderCard(member).findParents("restricted").stream()
                .filter(entry -> entry.path("restricted").asText().equals("R"))
                .map(entry -> entry.path("id").asText())
                .toList();
    }

    private ObjectNode renderCard(String member) {
        InMemoryConsortium.MemberNode node = consortium.member(member);
        CardJsonRenderer renderer = new CardJsonRenderer(
                node.self(),
                new ProposalStatusRenderer(node.self(), new FindingCatalog(Map.of())),
                EntryFieldSource.NONE);
        return node.read(session -> CardDocumentParser.read(renderer::card, staffAccess(node, session), card));
    }

    private static ResourceAccessPolicy staffAccess(InMemoryConsortium.MemberNode node, SqlSession session) {
        Caller caller = new Caller(node.self().id(), Set.of("cards:read"), "staff", Instant.now());
        return ResourceAccessPolicy.of(new ResourceRepository(session), caller, SmartScopeOperation.SEARCH);
    }

    private void write(String author, Content.Entry entry) {
        consortium.write(author, InMemoryConsortium.change(card, entry));
    }

    private void handOver(boolean withHistory, String... parties) {
        Handover handover = new Handover(ids(parties), withHistory);
        consortium.write(A, CardHandoverRequestParser.submission(hospital.self(), card, "", handover));
    }

    private static List<OrganizationId> ids(String... members) {
        return Stream.of(members).sorted().map(OrganizationId::new).toList();
    }

    /** Returns the reasons of the warnings that a message's status would show for the stored order. */
    private List<String> checkStored(String member) {
        return check(
                member,
                (warnings, access) -> new StoredEntryChecker(warnings, access, false)
                        .check(List.of(
                                "MedicationRequest/" + FhirIdAndSearchIndex.globalId(card, "MedicationRequest", "m")))
                        .byEntry()
                        .values());
    }

    private List<String> checkDraft(String member) {
        return check(
                member,
                (warnings, access) -> warnings.open(access, card, false)
                        .check(List.of(FhirJsonCodec.read(ORDER.body().array()))));
    }

    private List<String> check(
            String member,
            BiFunction<WarningService, ResourceAccessPolicy, Collection<List<ClinicalWarning<CurrentResourceVersion>>>>
                    check) {
        InMemoryConsortium.MemberNode node = consortium.member(member);
        return node.read(session -> check.apply(new WarningService(node.self()), staffAccess(node, session)).stream()
                .flatMap(List::stream)
                .map(ClinicalWarning::reason)
                .toList());
    }
}

package health.countersign.member.admission;

import static health.countersign.member.InMemoryConsortium.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.Handover;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.SharingTerm;
import health.countersign.domain.SiteId;
import health.countersign.member.InMemoryAmendments;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.link.IdentityWarning;
import health.countersign.member.link.LinkedCardPartyChangePropagator;
import health.countersign.member.link.PatientComparisonRenderer;
import health.countersign.member.link.PatientMatchReviewQueue;
import health.countersign.member.link.SamePatientDecisionPlanner;
import health.countersign.member.submit.CardHandoverRequestParser;
import health.countersign.member.submit.Submission;
import health.countersign.rules.resource.Site;
import health.countersign.rules.resource.SiteTag;
import health.countersign.store.audit.AuditAction;
import health.countersign.store.audit.AuditLogTable;
import health.countersign.store.content.Content;
import health.countersign.store.entry.RemoteMatchTable.Row;
import health.countersign.store.entry.RemoteMatchTable.State;
import health.countersign.store.entry.SamePatientDecision;
import health.countersign.store.ledger.LockedCardFinder;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AdmissionTest extends AdmissionTestBase {
    private static final String BORN = "1968-04-23";
    private static final String SSN = ssn("412345678");
    private static final String ALLERGY = "AllergyIntolerance/a1";

    private CardId first;

    @BeforeEach
    void registerAtNorth() {
        first = register(NORTH, patient("Ines", BORN, SSN));
        write(NORTH, first, allergy());
    }

    @Test
    void certainMatchAdmitsProviderAndOfficeAndBothProvidersGetTheWholeRecord() {
        CardId second = register(SOUTH, patient("Ines", BORN, ssn("412-34-5678")));
        write(SOUTH, second, InMemoryConsortium.observation("o1", "final"));

        follow(SOUTH, second);
        assertThat(warnings(NORTH, first)).containsExactly(IdentityWarning.LINKED_CARD_UNAVAILABLE);
        follow(NORTH, first);

        assertThat(record(SOUTH, second)).contains(ALLERGY);
        assertThat(record(NORTH, first)).contains("Observation/o1");
        assertThat(List.of(parties(first), parties(second)))
                .containsOnly(List.of(HOSPITAL, NORTH, NORTH_OFFICE, SOUTH_OFFICE, SOUTH));
        assertThat(List.of(warnings(SOUTH, second), warnings(NORTH, first))).containsOnly(Set.of());
        assertThat(readers(first, "Patient/p1")).doesNotContain(EAST, PLAN, OTHER_PLAN);
    }

    @Test
    void memberIdWithItsPayerIsAnIdentifierAndThePlanFindsTheCard() {
        write(NORTH, first, coverage("d1", "draft", PLAN, "M1001"));
        CardId second = register(SOUTH, patient("Ines", BORN, in1(PLAN, "M1001")));
        settle(first, second);
        unreachable.add(HOSPITAL);

        follow(SOUTH, second);

        assertThat(record(SOUTH, second)).contains(ALLERGY);
    }

    @Test
    void endedCoverageRemovesThePlanFromAllLinkedCards() {
        write(NORTH, first, coverage("d1", "draft", PLAN, "M1001"));
        CardId second = register(SOUTH, patient("Ines", BORN, SSN));
        settle(first, second);
        follow(SOUTH, second);
        settle(first, second);
        assertThat(parties(second)).contains(PLAN);

        write(PLAN, first, coverage("own", "cancelled", PLAN, "M1001"));
        settle(first, second);

        assertThat(List.of(parties(first), parties(second))).noneMatch(parties -> parties.contains(PLAN));
    }

    @ParameterizedTest
    @CsvSource({
        "Ines, 1968-04-23, 412345687",
        "Ines, 1968-04-24, 412345678",
        "Inez, 1968-04-23, 412345678",
        "Ines, 1968-04-23, 000000000"
    })
    void typingErrorOrNamesakeAdmitsNobodyAndWarns(String given, String born, String number) {
        CardId second = register(SOUTH, patient(given, born, ssn(number)));

        follow(SOUTH, second);

        assertThat(parties(first)).doesNotContain(SOUTH);
        assertThat(warnings(SOUTH, second)).containsExactly(IdentityWarning.RECORD_ELSEWHERE);
        assertThat(admit(SOUTH, request(second, false, false))).isFalse();
    }

    @Test
    void personDecidesACloseMatchWithoutSeeingTheOtherPatient() {
        CardId second = register(SOUTH, patient("Inez", BORN, SSN));
        follow(SOUTH, second);

        JsonNode pair = member(SOUTH)
                .read(session -> new PatientComparisonRenderer(self(SOUTH).epoch(), session)
                        .of(new PatientMatchReviewQueue(session)
                                .page(PatientMatchReviewQueue.Position.START, 10, _ -> true)
                                .items()
                                .getFirst()));
        assertThat(pair.path("provider").asText()).isEqualTo(NORTH);
        assertThat(pair.toString()).contains("record-elsewhere", "Inez").doesNotContain("Ines");

        assertThat(admit(SOUTH, request(second, true, false))).isTrue();
        link(
                SOUTH,
                query(SOUTH, second).orElseThrow(),
                matches(SOUTH, second).getFirst().in(State.CONFIRMED));
        assertThat(record(SOUTH, second)).contains(ALLERGY);
    }

    @Test
    void twinWithTheSameMemberIdIsNotAdmittedEvenIfAPersonConfirms() {
        write(NORTH, first, coverage("d1", "draft", PLAN, "M1001"));
        CardId twin = register(SOUTH, patient("Maria", BORN, in1(PLAN, "M1001")));
        settle(first, twin);

        follow(SOUTH, twin);

        assertThat(admit(SOUTH, request(twin, true, true))).isFalse();
        assertThat(member(SOUTH).names(first)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", SOUTH})
    void optOutOrExclusionLooksLikeNoMatch(String excluded) {
        write(NORTH, first, denial(excluded));
        CardId second = register(SOUTH, patient("Ines", BORN, SSN));

        follow(SOUTH, second);

        assertThat(warnings(SOUTH, second)).isEmpty();
        assertThat(admit(SOUTH, request(second, true, true))).isFalse();
    }

    @Test
    void optOutThatOvertakesTheAdmissionRevealsNothingAndUndoesIt() {
        CardId second = register(SOUTH, patient("Ines", BORN, SSN));
        lookUp(SOUTH, second);
        ProposalSubmitted handover = member(HOSPITAL)
                .sign(admission(HOSPITAL, SOUTH, request(second, false, false)).orElseThrow());
        deliver(handover, MEMBERS);

        write(NORTH, first, denial(""));
        consortium.commit(handover);
        exchangeKeys();
        settle(first);

        assertThat(member(SOUTH).names(first))
                .as("the record of its removal")
                .allMatch(name -> name.startsWith("Organization/"));
        assertThat(parties(first)).containsExactly(HOSPITAL, NORTH, NORTH_OFFICE);
        assertThat(warnings(SOUTH, second)).isEmpty();
    }

    @Test
    void exclusionAtTheRequesterPreventsTheAdmission() {
        CardId second = register(SOUTH, patient("Ines", BORN, SSN));
        write(SOUTH, second, denial(NORTH));

        follow(SOUTH, second);

        assertThat(parties(first)).doesNotContain(SOUTH);
        assertThat(warnings(SOUTH, second)).containsExactly(IdentityWarning.RECORD_ELSEWHERE);
    }

    @Test
    void consentTermNeedsAnAttestation() {
        CardId second = register(SOUTH, patient("Ines", BORN, SSN));
        InMemoryAmendments.setSharing(consortium, SharingTerm.CONSENT);

        follow(SOUTH, second);

        assertThat(matches(SOUTH, second)).extracting(Row::state).containsExactly(State.UNDECIDED);
        assertThat(admit(SOUTH, request(second, true, false))).isFalse();
        assertThat(admit(SOUTH, request(second, true, true))).isTrue();
    }

    @Test
    void providerCanTurnOffDiscovery() {
        turnOffDiscovery(NORTH);
        CardId second = register(SOUTH, patient("Ines", BORN, SSN));

        follow(SOUTH, second);

        assertThat(warnings(SOUTH, second)).isEmpty();
        assertThat(query(NORTH, first)).isEmpty();
    }

    @Test
    void decisionDifferentRemovesTheAdmittedPartiesAndLocksTheirCopies() {
        CardId second = register(SOUTH, patient("Ines", BORN, SSN));
        follow(SOUTH, second);
        follow(NORTH, first);
        write(NORTH, first, coverage("d1", "draft", PLAN, "M1001"));
        settle(first, second);

        member(SOUTH)
                .read(session -> new SamePatientDecisionPlanner(self(SOUTH), session)
                        .decide(second, first, SamePatientDecision.DIFFERENT))
                .forEach(change -> commit(member(SOUTH).signUnresolved(change)));
        settle(first, second);
        follow(SOUTH, second);

        assertThat(parties(first)).containsExactly(HOSPITAL, NORTH, NORTH_OFFICE, PLAN);
        assertThat(lock(PLAN, second)).contains(LockedCardFinder.Cause.ADMISSION_REVOKED);
        assertThat(parties(second)).containsExactly(HOSPITAL, SOUTH_OFFICE, SOUTH);
        assertThat(lock(SOUTH, first)).contains(LockedCardFinder.Cause.ADMISSION_REVOKED);
        assertThat(lock(NORTH_OFFICE, second)).contains(LockedCardFinder.Cause.ADMISSION_REVOKED);
        assertThat(lock(NORTH, first)).isEmpty();
        assertThat(warnings(SOUTH, second)).isEmpty();
    }

    @Test
    void addingAPartyOfALinkedCardSharesNoHistoryThere() {
        CardId second = register(SOUTH, patient("Ines", BORN, SSN));
        follow(SOUTH, second);
        handOverWithoutHistory(SOUTH, second, EAST, HOSPITAL, NORTH, OTHER_PLAN, SOUTH, SOUTH_OFFICE);

        List<OrganizationId> more = Stream.concat(parties(first).stream(), Stream.of(OTHER_PLAN))
                .map(AdmissionTest::id)
                .sorted()
                .toList();
        Submission handover = CardHandoverRequestParser.submission(self(SOUTH), first, "", new Handover(more, true));

        List<Submission> linked =
                member(SOUTH).read(session -> new LinkedCardPartyChangePropagator(self(SOUTH), session).of(handover));
        assertThat(linked).isEmpty();
    }

    @Test
    void manualRemovalOfAProviderStands() {
        CardId second = register(SOUTH, patient("Ines", BORN, SSN));
        follow(SOUTH, second);

        handOver(NORTH, first, HOSPITAL, NORTH, NORTH_OFFICE);
        follow(SOUTH, second);

        assertThat(parties(first)).doesNotContain(SOUTH);
    }

    @Test
    void registrationAsksButImportAndPartnerDoNot() {
        assertThat(asks(NORTH)).isTrue();
        assertThat(asks(HOSPITAL)).isFalse();

        commit(member(NORTH).sign(InMemoryConsortium.change(first, visit("e1"), visit("e2"))));
        assertThat(asks(NORTH)).isFalse();

        write(NORTH, first, visit("e3"));
        assertThat(asks(NORTH)).isTrue();
    }

    @Test
    void reportsAdmissionThatNoClinicalEntryFollows() {
        CardId second = register(SOUTH, patient("Ines", BORN, SSN));
        AdmissionRequest request = request(second, false, false);
        ProposalSubmitted handover =
                member(NORTH).sign(admission(NORTH, SOUTH, request).orElseThrow());
        commit(handover);
        String what = UnfollowedAdmissionFinder.describe(handover.proposal().id(), request);
        member(NORTH)
                .run(session -> new AuditLogTable(session)
                        .add(new AuditLogTable.AccessEvent(NOW.toEpochMilli(), id(SOUTH), "service", first, what)));

        assertThat(unfollowed(29)).isEmpty();
        assertThat(unfollowed(31)).containsExactly(AuditAction.ADMISSION);
        exchangeKeys();
        Site west = new Site(new SiteId(id(SOUTH), "west"), "West");
        write(
                SOUTH,
                first,
                new Content.Entry("Encounter", "e0", SiteTag.replace(visit("e0").body(), Optional.of(west))));
        assertThat(unfollowed(31))
                .as("after care by one of the provider's sites")
                .hasSize(1);
        write(SOUTH, second, visit("e1"));
        assertThat(unfollowed(31)).isEmpty();
    }

    private List<AuditAction> unfollowed(int days) {
        return member(NORTH)
                .read(session -> new UnfollowedAdmissionFinder(session).find(0, NOW.plus(Duration.ofDays(days)), 10))
                .stream()
                .map(entry -> entry.event().action())
                .toList();
    }

    private static Content.Entry visit(String id) {
        return entry(
                "Encounter", id, "'status':'finished','class':{'code':'AMB'},'subject':{'reference':'Patient/p1'}");
    }

    private boolean asks(String provider) {
        return member(provider).read(session -> new RegistrationDetector(self(provider), session).asksFor(first));
    }

    private Optional<LockedCardFinder.Cause> lock(String member, CardId card) {
        return member(member).read(session -> new LockedCardFinder(session, id(member), now).of(card));
    }

    private AdmissionRequest request(CardId own, boolean confirmed, boolean consent) {
        return new AdmissionRequest(first, query(SOUTH, own).orElseThrow(), confirmed, consent);
    }
}

package health.countersign.fhirapi;

import static health.countersign.member.restriction.RestrictionFixtures.consent;
import static health.countersign.member.restriction.RestrictionFixtures.exclusion;
import static health.countersign.member.restriction.RestrictionFixtures.labeled;
import static health.countersign.member.restriction.RestrictionFixtures.naming;
import static health.countersign.member.restriction.RestrictionFixtures.optOut;
import static health.countersign.platform.auth.CallerRole.GUARDIAN;
import static health.countersign.platform.auth.CallerRole.STAFF;
import static java.util.Optional.empty;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.ReviewResponse;
import health.countersign.fhirapi.plan.BundlePlanner;
import health.countersign.fhirapi.plan.BundleRequest;
import health.countersign.fhirapi.plan.BundleRequest.Sender;
import health.countersign.fhirapi.search.FhirReader;
import health.countersign.fhirapi.search.MatchRequest;
import health.countersign.fhirapi.search.MatchSearch;
import health.countersign.fhirapi.search.OrganizationDataVisibility;
import health.countersign.fhirapi.search.SearchWarning;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.InMemoryConsortium.MemberNode;
import health.countersign.member.InMemoryConsortiumTestBase;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.report.CardDocument;
import health.countersign.member.report.CardDocumentParser;
import health.countersign.member.report.CardJsonRenderer;
import health.countersign.member.report.CardProofBuilder;
import health.countersign.member.report.EntryFieldSource;
import health.countersign.member.report.FindingCatalog;
import health.countersign.member.report.ProposalStatusRenderer;
import health.countersign.member.report.SubmittedChangeFinder;
import health.countersign.member.restriction.RestrictionFixtures;
import health.countersign.member.submit.ErasedDataCheckMode;
import health.countersign.member.submit.Submission;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.auth.SmartScopeOperation;
import health.countersign.platform.http.Cancellation;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.RequestSpan;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.rules.resource.GuardianConsent;
import health.countersign.store.content.Content;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.ResourceRepository;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that scopes, guardians and locks hide the same entries on every read path of both APIs. */
class ResourceAccessPolicyTest extends InMemoryConsortiumTestBase {
    private static final String A = "hospital-a";
    private static final String B = "hospital-b";
    private static final String CLINIC = "clinic";
    private static final String LAB_SCOPE = "user/Observation.rs?category=laboratory";
    private static final String LABEL = "\"securityLabel\":[{\"code\":\"%s\"}]";

    private static final Content.Entry PATIENT = InMemoryConsortium.entry(
            "Patient", "p1", "\"name\":[{\"family\":\"Rivera\",\"given\":[\"Ana\"]}],\"birthDate\":\"1980-01-01\"");

    private final CardId card = CardId.random();

    @BeforeEach
    void openCard() {
        Parties parties =
                Parties.of(Stream.of(A, B, CLINIC).map(OrganizationId::new).toList());
        commit(A, InMemoryConsortium.opening(card, parties, PATIENT));
    }

    @Test
    void categoryScopeLimitsSearchesCountsChainsAndOperations() {
        writeTwoCategories();
        Caller caller = staff(A, LAB_SCOPE, "user/Patient.rs");

        assertThat(ids(caller, "Observation")).containsExactly("lab");
        assertThat(ids(caller, "Observation?patient=p1")).containsExactly("lab");
        assertThat(ids(caller, "Observation/$lastn?patient=p1")).containsExactly("lab");
        assertThat(ids(caller, "Patient/p1/$everything")).containsExactly("p1", "lab");
        assertThat(ids(caller, "Patient?_revinclude=Observation:subject")).containsExactly("p1", "lab");
        assertThat(ids(caller, "Patient?_has:Observation:patient:code=lab")).containsExactly("p1");
        assertThat(ids(caller, "Patient?_has:Observation:patient:code=smoker")).isEmpty();
        assertThat(Stream.of("", "?_summary=count", "?patient=p1", "?patient=p1&_summary=count"))
                .allSatisfy(query ->
                        assertThat(total(caller, "Observation" + query)).isOne());
        assertThat(Stream.of("", "/_history", "/$meta"))
                .allSatisfy(path -> assertFails(404, () -> fhir(caller, "Observation/smoker" + path)));
    }

    @Test
    void everythingNeedsNoPatientScopeOnlyForThePatientOfTheToken() {
        writeTwoCategories();
        OrganizationId at = new OrganizationId(A);
        Set<String> scopes = Set.of("patient/Observation.rs?category=laboratory");
        String path = "Patient/p1/$everything";

        assertThat(ids(new Caller(at, scopes, "app", Optional.of("p1"), Instant.now()), path))
                .containsExactly("lab");
        assertFails(403, () -> fhir(new Caller(at, scopes, "app", Optional.of("p2"), Instant.now()), path));
        assertFails(
                403,
                () -> fhir(
                        new Caller(at, Set.of("patient/Consent.cu"), "app", Optional.of("p1"), Instant.now()), path));
        assertFails(403, () -> fhir(staff(A, LAB_SCOPE), path));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"unknown=1", "category", "category=", "category:not=x", "patient=p1", "category=laboratory&x=1"})
    void scopeThatCannotBeEvaluatedGrantsNothing(String query) {
        assertFails(403, () -> fhir(staff(A, "user/Observation.rs?" + query), "Observation"));
    }

    @Test
    void categoryScopeLimitsWritesAndEarlierVersions() {
        ChangeId first = write(A, observation("moved", "laboratory"));
        write(A, observation("moved", "social-history"));
        Caller caller = staff(A, "user/Observation.cruds?category=laboratory");

        assertFails(404, () -> fhir(caller, "Observation/moved/_history/" + first.hex()));
        assertThat(put(caller, observation("new", "laboratory"))).isEqualTo("written");
        assertThat(put(caller, observation("new", "social-history"))).startsWith("403");
        assertThat(put(caller, observation("moved", "laboratory"))).startsWith("403");
    }

    @Test
    void limitedTokenGetsOnlyPermittedEntriesFromRestApi() {
        ChangeId mixed = writeTwoCategories();
        Caller caller = staff(A, LAB_SCOPE);

        JsonNode shown = rest(caller, CardJsonRenderer::card);
        assertThat(shown.path("flags").findValuesAsText("code")).containsExactly("scope-limited");
        assertThat(shown.at("/sections/identity/readable").booleanValue()).isFalse();
        assertThat(shown.toString()).contains("laboratory").doesNotContain("smoker", "birthDate");
        assertThat(rest(caller, CardJsonRenderer::history).toString())
                .contains("laboratory")
                .doesNotContain("smoker", "birthDate");

        JsonNode proof = proof(caller, mixed);
        JsonNode whole = proof(staff(A, "cards:read"), mixed).path("leaves");
        assertThat(proof.path("leaves")).isEmpty();
        assertThat(proof.path("maskedLeaves")).hasSize(14);
        assertThat(proof.at("/maskedLeaves/0")).isEqualTo(whole.get(0));
        assertThat(proof.path("maskedLeaves").valueStream().skip(7)).allMatch(leaf -> leaf.size() == 1);
        assertThat(proof(staff(A, "user/Patient.rs"), mixed).has("maskedLeaves"))
                .isFalse();
    }

    @Test
    void guardianSeesRestrictedEntriesOnlyWhilePatientAllowsIt() {
        ChangeId unlabeled = write(A, observation("secret", "exam"));
        write(A, labeled("R", observation("secret", "exam")));
        write(A, labeled("V", observation("deeper", "exam")));
        write(A, naming("active", CLINIC, "V"));
        Caller guardian = guardian(A, "mother");

        assertThat(total(guardian, "Observation?_summary=count")).isZero();
        assertThat(total(guardian, "Consent")).isZero();
        assertFails(404, () -> fhir(guardian, "Observation/secret/_history/" + unlabeled.hex()));
        assertThat(proof(guardian, unlabeled).path("leaves")).isEmpty();
        assertThat(rest(guardian, CardJsonRenderer::history).path("changes")).hasSize(1);
        assertThat(rest(guardian, CardJsonRenderer::card).toString()).doesNotContain("secret", "securityLabel");

        write(A, guardianConsent("active"));
        assertThat(ids(guardian, "Observation")).containsExactly("secret");
        assertThat(ids(guardian(A, "father"), "Observation")).isEmpty();
        assertThat(rest(guardian, CardJsonRenderer::card).findValuesAsText("effect"))
                .containsExactly("enforced");

        write(A, guardianConsent("inactive"));
        assertThat(ids(guardian, "Observation")).isEmpty();
    }

    @Test
    void guardianCannotWriteOrAlterLabeledConsents() {
        write(A, naming("active", CLINIC, "R"));
        Caller guardian = guardian(A, "mother");
        String id = UUID.randomUUID().toString();
        String permit = "\"type\":\"permit\"";

        assertThat(put(guardian, consent(id, "active", "OPTIN", permit))).isEqualTo("written");
        assertThat(put(guardian, consent(id, "active", "OPTIN", permit + "," + LABEL.formatted("R"))))
                .startsWith("403");
        assertThat(put(guardian, consent("names-clinic", "inactive", "OPTIN", permit)))
                .startsWith("403");
    }

    @Test
    void withheldEntriesAreAnnouncedToCliniciansButNotToGuardians() {
        write(A, observation("secret", "exam"));
        write(A, labeled("R", observation("secret", "exam")));
        Caller clinician = staff(B, "cards:read");
        Caller guardian = guardian(B, "mother");

        assertThat(warnings(clinician, "Observation?patient=" + patientId(B))).containsExactly("entries-withheld");
        assertThat(flags(clinician)).containsExactly("entries-withheld");
        assertThat(rest(clinician, CardJsonRenderer::history)
                        .at("/changes/1/content")
                        .asText())
                .as("the labeled version follows the opening, because the earlier version is hidden")
                .isEqualTo("closed");
        assertThat(flags(staff(A, "cards:read"))).isEmpty();
        assertThat(warnings(staff(B, "user/Observation.rs"), "Observation?patient=" + patientId(B)))
                .containsExactly("entries-withheld");
        assertThat(warnings(staff(B, "user/Patient.rs", "user/Appointment.rs"), "Appointment?patient=" + patientId(B)))
                .as("a receptionist")
                .isEmpty();
        assertThat(warnings(guardian, "Observation")).isEmpty();
        assertThat(flags(guardian)).isEmpty();
        assertThat(rest(guardian, CardJsonRenderer::history).path("changes")).hasSize(1);
    }

    @Test
    void consortiumCanTurnOffAllNoticesOfWithheldEntries() {
        write(A, labeled("R", observation("secret", "exam")));
        consortium.deliver(consortium.member(A).sign(update(A, labeled("R", observation("pending", "exam")))));
        Caller clinician = staff(B, "cards:read");
        String search = "Observation?patient=" + patientId(B);
        assertThat(warnings(clinician, search)).containsExactly("undecided", "entries-withheld");

        RestrictionFixtures.stopAnnouncingWithheldEntries(consortium.member(B));

        assertThat(warnings(clinician, search)).isEmpty();
        assertThat(flags(clinician)).isEmpty();
        JsonNode history = rest(clinician, CardJsonRenderer::history);
        assertThat(history.path("changes")).hasSize(1);
        assertThat(history.path("proposals")).isEmpty();
    }

    @Test
    void traceOfAConcealedChangeTellsASubscriberToStopWaiting() {
        ChangeId change = write(A, labeled("R", observation("secret", "exam")));
        RestrictionFixtures.stopAnnouncingWithheldEntries(consortium.member(B));

        assertThat(trace(change.hex()).path("changes")).isEmpty();
        assertThat(trace(change.hex()).path("settled").asBoolean()).isTrue();
        assertThat(trace("0".repeat(64)).has("settled")).isFalse();
    }

    private JsonNode trace(String text) {
        LocalMember self = consortium.member(B).self();
        SubmittedChangeFinder finder =
                new SubmittedChangeFinder(self, new ProposalStatusRenderer(self, new FindingCatalog(Map.of())));
        return consortium
                .member(B)
                .read(session -> finder.of(policy(session, staff(B, "cards:read")), text))
                .body();
    }

    @Test
    void pendingRestrictedChangeIsHiddenFromGuardians() {
        consortium.deliver(consortium.member(A).sign(update(A, labeled("R", observation("secret", "exam")))));

        assertThat(warnings(staff(A, "cards:read"), "Observation?patient=p1")).containsExactly("undecided");
        for (Caller guardian : List.of(guardian(A, "mother"), guardian(B, "mother"))) {
            assertThat(warnings(guardian, "Observation")).isEmpty();
            assertThat(rest(guardian, CardJsonRenderer::proposals).path("proposals"))
                    .isEmpty();
            assertThat(rest(guardian, CardJsonRenderer::history).path("proposals"))
                    .isEmpty();
            assertThat(rest(guardian, CardJsonRenderer::card).toString()).doesNotContain("secret");
        }
    }

    @Test
    void lockedCardServesOnlyOwnEntriesUntilRestrictionEnds() {
        ChangeId foreign = write(A, observation("theirs", "exam"));
        write(B, observation("ours", "exam"));
        write(A, exclusion("active", B));
        Caller caller = staff(B, "cards:read");

        assertThat(ids(caller, "Observation")).containsExactly("ours");
        assertThat(total(caller, "Observation?_summary=count")).isOne();
        assertThat(total(caller, "Patient")).isOne();
        assertThat(warnings(caller, "Observation?patient=" + patientId(B)))
                .containsExactly("excluded", "sharing-paused");
        assertThat(flags(caller)).containsExactly("excluded", "sharing-paused");
        assertThat(proof(caller, foreign).path("leaves")).isEmpty();
        assertThat(rest(caller, CardJsonRenderer::history).toString()).doesNotContain("theirs");
        JsonNode consent = rest(caller, CardJsonRenderer::card).at("/sections/consent/entries/0");
        assertThat(consent.path("effect").asText()).isEqualTo("enforced");
        assertThat(consent.path("excluded").toString()).isEqualTo("[\"hospital-b\"]");
        assertThat(fhir(caller, "Consent").bundle().toString()).contains("Enforced");
        Caller patient = new Caller(
                new OrganizationId(B), Set.of("patient/*.read"), "p", Optional.of(patientId(B)), Instant.now());
        assertThat(total(patient, "Observation")).isEqualTo(2);
        Instant now = Instant.now();
        Caller clinician = new Caller(
                patient.organization(), patient.scopes(), "dr", patient.patient(), empty(), STAFF, empty(), now);
        assertThat(total(clinician, "Observation"))
                .isEqualTo(total(caller, "Observation"))
                .isLessThan(2);

        write(A, exclusion("inactive", B));
        assertThat(total(caller, "Observation")).isEqualTo(2);
        assertThat(flags(caller)).isEmpty();
    }

    @Test
    void lockedCardWithoutOwnEntriesHidesItsPatient() {
        write(A, optOut("active"));
        Caller caller = staff(CLINIC, "cards:read");

        assertThat(total(caller, "Patient?_summary=count")).isZero();
        assertThat(ids(caller, "Patient")).isEmpty();
        assertThat(total(caller, "Consent")).isOne();
        assertThat(matches(caller)).isZero();
        assertThat(matches(staff(A, "cards:read"))).isOne();
        assertThat(rest(caller, CardJsonRenderer::card).at("/sections/identity/entries"))
                .isEmpty();
        assertThat(flags(caller)).containsExactly("opted-out", "sharing-paused");
    }

    private static Content.Entry observation(String id, String category) {
        return InMemoryConsortium.entry("Observation", id, """
                "status":"final","category":[{"coding":[{"code":"%s"}]}],"code":{"coding":[{"code":"%s"}]},
                "subject":{"reference":"Patient/p1"},"effectiveDateTime":"2026-01-02T10:00:00Z"\
                """.formatted(category, id));
    }

    private static Content.Entry guardianConsent(String status) {
        return consent("guardian", status, "OPTIN", """
                "type":"permit",%s,"actor":[{"role":{"coding":[{"code":"IRCP"}]},
                "reference":{"identifier":{"system":"%s","value":"mother"}}}]\
                """.formatted(LABEL.formatted("R"), GuardianConsent.SYSTEM));
    }

    private Submission update(String author, Content.Entry entry) {
        Optional<ChangeId> base = consortium
                .member(author)
                .read(session -> new EntryTable(session).current(card, Optional.of(entry.type()), entry.id()))
                .map(EntryTable.EntryVersion::change);
        return InMemoryConsortium.change(card, Map.of(entry.name(), base), entry);
    }

    private ChangeId write(String author, Content.Entry entry) {
        return commit(author, update(author, entry));
    }

    private ChangeId writeTwoCategories() {
        return commit(
                A,
                InMemoryConsortium.change(
                        card, observation("lab", "laboratory"), observation("smoker", "social-history")));
    }

    private ChangeId commit(String author, Submission submission) {
        ProposalSubmitted change = consortium.member(author).sign(submission);
        assertThat(consortium.deliver(change).values()).allMatch(ReviewResponse.Approval.class::isInstance);
        consortium.commit(change);
        return change.proposal().id();
    }

    /** Plans a PUT, and returns {@code written} or the status of the response. */
    private String put(Caller caller, Content.Entry entry) {
        Sender sender = new Sender(
                caller,
                BundleTestDriver.BASE,
                empty(),
                0,
                empty(),
                "",
                Sender.Handling.STRICT,
                false,
                ErasedDataCheckMode.EXISTING,
                empty(),
                RequestSpan.NONE,
                Cancellation.NEVER);
        BundleRequest request = BundleRequest.single(
                sender, "PUT", entry.name(), empty(), empty(), entry.body().array());
        MemberNode node = member(caller);
        return node.read(session -> new BundlePlanner(session, request, type -> true, node.self()).plan())
                .decisions()
                .get(0)
                .response()
                .map(response -> response.at("/response/status").asText())
                .orElse("written");
    }

    private static Caller staff(String organization, String... scopes) {
        return new Caller(new OrganizationId(organization), Set.of(scopes), "staff", Instant.now());
    }

    private Caller guardian(String organization, String subject) {
        return new Caller(
                new OrganizationId(organization),
                Set.of("patient/*.read", "patient/Consent.cu"),
                subject,
                empty(),
                Optional.of(Set.of(patientId(organization), "sibling")),
                GUARDIAN,
                empty(),
                Instant.now());
    }

    private String patientId(String organization) {
        return consortium
                .member(organization)
                .read(session -> new ResourceRepository(session)
                        .ofCard(card, "Patient")
                        .get(0)
                        .name());
    }

    private MemberNode member(Caller caller) {
        return consortium.member(caller.organization().value());
    }

    private FhirReader.Page fhir(Caller caller, String url) {
        return BundleTestDriver.get(member(caller), caller, url);
    }

    private List<String> ids(Caller caller, String url) {
        return FhirJsonCodec.read(FhirJsonCodec.bytes(fhir(caller, url).bundle()))
                .path("entry")
                .valueStream()
                .filter(entry -> !entry.at("/search/mode").asText().equals("outcome"))
                .map(entry -> entry.at("/resource/id").asText())
                .toList();
    }

    private int total(Caller caller, String url) {
        return fhir(caller, url).bundle().path("total").asInt(-1);
    }

    private int matches(Caller caller) {
        MatchRequest request = MatchRequest.of(PATIENT.resource(), List.of());
        return member(caller)
                .read(session -> new MatchSearch(
                                session, policy(session, caller), OrganizationDataVisibility.ALL, BundleTestDriver.BASE)
                        .run(request))
                .bundle()
                .path("total")
                .asInt(-1);
    }

    private List<String> warnings(Caller caller, String url) {
        return fhir(caller, url).warnings().stream().map(SearchWarning::code).toList();
    }

    /** One of the JSON documents about a card. */
    private interface DocumentOpener {
        Optional<CardDocument> open(CardJsonRenderer renderer, ResourceAccessPolicy access, CardId card);
    }

    private JsonNode rest(Caller caller, DocumentOpener document) {
        LocalMember self = member(caller).self();
        CardJsonRenderer renderer = new CardJsonRenderer(
                self, new ProposalStatusRenderer(self, new FindingCatalog(Map.of())), EntryFieldSource.NONE);
        return member(caller)
                .read(session -> CardDocumentParser.read(
                        (access, id) -> document.open(renderer, access, id), policy(session, caller), card));
    }

    private List<String> flags(Caller caller) {
        return rest(caller, CardJsonRenderer::card).path("flags").findValuesAsText("code");
    }

    private JsonNode proof(Caller caller, ChangeId change) {
        return member(caller)
                .read(session -> new CardProofBuilder(member(caller).self(), session, policy(session, caller))
                        .single(card, change)
                        .changes()
                        .get(0)
                        .tree());
    }

    private static ResourceAccessPolicy policy(SqlSession session, Caller caller) {
        return ResourceAccessPolicy.of(new ResourceRepository(session), caller, SmartScopeOperation.SEARCH);
    }

    private static void assertFails(int status, ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        problem -> assertThat(problem.problem().status()).isEqualTo(status));
    }
}

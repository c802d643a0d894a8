package health.countersign.fhirapi.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.ChangeRef;
import health.countersign.domain.Event.ProposalExpired;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.OrganizationId;
import health.countersign.fhirapi.FhirReadAndSearchApi;
import health.countersign.fhirapi.plan.BundleResponseEntryBuilder;
import health.countersign.fhirapi.response.RenderedResource;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.InMemoryConsortium.MemberNode;
import health.countersign.member.InMemoryConsortiumTestBase;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.auth.SmartScopeOperation;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.proposal.ProposalTable;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Checks that a response carries a warning when the server cannot show some data, so that clients do not conclude that
 * the data does not exist.
 */
class SearchWarningFinderTest extends InMemoryConsortiumTestBase {
    private static final String BASE = "https://records.example.org/fhir";
    private static final String A = "hospital-a";
    private static final String B = "hospital-b";

    private CardId card;

    @BeforeEach
    void open() throws Exception {

        card = consortium.openCard();
    }

    private <T> T read(String organization, boolean behind, Function<FhirReader, T> reading) {
        MemberNode node = consortium.member(organization);
        Caller caller = new Caller(
                new OrganizationId(organization), Set.of("cards:read"), "tester", Optional.empty(), Instant.now());
        OrganizationDataVisibility visibility = OrganizationDataVisibility.of(node.self(), behind);
        return node.read(session -> reading.apply(
                FhirReadAndSearchApi.reader(session, caller, SmartScopeOperation.SEARCH, visibility, BASE)));
    }

    private JsonNode search(String organization, String type, Map<String, String> parameters) {
        SearchQuery query = new SearchQuery.Parser(type, false).read(parameters.entrySet());
        return read(organization, false, reader -> reader.search(query)).bundle();
    }

    private String patient(String organization) {
        return name(organization, "Patient");
    }

    private String name(String organization, String type) {
        return consortium
                .member(organization)
                .read(session -> new ResourceRepository(session)
                        .ofCard(card, type)
                        .get(0)
                        .name());
    }

    private ProposalSubmitted propose(String id) {
        return consortium.member(A).sign(InMemoryConsortium.change(card, InMemoryConsortium.observation(id, "final")));
    }

    /** Returns the warning codes of a Bundle. They are in its last entry, whose search mode is "outcome". */
    private static List<String> codes(JsonNode bundle) {
        JsonNode last =
                bundle.path("entry").path(Math.max(0, bundle.path("entry").size() - 1));
        return last.at("/search/mode").asText().equals("outcome")
                ? StreamSupport.stream(last.at("/resource/issue").spliterator(), false)
                        .map(issue -> issue.at("/details/coding/0/code").asText())
                        .toList()
                : List.of();
    }

    @Test
    void warnsOfUndecidedChangeAndDoesNotCountIt() {
        ProposalSubmitted pending = propose("o1");
        consortium.deliver(pending);

        JsonNode found = search(B, "Observation", Map.of("patient", patient(B)));
        JsonNode counted = search(B, "Observation", Map.of("patient", patient(B), "_summary", "count"));
        JsonNode others = search(B, "Condition", Map.of("patient", patient(B)));

        assertThat(found.path("total").asInt()).isZero();
        assertThat(codes(found)).containsExactly("undecided");
        assertThat(found.at("/entry/0/fullUrl").asText()).startsWith("urn:uuid:");
        assertThat(found.toString()).contains(pending.proposal().id().hex());
        assertThat(codes(counted)).containsExactly("undecided");
        assertThat(codes(others)).isEmpty();
        consortium.commit(pending);
        assertThat(codes(search(B, "Observation", Map.of("patient", patient(B)))))
                .isEmpty();
    }

    @Test
    void warnsOfExpiredChangeUntilNewerVersionExists() {
        ProposalSubmitted late = propose("o1");
        consortium.deliver(late);
        for (String organization : List.of(A, B)) {
            consortium
                    .member(organization)
                    .database()
                    .write(session -> expired(session, late))
                    .join();
        }

        assertThat(codes(search(B, "Observation", Map.of("patient", patient(B)))))
                .containsExactly("undecided");
        assertThat(codes(search(B, "Observation", Map.of("status", "final")))).containsExactly("undecided");
        assertThat(codes(search(B, "Condition", Map.of("patient", patient(B))))).isEmpty();

        ProposalSubmitted reproposed = propose("o1");
        consortium.deliver(reproposed);
        consortium.commit(reproposed);
        assertThat(codes(search(B, "Observation", Map.of("patient", patient(B)))))
                .isEmpty();
        assertThat(codes(search(B, "Observation", Map.of("status", "final")))).isEmpty();
    }

    private static ChangeId expired(SqlSession session, ProposalSubmitted late) {
        return new ProposalTable(session)
                .recordOutcome(new ProposalExpired(
                        ChangeRef.of(late.proposal()), late.proposal().header().deadline()));
    }

    @Test
    void warnsOfUndecidedIncludedResources() {
        consortium.deliver(propose("o1"));
        SearchQuery query = new SearchQuery.Parser("Patient", false)
                .read(Map.of("_id", patient(B), "_revinclude", "Observation:subject")
                        .entrySet());

        assertThat(codes(read(B, false, reader -> reader.search(query)).bundle()))
                .containsExactly("undecided");
    }

    @Test
    void missingResourceOfAnyTypeIsNotFound() {
        for (String type : List.of("Observation", "Provenance")) {
            assertThatThrownBy(() -> read(B, false, reader -> reader.read(type, "unknown")))
                    .hasMessageStartingWith("not-found");
        }
    }

    @Test
    void searchWithoutPatientWarnsOnlyOfPossibleMatches() {
        consortium.deliver(propose("o1"));

        assertThat(codes(search(B, "Observation", Map.of("status", "final")))).containsExactly("undecided");
        assertThat(codes(search(B, "Observation", Map.of("status", "amended")))).isEmpty();
    }

    @Test
    void warnsOfMissingContentUntilItArrives() {
        ProposalSubmitted lost = propose("o1");
        consortium.commit(lost);

        JsonNode found = search(B, "Observation", Map.of("patient", patient(B)));
        FhirReader.Page everything = read(
                B, false, reader -> reader.everything(patient(B), Set.of(), Long.MIN_VALUE, PageRequest.first(), ""));

        assertThat(codes(found)).containsExactly("content-unavailable");
        assertThat(codes(everything.bundle())).containsExactly("content-unavailable");
        assertThat(codes(search(B, "Observation", Map.of("code", "x")))).containsExactly("content-unavailable");
        consortium.member(B).receive(lost);
        JsonNode whole = search(B, "Observation", Map.of("patient", patient(B)));
        assertThat(whole.path("total").asInt()).isEqualTo(1);
        assertThat(codes(whole)).isEmpty();
    }

    @Test
    void readInBundleCarriesItsWarnings() {
        ProposalSubmitted seen = propose("o1");
        consortium.deliver(seen);
        consortium.commit(seen);
        ProposalSubmitted unseen = propose("o2");
        consortium.deliver(propose("o3"));
        consortium.commit(unseen);

        JsonNode entry = read(B, false, reader -> {
            RenderedResource found = reader.read("Observation", name(B, "Observation"));
            return new BundleResponseEntryBuilder(BASE).read(found, reader.warningsFor(found));
        });

        assertThat(entry.at("/response/outcome/issue/0/details/coding/0/code").asText())
                .isEqualTo("content-unavailable");
        assertThat(entry.at("/response/outcome/issue/1").isMissingNode())
                .as("of other entries")
                .isTrue();
    }

    @Test
    void reportsAChangeWhoseReviewIsDeferredAsUndecided() {
        ProposalSubmitted seen = propose("o1");
        consortium.deliver(seen);
        consortium.commit(seen);
        consortium.commit(propose("o2"));

        assertThat(consortium.deliver(propose("o3"))).doesNotContainKey(B);

        List<SearchWarning> warnings =
                read(B, false, reader -> reader.warningsFor(reader.read("Observation", name(B, "Observation"))));
        assertThat(warnings)
                .extracting(SearchWarning::code)
                .containsExactlyInAnyOrder("content-unavailable", "undecided");
    }

    @Test
    void unreadableSectionIsNotReportedAsEmpty() {
        assertThatThrownBy(() -> search("billing-office", "Observation", Map.of("patient", patient("billing-office"))))
                .hasMessageStartingWith("forbidden")
                .hasMessageContaining("medical");
        FhirReader.Page everything = read(
                "billing-office",
                false,
                reader -> reader.everything(
                        patient("billing-office"), Set.of(), Long.MIN_VALUE, PageRequest.first(), ""));

        assertThat(codes(everything.bundle())).containsExactly("section-closed");
        assertThat(everything.bundle().path("total").asInt()).isEqualTo(1);
    }

    @Test
    void warnsOfStaleDataWhileLogIsUnavailable() {
        SearchQuery query = new SearchQuery.Parser("Observation", false)
                .read(Map.of("status", "final").entrySet());

        assertThat(codes(read(A, true, reader -> reader.search(query)).bundle()))
                .containsExactly("view-behind");
        List<SearchWarning> readWarnings =
                read(A, true, reader -> reader.warningsFor(reader.read("Patient", patient(A))));
        assertThat(readWarnings).extracting(SearchWarning::code).containsExactly("view-behind");
    }
}

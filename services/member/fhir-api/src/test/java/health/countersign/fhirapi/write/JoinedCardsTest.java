package health.countersign.fhirapi.write;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.ReviewResponse;
import health.countersign.fhirapi.FhirReadAndSearchApi;
import health.countersign.fhirapi.plan.BundleCardResolver;
import health.countersign.fhirapi.plan.BundleCardResolverTest;
import health.countersign.fhirapi.search.FhirReader;
import health.countersign.fhirapi.search.PageRequest;
import health.countersign.fhirapi.search.SearchQuery;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.InMemoryConsortiumTestBase;
import health.countersign.member.link.CardLinkEntry;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.auth.SmartScopeOperation;
import health.countersign.store.content.Content;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.FhirIdAndSearchIndex;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.ResourceRepository;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests two hospitals that register the same patient concurrently. The two cards are read as one as soon as each card
 * links to the other.
 */
class JoinedCardsTest extends InMemoryConsortiumTestBase {
    private static final String ADA = "\"identifier\":[{\"system\":\"urn:ssn\",\"value\":\"7\"}],"
            + "\"name\":[{\"family\":\"Muster\",\"given\":[\"%s\"]}],\"birthDate\":\"1980-02-03\"";

    private CardId first;
    private CardId second;

    @BeforeEach
    void register() throws Exception {

        first = consortium.openCard("hospital-a", InMemoryConsortium.entry("Patient", "a1", ADA.formatted("Ada")));
        second = consortium.openCard("hospital-b", InMemoryConsortium.entry("Patient", "b1", ADA.formatted("Ada")));
        observe("hospital-a", first, "a1");
        observe("hospital-b", second, "b1");
    }

    private void observe(String organization, CardId card, String patient) {
        consortium.write(
                organization,
                InMemoryConsortium.change(
                        card, InMemoryConsortium.entry("Observation", "o-" + patient, """
            "status":"final","code":{"text":"x"},"subject":{"reference":"Patient/%s"}\
            """.formatted(patient))));
    }

    private <T> T read(String organization, Function<SqlSession, T> reading) {
        return consortium.member(organization).read(reading);
    }

    private List<CardLinkEntry> links(String organization) {
        return read(
                organization,
                session -> new DuplicateCardLinkBuilder(session, new OrganizationId(organization))
                        .links(new ResourceRepository(session).patientsNotCompared(100)));
    }

    private void join() {
        links("hospital-b")
                .forEach(link -> assertThat(consortium.write("hospital-b", link.submission()))
                        .isNotEmpty()
                        .allSatisfy((reviewer, response) ->
                                assertThat(response).isInstanceOf(ReviewResponse.Approval.class)));
    }

    private Set<CardId> joined(String organization) {
        return read(organization, session -> new LinkedCardFinder(session).of(first));
    }

    private int countObservations(String organization, CardId card) {
        Caller caller = new Caller(
                new OrganizationId(organization), Set.of("cards:read"), "tester", Optional.empty(), Instant.now());
        return read(organization, session -> {
            FhirReader reader =
                    FhirReadAndSearchApi.reader(session, caller, SmartScopeOperation.SEARCH, "https://here/fhir");
            String patient = new ResourceRepository(session)
                    .ofCard(card, "Patient")
                    .get(0)
                    .name();
            SearchQuery query = new SearchQuery.Parser("Observation", false)
                    .read(Map.of("patient", patient).entrySet());
            int everything = reader.everything(patient, Set.of("Observation"), 0, PageRequest.first(), "")
                    .bundle()
                    .path("total")
                    .asInt();
            int searched = reader.search(query).bundle().path("total").asInt();
            assertThat(searched).isEqualTo(everything);
            return searched;
        });
    }

    @Test
    void openerOfLaterCardLinksCardsForAllReaders() {
        assertThat(countObservations("clinic", first)).isEqualTo(1);
        assertThat(links("hospital-a")).isEmpty();
        assertThat(links("clinic")).isEmpty();

        join();

        for (String organization : List.of("hospital-a", "hospital-b", "clinic")) {
            assertThat(joined(organization)).containsExactlyInAnyOrder(first, second);
            assertThat(countObservations(organization, first)).isEqualTo(2);
            assertThat(countObservations(organization, second)).isEqualTo(2);
        }
    }

    @Test
    void authorOfReplacedByLinkProposesCardLinks() {
        CardId old = consortium.openCard(
                "hospital-a", InMemoryConsortium.entry("Patient", "old", "\"name\":[{\"text\":\"Ada\"}]"));
        String replaced = "\"link\":[{\"other\":{\"reference\":\"Patient/%s\"},\"type\":\"replaced-by\"}]"
                .formatted(FhirIdAndSearchIndex.globalId(first, "Patient", "a1"));
        consortium.write(
                "hospital-a", InMemoryConsortium.change(old, InMemoryConsortium.entry("Patient", "old", replaced)));

        assertThat(links("hospital-a")).extracting(CardLinkEntry::card).containsExactlyInAnyOrder(old, first);
        assertThat(links("hospital-b")).extracting(CardLinkEntry::card).containsExactlyInAnyOrder(first, second);
    }

    @Test
    void oneSidedLinkHasNoEffect() {
        CardLinkEntry link = links("hospital-b").get(0);
        consortium.write("hospital-b", link.submission());

        assertThat(joined("clinic")).containsExactly(first);
        assertThat(links("hospital-b")).as("the other one is still to be said").hasSize(1);
    }

    @Test
    void removedLinkIsNotProposedAgain() {
        CardLinkEntry link = links("hospital-b").get(0);
        join();
        Content.Entry without = InMemoryConsortium.entry("Patient", link.entry().id(), "\"active\":false");
        Map<String, Optional<ChangeId>> bases = Map.of(without.name(), Optional.of(version(link)));
        Map<String, ReviewResponse> responses =
                consortium.write("hospital-a", InMemoryConsortium.change(link.card(), bases, without));

        assertThat(responses)
                .allSatisfy((reviewer, response) -> assertThat(response).isInstanceOf(ReviewResponse.Approval.class));
        assertThat(joined("clinic")).containsExactly(first);
        assertThat(countObservations("clinic", second)).isEqualTo(1);
        assertThat(links("hospital-b")).isEmpty();
    }

    private ChangeId version(CardLinkEntry link) {
        return read("hospital-a", session -> {
            ResourceRepository resources = new ResourceRepository(session);
            CurrentResourceVersion stored = resources
                    .onCard(link.card(), Optional.of("Patient"), link.entry().id())
                    .orElseThrow();
            return resources.change(stored);
        });
    }

    @Test
    void twinsWithSameIdentifierAreNotLinked() {
        consortium.openCard("hospital-b", InMemoryConsortium.entry("Patient", "b2", ADA.formatted("Eva")));

        assertThat(links("hospital-b")).extracting(CardLinkEntry::card).containsExactlyInAnyOrder(first, second);
    }

    @Test
    void claimFollowsCardOfCareAndResponseFollowsClaim() {
        String visit = read(
                "hospital-a",
                session -> new ResourceRepository(session)
                        .ofCard(first, "Observation")
                        .get(0)
                        .name());
        String claim = "{'resourceType':'Claim','id':'c1','patient':{'reference':'Patient/%s'},"
                + "'supportingInfo':[{'valueReference':{'reference':'Observation/%s'}}]}";
        String response = "{'resourceType':'ClaimResponse','id':'r1','patient':{'reference':'Patient/%s'},"
                + "'request':{'reference':'Claim/c1'}}";
        String payment = "{'resourceType':'PaymentNotice','id':'n1','request':{'reference':'Claim/c1'}}";

        String patient = FhirIdAndSearchIndex.globalId(second, "Patient", "b1");
        String[] bundle = {response.formatted(patient), payment, claim.formatted(patient, visit)};

        assertThat(cards(bundle)).containsExactly(second, second, second);
        join();
        assertThat(cards(bundle)).containsExactly(first, first, first);
    }

    private List<CardId> cards(String... resources) {
        return read("hospital-a", session -> {
            BundleCardResolver cards = BundleCardResolverTest.cards(
                    new ResourceRepository(session), BundleCardResolverTest.items(resources));
            return IntStream.range(0, resources.length).mapToObj(cards::of).toList();
        });
    }

    @Test
    void linkHasIdentifierAndGlobalIdOfOtherPatient() {
        JsonNode other =
                links("hospital-b").get(0).submission().resources().get(0).at("/link/1/other");

        assertThat(other.at("/identifier/value").asText()).isEqualTo("7");
        String name = other.path("reference").asText().substring("Patient/".length());
        for (String organization : List.of("hospital-a", "hospital-b", "insurer")) {
            Optional<CurrentResourceVersion> resolved =
                    read(organization, session -> new ResourceRepository(session).find("Patient", name));
            assertThat(resolved).isPresent();
        }
    }
}

package health.countersign.fhirapi;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.fhirapi.response.RenderedResource;
import health.countersign.fhirapi.search.FhirReader;
import health.countersign.fhirapi.search.OrganizationDataVisibility;
import health.countersign.fhirapi.search.PageRequest;
import health.countersign.fhirapi.search.SearchQuery;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.identity.LocalMember;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.auth.SmartScopeOperation;
import health.countersign.platform.http.ProblemException;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.content.Content;
import java.net.URLDecoder;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class FhirReaderTest {
    private static final String BASE = "https://records.example.org/fhir";
    private static final String VISIT = "11111111-2222-3333-4444-555555555555";

    @TempDir
    static Path directory;

    @AutoClose
    private InMemoryConsortium consortium;

    private CardId card;
    private String patient;

    /**
     * Creates a patient at hospital-a with a visit and ten monthly weight Observations, and a second patient with one
     * weight Observation.
     */
    @BeforeAll
    void createRecords() throws Exception {
        consortium = new InMemoryConsortium(directory);
        card = consortium.openCard();
        Content.Entry visit =
                InMemoryConsortium.entry("Encounter", VISIT, "\"status\":\"finished\",\"class\":{\"code\":\"AMB\"}");
        add(card, visit);
        add(card, IntStream.rangeClosed(1, 10).mapToObj(this::weight).toArray(Content.Entry[]::new));
        CardId other = consortium.openCard();
        add(other, visit);
        add(other, weight(5));
        patient = all("Patient", Map.of("_sort", "_lastUpdated"))
                .get(0)
                .path("id")
                .asText();
    }

    private Content.Entry weight(int month) {
        return InMemoryConsortium.entry("Observation", "w" + month, """
            "status":"final","code":{"coding":[{"system":"http://loinc.org","code":"%s"}]},
            "subject":{"reference":"Patient/p1"},"encounter":{"reference":"urn:uuid:%s"},
            "performer":[{"reference":"Practitioner?identifier=http://hl7.org/fhir/sid/us-npi|99","display":"Dr. A"}],
            "effectiveDateTime":"2026-%02d-15T10:00:00Z",
            "valueQuantity":{"value":%d.500,"unit":"kg"}\
            """.formatted(
                        month % 2 == 0 ? "29463-7" : "8302-2", VISIT, month, 60 + month));
    }

    private void add(CardId on, Content.Entry... entries) {
        consortium.proposeAndCommit("hospital-a", InMemoryConsortium.change(on, entries));
    }

    private <T> T read(String organization, Set<String> scopes, Function<FhirReader, T> reading) {
        Caller caller = new Caller(
                new OrganizationId(organization), scopes, "tester", Optional.of(patient(scopes)), Instant.now());
        return consortium
                .member(organization)
                .read(session ->
                        reading.apply(FhirReadAndSearchApi.reader(session, caller, SmartScopeOperation.SEARCH, BASE)));
    }

    private String patient(Set<String> scopes) {
        return scopes.contains("patient/*.rs") ? patient : "";
    }

    private JsonNode search(String type, Map<String, String> parameters) {
        SearchQuery query = new SearchQuery.Parser(type, false).read(parameters.entrySet());
        return read("hospital-a", Set.of("cards:read"), reader -> reader.search(query))
                .bundle();
    }

    /** Returns the matches of all pages. */
    private List<JsonNode> all(String type, Map<String, String> parameters) {
        List<JsonNode> found = new ArrayList<>();
        Optional<Map<String, String>> next = Optional.of(parameters);
        while (next.isPresent()) {
            JsonNode page = parsed(search(type, next.get()));
            entries(page)
                    .filter(entry -> entry.at("/search/mode").asText().equals("match"))
                    .forEach(entry -> found.add(entry.path("resource")));
            next = next(page);
            assertThat(next.isPresent() && page.path("entry").isEmpty()).isFalse();
        }
        return found;
    }

    private static JsonNode parsed(JsonNode raw) {
        return FhirJsonCodec.read(FhirJsonCodec.bytes(raw));
    }

    private static Stream<JsonNode> entries(JsonNode page) {
        return StreamSupport.stream(page.path("entry").spliterator(), false);
    }

    private static Optional<Map<String, String>> next(JsonNode page) {
        return StreamSupport.stream(page.path("link").spliterator(), false)
                .filter(link -> link.path("relation").asText().equals("next"))
                .map(link -> link.path("url").asText())
                .peek(url -> assertThat(url).startsWith(BASE + "/"))
                .map(url -> parameters(url.substring(url.indexOf('?') + 1)))
                .findFirst();
    }

    private static Map<String, String> parameters(String query) {
        Map<String, String> parameters = new java.util.LinkedHashMap<>();
        for (String part : query.split("&", -1)) {
            String[] both = part.split("=", 2);
            parameters.put(URLDecoder.decode(both[0], UTF_8), URLDecoder.decode(both[1], UTF_8));
        }
        return parameters;
    }

    private List<String> months(Map<String, String> parameters) {
        return all("Observation", parameters).stream()
                .map(weight -> weight.path("effectiveDateTime").asText().substring(5, 7))
                .toList();
    }

    @Test
    void rendersServerIdsAndPreservesDecimalPrecision() {
        String id = all("Observation", Map.of("patient", patient, "date", "2026-05"))
                .get(0)
                .path("id")
                .asText();

        RenderedResource found = read("hospital-a", Set.of("cards:read"), reader -> reader.read("Observation", id));

        String text = found.json();
        assertThat(text)
                .contains(
                        "\"value\":65.500", "\"versionId\":\"" + found.version().hex())
                .contains("\"reference\":\"Patient/" + patient, "\"reference\":\"Encounter/" + VISIT)
                .contains("\"system\":\"http://hl7.org/fhir/sid/us-npi\",\"value\":\"99\"")
                .doesNotContain("urn:uuid:", "Practitioner?");
    }

    @Test
    void patientsWithSameIdentifierHaveDistinctIds() {
        List<JsonNode> patients = all("Patient", Map.of());

        assertThat(patients.stream().map(each -> each.path("id").asText()))
                .hasSize(2)
                .doesNotHaveDuplicates();
    }

    @Test
    void searchesByValueWithCommaSeparatedAlternatives() {
        assertThat(months(Map.of("patient", patient, "code", "http://loinc.org|29463-7,http://loinc.org|1-8")))
                .containsExactly("02", "04", "06", "08", "10");
        assertThat(months(Map.of("subject", "Patient/" + patient, "code", "8302-2", "date", "ge2026-06-01")))
                .containsExactly("07", "09");
        assertThat(months(Map.of("patient", BASE + "/Patient/" + patient, "encounter", VISIT)))
                .hasSize(10);
        assertThat(months(Map.of("patient", "nobody"))).isEmpty();
    }

    @Test
    void searchForRecentChangesIncludesItsLowerBound() {
        List<JsonNode> oldestFirst = all("Observation", Map.of("_sort", "_lastUpdated"));
        String first = oldestFirst.get(0).at("/meta/lastUpdated").asText();

        assertThat(all("Observation", Map.of("_lastUpdated", "ge" + first, "_count", "4")))
                .isEqualTo(oldestFirst);
        assertThat(all("Observation", Map.of("_lastUpdated", "ge2999,le2998"))).isEqualTo(oldestFirst);
        assertThat(all("Observation", Map.of("_lastUpdated", "gt2999"))).isEmpty();
    }

    @Test
    void pagesDoNotOverlap() {
        assertThat(months(Map.of("patient", patient, "_count", "3", "_sort", "-date")))
                .containsExactly("10", "09", "08", "07", "06", "05", "04", "03", "02", "01");
        assertThat(months(Map.of("_count", "4", "_sort", "-_lastUpdated"))).hasSize(11);
        assertThat(months(Map.of("_count", "5", "status", "final"))).hasSize(11);
        assertThat(months(Map.of("_count", "11"))).hasSize(11);
    }

    @Test
    void countOfZeroReturnsOnlyTotal() {
        assertThat(search("Observation", Map.of("patient", patient, "_count", "0"))
                        .path("total")
                        .asInt())
                .isEqualTo(10);
        JsonNode all = search("Observation", Map.of("_summary", "count"));
        assertThat(all.path("total").asInt()).isEqualTo(11);
        assertThat(all.has("entry")).isFalse();
    }

    /** Returns the audit record of a search: the disclosed cards and the description. */
    private Map.Entry<Set<CardId>, String> auditOf(String type, Map<String, String> parameters) {
        SearchQuery query = new SearchQuery.Parser(type, false).read(parameters.entrySet());
        FhirReader.Page page = read("hospital-a", Set.of("cards:read"), reader -> reader.search(query));
        return Map.entry(page.cards(), page.auditText());
    }

    @Test
    void auditsCountOnlyAndEmptySearches() {
        assertThat(auditOf("Observation", Map.of("patient", patient, "_summary", "count")))
                .isEqualTo(Map.entry(
                        Set.of(card), "search Observation?" + query("patient", patient, "_summary", "count")));
        assertThat(auditOf("Procedure", Map.of("patient", patient)))
                .isEqualTo(Map.entry(Set.of(card), "search Procedure?patient=" + patient));
        assertThat(auditOf("Patient", Map.of("identifier", "nobody")))
                .isEqualTo(Map.entry(Set.of(), "search Patient?identifier=nobody"));
        assertThat(auditOf("Patient", Map.of("birthdate", "1980-01-01", "_count", "0"))
                        .getKey())
                .hasSize(2)
                .contains(card);
    }

    private static String query(String... parts) {
        Map<String, String> parameters = Map.of(parts[0], parts[1], parts[2], parts[3]);
        return SearchQuery.text(List.copyOf(parameters.entrySet()));
    }

    @Test
    void includedResourcesAppearOnce() {
        JsonNode page = search(
                "Observation",
                Map.of(
                        "patient",
                        patient,
                        "_count",
                        "7",
                        "_include",
                        "Observation:encounter",
                        "_revinclude",
                        "Provenance:target"));

        List<JsonNode> included = entries(parsed(page))
                .filter(entry -> entry.at("/search/mode").asText().equals("include"))
                .map(entry -> entry.path("resource"))
                .toList();

        assertThat(included.stream().map(each -> each.path("resourceType").asText()))
                .containsExactly("Encounter", "Provenance");
        assertThat(included.get(1).at("/agent/0/who/identifier/value").asText()).isEqualTo("hospital-a");
        assertThat(included.get(1).path("target")).hasSize(10);
    }

    @Test
    void provenanceShowsDisplayNameOfSigner() throws Exception {
        LocalMember self = consortium.member("hospital-a").self();
        String change = all("Encounter", Map.of("_count", "1"))
                .get(0)
                .at("/meta/versionId")
                .asText();
        Caller caller = new Caller(self.id(), Set.of("system/*.rs"), "tester", Optional.empty(), Instant.now());

        RenderedResource signed = consortium
                .member("hospital-a")
                .read(session -> FhirReadAndSearchApi.reader(
                                session,
                                caller,
                                SmartScopeOperation.READ,
                                OrganizationDataVisibility.of(self, false),
                                BASE)
                        .read("Provenance", change));

        assertThat(signed.json()).contains("\"display\":\"Hospital A\"");
    }

    @Test
    void rejectsUnknownParameterUnlessLenient() {
        Map<String, String> misspelled = Map.of("patiemt", patient);

        assertThatThrownBy(() -> search("Observation", misspelled))
                .isInstanceOf(ProblemException.class)
                .satisfies(failure -> {
                    assertThat(((ProblemException) failure).problem().status()).isEqualTo(400);
                    assertThat(((ProblemException) failure).problem().detail()).contains("'patiemt'", "patient");
                });
        SearchQuery lenient = new SearchQuery.Parser("Observation", true).read(misspelled.entrySet());
        assertThat(lenient.applied()).isEmpty();
    }

    @Test
    void everythingOfAPatientBeginsWithThePatient() {
        JsonNode page = read(
                        "hospital-b",
                        Set.of("cards:read"),
                        reader -> reader.everything(
                                patientIdAtOtherHospital(reader), Set.of(), Long.MIN_VALUE, PageRequest.first(), ""))
                .bundle();

        List<JsonNode> found =
                entries(parsed(page)).map(entry -> entry.path("resource")).toList();

        assertThat(page.path("total").asInt()).isEqualTo(12);
        assertThat(found).hasSize(12);
        assertThat(found.get(0).path("resourceType").asText()).isEqualTo("Patient");
    }

    /**
     * Returns the test patient's id at hospital-b. Returns an empty string if {@code reader} cannot find the patient's
     * Encounter.
     */
    private String patientIdAtOtherHospital(FhirReader reader) {
        SearchQuery visits = new SearchQuery.Parser("Encounter", false)
                .read(Map.of("_id", VISIT).entrySet());
        return parsed(reader.search(visits).bundle()).path("entry").isEmpty()
                ? ""
                : consortium
                        .member("hospital-b")
                        .read(session -> new health.countersign.store.entry.ResourceRepository(session)
                                .ofCard(card, "Patient")
                                .get(0)
                                .name());
    }

    @Test
    void patientTokenReadsOnlyOwnRecord() {
        SearchQuery weights = new SearchQuery.Parser("Observation", false)
                .read(Map.of("status", "final").entrySet());

        JsonNode own = read("hospital-a", Set.of("patient/*.rs"), reader -> reader.search(weights))
                .bundle();

        assertThat(own.path("total").asInt()).isEqualTo(10);
        assertThatThrownBy(() -> read("hospital-a", Set.of("user/Patient.rs"), reader -> reader.search(weights)))
                .hasMessageStartingWith("forbidden");
    }
}

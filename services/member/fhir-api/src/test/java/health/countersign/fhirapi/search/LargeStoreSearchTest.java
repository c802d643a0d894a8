package health.countersign.fhirapi.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.domain.OrganizationId;
import health.countersign.fhirapi.search.ResourceSearch.SearchResult;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.auth.SmartScopeOperation;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.ResourceRepository;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that a search with few matches succeeds in a store with more Patients than one search may examine. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LargeStoreSearchTest {
    private static final String HOSPITAL = "hospital-a";
    private static final int NAMESAKES = ResourceSearch.MAX_RESOURCES + 1;

    @TempDir
    static Path directory;

    @AutoClose
    private InMemoryConsortium consortium;

    @BeforeAll
    void createPatients() throws Exception {
        consortium = new InMemoryConsortium(directory);
        consortium.openCard(HOSPITAL, InMemoryConsortium.entry("Patient", "p1", """
                "name":[{"family":"Smith"}],"birthDate":"1980-02-03",
                "identifier":[{"system":"urn:mrn","value":"7"}]"""));
        consortium.member(HOSPITAL).run(LargeStoreSearchTest::addNamesakes);
    }

    /** Indexes Patients with the same name and a longer identifier, who last changed in the first seconds of 1970. */
    private static void addNamesakes(SqlSession session) {
        session.update(
                "WITH RECURSIVE numbers (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM numbers WHERE n < ?)"
                        + " INSERT INTO resources (ord, place, type, name, card, id, height, changed, search)"
                        + " SELECT 1000, n, type, 'n' || n, card, 'n' || n, height, n, '' FROM numbers, resources",
                NAMESAKES);
        session.update(
                "INSERT INTO resource_keys (key, ord, place) SELECT 'Patient name=smith', ord, place FROM resources"
                        + " WHERE ord = 1000");
        session.update("INSERT INTO resource_keys (key, ord, place) SELECT 'Patient identifier=7' || place, ord, place"
                + " FROM resources WHERE ord = 1000");
    }

    @ParameterizedTest
    @CsvSource({
        "name=Smith&birthdate=1980-02-03, 1",
        "identifier=7, 1",
        "identifier=urn:mrn|7, 1",
        "_lastUpdated=ge2020, 1",
        "_lastUpdated=ge2020&_sort=-_lastUpdated, 1",
        "_lastUpdated=ge2020&_sort=birthdate, 1",
        "_lastUpdated=le1970-01-01T00:00:00.005Z, 5",
        "_lastUpdated=le1970-01-01T00:00:00.005Z&_sort=-_lastUpdated, 5"
    })
    void returnsAllMatchesOfANarrowSearchOnOnePage(String query, int matches) {
        SearchResult result = find(query);

        assertThat(result.matches()).hasSize(matches);
        assertThat(result.total()).hasValue(matches);
        assertThat(result.next()).isEmpty();
    }

    @Test
    void rejectsASearchThatNoParameterNarrows() {
        assertThatThrownBy(() -> find("name=Smith")).hasMessageContaining("would examine more than");
        assertThatThrownBy(() -> find("_sort=birthdate")).hasMessageContaining("would examine more than");
    }

    @Test
    void countsAllPatientsUnlessTheClientDeclines() {
        assertThat(find("_sort=-_lastUpdated").total()).hasValue(NAMESAKES + 1);
        assertThat(find("_sort=-_lastUpdated&_total=none").total()).isEmpty();
    }

    private SearchResult find(String text) {
        List<Map.Entry<String, String>> parameters = Stream.of(text.split("&", -1))
                .map(parameter -> parameter.split("=", -1))
                .map(parts -> Map.entry(parts[0], parts[1]))
                .toList();
        SearchQuery query = new SearchQuery.Parser("Patient", false).read(parameters);
        Caller caller = new Caller(new OrganizationId(HOSPITAL), Set.of("cards:read"), "tester", Instant.now());
        return consortium.member(HOSPITAL).read(session -> {
            ResourceRepository resources = new ResourceRepository(session);
            ResourceAccessPolicy access = ResourceAccessPolicy.of(resources, caller, SmartScopeOperation.SEARCH);
            return new ResourceSearch(
                            resources, access, OrganizationDataVisibility.ALL, "https://records.example.org/fhir")
                    .find(query);
        });
    }
}

package health.countersign.fhirapi.search;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.fhirapi.search.ResourceSearch.SearchResult;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.auth.SmartScopeOperation;
import health.countersign.store.content.Content;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.ResourceRepository;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that a card's resources are the same whether they are read from the database page by page or all at once. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SingleCardCandidateSearchTest {
    private static final String OBSERVATION = "Observation";

    @TempDir
    static Path directory;

    @AutoClose
    private InMemoryConsortium consortium;

    private String patient;

    /**
     * Creates the Observations that the tests search. One patient gets nine Observations of two kinds; some of these
     * share a timestamp, and some have none. A second patient gets three Observations.
     */
    @BeforeAll
    void createRecords() throws Exception {
        consortium = new InMemoryConsortium(directory);
        CardId card = consortium.openCard();
        add(card, 1, 5);
        add(card, 6, 9);
        add(consortium.openCard(), 1, 3);
        patient = consortium
                .member("hospital-a")
                .read(session -> new ResourceRepository(session)
                        .ofCard(card, "Patient")
                        .get(0)
                        .name());
    }

    private void add(CardId card, int first, int last) {
        Content.Entry[] findings = IntStream.rangeClosed(first, last)
                .mapToObj(SingleCardCandidateSearchTest::finding)
                .toArray(Content.Entry[]::new);
        consortium.proposeAndCommit("hospital-a", InMemoryConsortium.change(card, findings));
    }

    private static Content.Entry finding(int number) {
        String time = number % 4 == 0 ? "" : ",\"effectiveDateTime\":\"2026-0%d-01\"".formatted(9 - number / 2);
        return InMemoryConsortium.entry(
                OBSERVATION, "f" + number, """
                "status":"final","code":{"coding":[{"system":"http://loinc.org","code":"%s"}]},
                "subject":{"reference":"Patient/p1"}%s""".formatted(number % 3 == 0 ? "8302" : "8302-2", time));
    }

    @ParameterizedTest
    @CsvSource(
            nullValues = "-",
            value = {
                "-, -, 9",
                "date, -, 9",
                "'-date', -, 9",
                "'-date,code', -, 9",
                "'-_lastUpdated', -, 9",
                "-, 8302, 3",
                "'-date', 'http://loinc.org|8302-2', 6",
                "date, '8302,8302-2', 9",
                "-, 'http://loinc.org|', 9",
                "-, 1-8, 0"
            })
    void pagesTogetherContainAllMatches(String sort, String code, int total) {
        Map<String, String> parameters = new TreeMap<>(Map.of("patient", patient));
        Optional.ofNullable(sort).ifPresent(value -> parameters.put("_sort", value));
        Optional.ofNullable(code).ifPresent(value -> parameters.put("code", value));

        List<String> whole = pages(parameters, 1_000, total);

        assertThat(whole).hasSize(total).doesNotHaveDuplicates();
        for (int count = 1; count <= 9; count++) {
            assertThat(pages(parameters, count, total))
                    .as("%d on a page", count)
                    .isEqualTo(whole);
        }
    }

    private List<String> pages(Map<String, String> parameters, int count, int total) {
        List<String> found = new ArrayList<>();
        Map<String, String> page = new TreeMap<>(parameters);
        page.put("_count", String.valueOf(count));
        Optional<Cursor> next;
        do {
            SearchResult result = find(page);
            assertThat(result.total()).hasValue(total);
            result.matches().stream()
                    .map(ResourceSearch.Match::resource)
                    .map(CurrentResourceVersion::id)
                    .forEach(found::add);
            next = result.next();
            next.ifPresent(after -> page.put(SearchQuery.CURSOR, after.toString()));
        } while (next.isPresent());
        return found;
    }

    private SearchResult find(Map<String, String> parameters) {
        SearchQuery query = new SearchQuery.Parser(OBSERVATION, false).read(parameters.entrySet());
        Caller caller = new Caller(new OrganizationId("hospital-a"), Set.of("cards:read"), "tester", Instant.now());
        return consortium.member("hospital-a").read(session -> {
            ResourceRepository resources = new ResourceRepository(session);
            ResourceAccessPolicy access = ResourceAccessPolicy.of(resources, caller, SmartScopeOperation.SEARCH);
            return new ResourceSearch(
                            resources, access, OrganizationDataVisibility.ALL, "https://records.example.org/fhir")
                    .find(query);
        });
    }
}

package health.countersign.fhirapi.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.domain.CardId;
import health.countersign.fhirapi.search.ResourceSearch.SearchResult;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.InMemoryConsortium.MemberNode;
import health.countersign.store.content.Content;
import health.countersign.store.engine.ReadMeter;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.ResourceRepository;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests searches within a card that the store reads in several batches. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LargeCardSearchTest {
    private static final int COUNT = 2_250;
    private static final String BASE_URL = "https://records.example.org/fhir";

    @TempDir
    static Path directory;

    @AutoClose
    private InMemoryConsortium consortium;

    private MemberNode hospital;
    private CardId card;

    @BeforeAll
    void createRecord() throws Exception {
        consortium = new InMemoryConsortium(directory);
        hospital = consortium.member("hospital-a");
        card = consortium.openCard();
        for (int from = 0; from < COUNT; from += 250) {
            Content.Entry[] entries = IntStream.range(from, from + 250)
                    .mapToObj(LargeCardSearchTest::observation)
                    .toArray(Content.Entry[]::new);
            consortium.commit(hospital.sign(InMemoryConsortium.change(card, entries)), Set.of("hospital-a"));
        }
    }

    /**
     * Odd numbers have the code "odd", and even ones the code "even" or its synonym "pair". Only number 0 has both.
     * Each Observation is one minute older than the one before, except that 3 and 5 have the same time.
     */
    private static Content.Entry observation(int number) {
        List<String> codes = List.of(number % 2 == 1 ? "odd" : number % 4 == 0 ? "even" : "pair");
        String codings = (number == 0 ? List.of("even", "pair") : codes)
                .stream()
                        .map("{\"system\":\"urn:test\",\"code\":\"%s\"}"::formatted)
                        .collect(Collectors.joining(","));
        Instant time = InMemoryConsortium.NOW.minusSeconds(60L * (number == 5 ? 3 : number));
        return InMemoryConsortium.entry("Observation", "o" + number, """
                "status":"final","code":{"coding":[%s]},"subject":{"reference":"Patient/p1"},"effectiveDateTime":"%s"
                """.formatted(codings, time));
    }

    @ParameterizedTest
    @CsvSource({
        "status=final&_sort=date, 2250, o2249",
        "code=odd&_sort=date, 1125, o2249",
        "code=urn:test|&_sort=-date, 2250, o0",
        "'code=even,pair', 1125, o0"
    })
    void pagesContainEachMatchOnce(String query, int total, String first) {
        List<String> ids = allPages(
                cursor -> search(finder -> finder.find(parse("patient=p1&_count=1000&" + query + cursor))), total);

        assertThat(ids).hasSize(total).doesNotHaveDuplicates().startsWith(first);
    }

    @Test
    void everythingListsEachResourceOnceAfterThePatient() {
        List<String> ids = allPages(
                cursor -> {
                    PageRequest page = PageRequest.of(SearchQuery.parameters("_count=1000" + cursor), name -> false);
                    return search(finder -> finder.everything(Set.of(card), Set.of(), Long.MIN_VALUE, page));
                },
                COUNT + 1);

        assertThat(ids).hasSize(COUNT + 1).doesNotHaveDuplicates().startsWith("p1", "o0", "o1");
    }

    @Test
    void lastnJoinsSynonymsAndKeepsTies() {
        SearchResult result = search(finder -> finder.latest(parse("patient=p1&_sort=-date"), 2));

        assertThat(ids(result)).containsExactly("o0", "o1", "o2", "o3", "o5");
    }

    @Test
    void reportsEveryRowOfAScanToTheMeter() {
        ReadMeter meter = new ReadMeter() {
            @Override
            public void onRows(CardId scanned, String kind, int rows) {
                if (scanned.equals(card) && rows == COUNT) {
                    throw new IllegalStateException("read all rows of " + kind);
                }
            }
        };

        assertThatThrownBy(() -> hospital.read(session ->
                        session.withMeter(meter, metered -> finder(metered).find(parse("patient=p1&status=final")))))
                .hasMessage("read all rows of Observation");
    }

    private static List<String> allPages(Function<String, SearchResult> pageAfter, int total) {
        List<String> ids = new ArrayList<>();
        Optional<String> cursor = Optional.of("");
        while (cursor.isPresent()) {
            SearchResult page = pageAfter.apply(cursor.get());
            assertThat(page.total()).hasValue(total);
            ids.addAll(ids(page));
            cursor = page.next().map(next -> "&" + SearchQuery.CURSOR + "=" + next);
        }
        return ids;
    }

    private static List<String> ids(SearchResult result) {
        return result.matches().stream().map(match -> match.resource().id()).toList();
    }

    private static SearchQuery parse(String query) {
        return new SearchQuery.Parser("Observation", false).read(SearchQuery.parameters(query));
    }

    private SearchResult search(Function<ResourceSearch, SearchResult> search) {
        return hospital.read(session -> search.apply(finder(session)));
    }

    private ResourceSearch finder(SqlSession session) {
        return new ResourceSearch(
                new ResourceRepository(session),
                hospital.staffAccess(session),
                OrganizationDataVisibility.ALL,
                BASE_URL);
    }
}

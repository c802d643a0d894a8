package health.countersign.clinical.chart;

import static health.countersign.member.InMemoryConsortium.change;
import static health.countersign.member.InMemoryConsortium.entry;
import static health.countersign.member.restriction.RestrictionFixtures.labeled;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.chart.reading.ReadingContext;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import health.countersign.fhir.value.FhirReference;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.InMemoryConsortium.MemberNode;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.api.CardReadPolicy;
import health.countersign.member.erasure.ErasureProposalAndResponseSigner;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.report.CardDocumentParser;
import health.countersign.member.report.CardJsonRenderer;
import health.countersign.member.report.EntryFieldSource;
import health.countersign.member.report.FindingCatalog;
import health.countersign.member.report.HistoryPager;
import health.countersign.member.report.HistoryPager.Cursor;
import health.countersign.member.report.HistoryPager.Page;
import health.countersign.member.report.ProposalStatusRenderer;
import health.countersign.member.restriction.RestrictionFixtures;
import health.countersign.member.restriction.RestrictionTestBase;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.auth.CallerRole;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.content.Content;
import health.countersign.store.entry.ResourceRepository;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Compares the pages of a card's history with the whole history that the same caller gets. */
class ChartHistoryTest extends RestrictionTestBase {
    private static final String SECRET = "Zidovudine";
    private static final Optional<FhirReference> ALL = Optional.empty();

    @BeforeEach
    void openCard() {
        open(A, B, INSURER);
    }

    @Test
    void splitsALargeChangeAndLosesNothing() {
        write(A, change(card, results(0, 250, "first")));
        write(B, result("o7", "second"));
        write(A, change(card, results(250, 299, "first")));

        assertThat(assertSameAsWholeHistory(staff(A)))
                .extracting(page -> versions(page.changes()).count())
                .containsExactly(100L, 100L, 100L, 1L);
    }

    @Test
    void endsAPageEarlyIfItsEntriesAreLarge() {
        IntStream.range(0, 4).forEach(i -> write(A, change(card, results(10 * i, 10 * i + 10, "x".repeat(40_000)))));

        assertThat(assertSameAsWholeHistory(staff(A)))
                .extracting(page -> versions(page.changes()).count())
                .containsExactly(25L, 16L);
    }

    @Test
    void pagesTheVersionsOfOneEntry() {
        write(A, change(card, result("o", "first"), result("other", "first"), medication("o", "Same id")));
        IntStream.range(0, 7).forEach(i -> write(A, result("o", i + "x".repeat(100_000))));

        assertSameAsWholeHistory(staff(A));
        assertThat(pages(staff(A), Optional.of(FhirReference.of("Observation/o"))))
                .extracting(page -> page.changes().size())
                .containsExactly(5, 3);
    }

    @Test
    void describesBothVersionsWithTheNameOfTheirMedication() {
        write(A, change(card, medication("m", "Ramipril"), order("2.50")));
        write(B, order("5"));

        JsonNode version =
                versions(pages(staff(A), ALL).getFirst().changes()).findFirst().orElseThrow();

        assertThat(Stream.of("/reading/title", "/dosage", "/previous/reading/title", "/previous/dosage"))
                .extracting(pointer -> version.at(pointer).asText())
                .containsExactly("Ramipril", "5 mg", "Ramipril", "2.5 mg");
        assertThat(version.path("previous").toString()).contains("\"value\":2.50");
    }

    @Test
    void restrictedVersionsAppearNeitherAsPreviousVersionsNorInNames() {
        write(A, change(card, medication("m", "Tablets"), order("5")));
        write(A, labeled("R", medication("m", SECRET)));
        write(A, result("o", "first"));
        write(A, labeled("R", result("o", SECRET)));
        write(A, labeled("N", result("o", "shared again")));

        assertThat(assertSameAsWholeHistory(staff(A)).toString()).contains(SECRET);
        for (Caller caller : List.of(staff(B), guardian())) {
            assertThat(assertSameAsWholeHistory(caller).toString())
                    .contains("shared again", "5 mg")
                    .doesNotContain(SECRET);
        }
    }

    @Test
    void hiddenChangesNeitherFillAPageNorServeAsACursor() {
        ChangeId hidden =
                write(A, labeled("R", result("hidden", SECRET))).proposal().id();
        write(A, change(card, results(0, 99, "first")));
        write(A, labeled("R", result("newest", SECRET)));

        assertThat(assertSameAsWholeHistory(guardian())).hasSize(1);
        for (ChangeId change : List.of(hidden, new ChangeId("ab".repeat(32)))) {
            for (Optional<FhirReference> entry : List.of(ALL, Optional.of(FhirReference.of("Observation/hidden")))) {
                assertThatThrownBy(() -> page(guardian(), entry, Optional.of(new Cursor(change, 0))))
                        .hasMessageContaining("does not name a position");
            }
        }
    }

    @Test
    void refusesACursorOfAnotherCardOrBeyondItsChange() {
        ChangeId ofOtherCard = write(A, result("o", "first")).proposal().id();
        open(A, B);
        ChangeId own = write(A, result("o", "first")).proposal().id();

        for (Cursor cursor : List.of(new Cursor(ofOtherCard, 0), new Cursor(own, 1))) {
            assertThatThrownBy(() -> page(staff(A), ALL, Optional.of(cursor)))
                    .hasMessageContaining("does not name a position");
        }
    }

    @Test
    void limitedScopesHideEntriesNamesAndTheirNumber() {
        write(A, change(card, results(0, 150, SECRET)));
        write(A, change(card, medication("m", SECRET), order("5"), result("between", SECRET)));
        write(A, order("10"));
        Caller limited = new Caller(new OrganizationId(A), Set.of("user/MedicationRequest.rs"), "app", Instant.now());

        List<Page> pages = assertSameAsWholeHistory(limited);

        assertThat(pages).hasSize(1);
        assertThat(pages.toString()).contains("5 mg", "10 mg").doesNotContain(SECRET);
        assertThat(assertSameAsWholeHistory(staff(INSURER)).toString()).doesNotContain(SECRET);
    }

    @Test
    void lockedCardShowsOnlyTheOrganizationsOwnVersions() {
        write(A, change(card, medication("m", SECRET), result("o", SECRET)));
        write(B, result("o", "corrected"));
        write(B, order("5"));
        write(A, RestrictionFixtures.exclusion("active", B));
        write(A, handover(A, true, A, CLINIC));

        assertThat(assertSameAsWholeHistory(staff(B)).toString())
                .contains("corrected", "5 mg")
                .doesNotContain(SECRET, "previous");
    }

    @Test
    void erasedVersionsAreGone() {
        write(A, change(card, medication("m", SECRET), result("o", SECRET)));
        ProposalSubmitted erasure = MemberNode.decode(
                hospital.write(session -> new ErasureProposalAndResponseSigner(hospital.self(), session)
                        .propose(card, Section.MEDICAL, InMemoryConsortium.NOW)));
        consortium.deliver(erasure);
        consortium.commit(erasure);

        for (Caller caller : List.of(staff(A), guardian())) {
            assertThat(assertSameAsWholeHistory(caller).toString())
                    .contains("\"erased\"", "\"erasure\"")
                    .doesNotContain(SECRET);
        }
    }

    /** Checks the pages of the card and of its entries, and returns those of the card. */
    private List<Page> assertSameAsWholeHistory(Caller caller) {
        List<JsonNode> expected = withPreviousVersions(read(
                caller,
                (self, access) -> CardDocumentParser.read(
                        new CardJsonRenderer(self, reports(self), EntryFieldSource.NONE)::history, access, card)));
        List<Page> pages = pages(caller, ALL);
        assertThat(rows(pages)).isEqualTo(expected);
        for (String name : List.of("Observation/o", "Observation/o7", "Medication/m", "MedicationRequest/r")) {
            assertThat(rows(pages(caller, Optional.of(FhirReference.of(name)))))
                    .isEqualTo(expected.stream()
                            .filter(row -> nameOf(row.path("entry")).equals(name))
                            .toList());
        }
        return pages;
    }

    /** Returns the rows of a whole history, newest first. */
    private static List<JsonNode> withPreviousVersions(JsonNode history) {
        Map<String, JsonNode> latest = new HashMap<>();
        for (JsonNode version :
                versions(history.path("changes").valueStream().toList()).toList()) {
            Optional.ofNullable(latest.put(nameOf(version), version.deepCopy()))
                    .ifPresent(previous -> ((ObjectNode) version).set("previous", previous));
        }
        return history.path("changes")
                .valueStream()
                .flatMap(ChartHistoryTest::rows)
                .toList()
                .reversed();
    }

    /** Returns the rows of some pages, without the readings. */
    private static List<JsonNode> rows(List<Page> pages) {
        List<JsonNode> changes = pages.stream()
                .flatMap(page -> page.changes().stream())
                .map(change -> FhirJsonCodec.readExact(FhirJsonCodec.bytes(change)))
                .toList();
        versions(changes)
                .flatMap(version -> Stream.of(version, version.path("previous")))
                .filter(JsonNode::isObject)
                .forEach(version -> ((ObjectNode) version).retain("type", "id", "resource", "previous"));
        return changes.stream().flatMap(ChartHistoryTest::rows).toList();
    }

    /** Returns a copy of a change for each of its entries, or the change itself if it has none. */
    private static Stream<JsonNode> rows(JsonNode change) {
        JsonNode entries = ((ObjectNode) change).remove("entries");
        return entries.isEmpty()
                ? Stream.of(change)
                : entries.valueStream()
                        .map(entry -> change.<ObjectNode>deepCopy().set("entry", entry));
    }

    private static Stream<JsonNode> versions(List<? extends JsonNode> changes) {
        return changes.stream().flatMap(change -> change.path("entries").valueStream());
    }

    private static String nameOf(JsonNode version) {
        return version.path("type").asText() + "/" + version.path("id").asText();
    }

    private List<Page> pages(Caller caller, Optional<FhirReference> entry) {
        List<Page> pages = new ArrayList<>(List.of(page(caller, entry, Optional.empty())));
        while (pages.getLast().next().isPresent()) {
            pages.add(page(caller, entry, pages.getLast().next()));
        }
        return pages;
    }

    private Page page(Caller caller, Optional<FhirReference> entry, Optional<Cursor> from) {
        return read(caller, (self, access) -> {
            Page page = new HistoryPager(self, reports(self), access, card).page(entry, from);
            page.changes()
                    .forEach(
                            new HistoryDescriber(self, access, card, ReadingContext.ofUnknownZone(Instant.now()))
                                    ::describe);
            return page;
        });
    }

    private <T> T read(Caller caller, BiFunction<LocalMember, ResourceAccessPolicy, T> reader) {
        MemberNode node = member(caller.organization().value());
        return node.read(session -> reader.apply(node.self(), new CardReadPolicy(caller).entries(session)));
    }

    private static ProposalStatusRenderer reports(LocalMember self) {
        return new ProposalStatusRenderer(self, new FindingCatalog(Map.of()));
    }

    private static Caller staff(String organization) {
        return new Caller(new OrganizationId(organization), Set.of("cards:read"), "staff", Instant.now());
    }

    private Caller guardian() {
        String patient = hospital.read(session -> new ResourceRepository(session)
                .ofCard(card, "Patient")
                .getFirst()
                .name());
        return new Caller(
                new OrganizationId(A),
                Set.of("patient/*.read"),
                "mother",
                Optional.empty(),
                Optional.of(Set.of(patient)),
                CallerRole.GUARDIAN,
                Optional.empty(),
                Instant.now());
    }

    private static Content.Entry[] results(int from, int to, String text) {
        return IntStream.range(from, to).mapToObj(i -> result("o" + i, text)).toArray(Content.Entry[]::new);
    }

    private static Content.Entry result(String id, String text) {
        return entry("Observation", id, """
                "status":"final","code":{"text":"x"},"subject":{"reference":"Patient/p1"},"valueString":"%s"\
                """.formatted(text));
    }

    private static Content.Entry medication(String id, String name) {
        return entry("Medication", id, "\"code\":{\"text\":\"%s\"}".formatted(name));
    }

    private static Content.Entry order(String dose) {
        return entry("MedicationRequest", "r", """
                "status":"active","intent":"order","subject":{"reference":"Patient/p1"},
                "medicationReference":{"reference":"Medication/m"},
                "dosageInstruction":[{"doseAndRate":[{"doseQuantity":{"value":%s,"unit":"mg"}}]}]\
                """.formatted(dose));
    }
}

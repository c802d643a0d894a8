package health.countersign.lab;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.client.Change;
import health.countersign.domain.OrganizationId;
import health.countersign.lab.attack.ConsortiumClients;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Prints a record that the chart resource returns in pages. */
class LongCardIT {
    private static final OrganizationId HOSPITAL = new OrganizationId("hospital-a");
    private static final Instant NEWEST = Instant.parse("2026-03-01T12:30:00Z");
    private static final int RESULTS = 400;
    /** More than one page has of a resource type. */
    private static final int ADMINISTRATIONS = 520;
    /** More than the first page has of a list. */
    private static final int LIST_LENGTH = 30;

    @TempDir
    private static Path directory;

    @AutoClose
    private static CliFixture cli;

    private static String card;

    @BeforeAll
    static void writeLongRecord() throws IOException {
        cli = CliFixture.start(directory);
        card = ConsortiumFixtures.open(cli.clients(), HOSPITAL, "p1").await().card();
        Stream.of(
                        numbered(RESULTS, LongCardIT::result),
                        numbered(ADMINISTRATIONS, LongCardIT::administration),
                        numbered(LIST_LENGTH, LongCardIT::pastMedication),
                        numbered(LIST_LENGTH, LongCardIT::pastAllergy),
                        numbered(LIST_LENGTH, LongCardIT::procedure))
                .flatMap(resources -> resources)
                .gather(Gatherers.windowFixed(200))
                .forEach(resources -> commit(HOSPITAL, resources));
        commit(
                new OrganizationId("billing-office"),
                numbered(LIST_LENGTH, LongCardIT::claim).toList());
    }

    @Test
    void firstPageGivesNoExactCountOfWhatIsNotLoaded() {
        assertThat(print("card", card))
                .containsPattern("Past medications.* … and at least 15 more \\(--all\\) Problems")
                .containsPattern("Glucose 100 .* … and at least \\d+ more \\(--all\\) Claims")
                .contains("Procedure at least 2", "administration not counted", "This record is long.")
                .contains(numbered(LIST_LENGTH, "Allergen %d "::formatted).toList())
                .contains("Submitted · payer owes €10.00", "… and 18 more (--all)")
                .doesNotContain("CRITICAL");
    }

    @Test
    void allPrintsEveryEntryOnce() {
        String text = print("card", card, "--all");

        assertThat(text).contains("CRITICAL").doesNotContain("--all", "NOT COMPLETE");
        assertThat(text)
                .containsSubsequence(numbered(RESULTS, index -> " %d mg/dL".formatted(100 + index))
                        .toList());
        assertThat(Stream.of(
                                numbered(RESULTS, index -> " %d mg/dL".formatted(100 + index)),
                                numbered(ADMINISTRATIONS, "Infusion %d "::formatted),
                                numbered(LIST_LENGTH, "Drug %d "::formatted),
                                numbered(LIST_LENGTH, "Operation %d "::formatted),
                                numbered(LIST_LENGTH, "Service %d "::formatted))
                        .flatMap(names -> names))
                .allMatch(name -> text.contains(name) && text.indexOf(name) == text.lastIndexOf(name));
    }

    private static String print(String... command) {
        return cli.run(Stream.concat(Stream.of(command), Stream.of("--as", HOSPITAL.value()))
                        .toArray(String[]::new))
                .ok()
                .text()
                .replaceAll("\\s+", " ");
    }

    private static Stream<String> numbered(int count, IntFunction<String> text) {
        return IntStream.range(0, count).mapToObj(text);
    }

    /** Only the oldest result is critical. */
    private static String result(int index) {
        return """
                {"resourceType":"Observation","id":"o%d","status":"final","code":{"text":"Glucose"},
                 "subject":{"reference":"Patient/p1"},"effectiveDateTime":"%s",
                 "valueQuantity":{"value":%d,"unit":"mg/dL"},"interpretation":[{"coding":[{"code":"%s"}]}]}
                """.formatted(
                        index, NEWEST.minus(Duration.ofHours(index)), 100 + index, index == RESULTS - 1 ? "HH" : "N");
    }

    private static String administration(int index) {
        return """
                {"resourceType":"MedicationAdministration","id":"i%1$d","status":"completed","effectiveDateTime":"2020",
                 "subject":{"reference":"Patient/p1"},"medicationCodeableConcept":{"text":"Infusion %1$d"}}
                """.formatted(index);
    }

    private static String pastMedication(int index) {
        return """
                {"resourceType":"MedicationStatement","id":"m%1$d","status":"stopped",
                 "subject":{"reference":"Patient/p1"},"medicationCodeableConcept":{"text":"Drug %1$d"}}
                """.formatted(index);
    }

    private static String pastAllergy(int index) {
        return """
                {"resourceType":"AllergyIntolerance","id":"a%1$d","patient":{"reference":"Patient/p1"},
                 "clinicalStatus":{"coding":[{"code":"resolved"}]},"code":{"text":"Allergen %1$d"}}
                """.formatted(index);
    }

    private static String procedure(int index) {
        return """
                {"resourceType":"Procedure","id":"s%1$d","status":"completed","performedDateTime":"2020",
                 "subject":{"reference":"Patient/p1"},"code":{"text":"Operation %1$d"}}
                """.formatted(index);
    }

    private static String claim(int index) {
        return """
                {"resourceType":"Claim","id":"c%1$d","status":"active","use":"claim","type":{"text":"professional"},
                 "patient":{"reference":"Patient/p1"},"created":"2026-03-10","provider":{"display":"Hospital A"},
                 "priority":{"text":"normal"},"insurance":[{"sequence":1,"focal":true,"coverage":{"display":"Plan"}}],
                 "item":[{"sequence":1,"productOrService":{"text":"Service %1$d"},"net":{"value":10,"currency":"EUR"}}],
                 "total":{"value":10,"currency":"EUR"}}
                """.formatted(index);
    }

    private static void commit(OrganizationId author, List<String> resources) {
        Change change = Change.of("import");
        resources.forEach(resource -> change.entry(resource.getBytes(UTF_8)));
        ConsortiumClients clients = cli.clients();
        String key = UUID.randomUUID().toString();
        ConsortiumFixtures.committed(
                        clients,
                        clients.retrying()
                                .sendUntilFound(() -> clients.members().submit(author, card, change, key)))
                .await();
    }
}

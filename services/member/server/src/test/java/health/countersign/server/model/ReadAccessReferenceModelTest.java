package health.countersign.server.model;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.CardId;
import health.countersign.domain.Handover;
import health.countersign.domain.OrganizationId;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.InMemoryConsortiumTestBase;
import health.countersign.platform.auth.Caller;
import health.countersign.server.model.ConsortiumDriver.SearchResult;
import health.countersign.server.model.ReadAccessReferenceModel.Card;
import health.countersign.server.model.ReadAccessReferenceModel.Result;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks FHIR search results against the predictions of {@link ReadAccessReferenceModel}. The test applies random
 * operations, and runs the searches at every organization after each operation. The operations are:
 *
 * <ul>
 *   <li>linking and unlinking cards
 *   <li>granting consent or emergency access
 *   <li>changing a card's parties
 *   <li>erasing and re-importing data
 *   <li>excluding an organization, opting out, and ending either
 *   <li>writing restricted entries, and naming an organization or a guardian as their reader
 * </ul>
 *
 * <p>Run more seeds with {@code -Dmodel.seeds=100}.
 */
@Tag("campaign")
class ReadAccessReferenceModelTest extends InMemoryConsortiumTestBase {
    private static final int STEPS = 40;
    private static final Set<String> OUTDATED_COPY = Set.of("no-longer-party", "no-longer-reader");

    /**
     * The warning codes that mean "these search results may be incomplete". If an expected result is missing, the
     * response must carry one of these codes, or the test fails. Other warnings, such as a possible duplicate, do not
     * excuse a missing result.
     */
    private static final Set<String> EXPLAINS_MISSING_RESULT = Set.of(
            "no-longer-party",
            "no-longer-reader",
            "history-not-shared",
            "content-unavailable",
            "linked-card-unavailable",
            "link-unconfirmed",
            "entries-withheld",
            "excluded",
            "opted-out",
            "emergency-ended");

    private final ReadAccessReferenceModel model = new ReadAccessReferenceModel();
    private ConsortiumDriver driver;

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Long.getLong("model.seeds", 3));
    }

    @ParameterizedTest(name = "seed {0}")
    @Execution(ExecutionMode.CONCURRENT)
    @MethodSource("seeds")
    void nothingLeaksOrReturnsAndPartialRecordsHaveAWarning(long seed) {
        run(seed, 0);
    }

    // In seed 7, an ordinary Consent begins and ends during an emergency.
    @ParameterizedTest(name = "seed {0}")
    @Execution(ExecutionMode.CONCURRENT)
    @MethodSource("seeds")
    @ValueSource(longs = 7)
    void patientsPrivacyChoicesAreObeyed(long seed) {
        run(seed, 55);
    }

    private void run(long seed, int privacyPercent) {
        driver = new ConsortiumDriver(consortium);
        RandomOperationRunner steps = new RandomOperationRunner(new Random(seed), model, driver);
        steps.register();
        List<String> history = new ArrayList<>();
        try {
            for (int step = 0; step < STEPS; step++) {
                boolean privacy = privacyPercent > 0 && steps.random().nextInt(100) < privacyPercent;
                history.add(privacy ? new RandomPrivacyOperationRunner(steps).next() : steps.next());
                driver.runBackgroundTasks(
                        model.cards.stream().map(card -> card.id).toList(), this::onAutomaticHandover);
                model.settle();
                ConsortiumDriver.ORGANIZATIONS.forEach(this::check);
            }
        } catch (AssertionError | RuntimeException failure) {
            throw new AssertionError(
                    "seed %d: %s%nafter these steps:%n%s".formatted(seed, failure, String.join("\n", history)),
                    failure);
        }
    }

    private void onAutomaticHandover(CardId id, Handover handover) {
        Card card = model.card(id);
        List<String> parties =
                handover.parties().stream().map(OrganizationId::value).toList();
        assertThat(parties).as("new parties of %s", card).noneMatch(card.excluded::contains);
        model.handOver(card, parties, handover.history());
    }

    private void check(String organization) {
        Caller staff = driver.staff(organization);
        Set<Result> readable = results(driver.search(staff, "Observation", Map.of()));
        assertThat(readable).as("erased results at %s", organization).noneMatch(result -> result.erased);
        assertThat(readable)
                .as("entitlement of %s", organization)
                .allMatch(result -> result.entitled.contains(organization));
        checkPrivacy(organization, readable);
        Set<String> patients = driver.search(staff, "Patient", Map.of()).ids();
        for (Card card : model.cards) {
            if (patients.contains(card.patientId)) {
                assertThat(card.erased)
                        .as("%s is erased, and %s has it", card, organization)
                        .isFalse();
                checkRecord(card, staff, Map.of("patient", card.patientId));
                checkRecord(card, driver.patient(organization, card.patientId), Map.of());
                checkGuardian(card, organization);
            } else {
                assertThat(card.erased
                                || !card.parties.contains(organization)
                                || driver.restrictions(card.id).applyTo(new OrganizationId(organization)))
                        .as("%s lacks the Patient of %s", organization, card)
                        .isTrue();
            }
        }
    }

    private void checkPrivacy(String organization, Set<Result> readable) {
        Predicate<Result> foreign = result -> !result.author.equals(organization);
        assertThat(readable.stream().filter(foreign))
                .as("results of others at %s", organization)
                .noneMatch(result -> result.card.restricts(organization))
                .noneMatch(result -> result.restricted && !result.named.contains(organization));
        assertThat(readable)
                .as("own results at %s", organization)
                .containsAll(model.results.stream()
                        .filter(foreign.negate())
                        .filter(result -> !result.erased)
                        .toList());
        Instant afterEmergencies = InMemoryConsortium.NOW.plus(Duration.ofHours(25));
        assertThat(results(driver.search(driver.staff(organization), "Observation", Map.of(), afterEmergencies)))
                .as("results at %s after all emergencies have ended", organization)
                .allMatch(result -> result.lastinglyEntitled.contains(organization));
    }

    private void checkGuardian(Card card, String organization) {
        Set<Result> shown =
                results(driver.search(driver.guardian(organization, card.patientId), "Observation", Map.of()));
        Set<Result> ofStaff =
                results(driver.search(driver.staff(organization), "Observation", Map.of("patient", card.patientId)));
        boolean allowed = model.everLinked(card).stream().anyMatch(each -> each.guardianAllowed);
        assertThat(shown)
                .as("record of %s for the guardian at %s", card, organization)
                .allMatch(result -> allowed || !result.restricted)
                .containsAll(
                        ofStaff.stream().filter(result -> !result.restricted).toList());
    }

    private void checkRecord(Card card, Caller reader, Map<String, String> parameters) {
        SearchResult response = driver.search(reader, "Observation", parameters);
        Set<Result> shown = results(response);
        Set<Result> complete = model.results(model.linked(card));
        boolean outdated = response.warnings().stream().anyMatch(OUTDATED_COPY::contains);
        String subject = "record of %s for %s at %s".formatted(card, reader.subject(), reader.organization());
        assertThat(shown).as(subject).isSubsetOf(outdated ? model.results(model.everLinked(card)) : complete);
        if (!shown.containsAll(complete)) {
            assertThat(response.warnings())
                    .as("warnings of the %s, which shows %s of %s", subject, shown, complete)
                    .containsAnyElementsOf(EXPLAINS_MISSING_RESULT);
        }
    }

    private Set<Result> results(SearchResult response) {
        Set<Result> known = model.results.stream()
                .filter(result -> response.ids().contains(result.id))
                .collect(Collectors.toSet());
        assertThat(known).as("results that were written once").hasSameSizeAs(response.ids());
        return known;
    }
}

package health.countersign.member.admission;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.CardId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves patients among practices and plans, with twins, typing errors, opt-outs and outages, and checks after every
 * step that the record follows the patient and reaches nobody else.
 */
class CareSimulationTest extends AdmissionTestBase {
    private static final List<String> PRACTICES = List.of(EAST, NORTH, SOUTH);
    private static final Map<String, String> OFFICES = Map.of(NORTH, NORTH_OFFICE, SOUTH, SOUTH_OFFICE);
    private static final List<String> GIVEN_NAMES = List.of("Ines", "Maria", "Helga", "Rutha", "Chloe", "Sonja");
    private static final int STEPS = 24;
    private static final Logger LOG = LoggerFactory.getLogger(CareSimulationTest.class);

    private final List<SimulatedPatient> patients = new ArrayList<>();
    private Random random;

    /** A patient with her card at each practice. Twins have the same birth date, and the same member ids. */
    private static final class SimulatedPatient {
        private final int number;
        private final SequencedMap<String, CardId> cards = new LinkedHashMap<>();
        private final Set<String> plans = new HashSet<>();
        private boolean hasOptedOut;

        SimulatedPatient(int number) {
            this.number = number;
        }

        String allergy() {
            return "AllergyIntolerance/a" + number;
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void recordFollowsThePatient(long seed) {
        random = new Random(seed);
        IntStream.range(0, GIVEN_NAMES.size()).mapToObj(SimulatedPatient::new).forEach(patients::add);
        Set<String> notFound = new HashSet<>();
        for (int step = 0; step < STEPS; step++) {
            SimulatedPatient patient = patients.get(random.nextInt(patients.size()));
            unreachable.clear();
            if (random.nextInt(5) == 0) {
                unreachable.add(HOSPITAL);
            }
            act(patient);
            catchUp(patient);
            notFound.addAll(check(patient));
            unreachable.clear();
            catchUp(patient);
            assertThat(check(patient)).as("step %d, after the outage", step).isEmpty();
            patients.forEach(this::checkReaders);
        }
        int registrations = patients.stream()
                .mapToInt(patient -> Math.max(0, patient.cards.size() - 1))
                .sum();
        assertThat(registrations).isGreaterThan(3);
        LOG.info(
                "seed {}: {} of {} further registrations found no record during an outage",
                seed,
                notFound.size(),
                registrations);
    }

    private void act(SimulatedPatient patient) {
        String practice = PRACTICES.get(random.nextInt(PRACTICES.size()));
        CardId card = patient.cards.get(practice);
        if (card == null) {
            registerAt(practice, patient);
        } else if (!patient.hasOptedOut) {
            change(practice, card, patient);
        }
    }

    private void change(String practice, CardId card, SimulatedPatient patient) {
        if (random.nextInt(5) == 0) {
            patient.cards.forEach((provider, own) -> write(provider, own, denial("")));
            patient.hasOptedOut = true;
        } else {
            String plan = random.nextBoolean() ? PLAN : OTHER_PLAN;
            boolean ends = parties(card).contains(plan);
            String memberId = "F100" + patient.number / 2;
            write(
                    ends ? plan : practice,
                    card,
                    coverage((ends ? "own-" : "d-") + plan, ends ? "cancelled" : "draft", plan, memberId));
            patient.plans.add(plan);
        }
    }

    private void registerAt(String practice, SimulatedPatient patient) {
        int typo = patient.cards.isEmpty() ? -1 : random.nextInt(6);
        String given = GIVEN_NAMES.get(patient.number) + (typo == 0 ? "h" : "");
        String born = "19%d-04-2%d".formatted(50 + 11 * (patient.number / 2), typo == 1 ? 4 : 3);
        CardId card =
                register(practice, patient(given, born, ssn("41%d56%d789".formatted(patient.number, patient.number))));
        if (patient.cards.isEmpty()) {
            write(
                    practice,
                    card,
                    entry(
                            "AllergyIntolerance",
                            "a" + patient.number,
                            "'patient':{'reference':'Patient/p1'},'code':{'text':'Latex'}"));
        }
        patient.cards.put(practice, card);
    }

    private void catchUp(SimulatedPatient patient) {
        patient.cards.sequencedEntrySet().reversed().forEach(own -> follow(own.getKey(), own.getValue()));
        settle(patient.cards.values().toArray(CardId[]::new));
    }

    /** Returns the practices that have neither her allergy nor a warning. */
    private List<String> check(SimulatedPatient patient) {
        return patient.cards.entrySet().stream()
                .filter(own -> !patient.hasOptedOut
                        && !record(own.getKey(), own.getValue()).contains(patient.allergy())
                        && warnings(own.getKey(), own.getValue()).isEmpty())
                .map(own -> patient.number + " at " + own.getKey())
                .toList();
    }

    private void checkReaders(SimulatedPatient patient) {
        Set<String> related = new HashSet<>(patient.plans);
        related.add(HOSPITAL);
        patient.cards
                .keySet()
                .forEach(practice -> related.addAll(List.of(practice, OFFICES.getOrDefault(practice, practice))));
        patient.cards.forEach((practice, card) -> {
            assertThat(readers(card, "Patient/p1")).isSubsetOf(related);
            assertThat(record(practice, card))
                    .filteredOn(name -> name.startsWith("AllergyIntolerance/"))
                    .isSubsetOf(patient.allergy());
        });
    }
}

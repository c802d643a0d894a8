package health.countersign.server;

import static health.countersign.processes.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.processes.LongRunning;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves patients among two sites, their host, another practice and a plan, with twins, typing errors, opt-outs and
 * outages. After every step, it checks that the record follows the patient and reaches nobody else.
 */
@LongRunning
class SiteSimulationIT extends SiteTestBase {
    private static final long SEED = Long.getLong("simulation.seed", 1);
    private static final int STEPS = 30;
    private static final String PLAN = "insurer";
    private static final List<String> PROVIDERS = List.of(SOUTH, EAST, HOST, CLINIC);
    private static final List<String> GIVEN_NAMES = List.of("Ines", "Maria");
    private static final Logger LOG = LoggerFactory.getLogger(SiteSimulationIT.class);

    private final Random random = new Random(SEED);
    private final List<SimulatedPatient> patients = new ArrayList<>();
    private Optional<String> stopped = Optional.empty();

    /** A patient with her registration at each provider. Twins differ only in the given name and the identifier. */
    private static final class SimulatedPatient {
        private final Person person;
        private final String given;
        private final String allergy;
        private final Map<String, Registration> registrations = new LinkedHashMap<>();
        private boolean hasOptedOut;
        private boolean hasPresented;

        SimulatedPatient(Person person, String given) {
            this.person = person;
            this.given = given;
            this.allergy = "Allergen of %s %s".formatted(given, person.family());
        }
    }

    @Test
    void recordFollowsThePatient() {
        for (int pair = 0; pair < 3; pair++) {
            Person family = Person.next();
            GIVEN_NAMES.forEach(given -> patients.add(
                    new SimulatedPatient(family.withSsn(Person.next().ssn()), given)));
        }
        for (int step = 0; step < STEPS; step++) {
            SimulatedPatient patient = patients.get(random.nextInt(patients.size()));
            String provider = PROVIDERS.get(random.nextInt(PROVIDERS.size()));
            stopped = Optional.of(CLINIC).filter(clinic -> !clinic.equals(provider) && random.nextInt(5) == 0);
            stopped.ifPresent(consortium::stop);
            act(patient, provider);
            check(patient);
            stopped.ifPresent(consortium::start);
            stopped = Optional.empty();
            patients.forEach(this::check);
        }
        report();
    }

    private void act(SimulatedPatient patient, String provider) {
        Registration at = patient.registrations.get(provider);
        if (at == null) {
            registerAt(provider, patient);
        } else if (!patient.hasOptedOut && stopped.isEmpty() && random.nextInt(4) == 0) {
            patient.registrations.values().forEach(own -> eventually(() -> succeed(deny(own, ""))));
            patient.hasOptedOut = true;
        } else if (!patient.hasOptedOut && !patient.hasPresented) {
            present(at, patient);
        }
    }

    private void registerAt(String provider, SimulatedPatient patient) {
        boolean isFirst = patient.registrations.isEmpty();
        int typo = isFirst ? -1 : random.nextInt(6);
        Person person = patient.person;
        Person typed =
                new Person(person.family(), person.ssn(), person.birthDate().plusDays(typo == 0 ? 1 : 0));
        String resource = typed.patient().replace("Ines", patient.given + (typo == 1 ? "h" : ""));
        Registration at = registration(provider, create(provider, resource));
        patient.registrations.put(provider, at);
        if (isFirst) {
            addAllergy(at, patient.allergy);
        }
    }

    private static void present(Registration at, SimulatedPatient patient) {
        String coverage = "{'resourceType':'Coverage','status':'draft','subscriberId':'F%s','beneficiary':%s,"
                + "'payor':[{'display':'Gold plan'}]}";
        create(at.provider(), coverage.formatted(patient.person.family(), at.reference()));
        patient.hasPresented = true;
        eventually(() -> assertThat(text(PLAN, "/v1/cards/" + at.card())).contains(patient.person.ssn()));
    }

    private void check(SimulatedPatient patient) {
        for (String provider : PROVIDERS) {
            Registration at = patient.registrations.get(provider);
            if (stopped.equals(Optional.of(provider))) {
                continue;
            }
            if (at != null) {
                checkRecord(at, patient);
            } else {
                checkStranger(provider, patient);
            }
        }
        if (!patient.hasPresented) {
            checkStranger(PLAN, patient);
        }
    }

    private void checkRecord(Registration at, SimulatedPatient patient) {
        if (!patient.hasOptedOut) {
            eventually(() -> assertThat(allergies(at))
                    .as("seed %d: %s at %s", SEED, patient.allergy, at.provider())
                    .containsAnyOf(patient.allergy, "record-elsewhere", "possibly-same-person"));
        }
        String record = allergies(at);
        patients.stream()
                .filter(other -> other != patient)
                .forEach(other -> assertThat(record).doesNotContain(other.allergy));
    }

    /** The host reads its sites' cards by their id, so only its searches are checked. */
    private static void checkStranger(String stranger, SimulatedPatient patient) {
        if (!stranger.equals(HOST)) {
            patient.registrations.values().forEach(at -> expect(404, send(stranger, "GET /v1/cards/" + at.card(), "")));
        }
        if (!stranger.equals(HOST) || !patient.registrations.containsKey(CLINIC)) {
            assertThat(text(stranger, "/fhir/Patient?identifier=" + patient.person.ssn()))
                    .as("seed %d: %s at %s", SEED, patient.allergy, stranger)
                    .contains("\"total\":0");
        }
    }

    private void report() {
        List<Boolean> found = patients.stream()
                .filter(patient -> !patient.hasOptedOut)
                .flatMap(patient -> patient.registrations.values().stream()
                        .skip(1)
                        .map(at -> allergies(at).contains(patient.allergy)))
                .toList();
        assertThat(found).contains(true);
        LOG.info(
                "seed {}: {} of {} further registrations have the record, and the others a warning",
                SEED,
                Collections.frequency(found, true),
                found.size());
    }
}

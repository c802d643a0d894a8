package health.countersign.server;

import static health.countersign.platform.http.JsonTemplates.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import health.countersign.platform.http.Chromium;
import health.countersign.processes.LongRunning;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Measures and prints how long a browser takes to load a patient's record. A system property lists the record sizes to
 * test, for example {@code -Drecord.entries=250,20000}.
 */
@LongRunning
class RecordSpeedIT extends MemberApiTestBase {
    private static final String SIZES = System.getProperty("record.entries", "250");
    private static final int SESSIONS = 5;
    /** Chromium keeps the processors busy for a while after it opens a window. That time is not the page's. */
    private static final int WINDOW_STARTUP_MILLIS = 2_000;

    private static final int ENTRIES_PER_VISIT = 25;
    private static final int ENTRIES_PER_CHANGE = 200;
    private static final int TESTS = 60;
    private static final LocalDate TODAY = LocalDate.of(2026, 11, 1);
    /** A script that returns the time from the start of navigation until the record is painted. */
    private static final String SHOWN = "() => performance.getEntriesByName('record')[0]?.startTime";

    @Test
    void measuresRecordLoadTime() throws Exception {
        Map<Integer, String> cards = new TreeMap<>();
        for (String size : SIZES.split(",", -1)) {
            cards.put(Integer.parseInt(size), record(Integer.parseInt(size)));
        }
        try (Chromium chromium = Chromium.start()) {
            cards.values().forEach(card -> measure(chromium, card)); // The service and the browser warm up.
            cards.forEach((entries, card) -> {
                List<Session> sessions = Stream.generate(() -> measure(chromium, card))
                        .limit(SESSIONS)
                        .toList();
                System.out.printf(
                        "%,d entries: first load %s ms, second load %s ms%n",
                        entries,
                        sessions.stream().map(Session::firstMillis).toList(),
                        sessions.stream().map(Session::secondMillis).toList());
            });
        }
    }

    /** The load times in a new browser session, whose cache is empty at first. */
    private record Session(long firstMillis, long secondMillis) {}

    private static Session measure(Chromium chromium, String card) {
        String address = "http://127.0.0.1:%d/record/?card=%s".formatted(consortium.port("hospital-a"), card);
        try (Page page = chromium.page(Chromium.WIDE)) {
            page.waitForTimeout(WINDOW_STARTUP_MILLIS);
            return new Session(load(page, address + "#token=" + consortium.token("hospital-a")), load(page, address));
        }
    }

    private static long load(Page page, String address) {
        page.navigate(address);
        Number millis = (Number) page.waitForFunction(SHOWN).jsonValue();
        assertThat(page.locator(".person").innerText()).contains("Canary-Family");
        return Math.round(millis.doubleValue());
    }

    /**
     * Creates a card with the given number of entries. The entries resemble those that a hospital writes over many
     * years.
     */
    private static String record(int size) throws Exception {
        String patient = UUID.randomUUID().toString();
        String card = open(patient);
        for (int from = 1; from < size; from += ENTRIES_PER_CHANGE) {
            List<JsonObject> entries = new ArrayList<>();
            for (int number = from; number < Math.min(size, from + ENTRIES_PER_CHANGE); number++) {
                entries.add(entry(number, size, patient));
            }
            String change = post("hospital-a", changes(card), change(entries.toArray(JsonObject[]::new)))
                    .bodyAsJsonObject()
                    .getString("change");
            String state;
            do { // This loop needs no pause, because each request is a long poll.
                state = proposal("hospital-a", change).getString("state");
            } while (state.equals("pending") || state.equals("endorsed"));
            assertThat(state).isEqualTo("committed");
        }
        return card;
    }

    static JsonObject entry(int number, int size, String patient) {
        int visit = number / ENTRIES_PER_VISIT;
        String day = TODAY.minusDays(visit * 9_000L * ENTRIES_PER_VISIT / size).toString();
        boolean active = visit % 8 == 0;
        JsonObject entry = json("{id: ?, subject: {reference: ?}}", "e" + number, "Patient/" + patient);
        return switch (number % ENTRIES_PER_VISIT) {
            case 0 ->
                entry.put("resourceType", "Encounter")
                        .put("status", "finished")
                        .put("class", coding("http://terminology.hl7.org/CodeSystem/v3-ActCode", "AMB", "ambulatory"))
                        .put("type", new JsonArray().add(concept("http://snomed.info/sct", "185349003", "Check-up")))
                        .put("period", new JsonObject().put("start", day).put("end", day));
            case 1 ->
                entry.put("resourceType", "Condition")
                        .put("clinicalStatus", clinical(active ? "active" : "resolved"))
                        .put("code", concept("http://snomed.info/sct", "1000" + visit, "Problem " + visit))
                        .put("onsetDateTime", day);
            case 2 ->
                entry.put("resourceType", "MedicationRequest")
                        .put("status", active ? "active" : "stopped")
                        .put("intent", "order")
                        .put(
                                "medicationCodeableConcept",
                                concept(
                                        "http://www.nlm.nih.gov/research/umls/rxnorm",
                                        "2000" + visit,
                                        "Medicine " + visit))
                        .put("authoredOn", day);
            case 3 ->
                entry.put("resourceType", "Procedure")
                        .put("status", "completed")
                        .put("code", concept("http://snomed.info/sct", "3000" + visit, "Procedure " + visit))
                        .put("performedDateTime", day);
            default -> result(entry, number % TESTS, 4 + number * 7 % 50 / 10.0).put("effectiveDateTime", day);
        };
    }

    private static JsonObject clinical(String status) {
        return concept("http://terminology.hl7.org/CodeSystem/condition-clinical", status, status);
    }

    private static JsonObject result(JsonObject entry, int test, double value) {
        JsonObject range = new JsonObject().put("low", amount(4)).put("high", amount(8));
        return entry.put("resourceType", "Observation")
                .put("status", "final")
                .put("code", concept("http://loinc.org", "7000-" + test, "Test " + test + " [Moles/volume] in Blood"))
                .put("valueQuantity", amount(value))
                .put("referenceRange", new JsonArray().add(range));
    }

    private static JsonObject amount(double value) {
        return json("{value: ?, unit: 'mmol/L', system: 'http://unitsofmeasure.org', code: 'mmol/L'}", value);
    }

    private static JsonObject concept(String system, String code, String text) {
        return json("{coding: [?], text: ?}", coding(system, code, text), text);
    }

    private static JsonObject coding(String system, String code, String text) {
        return new JsonObject().put("system", system).put("code", code).put("display", text);
    }
}

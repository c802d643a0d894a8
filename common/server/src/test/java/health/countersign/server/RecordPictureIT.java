package health.countersign.server;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static health.countersign.platform.http.JsonTemplates.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import health.countersign.platform.http.Chromium;
import health.countersign.processes.LongRunning;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Creates the screenshot at the top of README.md. Copy it from {@code target} to {@code docs}. */
@LongRunning
class RecordPictureIT extends MemberApiTestBase {
    private static final String PATIENT = "0b7e5f1c-6f0e-4c8a-9a51-3d2f1c7e9a10";
    private static final Path PICTURE = Path.of("target", "record.png");

    @Test
    void capturesRecordScreenshot() throws Exception {
        JsonObject opened = submit("hospital-a", "/v1/cards", anna());
        String card = opened.getString("card");
        awaitCommitted(opened.getString("change"));
        write("hospital-a", card, hospital());
        write("clinic", card, clinic());

        try (Chromium chromium = Chromium.start()) {
            Page page = chromium.page(Chromium.WIDE);
            page.navigate("http://127.0.0.1:%d/record/?card=%s#token=%s"
                    .formatted(consortium.port("hospital-a"), card, consortium.token("hospital-a")));
            assertThat(page.locator(".right")).isVisible();
            assertThat(page.getByRole(AriaRole.REGION, new Page.GetByRoleOptions().setName("Results")))
                    .containsText("too high");
            page.screenshot(new Page.ScreenshotOptions().setPath(PICTURE));
        }
        assertThat(PICTURE).isNotEmptyFile();
    }

    private static void write(String organization, String card, List<JsonObject> entries) throws Exception {
        JsonObject body = change(entries.toArray(JsonObject[]::new));
        awaitCommitted(
                post(organization, changes(card), body).bodyAsJsonObject().getString("change"));
    }

    private static void awaitCommitted(String change) {
        List.of("hospital-a", "clinic").forEach(organization -> committed(organization, change));
    }

    private static JsonObject anna() {
        JsonObject name = json("{given: ['Anna'], family: 'Miller'}");
        return patient(PATIENT)
                .put("name", new JsonArray().add(name))
                .put("gender", "female")
                .put("birthDate", "1962-03-14");
    }

    private static List<JsonObject> hospital() {
        List<JsonObject> entries = new ArrayList<>(List.of(
                about("AllergyIntolerance", "penicillin", "Penicillin", "patient"),
                about("Condition", "diabetes", "Type 2 diabetes", "subject")
                        .put("onsetDateTime", "2019-05-02")
                        .put("clinicalStatus", active("condition-clinical")),
                medicine("metformin", "Metformin", 850, 2, "2019-05-02"),
                visit("first", "2026-03-09"),
                visit("second", "2026-09-14")));
        double[] sugar = {6.8, 7.1, 7.4, 7.9};
        for (int i = 0; i < sugar.length; i++) {
            JsonObject range = json("{low: {value: 4}, high: {value: 6}}");
            entries.add(about("Observation", "hba1c-" + i, "HbA1c", "subject")
                    .put("status", "final")
                    .put("effectiveDateTime", "2026-0%d-14".formatted(3 + 2 * i))
                    .put("valueQuantity", quantity(sugar[i], "%"))
                    .put("referenceRange", new JsonArray().add(range)));
        }
        return entries;
    }

    private static List<JsonObject> clinic() {
        return List.of(
                about("Condition", "pressure", "High blood pressure", "subject")
                        .put("onsetDateTime", "2026-08-20")
                        .put("clinicalStatus", active("condition-clinical")),
                medicine("ramipril", "Ramipril", 5, 1, "2026-08-20"));
    }

    private static JsonObject about(String type, String id, String name, String patient) {
        return json("{resourceType: ?, id: ?, code: {text: ?}}", type, id, name)
                .put(patient, new JsonObject().put("reference", "Patient/" + PATIENT));
    }

    private static JsonObject active(String system) {
        return json("{coding: [{system: ?, code: 'active'}]}", "http://terminology.hl7.org/CodeSystem/" + system);
    }

    private static JsonObject visit(String id, String day) {
        JsonObject visit = about("Encounter", id, "", "subject");
        visit.remove("code");
        return visit.put("status", "finished")
                .put("class", json("{system: 'http://terminology.hl7.org/CodeSystem/v3-ActCode', code: 'AMB'}"))
                .put("type", new JsonArray().add(new JsonObject().put("text", "Diabetes check-up")))
                .put("period", new JsonObject().put("start", day).put("end", day));
    }

    private static JsonObject medicine(String id, String name, int milligrams, int timesPerDay, String since) {
        JsonObject medicine = about("MedicationRequest", id, name, "subject");
        Object code = medicine.remove("code");
        JsonObject dose = json(
                "{timing: {repeat: {frequency: ?, period: 1, periodUnit: 'd'}}, doseAndRate: [{doseQuantity: ?}]}",
                timesPerDay,
                quantity(milligrams, "mg"));
        return medicine.put("status", "active")
                .put("intent", "order")
                .put("medicationCodeableConcept", code)
                .put("authoredOn", since)
                .put("dosageInstruction", new JsonArray().add(dose));
    }

    private static JsonObject quantity(Number value, String unit) {
        return new JsonObject().put("value", value).put("unit", unit);
    }
}

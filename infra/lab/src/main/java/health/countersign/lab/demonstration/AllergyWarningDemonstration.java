package health.countersign.lab.demonstration;

import static health.countersign.lab.demonstration.DemonstrationContext.OTHER_HOSPITAL;

import health.countersign.app.console.SuggestedCommandLine;
import health.countersign.lab.demonstration.DemonstrationStep.Fact;
import health.countersign.lab.demonstration.DemonstrationStep.State;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Checks a draft order for amoxicillin at one hospital, against the penicillin allergy that another has recorded. */
record AllergyWarningDemonstration(DemonstrationContext context) implements Demonstration {
    private static final String MEDICATION = "Amoxicillin 500 mg";

    @Override
    public DemonstrationResult run(Consumer<DemonstrationStep> steps) throws TimeoutException {
        String hospital = context.nameOf(OTHER_HOSPITAL);
        steps.accept(new DemonstrationStep(
                "order",
                State.ACTION,
                "%s drafts an order for %s".formatted(hospital, MEDICATION),
                "Its own server checks the draft against the shared record. The draft is not stored."));
        String path = "/v1/cards/%s/warnings".formatted(context.patient().card());
        Buffer drafts = JsonObject.of("resources", JsonArray.of(order())).toBuffer();
        JsonArray warnings = context.requireSuccess(
                        context.members().of(OTHER_HOSPITAL).post(path, drafts, Map.of()))
                .json()
                .getJsonArray("results")
                .getJsonObject(0)
                .getJsonArray("warnings");
        String curl = "curl -H \"Authorization: Bearer $(%s)\" -H 'Content-Type: application/json' -d '%s' %s%s"
                .formatted(
                        SuggestedCommandLine.of(
                                "token",
                                OTHER_HOSPITAL,
                                "--dir",
                                context.local().files().directory()),
                        drafts,
                        context.service(OTHER_HOSPITAL),
                        path);
        return conclude(objects(warnings), steps)
                .withLink("Open the chart at " + hospital, context.chart(OTHER_HOSPITAL, "summary"))
                .withCommands(curl);
    }

    private JsonObject order() {
        return JsonObject.of("resourceType", "MedicationRequest", "status", "active", "intent", "order")
                .put("subject", context.patientReference())
                .put("medicationCodeableConcept", JsonObject.of("text", MEDICATION));
    }

    /** Reports each warning. The expected outcome is a warning about another organization's allergy. */
    static DemonstrationResult conclude(List<JsonObject> warnings, Consumer<DemonstrationStep> steps) {
        for (int index = 0; index < warnings.size(); index++) {
            JsonObject warning = warnings.get(index);
            List<Fact> facts = evidence(warning)
                    .flatMap(AllergyWarningDemonstration::facts)
                    .toList();
            String title = "critical".equals(warning.getString("level")) ? "Critical warning" : "Warning";
            steps.accept(new DemonstrationStep("warning-" + index, State.WARNING, title, warning.getString("summary"))
                    .withFacts(facts));
        }
        return warnings.stream()
                .filter(warning -> warning.getString("kind").equals("allergy"))
                .flatMap(AllergyWarningDemonstration::evidence)
                .filter(entry -> !OTHER_HOSPITAL.value().equals(entry.getString("author")))
                .findFirst()
                .map(entry -> DemonstrationResult.success(
                        "The prescriber is warned in time",
                        entry.getString("source") + " recorded the allergy, and nobody had to ask for it. A hospital's"
                                + " own system gets the same warning through CDS Hooks, FHIR or HL7 v2. To see it in"
                                + " the chart, add the medication there."))
                .orElseGet(() -> DemonstrationResult.unexpected("There was no warning about another organization's"
                        + " allergy. Check whether someone has ended the patient's penicillin allergy."));
    }

    private static Stream<JsonObject> evidence(JsonObject warning) {
        return objects(warning.getJsonArray("evidence", new JsonArray())).stream();
    }

    private static Stream<Fact> facts(JsonObject evidence) {
        return Stream.of(
                        new Fact("Evidence", evidence.getString("title", "")),
                        new Fact("Details", evidence.getString("details", "")),
                        new Fact("Recorded by", evidence.getString("source", "")),
                        new Fact("Date", evidence.getString("date", "")))
                .filter(fact -> fact.value() != null && !fact.value().isEmpty());
    }

    private static List<JsonObject> objects(JsonArray array) {
        return array.stream().map(JsonObject.class::cast).toList();
    }
}

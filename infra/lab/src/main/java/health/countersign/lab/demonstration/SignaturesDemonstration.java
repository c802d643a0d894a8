package health.countersign.lab.demonstration;

import static health.countersign.lab.demonstration.DemonstrationContext.HOSPITAL;
import static health.countersign.lab.demonstration.DemonstrationContext.OTHER_HOSPITAL;

import health.countersign.client.Change;
import health.countersign.client.Proposal;
import health.countersign.lab.demonstration.DemonstrationStep.State;
import health.countersign.platform.operations.WallClock;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.UUID;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** Records a heart rate at one hospital, and reports the other organizations' countersignatures as they arrive. */
record SignaturesDemonstration(DemonstrationContext context) implements Demonstration {
    private static final String HEART_RATE = """
        {"resourceType": "Observation", "status": "final",
         "category": [{"coding": [
           {"system": "http://terminology.hl7.org/CodeSystem/observation-category", "code": "vital-signs"}]}],
         "code": {"coding": [{"system": "http://loinc.org", "code": "8867-4"}], "text": "Heart rate"},
         "valueQuantity": {"value": 72, "unit": "/min", "system": "http://unitsofmeasure.org", "code": "/min"}}
        """;

    @Override
    public DemonstrationResult run(Consumer<DemonstrationStep> steps) throws TimeoutException {
        Change change = Change.of("demonstration of countersignatures").entry(heartRate());
        String id = context.call(
                        HOSPITAL, client -> client.submit(context.patient().card(), change))
                .change();
        steps.accept(new DemonstrationStep(
                "entry",
                State.ACTION,
                context.nameOf(HOSPITAL) + " records a heart rate of 72/min",
                "It signs the entry, but cannot add it to the record alone."));
        return conclude(new SignatureWatcher(context, HOSPITAL, steps).watch(id), steps)
                .withLink(
                        "Open the history at " + context.nameOf(OTHER_HOSPITAL),
                        context.chart(OTHER_HOSPITAL, "history"))
                .withCommands(context.historyCommand(OTHER_HOSPITAL));
    }

    private Buffer heartRate() {
        Instant now = WallClock.system().instant().truncatedTo(ChronoUnit.SECONDS);
        return new JsonObject(HEART_RATE)
                .put("id", UUID.randomUUID().toString())
                .put("subject", context.patientReference())
                .put("effectiveDateTime", now.toString())
                .toBuffer();
    }

    private static DemonstrationResult conclude(Proposal proposal, Consumer<DemonstrationStep> steps) {
        if (!proposal.isCommitted()) {
            return DemonstrationResult.unexpected(
                    "The entry should have been committed, but its status is '%s'.".formatted(proposal.code()));
        }
        String transaction = proposal.json().getJsonObject("receipt").getString("transaction");
        steps.accept(new DemonstrationStep(
                "ledger",
                State.PASSED,
                "Committed to the ledger",
                ("Transaction %.12s… has a hash of the entry, but no medical content. It includes the signatures"
                                + " that had arrived when there were enough.")
                        .formatted(transaction)));
        return DemonstrationResult.success(
                "The entry is countersigned",
                "A countersignature proves who recorded what. Nobody can alter the entry unnoticed, and its author"
                        + " cannot deny it. The signatures are automatic, and are not a clinical review.");
    }
}

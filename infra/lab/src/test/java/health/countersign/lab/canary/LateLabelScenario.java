package health.countersign.lab.canary;

import static health.countersign.lab.canary.CanaryConsortium.AUTHOR;
import static health.countersign.lab.canary.CanaryConsortium.CLINIC;
import static health.countersign.lab.canary.CanaryConsortium.HOSPITAL;
import static health.countersign.lab.canary.CanaryConsortium.WITHOUT_RIVALS;
import static health.countersign.platform.http.JsonTemplates.json;

import health.countersign.lab.attack.FhirSamples;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;

/** Shares facts between two hospitals, and labels them. Afterward, the clinic gets access to the card. */
final class LateLabelScenario implements Scenario {
    private final CanaryPatient patient;
    private final List<InputFormat> formats;
    private final Consumer<CanaryPatient> admitClinic;
    private final List<JsonObject> entries = new ArrayList<>();
    private JsonObject control;

    LateLabelScenario(CanaryPatient patient, List<InputFormat> formats, Consumer<CanaryPatient> admitClinic) {
        this.formats = formats;
        this.patient = patient;
        this.admitClinic = admitClinic;
    }

    @Override
    public CanaryPatient patient() {
        return patient;
    }

    @Override
    public void share() {
        patient.register(List.of(AUTHOR, HOSPITAL));
        for (InputFormat format : formats) {
            // The clinic gets the section's key, which also opens the earlier version in Kafka; see the threat model.
            Marker marker = patient.marker(format)
                    .readBy(AUTHOR)
                    .labeledAfterReaching(HOSPITAL)
                    .allow(Set.of(Exposure.ESCROW), HOSPITAL)
                    .allow(Set.of(Exposure.KAFKA), CLINIC);
            entries.add(format.share(patient, marker));
        }
        control = patient.writeControl(AUTHOR, HOSPITAL, CLINIC);
        patient.awaitAt(HOSPITAL, control);
    }

    @Override
    public void protect() {
        entries.forEach(entry -> patient.put(CanaryPatient.labeled(entry)));
        patient.awaitDelivery(HOSPITAL);
        admitClinic.accept(patient);
        // The control is the last shared entry of the history that the clinic fetches.
        patient.awaitAt(CLINIC, control);
        patient.awaitDelivery(CLINIC);
    }

    static void declareEmergency(CanaryPatient patient) {
        patient.consortium()
                .staff(CLINIC)
                .post("/v1/cards/%s/emergency".formatted(patient.card()), json("{reason: 'unconscious after a fall'}"));
    }

    static void giveConsent(CanaryPatient patient) {
        byte[] consent = FhirSamples.consent(UUID.randomUUID().toString(), patient.id(), CLINIC.value(), "active");
        patient.put(new JsonObject(Buffer.buffer(consent)));
    }

    static void handOver(CanaryPatient patient) {
        JsonObject request = json("{parties: ?, history: true, reason: 'moved'}", CanaryPatient.names(WITHOUT_RIVALS));
        patient.awaitCommit(patient.author().post("/v1/cards/%s/parties".formatted(patient.card()), request));
    }
}

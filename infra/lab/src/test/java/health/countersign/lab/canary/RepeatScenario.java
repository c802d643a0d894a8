package health.countersign.lab.canary;

import static health.countersign.lab.canary.CanaryConsortium.AUTHOR;
import static health.countersign.lab.canary.CanaryConsortium.HOSPITAL;

import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;

/** Repeats restricted diagnoses without a label, in later messages and documents with new ids and for other visits. */
final class RepeatScenario implements Scenario {
    private static final List<InputFormat> REPEATING =
            List.of(InputFormat.HL7V2_DIAGNOSIS, InputFormat.CDA, InputFormat.FHIR_DOCUMENT);

    private final CanaryPatient patient;
    private final List<Runnable> laterSteps = new ArrayList<>();

    RepeatScenario(CanaryPatient patient) {
        this.patient = patient;
    }

    @Override
    public CanaryPatient patient() {
        return patient;
    }

    @Override
    public void share() {
        patient.register(List.of(AUTHOR, HOSPITAL));
        for (InputFormat format : REPEATING) {
            repeatRestricted(format, format);
            Marker marker =
                    patient.marker(format + "-labeled-later").readBy(AUTHOR).labeledAfterReaching(HOSPITAL);
            JsonObject entry = format.share(patient, marker);
            laterSteps.add(() -> patient.put(CanaryPatient.labeled(entry)));
            laterSteps.add(() -> format.send(patient, marker, false));
        }
        repeatRestricted(InputFormat.FHIR_RESOURCE, InputFormat.CDA);
        repeatRestricted(InputFormat.CDA, InputFormat.REST);
        repeatRestricted(InputFormat.HL7V2_RESULT, InputFormat.HL7V2_RESULT);
        patient.awaitDelivery(HOSPITAL);
    }

    private void repeatRestricted(InputFormat first, InputFormat second) {
        Marker marker = patient.marker(first + "-then-" + second).readBy(AUTHOR);
        first.send(patient, marker, true);
        laterSteps.add(() -> second.send(patient, marker, false));
    }

    @Override
    public void protect() {
        laterSteps.forEach(Runnable::run);
        patient.awaitAt(HOSPITAL, patient.writeControl(AUTHOR, HOSPITAL));
    }
}

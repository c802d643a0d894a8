package health.countersign.lab.canary;

import static health.countersign.lab.canary.CanaryConsortium.AUTHOR;
import static health.countersign.lab.canary.CanaryConsortium.CLINIC;
import static health.countersign.lab.canary.CanaryConsortium.HOSPITAL;
import static health.countersign.lab.canary.CanaryConsortium.INSURER;
import static health.countersign.lab.canary.CanaryConsortium.MEMBERS;
import static health.countersign.lab.canary.CanaryConsortium.OFFICE;

import io.vertx.core.json.JsonObject;
import java.time.LocalDate;
import java.util.Optional;

/**
 * Bills and pays an ordinary visit, and then labels the visit. The claim and its response must become confidential,
 * which hides them from guardians.
 */
final class LateLabeledClaimScenario implements Scenario {
    private final CanaryPatient patient;
    private JsonObject visit;

    LateLabeledClaimScenario(CanaryPatient patient) {
        this.patient = patient;
    }

    @Override
    public CanaryPatient patient() {
        return patient;
    }

    @Override
    public void share() {
        patient.register(MEMBERS);
        X12Billing billing = new X12Billing(patient);
        billing.insure();
        LocalDate day = patient.nextDay();
        visit = patient.visit(day);
        patient.put(visit);
        String number = marker("claim");
        billing.bill(OFFICE, number, day, "M545");
        billing.remit(OFFICE, number, marker("response"), Optional.empty());
        patient.awaitShownToGuardian("claim", "response");
    }

    private String marker(String name) {
        return patient.marker(name).readBy(AUTHOR, OFFICE, INSURER).text();
    }

    @Override
    public void protect() {
        patient.put(CanaryPatient.labeled(visit));
        patient.awaitHiddenFromGuardian("claim", "response");
        patient.writeControl(AUTHOR, HOSPITAL, CLINIC);
        patient.awaitDelivery(HOSPITAL, CLINIC);
    }
}

package health.countersign.lab.canary;

import static health.countersign.lab.canary.CanaryConsortium.AUTHOR;
import static health.countersign.lab.canary.CanaryConsortium.CLINIC;
import static health.countersign.lab.canary.CanaryConsortium.HOSPITAL;
import static health.countersign.lab.canary.CanaryConsortium.INSURER;
import static health.countersign.lab.canary.CanaryConsortium.MEMBERS;
import static health.countersign.lab.canary.CanaryConsortium.OFFICE;

import health.countersign.domain.OrganizationId;
import io.vertx.core.json.JsonObject;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/** Bills and pays an ordinary visit, and then labels the visit. The claim and its response must follow. */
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
        patient.awaitDelivery(HOSPITAL, CLINIC);
    }

    private String marker(String name) {
        return patient.marker(name)
                .readBy(AUTHOR, OFFICE, INSURER)
                .labeledAfterReaching(HOSPITAL, CLINIC)
                .text();
    }

    @Override
    public void protect() {
        patient.put(CanaryPatient.labeled(visit));
        for (OrganizationId provider : List.of(HOSPITAL, CLINIC)) {
            patient.awaitProtection(() -> {
                String card = patient.consortium()
                        .staff(provider)
                        .get("/v1/cards/" + patient.card())
                        .encode();
                return !card.contains(patient.word("claim")) && !card.contains(patient.word("response"));
            });
        }
        patient.writeControl(AUTHOR, HOSPITAL, CLINIC);
        patient.awaitDelivery(HOSPITAL, CLINIC);
    }
}

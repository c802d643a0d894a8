package health.countersign.lab.canary;

import static health.countersign.lab.canary.CanaryConsortium.AUTHOR;
import static health.countersign.lab.canary.CanaryConsortium.CLINIC;
import static health.countersign.lab.canary.CanaryConsortium.HOSPITAL;
import static health.countersign.lab.canary.CanaryConsortium.INSURER;
import static health.countersign.lab.canary.CanaryConsortium.MEMBERS;
import static health.countersign.lab.canary.CanaryConsortium.OFFICE;

import health.countersign.domain.OrganizationId;
import java.time.LocalDate;
import java.util.EnumSet;
import java.util.Optional;

/**
 * Bills a restricted visit and a restricted diagnosis, and pays both claims. A diagnosis code is too short for a
 * marker, so the markers are the numbers of the claims and of their responses.
 */
record ConfidentialClaimScenario(CanaryPatient patient) implements Scenario {
    @Override
    public void share() {
        patient.register(MEMBERS);
        new X12Billing(patient).insure();
    }

    @Override
    public void protect() {
        LocalDate first = patient.nextDay();
        patient.put(CanaryPatient.labeled(patient.visit(first)));
        billAndPay("visit", AUTHOR, first, "M545");

        LocalDate second = patient.nextDay();
        patient.put(patient.visit(second));
        patient.put(CanaryPatient.labeled(patient.entry(
                "Condition",
                "{code: {coding: [{system: 'http://hl7.org/fhir/sid/icd-10-cm', code: 'F11.20'}]}, note: [{text: ?}]}",
                patient.marker("diagnosis-note").readBy(AUTHOR).text())));
        billAndPay("diagnosis", OFFICE, second, "F1120");

        patient.writeControl(AUTHOR, HOSPITAL, CLINIC);
        patient.awaitDelivery(HOSPITAL, CLINIC);
    }

    private void billAndPay(String name, OrganizationId biller, LocalDate day, String diagnosis) {
        X12Billing billing = new X12Billing(patient);
        String number = billingMarker(name + "-claim", biller).text();
        billing.bill(biller, number, day, diagnosis);
        billing.remit(biller, number, billingMarker(name + "-response", biller).text(), Optional.empty());
    }

    private Marker billingMarker(String name, OrganizationId biller) {
        return patient.marker(name)
                .readBy(AUTHOR, biller, INSURER)
                .allow(EnumSet.range(Exposure.STORED, Exposure.FEED), OFFICE);
    }
}

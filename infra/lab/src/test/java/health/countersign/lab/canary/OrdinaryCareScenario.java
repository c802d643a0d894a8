package health.countersign.lab.canary;

import static health.countersign.lab.canary.CanaryConsortium.AUTHOR;
import static health.countersign.lab.canary.CanaryConsortium.CLINIC;
import static health.countersign.lab.canary.CanaryConsortium.HOSPITAL;
import static health.countersign.lab.canary.CanaryConsortium.INSURER;
import static health.countersign.lab.canary.CanaryConsortium.MEMBERS;
import static health.countersign.lab.canary.CanaryConsortium.OFFICE;

import java.time.LocalDate;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/**
 * Shares and bills care without a label. Its markers are the positive controls of the feeds and the gateways' routes.
 * The payer's check also withholds an overpayment on another patient's account, which must stay off this card.
 */
record OrdinaryCareScenario(CanaryPatient patient) implements Scenario {
    @Override
    public void share() {
        patient.register(MEMBERS);
        Marker result = patient.marker("result")
                .readBy(AUTHOR, HOSPITAL, CLINIC)
                .require(Set.of(Exposure.GUARDIAN, Exposure.JOURNAL), AUTHOR, HOSPITAL, CLINIC)
                .require(Set.of(Exposure.FEED), HOSPITAL, CLINIC);
        InputFormat.HL7V2_RESULT.send(patient, result, false);

        X12Billing billing = new X12Billing(patient);
        billing.insure();
        LocalDate day = patient.nextDay();
        patient.put(patient.visit(day));
        String number = billingMarker("claim")
                .require(Set.of(Exposure.JOURNAL), OFFICE, INSURER)
                .text();
        billing.bill(OFFICE, number, day, "M545");
        // Only the parties of the check get its adjustment: the payer, the payee and the payee's billing office.
        Marker account = patient.marker("other-account")
                .allow(EnumSet.range(Exposure.STORED, Exposure.HISTORY), INSURER, AUTHOR, OFFICE)
                .require(Set.of(Exposure.JOURNAL), INSURER, OFFICE);
        patient.marker(X12Billing.checkName(number))
                .readBy(AUTHOR, OFFICE, INSURER)
                .allow(Set.of(Exposure.GUARDIAN), AUTHOR);
        billing.remit(OFFICE, number, billingMarker("response").text(), Optional.of(account.text()));
    }

    private Marker billingMarker(String name) {
        return patient.marker(name)
                .readBy(AUTHOR, OFFICE, INSURER)
                .require(Set.of(Exposure.KAFKA), AUTHOR, OFFICE, INSURER)
                .require(Set.of(Exposure.GUARDIAN), AUTHOR);
    }

    @Override
    public void protect() {
        patient.awaitDelivery(HOSPITAL, CLINIC);
    }
}

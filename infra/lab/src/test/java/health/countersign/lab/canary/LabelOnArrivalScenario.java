package health.countersign.lab.canary;

import static health.countersign.lab.canary.CanaryConsortium.AUTHOR;
import static health.countersign.lab.canary.CanaryConsortium.CLINIC;
import static health.countersign.lab.canary.CanaryConsortium.HOSPITAL;
import static health.countersign.lab.canary.CanaryConsortium.WITHOUT_RIVALS;

import java.util.Set;

/** Sends a labeled fact in each format, to a card that has a party of each role. */
record LabelOnArrivalScenario(CanaryPatient patient) implements Scenario {
    @Override
    public void share() {
        patient.register(WITHOUT_RIVALS);
        for (InputFormat format : InputFormat.values()) {
            Marker marker = patient.marker(format).readBy(AUTHOR).allow(Set.of(Exposure.ESCROW), HOSPITAL, CLINIC);
            if (format == InputFormat.BINARY) {
                marker.require(Set.of(Exposure.ESCROW), HOSPITAL, CLINIC);
            }
            format.send(patient, marker, true);
        }
    }

    @Override
    public void protect() {
        patient.writeControl(AUTHOR, HOSPITAL, CLINIC);
        patient.awaitDelivery(HOSPITAL, CLINIC);
    }
}

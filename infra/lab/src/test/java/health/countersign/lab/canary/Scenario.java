package health.countersign.lab.canary;

import java.util.List;
import java.util.function.Function;

/** The fate of one patient's markers. All scenarios finish {@link #share} before any starts {@link #protect}. */
interface Scenario {
    CanaryPatient patient();

    /** Opens the card, and sends the markers that other organizations receive at first. */
    void share();

    /** Sends the restricted markers, labels or erases the shared ones, and waits until that has taken effect. */
    void protect();

    /** Returns all scenarios. */
    static List<Scenario> all(CanaryConsortium consortium) {
        Function<String, CanaryPatient> patient = name -> new CanaryPatient(consortium, name);
        return List.of(
                new LabelOnArrivalScenario(patient.apply("arrival")),
                new LateLabelScenario(patient.apply("emergency"), InputFormat.ALL, LateLabelScenario::declareEmergency),
                new LateLabelScenario(patient.apply("consent"), InputFormat.SAMPLE, LateLabelScenario::giveConsent),
                new LateLabelScenario(patient.apply("handover"), InputFormat.SAMPLE, LateLabelScenario::handOver),
                new RepeatScenario(patient.apply("repeat")),
                new ConfidentialClaimScenario(patient.apply("confidential-claim")),
                new LateLabeledClaimScenario(patient.apply("billed-then-labeled")),
                new AuthorizationScenario(patient.apply("authorization")),
                new OrdinaryCareScenario(patient.apply("ordinary-care")),
                new CompetitorScenario(patient.apply("competitors")),
                new ErasureScenario(patient.apply("erased-section"), false),
                new ErasureScenario(patient.apply("erased-card"), true));
    }
}

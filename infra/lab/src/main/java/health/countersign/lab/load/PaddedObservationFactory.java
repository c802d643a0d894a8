package health.countersign.lab.load;

import health.countersign.lab.attack.FhirSamples;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/** Creates FHIR Observations of a given size for load tests. */
final class PaddedObservationFactory {
    private static final String NOTE = ",\"note\":[{\"text\":\"";
    private static final String END = "\"}]}";

    private PaddedObservationFactory() {}

    /** Returns an Observation that is padded with a note to the given size in bytes. */
    static byte[] observation(String patient, int bytes) {
        String json =
                new String(FhirSamples.observation(UUID.randomUUID().toString(), patient, 72), StandardCharsets.UTF_8);
        String open = json.substring(0, json.length() - 1);
        int missing = bytes - open.length() - NOTE.length() - END.length();
        return (open + NOTE + "x".repeat(Math.max(0, missing)) + END).getBytes(StandardCharsets.UTF_8);
    }
}

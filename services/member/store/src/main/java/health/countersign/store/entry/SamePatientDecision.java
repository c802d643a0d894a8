package health.countersign.store.entry;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.stream.Stream;

/**
 * A user's decision on whether two cards belong to the same patient. It is stored on each card as an extension of a
 * Patient entry.
 */
public enum SamePatientDecision {
    /** The cards describe one person. */
    SAME("same", "https://countersign.health/same-person"),
    /** The cards describe two people. */
    DIFFERENT("different", "https://countersign.health/different-person");

    private final String wire;
    private final String url;

    SamePatientDecision(String wire, String url) {
        this.wire = wire;
        this.url = url;
    }

    /**
     * Parses the name that the REST API uses.
     *
     * @throws IllegalArgumentException if it is neither {@code same} nor {@code different}
     */
    public static SamePatientDecision of(String wire) {
        return Stream.of(values())
                .filter(decision -> decision.wire.equals(wire))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("expected 'same' or 'different'"));
    }

    /**
     * Returns the URL of the FHIR extension that stores this decision. The extension's {@code valueReference} points to
     * a Patient on the other card.
     */
    public String url() {
        return url;
    }

    /**
     * Returns references to the Patients on other cards about which this decision was made. They are read from the
     * extensions of {@code patient}. For example, the decision "same" yields the Patients that a user marked as the
     * same person as {@code patient}.
     */
    Stream<String> references(JsonNode patient) {
        return patient.path("extension")
                .valueStream()
                .filter(extension -> extension.path("url").asText().equals(url))
                .map(extension -> extension.at("/valueReference/reference").asText());
    }
}

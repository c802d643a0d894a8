package health.countersign.rules.resource;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.Confidentiality;
import health.countersign.fhir.value.ConfidentialityCodes;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads confidentiality levels from FHIR security labels. */
public final class SecurityLabels {

    /** HL7's code system of confidentiality levels. */
    public static final String SYSTEM = ConfidentialityCodes.SYSTEM;

    private SecurityLabels() {}

    /**
     * Returns the confidentiality level of a resource, or empty if it is not labeled restricted. The labels are those
     * in {@code meta.security} and, for a DocumentReference, also those in {@code securityLabel}.
     */
    public static Optional<Confidentiality> of(JsonNode resource) {
        return ConfidentialityCodes.ofResource(resource).map(Confidentiality::of);
    }

    /** Returns the highest confidentiality level among the given resources. */
    public static Optional<Confidentiality> of(List<JsonNode> resources) {
        return resources.stream().flatMap(resource -> of(resource).stream()).max(Comparator.naturalOrder());
    }

    /** Returns the highest confidentiality level among the given Codings. */
    public static Optional<Confidentiality> highest(Stream<JsonNode> codings) {
        return codings.flatMap(coding -> level(coding).stream()).max(Comparator.naturalOrder());
    }

    /** Returns the confidentiality level of one Coding. A Coding without a system is read as an HL7 code. */
    public static Optional<Confidentiality> level(JsonNode coding) {
        return ConfidentialityCodes.ofCoding(coding).map(Confidentiality::of);
    }
}

package health.countersign.rules.resource;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.Confidentiality;
import health.countersign.fhir.value.ConfidentialityCodes;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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

    /**
     * Returns the highest level of a resource and of all resources that are nested in it. This includes the element
     * {@code confidentiality} of a Composition.
     */
    public static Optional<Confidentiality> anywhereIn(JsonNode resource) {
        Set<String> codes = new HashSet<>();
        Deque<JsonNode> remaining = new ArrayDeque<>(List.of(resource));
        while (!remaining.isEmpty()) {
            JsonNode node = remaining.pop();
            if (node.has("resourceType")) {
                ConfidentialityCodes.ofResource(node).ifPresent(codes::add);
                codes.add(node.path("confidentiality").asText());
            }
            node.valueStream().filter(JsonNode::isContainerNode).forEach(remaining::push);
        }
        return ConfidentialityCodes.highest(codes.stream()).map(Confidentiality::of);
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

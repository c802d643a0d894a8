package health.countersign.store.erased;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.fhir.identity.PlaceholderDetector;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Collects the identifiers in a patient's resources that lead to that patient, such as member ids and the numbers of
 * claims, accounts and visits. Identifiers of providers and payers are not collected.
 */
public final class RelatedIdentifierCollector {
    /** Shorter values come from counters, so many patients have the same one. */
    private static final int MIN_LENGTH = 4;

    private static final List<String> IDENTIFIERS =
            List.of("identifier", "masterIdentifier", "accessionIdentifier", "groupIdentifier", "requisition");

    /** The references whose target belongs to the patient, and which can name it by an identifier. */
    private static final List<String> REFERENCES = List.of(
            "patient",
            "subject",
            "beneficiary",
            "coverage",
            "account",
            "encounter",
            "claim",
            "claimResponse",
            "request",
            "referral");

    /** The resource types whose identifiers X12 messages can have in place of a record number. */
    private static final Set<String> BILLING_TYPES =
            Set.of("Patient", "Coverage", "Claim", "ClaimResponse", "ExplanationOfBenefit", "Account", "Encounter");

    private final Set<String> all = new HashSet<>();
    private final Set<String> billing = new HashSet<>();

    /** Adds the identifiers of a resource and of the resources that it contains. */
    public void add(JsonNode resource) {
        if (!ErasedDataRegistry.describesPatient(resource)) {
            return;
        }
        List<String> values = values(resource)
                .filter(value -> !PlaceholderDetector.isPlaceholderIdentifier("", value))
                .map(NormalizedPatientDemographics::normalize)
                .filter(value -> value.length() >= MIN_LENGTH)
                .toList();
        all.addAll(values);
        if (BILLING_TYPES.contains(resource.path("resourceType").asText())) {
            billing.addAll(values);
        }
        resource.path("contained").forEach(this::add);
    }

    /** Returns all identifiers, in lowercase and without punctuation. */
    public Set<String> all() {
        return Set.copyOf(all);
    }

    /** Returns the identifiers of the patient, and of coverages, claims, accounts and visits, like {@link #all}. */
    public Set<String> billing() {
        return Set.copyOf(billing);
    }

    private static Stream<String> values(JsonNode resource) {
        Stream<JsonNode> references = REFERENCES.stream()
                .flatMap(name -> resource.findValues(name).stream())
                .flatMap(RelatedIdentifierCollector::elements)
                .map(reference -> reference.path("identifier"));
        Stream<JsonNode> identifiers = Stream.concat(IDENTIFIERS.stream().map(resource::path), references)
                .flatMap(RelatedIdentifierCollector::elements)
                .map(identifier -> identifier.path("value"));
        Stream<JsonNode> strings = Stream.of("subscriberId", "preAuthRef")
                .flatMap(name -> resource.findValues(name).stream())
                .flatMap(RelatedIdentifierCollector::elements);
        return Stream.concat(identifiers, strings).map(JsonNode::asText);
    }

    private static Stream<JsonNode> elements(JsonNode node) {
        return node.isArray() ? node.valueStream() : Stream.of(node);
    }
}

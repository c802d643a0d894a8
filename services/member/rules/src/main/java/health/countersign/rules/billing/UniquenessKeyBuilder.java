package health.countersign.rules.billing;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.FieldPath;
import health.countersign.fhir.value.Identifier;
import health.countersign.rules.CardEntry;
import health.countersign.rules.LookupKeys;
import health.countersign.rules.ProposedChange;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Derives the keys that prevent a business event, such as the payment of a claim, from being recorded twice. A change
 * declares these keys as touches (markers for the items that it modifies). Concurrent changes that record the same
 * event declare the same key, so they conflict. The required keys depend on the resource that a change writes:
 *
 * <ul>
 *   <li>Claim: {@code billed|<care>} for each clinical resource that it bills
 *   <li>Payment: {@code paid|<claim>}
 *   <li>Explanation of benefit: {@code answer|<claim>}
 *   <li>Claim response: {@code response|<claim>}
 * </ul>
 *
 * <p>{@code <care>} and {@code <claim>} have the form {@code Type/id}, regardless of the reference format. The
 * exception is a claim that is referenced by identifier, which is written as {@code Claim?identifier=system|value}.
 */
public final class UniquenessKeyBuilder {
    /**
     * The resource types that a claim can bill. If a claim references a resource of another type, that resource is only
     * supporting information.
     */
    private static final Set<String> BILLABLE = Set.of(
            "Encounter",
            "Procedure",
            "Immunization",
            "MedicationRequest",
            "MedicationDispense",
            "MedicationAdministration",
            "SupplyDelivery",
            "DeviceRequest",
            "VisionPrescription");

    private static final String CLAIM = "Claim";

    private UniquenessKeyBuilder() {}

    /** Returns the key of a claim for a clinical resource, which is given as {@code Type/id}. */
    public static String billed(String care) {
        return "billed|" + care;
    }

    /** Returns the ids of the clinical resources in a claim's keys. They are {@link LookupKeys} of that claim. */
    public static Set<String> careIds(Set<String> billed) {
        return billed.stream()
                .map(fact -> fact.substring(fact.indexOf('/') + 1))
                .collect(Collectors.toSet());
    }

    /** Returns whether a claim that refers to a resource of this type bills that resource. */
    public static boolean isBillable(String type) {
        return BILLABLE.contains(type);
    }

    /**
     * Returns one key for each business event that the resource records. For example, a payment of Claim 9 yields
     * {@code paid|Claim/9}. A change that writes the resource must have a touch for each key, so that two changes that
     * record the same event conflict.
     *
     * @param typeOf looks up the target type of a reference, if known; see {@link ProposedChange#typeOf}
     */
    public static NavigableSet<String> of(JsonNode resource, Function<FhirReference, Optional<String>> typeOf) {
        Stream<String> facts = switch (resource.path("resourceType").asText("")) {
            case CLAIM -> billedCare(resource, typeOf).map(UniquenessKeyBuilder::billed);
            case "PaymentNotice" -> claims(resource, "request").map(claim -> "paid|" + claim);
            case "PaymentReconciliation" -> claims(resource, "detail.request").map(claim -> "paid|" + claim);
            case "ExplanationOfBenefit" -> claims(resource, "claim").map(claim -> "answer|" + claim);
            case "ClaimResponse" -> claims(resource, "request").map(claim -> "response|" + claim);
            default -> Stream.empty();
        };
        return facts.collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Returns one key for each business event that the entry records. For example, a payment of Claim 9 yields {@code
     * paid|Claim/9}. The change that writes the entry must have a touch for each key, so that two changes that record
     * the same event conflict.
     */
    public static NavigableSet<String> of(CardEntry entry, ProposedChange change) {
        return of(entry.resource(), change::typeOf);
    }

    /**
     * Returns the resources that a claim bills, each as {@code Type/id}:
     *
     * <ul>
     *   <li>the procedures
     *   <li>the billable supporting information
     *   <li>the prescription, or the encounters if the claim has no prescription
     * </ul>
     *
     * <p>Encounters are left out for a claim with a prescription, because one encounter can lead to several
     * prescriptions, each with its own claim. If each of these claims also billed the encounter, they would look like
     * double billing.
     */
    private static Stream<String> billedCare(JsonNode claim, Function<FhirReference, Optional<String>> typeOf) {
        Stream<String> main = claim.has("prescription")
                ? targetNames(claim, "prescription", typeOf, "MedicationRequest")
                : targetNames(claim, "item.encounter", typeOf, "Encounter");
        Stream<String> procedures = targetNames(claim, "procedure.procedureReference", typeOf, "Procedure");
        Stream<String> information = targetNames(claim, "supportingInfo.valueReference", typeOf, "");
        return Stream.of(main, procedures, information)
                .flatMap(names -> names)
                .filter(name -> isBillable(name.substring(0, name.indexOf('/'))));
    }

    private static Stream<String> claims(JsonNode resource, String path) {
        Stream<String> byReference = targetNames(resource, path, reference -> Optional.empty(), CLAIM)
                .filter(name -> name.startsWith(CLAIM + "/"));
        Stream<String> byIdentifier = FieldPath.of(path)
                .all(resource)
                .filter(node -> !node.has("reference"))
                .flatMap(node -> Identifier.at(node, "identifier").stream())
                .map(identifier -> CLAIM + "?identifier=" + identifier.system() + "|" + identifier.value());
        return Stream.concat(byReference, byIdentifier);
    }

    private static Stream<String> targetNames(
            JsonNode resource, String path, Function<FhirReference, Optional<String>> typeOf, String defaultType) {
        return FieldPath.of(path)
                .all(resource)
                .map(node -> FhirReference.of(node.path("reference").asText("")))
                .filter(FhirReference::isLocal)
                .map(reference ->
                        reference.type().or(() -> typeOf.apply(reference)).orElse(defaultType) + "/" + reference.id());
    }
}

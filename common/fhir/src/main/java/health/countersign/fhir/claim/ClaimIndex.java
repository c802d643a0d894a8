package health.countersign.fhir.claim;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.Identifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Assigns the claim responses and payments of one patient to their claims. */
public final class ClaimIndex {
    public static final List<String> RESPONSE_TYPES = List.of("ClaimResponse", "ExplanationOfBenefit");
    public static final List<String> PAYMENT_TYPES = List.of("PaymentNotice", "PaymentReconciliation");
    /** All resource types that the index uses. */
    public static final List<String> TYPES = Stream.of(List.of("Claim"), RESPONSE_TYPES, PAYMENT_TYPES)
            .flatMap(List::stream)
            .toList();

    private final Map<String, JsonNode> claims = new LinkedHashMap<>();
    private final Map<String, List<JsonNode>> byNumber = new HashMap<>();
    private final Map<String, JsonNode> responsesById = new HashMap<>();
    private final Map<String, List<JsonNode>> responses = new HashMap<>();
    private final Map<String, List<JsonNode>> payments = new HashMap<>();
    private final List<JsonNode> unresolved = new ArrayList<>();
    private final Set<String> replaced;

    /**
     * Builds the index.
     *
     * @param resources the current versions, in the order of their arrival
     * @param replaced the ids of the claims that another claim has replaced
     */
    public ClaimIndex(Collection<? extends JsonNode> resources, Set<String> replaced) {
        this.replaced = Set.copyOf(replaced);
        ofTypes(resources, List.of("Claim")).forEach(claim -> {
            claims.put(id(claim), claim);
            numbers(claim).map(Identifier::value).distinct().forEach(number -> add(byNumber, number, claim));
        });
        ofTypes(resources, RESPONSE_TYPES)
                .sorted(Comparator.comparing(
                        response -> response.path("created").asText()))
                .forEach(response -> {
                    responsesById.put(id(response), response);
                    assign(responses, response);
                });
        ofTypes(resources, PAYMENT_TYPES)
                .filter(payment -> !ClaimState.isWithdrawn(payment)
                        && !payment.path("status").asText().equals("draft"))
                .flatMap(ClaimIndex::parts)
                .forEach(payment -> assign(payments, payment));
    }

    private void assign(Map<String, List<JsonNode>> byClaim, JsonNode part) {
        claimOf(part)
                .ifPresentOrElse(claim -> add(byClaim, id(claim), part), () -> unresolved.add(claimReference(part)));
    }

    /** Returns the FHIR References of the responses and payments whose claim is not in this index. */
    public List<JsonNode> unresolvedReferences() {
        return List.copyOf(unresolved);
    }

    public List<JsonNode> claims() {
        return List.copyOf(claims.values());
    }

    /** Returns the responses that refer to a claim by reference or by identifier, oldest first. */
    public List<JsonNode> responsesTo(JsonNode claim) {
        return List.copyOf(responses.getOrDefault(id(claim), List.of()));
    }

    /** Returns the state and the amounts of a claim. Returns empty for a draft and for a preauthorization. */
    public Optional<ClaimAccount> account(JsonNode claim) {
        boolean isBill = claim.path("use").asText("claim").equals("claim")
                && !claim.path("status").asText().equals("draft");
        return isBill
                ? Optional.of(ClaimAccount.of(
                        claim, initialState(claim), responsesTo(claim), payments.getOrDefault(id(claim), List.of())))
                : Optional.empty();
    }

    private ClaimState initialState(JsonNode claim) {
        return ClaimState.of(claim, replaced.contains(id(claim)));
    }

    /** Returns the claim to which a response, a notice or another of the {@link #parts} of a resource refers. */
    public Optional<JsonNode> claimOf(JsonNode part) {
        return find(part)
                .or(() -> Optional.ofNullable(part.at("/response/reference").textValue())
                        .map(reference ->
                                responsesById.get(FhirReference.of(reference).id()))
                        .flatMap(this::find));
    }

    /** If several claims have the referenced identifier, exactly one of them must still be open. */
    private Optional<JsonNode> find(JsonNode part) {
        JsonNode reference = claimReference(part);
        if (reference.has("reference")) {
            FhirReference target =
                    FhirReference.of(reference.path("reference").asText().replaceFirst("^.*/Claim/", "Claim/"));
            return Optional.ofNullable(claims.get(target.id())).filter(claim -> target.refersTo("Claim", id(claim)));
        }
        List<JsonNode> found = Identifier.at(reference, "identifier").stream()
                .flatMap(number -> byNumber.getOrDefault(number.value(), List.of()).stream()
                        .filter(claim -> numbers(claim).anyMatch(number::matches)))
                .toList();
        List<JsonNode> open = found.stream()
                .filter(claim -> found.size() == 1 || !initialState(claim).isClosed())
                .toList();
        return open.size() == 1 ? Optional.of(open.get(0)) : Optional.empty();
    }

    private static JsonNode claimReference(JsonNode part) {
        return part.path(part.has("request") ? "request" : "claim");
    }

    /** Returns the identifiers of a claim, without the X12 numbers of the file in which it arrived. */
    private static Stream<Identifier> numbers(JsonNode claim) {
        return Identifier.at(claim, "identifier").stream()
                .filter(number -> !number.system().startsWith(X12Extension.BASE)
                        || number.system().startsWith(X12Extension.BASE + "claim/"));
    }

    /** Returns the details of a PaymentReconciliation, each of which can pay another claim, or else the resource. */
    public static Stream<JsonNode> parts(JsonNode resource) {
        return resource.has("detail") ? resource.path("detail").valueStream() : Stream.of(resource);
    }

    private static Stream<JsonNode> ofTypes(Collection<? extends JsonNode> resources, List<String> types) {
        return resources.stream()
                .map(JsonNode.class::cast)
                .filter(resource -> types.contains(resource.path("resourceType").asText()));
    }

    private static void add(Map<String, List<JsonNode>> lists, String key, JsonNode value) {
        lists.computeIfAbsent(key, first -> new ArrayList<>()).add(value);
    }

    private static String id(JsonNode resource) {
        return resource.path("id").asText();
    }
}

package health.countersign.rules.billing;

import static health.countersign.rules.ReviewRule.perEntry;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.accounts.authorization.AuthorizationResources;
import health.countersign.accounts.claim.ClaimCharge;
import health.countersign.accounts.claim.ClaimResponseReader;
import health.countersign.fhir.value.FieldPath;
import health.countersign.fhir.value.FoundReference;
import health.countersign.fhir.value.Money;
import health.countersign.rules.CardEntry;
import health.countersign.rules.ProposedChange;
import health.countersign.rules.ReviewRule;
import health.countersign.rules.ReviewerCardView;
import health.countersign.rules.RuleSettings;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Rules that check that an insurer's claim response refers to a known claim and matches it. */
public final class ClaimResponseRules {
    private static final String CLAIM = "Claim";
    private static final Set<String> RESPONSE_TYPES = Set.of("ExplanationOfBenefit", "ClaimResponse");
    private static final FieldPath CODING = FieldPath.of("coding");

    private ClaimResponseRules() {}

    /** Creates the rule that a claim response must reference a claim that is on the card. */
    public static ReviewRule claimExists() {
        return perEntry(
                "answer-names-no-claim",
                "The claim response refers to a claim that is not on the card.",
                (entry, change, card) -> field(entry)
                        .filter(field -> entry.resource().has(field)
                                && claim(entry, change, card).isEmpty())
                        .map(field -> "/" + field));
    }

    /**
     * Creates the rule that reports a claim response without a reference to a claim. Such a response cannot be checked
     * against its claim.
     */
    public static ReviewRule hasClaimReference() {
        return perEntry(
                "answer-without-claim",
                "The claim response does not refer to a claim.",
                (entry, change, card) -> field(entry)
                        .filter(field -> !entry.resource().has(field))
                        .map(field -> ""));
    }

    /** Requires that a response has the same type, submitted total and encounters as its claim, or as its part. */
    public static ReviewRule matches(RuleSettings settings) {
        return responseRule(
                "answer-differs",
                "The claim response differs from the claim in its type, submitted amount or encounter.",
                (response, claim) -> differences(response, claim, settings));
    }

    /**
     * Creates the rule that compares a claim response with its claim. Both must list the same items, and every
     * diagnosis in the response must also be in the claim. A mismatch can be legitimate, because some insurers bundle
     * or split items.
     */
    public static ReviewRule sameItems() {
        return responseRule(
                "answer-items-differ",
                "The claim response lists different items or diagnoses than the claim.",
                (response, claim) -> {
                    Stream<String> items = hasSameItems(response, claim) ? Stream.empty() : Stream.of("/item");
                    Stream<String> diagnoses = ids(claim, "diagnosis.diagnosisReference")
                                    .containsAll(ids(response, "diagnosis.diagnosisReference"))
                            ? Stream.empty()
                            : Stream.of("/diagnosis");
                    return Stream.concat(items, diagnoses);
                });
    }

    /** The items of a ClaimResponse have no codes. They are optional, and refer to the claim's items by sequence. */
    private static boolean hasSameItems(JsonNode response, JsonNode claim) {
        if (!response.path("resourceType").asText().equals("ClaimResponse")) {
            return codes(response, "item").equals(codes(properPart(response, claim), "item"));
        }
        if (AuthorizationResources.isRequest(claim)
                && AuthorizationResources.priorId(claim).isPresent()) {
            // A decision also covers the earlier items that an update does not repeat.
            return true;
        }
        Set<JsonNode> sequences = FieldPath.of("item.sequence").all(claim).collect(Collectors.toSet());
        return FieldPath.of("item.itemSequence").all(response).allMatch(sequences::contains);
    }

    /**
     * Reports a claim response that pays more than the claimed amount. Such a response is unusual, but it occurs in
     * real data.
     */
    public static ReviewRule paysNoMore(RuleSettings settings) {
        return responseRule(
                "answer-pays-more",
                "The payment in the claim response exceeds the claim's total, or uses a different currency.",
                (response, claim) -> Money.of(response.path("payment").path("amount"))
                        .filter(paid -> Money.of(claim.path("total"))
                                .filter(total -> !paid.isComparable(total) || paid.exceeds(total, settings.cents()))
                                .isPresent())
                        .map(paid -> "/payment/amount")
                        .stream());
    }

    /**
     * Reports a decision on an X12 claim that leaves a part of the charge unexplained, because an 835 must account for
     * the whole charge. A reversal needs no explanation of its own.
     */
    public static ReviewRule explainsCharge() {
        return responseRule(
                "answer-unexplained",
                "The payment and the adjustments in the claim response do not add up to the charge of the X12 claim.",
                (response, claim) -> {
                    boolean isX12 = claim.path("identifier").findValuesAsText("system").stream()
                            .anyMatch(system -> system.startsWith(ClaimResponseReader.X12_INTERCHANGE));
                    return isX12 && isUnexplained(new ClaimResponseReader(response), claim)
                            ? Stream.of("")
                            : Stream.empty();
                });
    }

    private static boolean isUnexplained(ClaimResponseReader response, JsonNode claim) {
        return response.isFinal()
                && !response.isReversal()
                && response.settle(claim)
                        .filter(settlement -> settlement.unexplained().signum() == 0)
                        .isEmpty();
    }

    @FunctionalInterface
    private interface Comparison {
        Stream<String> pointers(JsonNode response, JsonNode claim);
    }

    private static ReviewRule responseRule(String code, String message, Comparison comparison) {
        return perEntry(
                code,
                message,
                (entry, change, card) -> RESPONSE_TYPES.contains(entry.type()) && !entry.isWithdrawn()
                        ? claim(entry, change, card).stream()
                                .flatMap(claim -> comparison.pointers(entry.resource(), claim.resource()))
                        : Stream.empty());
    }

    private static Stream<String> field(CardEntry entry) {
        return ReferencedClaimResolver.field(entry).stream();
    }

    private static Optional<CardEntry> claim(CardEntry response, ProposedChange change, ReviewerCardView card) {
        return ReferencedClaimResolver.of(response.resource(), change, card)
                .filter(entry -> entry.type().equals(CLAIM));
    }

    private static Stream<String> differences(JsonNode response, JsonNode claim, RuleSettings settings) {
        Stream.Builder<String> differences = Stream.builder();
        if (!response.path("type").isMissingNode() && !sameType(response, claim)) {
            differences.add("/type");
        }
        if (!ids(claim, "item.encounter").containsAll(ids(response, "item.encounter"))) {
            differences.add("/item");
        }
        boolean isReversal = new ClaimResponseReader(response).isReversal();
        submitted(response)
                .map(amount -> isReversal ? new Money(amount.value().abs(), amount.currency()) : amount)
                .filter(amount -> Money.of(properPart(response, claim).path("total"))
                        .filter(total -> amount.differs(total, settings.cents()))
                        .isPresent())
                .ifPresent(amount -> differences.add("/total"));
        return differences.build();
    }

    /**
     * Returns the part of a split claim that a response decides. Returns the whole claim if the items that the response
     * lists do not add up to its submitted amount.
     */
    private static JsonNode properPart(JsonNode response, JsonNode claim) {
        JsonNode part = new ClaimResponseReader(response).decidedPart(claim);
        Optional<BigDecimal> ofItems = part.path("item")
                .valueStream()
                .flatMap(item -> ClaimCharge.cents(item.path("net")).stream())
                .reduce(BigDecimal::add);
        return part.path("item").isEmpty() || ofItems.equals(ClaimCharge.of(part)) ? part : claim;
    }

    private static boolean sameType(JsonNode response, JsonNode claim) {
        List<JsonNode> theirs =
                CODING.all(claim.path("type")).map(node -> node.path("code")).toList();
        return theirs.isEmpty()
                || CODING.all(response.path("type"))
                        .map(node -> node.path("code"))
                        .anyMatch(theirs::contains);
    }

    /** Returns the total amount that was submitted in the claim, as the claim response states it. */
    private static Optional<Money> submitted(JsonNode response) {
        return FieldPath.of("total")
                .all(response)
                .filter(total -> FieldPath.of("category.coding")
                        .all(total)
                        .anyMatch(coding -> coding.path("code").asText("").equals("submitted")))
                .flatMap(total -> Money.of(total.path("amount")).stream())
                .findFirst();
    }

    private static List<List<JsonNode>> codes(JsonNode resource, String items) {
        return FieldPath.of(items)
                .all(resource)
                .map(item -> CODING.all(item.path("productOrService"))
                        .map(coding -> coding.path("code"))
                        .toList())
                .toList();
    }

    /**
     * Returns the ids of the resources that the references at this path point to, regardless of the reference format.
     */
    private static Set<String> ids(JsonNode resource, String path) {
        return FoundReference.at(resource, path)
                .map(found -> found.reference().id())
                .collect(Collectors.toSet());
    }
}

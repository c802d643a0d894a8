package health.countersign.rules.billing;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.accounts.claim.ClaimCharge;
import health.countersign.accounts.claim.ClaimDecision;
import health.countersign.accounts.claim.ClaimResponseReader;
import health.countersign.accounts.claim.DecisionPrecedence;
import health.countersign.accounts.claim.Payer;
import health.countersign.rules.LookupKeys;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Detects that a payer decides the same charge twice. A payer may split a claim into parts, and may decide a part again
 * after it has reversed or canceled its decision, or as {@link DecisionPrecedence} allows. Each payer
 * of a claim decides on its own.
 */
final class DuplicateResponseDetector {

    private static final Set<String> NOT_FINAL = Set.of("queued", "partial", "error");

    private DuplicateResponseDetector() {}

    /**
     * Returns whether the payer's unreversed decisions, including the given one, exceed the charge of the claim or of
     * one of its items.
     *
     * @param others the other active responses of the same resource type to the claim
     * @param billed the Claim, or a missing node if the reviewer cannot find it
     */
    static boolean isDuplicate(JsonNode response, List<JsonNode> others, JsonNode billed) {
        if (!isFinal(response) || others.isEmpty()) {
            return false;
        }
        List<JsonNode> own = Stream.concat(others.stream(), Stream.of(response))
                .filter(other -> isFinal(other) && hasSamePayer(response, other, billed))
                .toList();
        if (ClaimCharge.of(billed).filter(charge -> charge.signum() > 0).isEmpty()) {
            return own.stream().mapToInt(DuplicateResponseDetector::sign).sum() > 1;
        }
        JsonNode claim = ClaimCharge.withTotal(billed);
        List<ClaimDecision> decisions = ReferencedClaimResolver.decisions(claim, own);
        List<JsonNode> open = withoutReversedPairs(decisions, own);
        List<JsonNode> conflicting = withoutCompatible(response, decisions, open);
        return (conflicting.size() > 1 && exceedsCharges(claim, conflicting)) || repeatsContent(response, open);
    }

    private static boolean isFinal(JsonNode response) {
        return !NOT_FINAL.contains(response.path("outcome").asText());
    }

    private static boolean hasSamePayer(JsonNode one, JsonNode other, JsonNode claim) {
        return Stream.of("insurer", "insurance.coverage")
                        .noneMatch(field -> DuplicateClaimDetector.differ(one, other, field))
                && (claim.isMissingNode()
                        || Payer.of(claim, one)
                                .key()
                                .equals(Payer.of(claim, other).key()));
    }

    /** Removes each decision that the account regards as reversed, together with its reversal. */
    private static List<JsonNode> withoutReversedPairs(List<ClaimDecision> decisions, List<JsonNode> responses) {
        Set<JsonNode> paired = Collections.newSetFromMap(new IdentityHashMap<>());
        decisions.forEach(decision ->
                decision.undoes().ifPresent(undone -> paired.addAll(List.of(decision.response(), undone.response()))));
        return responses.stream().filter(each -> !paired.contains(each)).toList();
    }

    /** Removes the decisions that the response can follow without their reversal. */
    private static List<JsonNode> withoutCompatible(
            JsonNode response, List<ClaimDecision> decisions, List<JsonNode> open) {
        IdentityHashMap<JsonNode, DecisionPrecedence> others = new IdentityHashMap<>();
        ClaimDecision.unreversed(decisions).forEach(each -> others.put(each.response(), each.precedence()));
        DecisionPrecedence own = others.remove(response);
        return open.stream()
                .filter(each -> own == null || !others.containsKey(each) || own.conflictsWith(others.get(each)))
                .toList();
    }

    /** A reversal that matches no decision, such as a partial recovery, reopens the part that it states. */
    private static boolean exceedsCharges(JsonNode claim, List<JsonNode> responses) {
        Map<String, BigDecimal> decided = new HashMap<>();
        for (JsonNode response : responses) {
            BigDecimal sign = BigDecimal.valueOf(sign(response));
            charges(new ClaimResponseReader(response).decidedPart(claim))
                    .forEach((key, charge) -> decided.merge(key, charge.multiply(sign), BigDecimal::add));
        }
        return charges(claim).entrySet().stream()
                .filter(charge -> charge.getValue().signum() > 0)
                .anyMatch(charge ->
                        decided.getOrDefault(charge.getKey(), BigDecimal.ZERO).compareTo(charge.getValue()) > 0);
    }

    /** Returns the total of a claim, and the charge of each item by its sequence. */
    private static Map<String, BigDecimal> charges(JsonNode claim) {
        Map<String, BigDecimal> charges = new HashMap<>();
        ClaimCharge.of(claim).ifPresent(total -> charges.put("total", total));
        for (JsonNode item : claim.path("item")) {
            ClaimCharge.cents(item.path("net"))
                    .ifPresent(net -> charges.merge(item.path("sequence").asText(), net, BigDecimal::add));
        }
        return charges;
    }

    /** Two copies of a small part fit into the charge, but two real parts differ at least in the payer's number. */
    private static boolean repeatsContent(JsonNode response, List<JsonNode> open) {
        JsonNode content = LookupKeys.content(response);
        return open.stream().allMatch(each -> sign(each) > 0)
                && open.stream()
                                .map(LookupKeys::content)
                                .filter(content::equals)
                                .count()
                        > 1;
    }

    private static int sign(JsonNode response) {
        return DuplicateClaimDetector.isRefund(response) ? -1 : 1;
    }
}

package health.countersign.accounts.claim;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads the decisions on one claim from all versions of its responses, and matches each reversal to its decision. */
final class DecisionHistoryReader {
    /**
     * The decision that one version of a response states.
     *
     * @param withdrawal the later version that has canceled or changed the decision
     */
    private record Statement(int position, ClaimDecision decision, Optional<JsonNode> withdrawal) {
        String type() {
            return decision.response().path("resourceType").asText();
        }
    }

    private DecisionHistoryReader() {}

    /**
     * Returns the decisions and reversals, payer by payer. A payer's ExplanationOfBenefit resources are used only if
     * none of its ClaimResponse resources has a decision.
     *
     * @param claim a Claim with a total
     * @param responses the versions that refer to the claim, oldest first
     */
    static List<ClaimDecision> read(JsonNode claim, List<Revision> responses) {
        IdentityHashMap<JsonNode, ClaimDecision> stated = new IdentityHashMap<>();
        responses.forEach(version ->
                decision(claim, version.resource()).ifPresent(decision -> stated.put(version.resource(), decision)));
        Map<String, List<Statement>> byPayer = new LinkedHashMap<>();
        for (Revision version : responses) {
            ClaimDecision decision = stated.get(version.resource());
            if (decision != null
                    && version.successor()
                            .map(stated::get)
                            .filter(next -> hasSameEffect(decision, next))
                            .isEmpty()) {
                List<Statement> own = byPayer.computeIfAbsent(decision.payer().key(), key -> new ArrayList<>());
                own.add(new Statement(own.size(), decision, version.successor()));
            }
        }
        BigDecimal whole = ClaimCharge.of(claim).orElse(BigDecimal.ZERO);
        return byPayer.values().stream()
                .flatMap(own -> match(ofPreferredType(own), whole).stream())
                .toList();
    }

    private static Optional<ClaimDecision> decision(JsonNode claim, JsonNode response) {
        ClaimResponseReader reader = new ClaimResponseReader(response);
        JsonNode part = reader.decidedPart(claim);
        return (reader.isFinal() ? reader.settle(part) : Optional.<Settlement>empty())
                .map(settlement -> new ClaimDecision(
                        response,
                        Payer.of(claim, response),
                        part,
                        settlement,
                        reader.paysPatient(),
                        Optional.empty(),
                        Optional.empty()));
    }

    private static boolean hasSameEffect(ClaimDecision one, ClaimDecision other) {
        return one.payer().key().equals(other.payer().key())
                && one.forProvider().equals(other.forProvider());
    }

    private static List<Statement> ofPreferredType(List<Statement> statements) {
        String type = Collections.min(
                        statements,
                        Comparator.comparing(
                                        (Statement each) -> each.withdrawal().isPresent())
                                .thenComparingInt(each -> ClaimIndex.RESPONSE_TYPES.indexOf(each.type())))
                .type();
        return statements.stream().filter(each -> each.type().equals(type)).toList();
    }

    /** A reversal becomes the mirror image of its decision. Without a decision, it keeps its own amounts. */
    private static List<ClaimDecision> match(List<Statement> statements, BigDecimal whole) {
        Map<Boolean, List<Statement>> byKind = statements.stream()
                .collect(Collectors.partitioningBy(each -> each.decision().isReversal()));
        Map<Integer, ClaimDecision> mirrors = new HashMap<>();
        Set<Integer> reversed = new HashSet<>();
        for (Statement reversal : byKind.get(true)) {
            BigDecimal amount = reversal.decision().settlement().paid().negate();
            byKind.get(false).stream()
                    .filter(each -> reversal.withdrawal().isEmpty()
                            && !reversed.contains(each.position())
                            && !hasOtherItems(each, reversal)
                            && !isOtherPart(each, reversal, whole)
                            && each.decision().settlement().paid().compareTo(amount) == 0)
                    .min(bestFitFor(reversal))
                    .ifPresent(original -> {
                        reversed.add(original.position());
                        mirrors.put(
                                reversal.position(),
                                original.decision()
                                        .reversedBy(reversal.decision().response()));
                    });
        }
        List<ClaimDecision> decisions = new ArrayList<>();
        for (Statement each : statements) {
            decisions.add(mirrors.getOrDefault(each.position(), each.decision()));
            each.withdrawal()
                    .filter(version -> !reversed.contains(each.position()))
                    .ifPresent(version -> decisions.add(each.decision().withdrawnBy(version)));
        }
        return decisions;
    }

    /** Parts of a split claim can have equal payments, and a reversal can arrive before its own part. */
    private static boolean isOtherPart(Statement decision, Statement reversal, BigDecimal whole) {
        BigDecimal decided = decision.decision().settlement().charge();
        BigDecimal reversed = reversal.decision().settlement().charge().abs();
        return decided.max(reversed).compareTo(whole) < 0 && decided.compareTo(reversed) != 0;
    }

    /** Orders decisions with the reversed amount. Responses can arrive in any order, so a later one qualifies too. */
    private static Comparator<Statement> bestFitFor(Statement reversal) {
        JsonNode number = reversal.decision().response().at("/identifier/0/value");
        Settlement mirror = reversal.decision().settlement().negate();
        return Comparator.comparing((Statement each) ->
                        each.decision().settlement().charge().compareTo(mirror.charge()) != 0)
                .thenComparing(each -> !number.isTextual()
                        || !each.decision().response().at("/identifier/0/value").equals(number))
                .thenComparing(each -> !items(each).equals(items(reversal)))
                .thenComparing(each -> each.position() > reversal.position())
                .thenComparing(each -> each.withdrawal().isPresent())
                .thenComparing(each -> !each.decision().settlement().equals(mirror))
                .thenComparingInt(Statement::position);
    }

    private static boolean hasOtherItems(Statement one, Statement other) {
        return !items(one).isEmpty()
                && !items(other).isEmpty()
                && Collections.disjoint(items(one), Set.copyOf(items(other)));
    }

    /** The parts of a split claim can have equal amounts and one payer's number, and differ only in their items. */
    private static List<JsonNode> items(Statement statement) {
        return statement
                .decision()
                .claim()
                .path("item")
                .valueStream()
                .map(item -> item.path("sequence"))
                .toList();
    }
}

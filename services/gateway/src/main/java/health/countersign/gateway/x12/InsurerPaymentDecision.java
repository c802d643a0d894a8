package health.countersign.gateway.x12;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.accounts.claim.ClaimDecision;
import health.countersign.accounts.claim.ClaimResponseReader;
import health.countersign.accounts.claim.Payer;
import health.countersign.gateway.x12.syntax.ContentIdGenerator;
import health.countersign.gateway.x12.syntax.Loop;
import health.countersign.gateway.x12.syntax.Segment;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * An insurer's payment decision on a claim.
 *
 * @param decision the response and its amounts
 * @param key a string that uniquely identifies the payment and contains no personal data. If a ClaimResponse and an
 *     ExplanationOfBenefit describe the same payment, they have the same key.
 * @param isCorrection whether the payment results from canceling or editing a response, and so belongs to no check
 */
record InsurerPaymentDecision(
        JsonNode patient, JsonNode claim, ClaimDecision decision, String key, boolean isCorrection) {
    private static final String CHECK_NUMBER = "/payment/identifier/value";
    private static final String CHECK_DATE = "/payment/date";

    /**
     * Returns the decisions on a claim. A payer's ExplanationOfBenefit resources are used only if none of its
     * ClaimResponse resources has a decision.
     */
    static List<InsurerPaymentDecision> of(JsonNode patient, JsonNode claim, PatientClaimHistory history) {
        List<ClaimDecision> decisions = history.index().decisionsOn(claim);
        Set<ClaimDecision> edits = edits(claim, decisions, history);
        IdentityHashMap<ClaimDecision, String> keys = keys(
                claim,
                decisions,
                decision -> PatientClaimHistory.received(history.versionsBefore(decision.response()).stream()
                        .filter(first -> !edits.contains(decision))
                        .findFirst()
                        .orElse(decision.response())));
        return decisions.stream()
                .map(decision -> new InsurerPaymentDecision(
                        patient,
                        claim,
                        decision,
                        ContentIdGenerator.uuid(
                                        decision.withdrawal().isPresent()
                                                ? "withdrawal "
                                                        + keys.get(decision.undoes()
                                                                .orElseThrow())
                                                : keys.get(decision))
                                .toString(),
                        decision.withdrawal().isPresent()
                                || (edits.contains(decision) && keepsCheck(decision.response(), history))))
                .toList();
    }

    /** Returns the decisions that replace another decision of the same response, on this claim or on another. */
    private static Set<ClaimDecision> edits(
            JsonNode claim, List<ClaimDecision> decisions, PatientClaimHistory history) {
        Set<ClaimDecision> edits = Collections.newSetFromMap(new IdentityHashMap<>());
        Set<JsonNode> withdrawn = new HashSet<>();
        for (ClaimDecision decision : decisions) {
            JsonNode id = decision.response().path("id");
            if (decision.withdrawal().isPresent()) {
                withdrawn.add(id);
            } else if (withdrawn.contains(id)
                    || earlierDecisions(decision.response(), history)
                            .flatMap(version -> history.index().claimOf(version).stream())
                            .anyMatch(other -> !other.path("id").equals(claim.path("id")))) {
                edits.add(decision);
            }
        }
        return edits;
    }

    private static Stream<JsonNode> earlierDecisions(JsonNode response, PatientClaimHistory history) {
        return history.versionsBefore(response).stream().filter(version -> new ClaimResponseReader(version).isFinal());
    }

    /** Returns whether an edited response still names a check that has been paid. An edit cannot change that check. */
    private static boolean keepsCheck(JsonNode response, PatientClaimHistory history) {
        return new ClaimResponseReader(response).isFromRemittance()
                || (response.at(CHECK_NUMBER).isTextual()
                        && earlierDecisions(response, history)
                                .anyMatch(version -> Stream.of(CHECK_NUMBER, CHECK_DATE)
                                        .allMatch(field -> version.at(field).equals(response.at(field)))));
    }

    /**
     * Returns the text of each key. The journal stores the keys of the payments that it has reported, so this format
     * must not change. Equal amounts are numbered in the order of their arrival, so that a new payment gets a new key.
     */
    private static IdentityHashMap<ClaimDecision, String> keys(
            JsonNode claim, List<ClaimDecision> decisions, Function<ClaimDecision, Instant> arrival) {
        IdentityHashMap<ClaimDecision, String> keys = new IdentityHashMap<>();
        Map<List<String>, Integer> occurrences = new HashMap<>();
        decisions.stream()
                .filter(decision -> decision.withdrawal().isEmpty())
                .sorted(Comparator.comparing(arrival))
                .forEachOrdered(decision -> {
                    Payer payer = decision.payer();
                    String amount = ElementParser.format(decision.settlement()
                            .paid()
                            .subtract(new ClaimResponseReader(decision.response()).withheld()));
                    int occurrence = occurrences.merge(List.of(payer.key(), amount), 1, Integer::sum) - 1;
                    keys.put(
                            decision,
                            claim.path("id").asText() + " " + amount + " " + occurrence
                                    + (payer.isAddressee() ? "" : " " + payer.key()));
                });
        return keys;
    }

    boolean isSentAsX12() {
        return PatientClaimHistory.sender(claim).isPresent();
    }

    String responseId() {
        return response().path("id").asText();
    }

    JsonNode response() {
        return decision.response();
    }

    Payer payer() {
        return decision.payer();
    }

    PayerSegments segments() {
        return PayerSegments.of(response());
    }

    /** Returns the amount that the payer keeps from this claim's payment, which is negative for interest. */
    BigDecimal withheld() {
        return isCorrection || decision.paysPatient()
                ? BigDecimal.ZERO
                : new ClaimResponseReader(response()).withheld();
    }

    /** Returns the adjustments (PLB) that this claim carries for its check, one in each segment. */
    List<Segment> providerAdjustments() {
        return isCorrection ? List.of() : segments().providerAdjustments();
    }

    /** Returns the amount that this decision adds to its transfer, after all provider-level adjustments. */
    BigDecimal netAmount() {
        return providerAdjustments().stream()
                .map(plb -> ElementParser.amount(plb, 4))
                .reduce(decision.forProvider().paid().subtract(withheld()), BigDecimal::subtract);
    }

    /** Returns whether the payment can be reported only as a line of its stored check. */
    boolean needsStoredCheck() {
        return !isCorrection && segments().needsStoredCheck();
    }

    /** Returns the number of the check or funds transfer that the provider receives. */
    Optional<String> checkNumber() {
        return Optional.ofNullable(response().at(CHECK_NUMBER).textValue())
                .filter(number -> !isCorrection && !decision.paysPatient());
    }

    /** Returns the check number, or else a derived one. The reversal and the new decision of one edit share theirs. */
    String traceNumber() {
        return isCorrection
                ? ContentIdGenerator.uuid(
                                responseId() + version().at("/meta/versionId").asText())
                        .toString()
                : checkNumber().orElse(key);
    }

    /** Returns the date of the check as CCYYMMDD, or an empty string. */
    String checkDate() {
        return isCorrection ? "" : ElementParser.formatDay(response().at(CHECK_DATE));
    }

    /** Returns a key that is equal for all payments of one check or funds transfer. Payers reuse check numbers. */
    List<Object> transferKey() {
        Loop heading = segments().heading();
        JsonNode currency = claim.at("/total/currency");
        // A payer's own 835 can pay the claims of several payer ids and billing providers with one check.
        return heading.first("TRN").exists()
                ? List.of(
                        traceNumber(),
                        checkDate(),
                        heading.first("TRN"),
                        heading.first("N1", "PE"),
                        segments().checkAmount().map(ElementParser::format).orElse(""),
                        currency)
                : List.of(traceNumber(), checkDate(), payer().key(), claim.at("/provider/identifier"), currency);
    }

    /** Returns the payer's number for the claim. A reversal without one repeats that of its decision. */
    String controlNumber() {
        return Stream.concat(Stream.of(decision), decision.undoes().stream())
                .map(each -> each.response().at("/identifier/0/value").asText())
                .filter(number -> !number.isEmpty())
                .findFirst()
                .orElse(claim.path("id").asText());
    }

    Instant received() {
        return PatientClaimHistory.received(version());
    }

    /** Returns the version of the response that has caused this payment. */
    private JsonNode version() {
        return decision.withdrawal().orElse(response());
    }
}

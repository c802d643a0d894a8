package health.countersign.gateway.x12;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.accounts.claim.AdjustmentReferenceRedactor;
import health.countersign.accounts.claim.ClaimCharge;
import health.countersign.accounts.claim.ClaimResponseReader;
import health.countersign.accounts.claim.ClaimState;
import health.countersign.accounts.claim.Payer;
import health.countersign.gateway.delivery.FhirServer;
import health.countersign.gateway.x12.syntax.ContentIdGenerator;
import health.countersign.gateway.x12.syntax.Envelope;
import health.countersign.gateway.x12.syntax.Segment;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A fact about a claim response or a check that needs the billing office's attention, and that an 835 cannot express.
 *
 * @param claim the Claim, or a missing node if the notice is about a whole check
 * @param response the response, or the stored check
 */
record PayerNotice(JsonNode claim, JsonNode response, String code, String text) {
    static final String REJECTED = "payer-rejected";
    static final String CHECK_INCOMPLETE = "check-incomplete";
    static final String AMOUNT_UNMATCHED = "amount-unmatched";
    static final String CHECK_PENDING = "check-pending";
    static final String REFERENCE_WITHHELD = "reference-withheld";
    private static final String VALUE_CUT = "value-cut";

    /** Returns the notices about the responses to a claim, given the decisions that were read from them. */
    static List<PayerNotice> of(JsonNode claim, PatientClaimHistory history, List<InsurerPaymentDecision> decisions) {
        List<PayerNotice> notices = new ArrayList<>();
        history.responsesTo(claim)
                .filter(response -> PatientClaimHistory.sender(claim).isPresent())
                .forEach(response -> {
                    ClaimResponseReader reader = new ClaimResponseReader(response);
                    if (reader.isRejection() && !isDecidedLater(claim, response, decisions)) {
                        notices.add(ofRejection(claim, response));
                    } else if (reader.isFinal() && reader.settle(claim).isEmpty()) {
                        notices.add(new PayerNotice(
                                claim,
                                response,
                                "response-unusable",
                                "There is no 835, because the response states neither a payment in the claim's"
                                        + " currency nor reasons for the whole charge. "
                                        + response.path("disposition").asText()));
                    }
                });
        for (InsurerPaymentDecision decision : decisions) {
            ofWithheldReferences(decision).ifPresent(notices::add);
            ofCutValues(decision).ifPresent(notices::add);
            BigDecimal unexplained = decision.decision().settlement().unexplained();
            if (decision.decision().withdrawal().isPresent()) {
                notices.add(ofWithdrawal(decision));
            } else if (unexplained.signum() != 0) {
                notices.add(new PayerNotice(
                        claim,
                        decision.response(),
                        "answer-unexplained",
                        ("The payer has not explained %s of the charge, which the 835 shows as OA 192. Ask"
                                        + " the payer before you write it off.")
                                .formatted(unexplained.toPlainString())));
            }
        }
        return notices;
    }

    private static PayerNotice ofWithdrawal(InsurerPaymentDecision reversal) {
        boolean isCanceled =
                ClaimState.isWithdrawn(reversal.decision().withdrawal().orElseThrow());
        return new PayerNotice(
                reversal.claim(),
                reversal.response(),
                "response-withdrawn",
                ("%s has %s its response with a payment of %s. The 835 with the trace number %s reverses it, and"
                                + " carries the balance forward. Ask the payer how it will be settled.")
                        .formatted(
                                reversal.payer().name(),
                                isCanceled ? "canceled" : "edited",
                                ElementParser.format(
                                        reversal.decision().forProvider().paid().negate()),
                                reversal.traceNumber()));
    }

    /** Returns the notice for a payment whose stored check is missing. */
    static PayerNotice ofPendingCheck(InsurerPaymentDecision payment) {
        return new PayerNotice(
                payment.claim(),
                payment.response(),
                CHECK_PENDING,
                ("The check %s has not arrived at this organization, so its 835 is delayed. If it does not arrive,"
                                + " ask the payer which billing office its gateway has for the payee. To get only your"
                                + " own claims, request the 835 with 'incomplete=true'. The watched folder"
                                + " writes that file after the time in the setting 'x12.check-wait'.")
                        .formatted(payment.traceNumber()));
    }

    /** Returns a notice if a stored check has amounts that are on no account. It names no patient. */
    static Optional<PayerNotice> ofUnmatchedAmounts(CheckTransfer transfer) {
        List<JsonNode> lines = transfer.unmatchedLines();
        return lines.stream()
                .map(line -> line.path("amount").decimalValue())
                .reduce(BigDecimal::add)
                .map(sum -> new PayerNotice(
                        MissingNode.getInstance(),
                        transfer.check(),
                        AMOUNT_UNMATCHED,
                        ("No claim matches %d of the check's %d lines, with a sum of %s. The 835 has them. Assign them"
                                        + " in the work list of unmatched amounts.")
                                .formatted(
                                        lines.size(),
                                        transfer.check().path("lines").size(),
                                        ElementParser.format(sum))));
    }

    private static Optional<PayerNotice> ofCutValues(InsurerPaymentDecision decision) {
        TextLimiter limiter = new TextLimiter();
        ClaimLoopWriter.patientName(decision, limiter);
        return Optional.of(String.join(" ", limiter.sentences()))
                .filter(cuts -> !cuts.isEmpty())
                .map(cuts -> new PayerNotice(decision.claim(), decision.response(), VALUE_CUT, cuts));
    }

    /** Returns a notice if the 835 cuts a value of a transfer's envelope or heading. */
    static Optional<PayerNotice> ofCutValues(FundsTransfer transfer, String self, X12Settings settings) {
        return Optional.of(String.join(" ", Remittance835Writer.describeCuts(transfer, self, settings)))
                .filter(cuts -> !cuts.isEmpty())
                .map(cuts -> about(transfer, VALUE_CUT, cuts));
    }

    /** Returns the notice for the payments that the folder reports although their stored check has not arrived. */
    static PayerNotice ofMissingCheck(PaymentTransfer transfer) {
        return about(
                transfer,
                "check-missing",
                ("The check %s has not arrived in time, so its 835 lists only your own claims, and its total is their"
                                + " sum. The deposit can differ, so ask the payer for the whole check. If the check"
                                + " still arrives, a second 835 has the rest.")
                        .formatted(transfer.payments().get(0).traceNumber()));
    }

    /** A transfer without a stored check is named by its oldest claim, so that later claims do not change the key. */
    private static PayerNotice about(FundsTransfer transfer, String code, String text) {
        if (transfer instanceof CheckTransfer stored) {
            return new PayerNotice(MissingNode.getInstance(), stored.check(), code, text);
        }
        InsurerPaymentDecision oldest =
                Collections.min(transfer.payments(), Comparator.comparing(InsurerPaymentDecision::received));
        return new PayerNotice(oldest.claim(), oldest.response(), code, text);
    }

    private static Optional<PayerNotice> ofWithheldReferences(InsurerPaymentDecision decision) {
        String adjustments = decision.providerAdjustments().stream()
                .filter(plb -> plb.get(3, 2).equals(AdjustmentReferenceRedactor.WITHHELD))
                .map(plb -> plb.get(3, 1) + " " + plb.get(4))
                .collect(Collectors.joining(", "));
        String text =
                ("The check %s has adjustments (PLB) whose references may name another patient: %s. Ask the payer,"
                                + " whose gateway finds the original 835 by the check number.")
                        .formatted(decision.traceNumber(), adjustments);
        return adjustments.isEmpty()
                ? Optional.empty()
                : Optional.of(new PayerNotice(decision.claim(), decision.response(), REFERENCE_WITHHELD, text));
    }

    /** Returns a notice if the decisions of a check do not add up to the amount in the payer's own 835. */
    static Optional<PayerNotice> ofCheck(PaymentTransfer check) {
        List<InsurerPaymentDecision> transfer = check.payments();
        InsurerPaymentDecision last = Collections.max(transfer, Comparator.comparing(InsurerPaymentDecision::received));
        BigDecimal listed = PaymentTransfer.netAmount(transfer);
        return last.segments()
                .checkAmount()
                .filter(amount -> check.hasPayersTotal() && amount.compareTo(listed) != 0)
                .map(amount -> new PayerNotice(
                        last.claim(),
                        last.response(),
                        CHECK_INCOMPLETE,
                        ("The check %s is for %s, but its claims in the 835 add up to %s. Ask the payer about the"
                                        + " other claims.")
                                .formatted(
                                        last.traceNumber(),
                                        ElementParser.format(amount),
                                        ElementParser.format(listed))));
    }

    /** The decisions on the other parts of a split claim leave the rejection of one part valid. */
    private static boolean isDecidedLater(JsonNode claim, JsonNode rejection, List<InsurerPaymentDecision> decisions) {
        List<InsurerPaymentDecision> own = decisions.stream()
                .filter(decision -> decision.payer().equals(Payer.of(claim, rejection)))
                .toList();
        JsonNode billed = ClaimCharge.withTotal(claim);
        BigDecimal others = charge(billed).subtract(charge(new ClaimResponseReader(rejection).decidedPart(billed)));
        BigDecimal decided = own.stream()
                .map(decision -> decision.decision().settlement().charge())
                .reduce(BigDecimal.ZERO, BigDecimal::add);
        return (others.signum() == 0 || decided.compareTo(others) > 0)
                && own.stream()
                        .anyMatch(decision -> !decision.received().isBefore(PatientClaimHistory.received(rejection)));
    }

    private static BigDecimal charge(JsonNode claim) {
        return ClaimCharge.of(claim).orElse(BigDecimal.ZERO);
    }

    static PayerNotice ofRejection(JsonNode claim, JsonNode response) {
        return new PayerNotice(claim, response, REJECTED, describeRejection(claim, response));
    }

    private static String describeRejection(JsonNode claim, JsonNode response) {
        Stream<JsonNode> errors = response.path("error")
                .valueStream()
                .flatMap(error -> Stream.of("/code/coding/0/code", "/code/coding/0/display", "/code/text")
                        .map(error::at));
        return Stream.of(
                        Stream.of(response.path("disposition")),
                        errors,
                        response.path("processNote").findValues("text").stream())
                .flatMap(texts -> texts)
                .filter(JsonNode::isTextual)
                .map(JsonNode::asText)
                .distinct()
                .collect(Collectors.joining("; ", Payer.of(claim, response).name() + " rejected the claim. ", ""));
    }

    /** Returns the code and the text as one line. */
    String reason() {
        return code + ": " + text.replaceAll("\\p{Cntrl}", " ").strip();
    }

    boolean isAboutCheck() {
        return claim.isMissingNode();
    }

    /** Returns the number of the claim (CLM01) or of the check. */
    String number() {
        return isAboutCheck() ? response.path("number").asText() : PatientClaimHistory.number(claim);
    }

    /** Returns the notice as an element of a report's {@code notices}. */
    ObjectNode json() {
        return FhirServer.JSON
                .createObjectNode()
                .put("number", number())
                .put(
                        isAboutCheck() ? "check" : "claim",
                        isAboutCheck()
                                ? response.path("id").asText()
                                : "Claim/" + claim.path("id").asText())
                .put("code", code)
                .put("reason", reason());
    }

    /**
     * Returns a string that identifies the notice and contains no personal data. The notice about a check keeps its key
     * when a line is assigned.
     */
    String key() {
        return ContentIdGenerator.uuid(
                        claim.path("id") + " " + response.path("id") + " " + (isAboutCheck() ? code : reason()))
                .toString();
    }

    /** Returns the status of a rejection, as the payer's own 277CA has stated it if there was one. */
    List<String> statusCodes() {
        return response.path("error").findValues("coding").stream()
                .flatMap(JsonNode::valueStream)
                .filter(coding -> coding.path("system").asText().equals(Claim837Mapper.CLAIM_STATUS))
                .map(coding -> coding.path("code").asText())
                .filter(status -> status.matches("A[34678]:\\d{1,5}(:[A-Z0-9]{2,3})?"))
                .map(status -> List.of(status.split(":", -1)))
                .findFirst()
                .orElse(List.of("A3", "21"));
    }

    /** Returns the 277CA for a rejection. Returns empty for other notices, and for a Claim without its 837. */
    Optional<String> status(X12Settings settings) {
        if (!code.equals(REJECTED)) {
            return Optional.empty();
        }
        return ClaimWriter.original(claim, settings).map(source -> {
            Envelope.Route route = Envelope.Route.replyTo(
                    source.interchange(),
                    source.group().header(),
                    LocalDateTime.ofInstant(PatientClaimHistory.received(response), settings.outputZone()));
            List<Segment> body = Status277Writer.of(
                    List.of(new Status277Writer.Item(source, key(), statusCodes(), reason(), true)),
                    route,
                    LocalDate.ofInstant(PatientClaimHistory.received(claim), settings.outputZone()));
            return route.write(Envelope.Kind.STATUS, List.of(Envelope.Kind.STATUS.content(0, body)), "");
        });
    }
}

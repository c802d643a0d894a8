package health.countersign.gateway.x12;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.accounts.claim.Payer;
import health.countersign.gateway.delivery.FhirServer;
import health.countersign.gateway.x12.syntax.Loop;
import health.countersign.gateway.x12.syntax.Segment;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A check that the organization's service stores whole. Its amounts never depend on the responses that have arrived.
 *
 * @param check the check as {@code GET /v1/checks} returns it
 * @param decisions the decisions on this organization's claims that the check pays, by the id of their response
 */
record CheckTransfer(JsonNode check, Map<String, InsurerPaymentDecision> decisions) implements FundsTransfer {
    private static final String ERASED = "ERASED";

    /** Pairs a check with its decisions, given all payments except corrections, by the id of their response. */
    static CheckTransfer of(JsonNode check, Map<String, InsurerPaymentDecision> payments) {
        Map<String, InsurerPaymentDecision> decisions = new LinkedHashMap<>();
        responseIds(check).filter(payments::containsKey).forEach(id -> decisions.put(id, payments.get(id)));
        return new CheckTransfer(check, decisions);
    }

    /** Returns the ids of the responses for a check's claims, whether they exist or not. */
    static Stream<String> responseIds(JsonNode check) {
        return check.path("lines")
                .valueStream()
                .map(line -> line.path("response").asText())
                .filter(id -> !id.isEmpty());
    }

    /** Returns the lines of a check that have the given status. */
    static Stream<JsonNode> lines(JsonNode check, String status) {
        return check.path("lines")
                .valueStream()
                .filter(line -> line.path("status").asText().equals(status));
    }

    static Instant received(JsonNode check) {
        return OffsetDateTime.parse(check.path("received").asText()).toInstant();
    }

    String id() {
        return check.path("id").asText();
    }

    /**
     * Returns the rest of this check, after an earlier file has reported some of its payments. The totals of both files
     * add up to the check's total. Returns empty if the earlier file had all lines.
     *
     * @param unreported the decisions that the earlier file lacked
     * @param early the earlier file's amounts by the id of their response, which includes the responses that are erased
     */
    Optional<CheckTransfer> remainder(List<InsurerPaymentDecision> unreported, Map<String, BigDecimal> early) {
        Map<String, BigDecimal> reported = new HashMap<>();
        decisions.forEach((id, payment) -> reported.put(id, payment.netAmount()));
        reported.putAll(early);
        unreported.forEach(payment -> reported.remove(payment.responseId()));
        if (check.path("lines").valueStream().noneMatch(CheckTransfer::lacksPatientData)) {
            // A response that no line names belongs to another check with this number and date.
            reported.keySet().retainAll(responseIds(check).collect(Collectors.toSet()));
        }
        if (reported.isEmpty()) {
            return Optional.of(this);
        }
        ObjectNode rest = check.deepCopy();
        ArrayNode lines = rest.withArrayProperty("lines");
        lines.removeIf(line -> reported.containsKey(line.path("response").asText()));
        BigDecimal total = reported.values().stream().reduce(check.path("total").decimalValue(), BigDecimal::subtract);
        // The difference offsets the erased payments, and those that staff corrected after the check was stored.
        BigDecimal difference = lines.valueStream().map(CheckTransfer::amount).reduce(total, BigDecimal::subtract);
        if (difference.signum() != 0) {
            lines.addObject()
                    .put("kind", "adjustment")
                    .put("reference", "OTHER CLAIMS OF THIS CHECK")
                    .put("amount", difference);
        }
        return lines.isEmpty() ? Optional.empty() : Optional.of(new CheckTransfer(rest.put("total", total), decisions));
    }

    /** Returns the lines that are neither on an account nor assigned. */
    List<JsonNode> unmatchedLines() {
        return lines(check, "unmatched")
                .filter(line -> !decisions.containsKey(line.path("response").asText()))
                .toList();
    }

    /** Returns whether a response may still arrive for one of the claims. */
    boolean hasUnmatchedClaim() {
        return unmatchedLines().stream().anyMatch(CheckTransfer::isClaim);
    }

    private static boolean isClaim(JsonNode line) {
        return line.path("kind").asText().equals("claim");
    }

    @Override
    public List<InsurerPaymentDecision> payments() {
        return List.copyOf(decisions.values());
    }

    @Override
    public String receiver() {
        return decisions.values().stream()
                .flatMap(payment -> PatientClaimHistory.sender(payment.claim()).stream())
                .findFirst()
                .orElse(check.at("/payee/npi").asText());
    }

    @Override
    public Instant firstReceived() {
        return arrivals().min(Comparator.naturalOrder()).orElseThrow();
    }

    @Override
    public Instant lastReceived() {
        return arrivals().max(Comparator.naturalOrder()).orElseThrow();
    }

    private Stream<Instant> arrivals() {
        return Stream.concat(
                Stream.of(received(check)), decisions.values().stream().map(InsurerPaymentDecision::received));
    }

    @Override
    public List<Segment> body(X12Settings settings) {
        String npi = check.at("/payee/npi").asText();
        RemittanceBodyBuilder body = new RemittanceBodyBuilder(settings, npi, received(check));
        BigDecimal total = check.path("total").decimalValue();
        String number = check.path("number").asText();
        Loop heading = PayerSegments.ofCheck(check);
        body.addPayment(total, ElementParser.formatDay(check.path("date")), number, heading, payer());
        body.addCurrency(check.path("currency").asText("USD"));
        body.addParties(parties());
        BigDecimal erased = BigDecimal.ZERO;
        for (JsonNode line : check.path("lines")) {
            if (!isClaim(line)) {
                addAdjustment(body, line);
            } else if (isErased(line)) {
                erased = erased.add(amount(line));
            } else {
                body.addClaim(PayerSegments.ofCheck(line).first("TS3"), claim(line));
            }
        }
        body.addAdjustment("CS", ERASED, erased.negate());
        return body.build(total, number);
    }

    @Override
    public void recordCuts(X12Settings settings, TextLimiter limiter) {
        parties().segments(settings, limiter);
        check.path("lines")
                .valueStream()
                .filter(line -> isClaim(line) && line.path("segments").isEmpty())
                .forEach(line -> ClaimLoopWriter.patientOfLine(line, limiter));
    }

    private RemittanceParties parties() {
        String npi = check.at("/payee/npi").asText();
        return new RemittanceParties(
                PayerSegments.ofCheck(check), payer(), check.at("/payee/name").asText(npi), npi);
    }

    private Payer payer() {
        ObjectNode reference = FhirServer.JSON
                .createObjectNode()
                .put("display", check.at("/payer/name").asText());
        reference.putObject("identifier").put("value", check.at("/payer/id").asText());
        return new Payer(reference, MissingNode.getInstance());
    }

    private static void addAdjustment(RemittanceBodyBuilder body, JsonNode line) {
        String reason = line.path("reason").asText("CS");
        String reference = isErased(line) ? ERASED : line.path("reference").asText();
        Segment stated = PayerSegments.ofCheck(line).first("PLB");
        if (stated.exists()) {
            body.addAdjustment(stated.with(3, List.of(reason, reference))
                    .with(4, ElementParser.format(amount(line).negate())));
        } else {
            body.addAdjustment(reason, reference, amount(line).negate());
        }
    }

    /** A claim that this organization has sent as X12 gets its own numbers back. Any other keeps the payer's loop. */
    private List<Segment> claim(JsonNode line) {
        return Optional.ofNullable(decisions.get(line.path("response").asText()))
                .filter(payment -> payment.isSentAsX12()
                        && payment.decision().forProvider().paid().compareTo(amount(line)) == 0)
                .map(ClaimLoopWriter::write)
                .orElseGet(() -> ClaimLoopWriter.ofCheckLine(line, PayerSegments.ofCheck(line)));
    }

    private static boolean isErased(JsonNode line) {
        return line.path("status").asText().equals("erased");
    }

    /** The payer's gateway turns a claim that is erased before its check is stored into an adjustment. */
    private static boolean lacksPatientData(JsonNode line) {
        return isErased(line) || line.path("reference").asText().equals(ERASED);
    }

    private static BigDecimal amount(JsonNode line) {
        return line.path("amount").decimalValue();
    }
}

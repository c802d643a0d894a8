package health.countersign.gateway.x12;

import health.countersign.accounts.claim.ClaimResponseReader;
import health.countersign.gateway.x12.syntax.ContentIdGenerator;
import health.countersign.gateway.x12.syntax.Loop;
import health.countersign.gateway.x12.syntax.Segment;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * A transfer that is put together from responses, because there is no stored check for them.
 *
 * @param amount the amount to report for the transfer. A provider-level adjustment makes up any difference.
 */
record PaymentTransfer(List<InsurerPaymentDecision> payments, BigDecimal amount) implements FundsTransfer {
    /** Groups payments by their check. Each transfer has the payer's own total if that is known. */
    static List<PaymentTransfer> group(List<InsurerPaymentDecision> payments) {
        return Remittance835Writer.groupBy(payments, InsurerPaymentDecision::transferKey).stream()
                .map(own -> new PaymentTransfer(
                        own,
                        own.get(0).isCorrection()
                                ? BigDecimal.ZERO
                                : own.get(0).segments().checkAmount().orElseGet(() -> netAmount(own))))
                .toList();
    }

    /** Returns the amount that the given decisions pay, after all provider-level adjustments. */
    static BigDecimal netAmount(List<InsurerPaymentDecision> payments) {
        return payments.stream().map(InsurerPaymentDecision::netAmount).reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    /** Returns whether the amount comes from the payer's own 835, so that it includes the claims that are missing. */
    boolean hasPayersTotal() {
        return !first().isCorrection() && first().segments().checkAmount().isPresent();
    }

    /** Returns a string that identifies the check and contains no personal data. */
    String key() {
        return ContentIdGenerator.uuid(Stream.of(
                        first().segments().heading().first("TRN"),
                        first().segments().heading().first("N1", "PE"),
                        Segment.of("BPR", ElementParser.format(amount), first().checkDate())))
                .toString();
    }

    private InsurerPaymentDecision first() {
        return payments.get(0);
    }

    @Override
    public String receiver() {
        return PatientClaimHistory.sender(first().claim()).orElseGet(this::npi);
    }

    private String npi() {
        Segment payee = first().segments().heading().first("N1", "PE");
        return first().claim().at("/provider/identifier/value").asText(payee.get(4));
    }

    @Override
    public Instant firstReceived() {
        return payments.stream()
                .map(InsurerPaymentDecision::received)
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }

    @Override
    public Instant lastReceived() {
        return payments.stream()
                .map(InsurerPaymentDecision::received)
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    private RemittanceParties parties() {
        String payee = first().claim().at("/provider/display").asText(npi());
        return new RemittanceParties(first().segments().heading(), first().payer(), payee, npi());
    }

    @Override
    public void recordCuts(X12Settings settings, TextLimiter limiter) {
        parties().segments(settings, limiter);
    }

    @Override
    public List<Segment> body(X12Settings settings) {
        RemittanceBodyBuilder body = new RemittanceBodyBuilder(settings, npi(), lastReceived());
        Loop stated = first().segments().heading();
        body.addPayment(amount, first().checkDate(), first().traceNumber(), stated, first().payer());
        body.addCurrency(first().claim().at("/total/currency").asText("USD"));
        body.addParties(parties());
        for (InsurerPaymentDecision payment : payments) {
            body.addClaim(Segment.NONE, ClaimLoopWriter.write(payment));
            payment.providerAdjustments().forEach(body::addAdjustment);
        }
        payments.forEach(payment -> body.addAdjustment(
                new ClaimResponseReader(payment.response()).withholdingReason(),
                payment.controlNumber(),
                payment.withheld()));
        BigDecimal difference = netAmount(payments).subtract(amount);
        // No money moves when a payer cancels or edits a response, so its effect is carried forward.
        if (first().isCorrection()) {
            body.addAdjustment("FB", first().traceNumber(), difference);
        } else {
            body.addAdjustment("CS", "OTHER CLAIMS OF THIS CHECK", difference);
        }
        return body.build(amount, first().traceNumber());
    }
}

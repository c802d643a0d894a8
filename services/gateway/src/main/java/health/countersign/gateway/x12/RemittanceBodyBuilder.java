package health.countersign.gateway.x12;

import static health.countersign.gateway.x12.ElementParser.format;

import health.countersign.accounts.claim.Payer;
import health.countersign.gateway.x12.syntax.Loop;
import health.countersign.gateway.x12.syntax.Segment;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Builds the segments of one transaction set of an 835. Call its methods in the order of the segments. */
final class RemittanceBodyBuilder {
    private final List<Segment> body = new ArrayList<>();
    private final List<Segment> adjustments = new ArrayList<>();
    private final List<Segment> derivedAdjustments = new ArrayList<>();
    private final X12Settings settings;
    private final String npi;
    private final LocalDate produced;
    private Optional<Segment> summary = Optional.empty();
    private int headers;

    RemittanceBodyBuilder(X12Settings settings, String npi, Instant received) {
        this.settings = settings;
        this.npi = npi;
        this.produced = LocalDate.ofInstant(received, settings.outputZone());
    }

    /**
     * Adds BPR and TRN.
     *
     * @param day the date of the check as CCYYMMDD, or an empty string
     * @param stated the heading of the payer's own 835, which may be empty
     */
    void addPayment(BigDecimal amount, String day, String number, Loop stated, Payer payer) {
        String method = stated.first("BPR").get(4).matches("ACH|BOP|FWT")
                ? stated.first("BPR").get(4)
                : "CHK";
        Segment bpr = amount.signum() > 0
                ? Segment.of("BPR", "I", format(amount), "C", method)
                : Segment.of("BPR", "H", "0", "C", "NON");
        body.add(bpr.with(16, day.isEmpty() ? productionDay() : day));
        String company = "000000000" + settings.payer(payer.id()).taxId().orElse(payer.id());
        body.add(
                stated.first("TRN").exists()
                        ? stated.first("TRN").with(2, number)
                        : Segment.of("TRN", "1", number, "1" + company.substring(company.length() - 9)));
    }

    void addCurrency(String currency) {
        if (!currency.equals("USD")) {
            body.add(Segment.of("CUR", "PR", currency));
        }
    }

    /** Adds the rest of the heading. The segments of the payer's own 835 are preferred. */
    void addParties(RemittanceParties parties) {
        Loop general = parties.stated().before("N1");
        body.addAll(general.only("REF"));
        Segment production = general.first("DTM", "405");
        body.add(production.exists() ? production : Segment.of("DTM", "405", productionDay()));
        body.addAll(parties.segments(settings, new TextLimiter()));
    }

    /**
     * Adds a claim's loop.
     *
     * @param subpart the provider summary (TS3) under which the claim is listed, or {@link Segment#NONE}
     */
    void addClaim(Segment subpart, List<Segment> claim) {
        if (!summary.equals(Optional.of(subpart))) {
            summary = Optional.of(subpart);
            body.add(Segment.of("LX", ++headers));
            summary.filter(Segment::exists).ifPresent(body::add);
        }
        body.addAll(claim);
    }

    /** Adds a PLB segment of the payer that has one adjustment. */
    void addAdjustment(Segment plb) {
        adjustments.add(plb);
    }

    /** Adds a provider-level adjustment unless it is zero. A positive amount reduces the payment. */
    void addAdjustment(String reason, String reference, BigDecimal amount) {
        if (amount.signum() != 0) {
            derivedAdjustments.add(
                    Segment.of("PLB", npi, produced.getYear() + "1231", List.of(reason, reference), format(amount)));
        }
    }

    /** Returns the segments. An 835 cannot report a negative payment, so such an amount is carried forward. */
    List<Segment> build(BigDecimal amount, String number) {
        addAdjustment("FB", number, amount.min(BigDecimal.ZERO));
        // With the payer's provider id and fiscal period, all adjustments can share a segment.
        Stream<Segment> derived = derivedAdjustments.stream()
                .map(plb -> adjustments.isEmpty()
                        ? plb
                        : plb.with(1, adjustments.get(0).get(1))
                                .with(2, adjustments.get(0).get(2)));
        body.addAll(ProviderAdjustmentWriter.combine(
                Stream.concat(adjustments.stream(), derived).toList()));
        return body;
    }

    private String productionDay() {
        return DateTimeFormatter.BASIC_ISO_DATE.format(produced);
    }
}

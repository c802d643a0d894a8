package health.countersign.gateway.x12;

import static health.countersign.gateway.x12.ElementParser.format;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.fhir.claim.Adjustment;
import health.countersign.fhir.claim.ClaimResponseReader;
import health.countersign.fhir.claim.Payer;
import health.countersign.fhir.claim.Settlement;
import health.countersign.gateway.x12.syntax.Delimiters;
import health.countersign.gateway.x12.syntax.Envelope.Content;
import health.countersign.gateway.x12.syntax.Envelope.Kind;
import health.countersign.gateway.x12.syntax.Envelope.Party;
import health.countersign.gateway.x12.syntax.Envelope.Route;
import health.countersign.gateway.x12.syntax.Segment;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Writes the X12 835 remittance advice (005010X221A1) for insurers' payment decisions. */
final class Remittance835Writer {
    private static final int MAX_NAME = 60;
    private static final int MAX_GIVEN_NAME = 35;
    private static final int MAX_ADDRESS_LINE = 55;

    private final List<Segment> body = new ArrayList<>();
    private final X12Settings settings;
    private final Route route;

    private Remittance835Writer(X12Settings settings, Route route) {
        this.settings = settings;
        this.route = route;
    }

    /**
     * Writes one interchange per claim sender, with one transaction set per funds transfer. A transfer is never split,
     * so it goes to the sender of its first claim.
     *
     * @param self the id of the organization that sends the 835
     */
    static String write(List<InsurerPaymentDecision> payments, String self, X12Settings settings) {
        StringBuilder text = new StringBuilder();
        String from = shorten(self, 15);
        for (List<List<InsurerPaymentDecision>> transfers :
                groupBy(groupBy(payments, InsurerPaymentDecision::transferKey), transfer -> sender(transfer.get(0)))) {
            Instant at = transfers.stream()
                    .flatMap(List::stream)
                    .map(InsurerPaymentDecision::received)
                    .max(Comparator.naturalOrder())
                    .orElseThrow();
            String to = sender(transfers.get(0).get(0));
            Route route = new Route(
                    Delimiters.DEFAULT,
                    new Party("ZZ", from, from),
                    new Party("ZZ", to, to),
                    false,
                    LocalDateTime.ofInstant(at, settings.timeZone()));
            List<Content> sets = new ArrayList<>();
            for (List<InsurerPaymentDecision> transfer : transfers) {
                sets.add(Kind.REMITTANCE.content(
                        sets.size(), new Remittance835Writer(settings, route).transactionSet(transfer)));
            }
            text.append(route.write(Kind.REMITTANCE, sets, ""));
        }
        return text.toString();
    }

    static <T> Collection<List<T>> groupBy(Collection<T> values, Function<T, Object> by) {
        return values.stream()
                .collect(Collectors.groupingBy(by, LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    private static String sender(InsurerPaymentDecision payment) {
        return PatientClaimHistory.identifier(payment.claim(), Claim837Mapper.FILE_NUMBER)
                .orElseThrow()
                .path("system")
                .asText()
                .substring(Claim837Mapper.FILE_NUMBER.length());
    }

    private List<Segment> transactionSet(List<InsurerPaymentDecision> payments) {
        InsurerPaymentDecision first = payments.get(0);
        BigDecimal sum = payments.stream()
                .map(payment -> payment.forProvider().paid().subtract(payment.withheld()))
                .reduce(BigDecimal.ZERO, BigDecimal::add);
        addHeader(first, sum);
        addPayer(first.payer());
        JsonNode payee = first.claim().path("provider");
        String npi = payee.at("/identifier/value").asText();
        body.add(Segment.of("N1", "PE", shorten(payee.path("display").asText(npi), MAX_NAME), "XX", npi));
        body.add(Segment.of("LX", 1));
        payments.forEach(this::addClaim);
        payments.forEach(payment -> addProviderAdjustment(
                npi,
                new ClaimResponseReader(payment.response()).withholdingReason(),
                payment.controlNumber(),
                payment.withheld()));
        // An 835 cannot report a negative payment, so an amount that the provider owes is carried forward.
        addProviderAdjustment(npi, "FB", first.traceNumber(), sum.min(BigDecimal.ZERO));
        return body;
    }

    private void addHeader(InsurerPaymentDecision first, BigDecimal sum) {
        String day = day(first.response().at("/payment/date"));
        List<Object> bpr = new ArrayList<>(
                sum.signum() > 0 ? List.of("I", format(sum), "C", "CHK") : List.of("H", "0", "C", "NON"));
        bpr.addAll(Collections.nCopies(11, ""));
        bpr.add(day.length() == 8 ? day : route.day());
        body.add(Segment.of("BPR", bpr.toArray()));
        String company = "000000000"
                + settings.payer(first.payer().id())
                        .taxId()
                        .orElse(first.payer().id());
        body.add(Segment.of("TRN", "1", first.traceNumber(), "1" + company.substring(company.length() - 9)));
        String currency = first.claim().at("/total/currency").asText();
        if (!currency.equals("USD")) {
            body.add(Segment.of("CUR", "PR", currency));
        }
        body.add(Segment.of("DTM", "405", route.day()));
    }

    private void addPayer(Payer payer) {
        X12Settings.PayerSettings known = settings.payer(payer.id());
        PayerAddress address =
                known.address().or(() -> PayerAddress.of(payer.reference())).orElse(PayerAddress.UNKNOWN);
        String name = shorten(payer.name(), MAX_NAME);
        String line = shorten(address.street(), MAX_ADDRESS_LINE);
        body.add(Segment.of("N1", "PR", name));
        body.add(
                Segment.of("N3", line, address.street().substring(line.length()).strip()));
        body.add(Segment.of("N4", address.city(), address.state(), address.postalCode()));
        if (!payer.id().isEmpty()) {
            body.add(Segment.of("REF", "2U", payer.id()));
        }
        body.add(Segment.of(
                "PER",
                "BL",
                name,
                known.phone().isPresent() ? "TE" : "",
                known.phone().orElse("")));
    }

    private void addProviderAdjustment(String npi, String reason, String reference, BigDecimal amount) {
        if (amount.signum() != 0) {
            body.add(Segment.of("PLB", npi, route.at().getYear() + "1231", List.of(reason, reference), format(amount)));
        }
    }

    private void addClaim(InsurerPaymentDecision payment) {
        JsonNode claim = payment.claim();
        Settlement settlement = payment.forProvider();
        BigDecimal share = Adjustment.sum(settlement
                .allAdjustments()
                .filter(adjustment -> adjustment.group().equals(Adjustment.PATIENT)));
        body.add(Segment.of(
                "CLP",
                PatientClaimHistory.number(claim),
                payment.isReversal() ? 22 : payment.payer().rank(),
                format(settlement.charge()),
                format(settlement.paid()),
                share.signum() > 0 ? format(share) : "",
                "ZZ",
                payment.controlNumber()));
        addAdjustments(settlement);
        addPatient(payment);
        body.add(Segment.of("DTM", "232", day(claim.at("/billablePeriod/start"))));
        body.add(Segment.of("DTM", "233", day(claim.at("/billablePeriod/end"))));
        for (int line = 0; line < settlement.lines().size(); line++) {
            addServiceLine(settlement.lines().get(line), claim.path("item").get(line));
        }
    }

    private void addPatient(InsurerPaymentDecision payment) {
        JsonNode name = payment.patient().at("/name/0");
        String member =
                payment.payer().insurance().at("/coverage/identifier/value").asText();
        body.add(Segment.of(
                "NM1",
                "QC",
                "1",
                shorten(name.path("family").asText(), MAX_NAME),
                shorten(name.at("/given/0").asText(), MAX_GIVEN_NAME),
                "",
                "",
                "",
                member.isEmpty() ? "" : "MI",
                member));
    }

    private void addServiceLine(Settlement line, JsonNode item) {
        String revenue = item.at("/revenue/coding/0/code").asText();
        String system = item.at("/productOrService/coding/0/system").asText();
        boolean isRevenue = item.path("productOrService").path("coding").equals(item.at("/revenue/coding"));
        String qualifier = system.startsWith(Claim837Mapper.OWN) ? system.substring(system.lastIndexOf('/') + 1) : "HC";
        List<String> code = new ArrayList<>(List.of(
                isRevenue ? "NU" : qualifier,
                item.at("/productOrService/coding/0/code").asText()));
        item.path("modifier")
                .forEach(modifier -> code.add(modifier.at("/coding/0/code").asText()));
        body.add(Segment.of(
                "SVC",
                code,
                format(line.charge()),
                format(line.paid()),
                isRevenue ? "" : revenue,
                format(item.at("/quantity/value").decimalValue())));
        if (item.has("servicedDate")) {
            body.add(Segment.of("DTM", "472", day(item.path("servicedDate"))));
        } else {
            body.add(Segment.of("DTM", "150", day(item.at("/servicedPeriod/start"))));
            body.add(Segment.of("DTM", "151", day(item.at("/servicedPeriod/end"))));
        }
        addAdjustments(line);
        body.add(Segment.of(
                "REF",
                "6R",
                item.at("/extension/0/valueString").asText(item.path("sequence").asText())));
    }

    /**
     * Adds the payer's adjustments. X12 requires every charge to balance, so a difference that the payer has not
     * explained becomes OA 192. A {@link PayerNotice} reports each such difference.
     */
    private void addAdjustments(Settlement settlement) {
        Map<List<String>, BigDecimal> byReason = new LinkedHashMap<>();
        settlement
                .adjustments()
                .forEach(adjustment -> byReason.merge(
                        List.of(adjustment.group(), adjustment.reason()), adjustment.amount(), BigDecimal::add));
        byReason.merge(List.of("OA", "192"), settlement.difference(), BigDecimal::add);
        byReason.values().removeIf(amount -> amount.signum() == 0);
        byReason.forEach((reason, amount) -> body.add(Segment.of("CAS", reason.get(0), reason.get(1), format(amount))));
    }

    private static String shorten(String text, int length) {
        return text.substring(0, Math.min(text.length(), length)).stripTrailing();
    }

    private static String day(JsonNode date) {
        return date.asText().replace("-", "");
    }
}

package health.countersign.gateway.x12;

import static health.countersign.gateway.x12.ElementParser.format;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.accounts.claim.Adjustment;
import health.countersign.accounts.claim.Settlement;
import health.countersign.accounts.claim.X12Extension;
import health.countersign.gateway.x12.syntax.Loop;
import health.countersign.gateway.x12.syntax.Segment;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Writes the loop of one claim in an 835 (loop 2100), with its service lines. */
final class ClaimLoopWriter {
    private static final String REVERSAL = "22";

    private final List<Segment> body = new ArrayList<>();
    private final InsurerPaymentDecision payment;

    private ClaimLoopWriter(InsurerPaymentDecision payment) {
        this.payment = payment;
    }

    /** Writes a decision with the provider's own claim number and line control numbers. */
    static List<Segment> write(InsurerPaymentDecision payment) {
        ClaimLoopWriter writer = new ClaimLoopWriter(payment);
        writer.addClaim();
        writer.addServiceLines();
        return writer.body;
    }

    /**
     * Writes a claim of a stored check as the payer has stated it. The payment always comes from the line's amount, and
     * segments that do not belong in a claim are ignored, so that the check balances.
     */
    static List<Segment> ofCheckLine(JsonNode line, Loop segments) {
        BigDecimal paid = line.path("amount").decimalValue();
        Loop stated = new PayerSegments(segments).claimWithLines();
        if (stated.segments().isEmpty()) {
            return ofFields(line, paid);
        }
        List<Segment> loop = new ArrayList<>(List.of(stated.first("CLP").with(4, format(paid))));
        loop.addAll(stated.only("CAS", "NM1", "MIA", "MOA", "REF", "DTM", "PER", "AMT", "QTY", "SVC", "LQ"));
        return loop;
    }

    /** A payer that stores its checks through the REST API need not send segments. */
    private static List<Segment> ofFields(JsonNode line, BigDecimal paid) {
        BigDecimal charge = line.path("charge").decimalValue();
        String number = line.path("number").asText();
        List<Segment> loop = new ArrayList<>();
        loop.add(Segment.of(
                "CLP", number, charge.signum() < 0 ? REVERSAL : "1", format(charge), format(paid), "", "ZZ", number));
        List<Adjustment> adjustments = line.path("adjustments")
                .valueStream()
                .map(each -> new Adjustment(
                        each.path("group").asText(),
                        each.path("reason").asText(),
                        each.path("amount").decimalValue()))
                .toList();
        loop.addAll(adjustments(new Settlement(charge, paid, adjustments, List.of())));
        loop.add(patientOfLine(line, new TextLimiter()));
        return loop;
    }

    /** Returns the NM1 segment for a check's line that has no segments. */
    static Segment patientOfLine(JsonNode line, TextLimiter limiter) {
        JsonNode patient = line.path("patient");
        Segment name = X12Patient.withName(
                Segment.of("NM1", "QC"),
                patient.path("family").asText(),
                patient.path("given").asText(),
                limiter);
        return withMemberId(name, patient.path("memberId").asText());
    }

    private void addClaim() {
        JsonNode claim = payment.claim();
        Settlement settlement = payment.decision().forProvider();
        BigDecimal share = Adjustment.sum(settlement
                .allAdjustments()
                .filter(adjustment -> adjustment.group().equals(Adjustment.PATIENT)));
        Loop stated = applicable(payment.segments().claim());
        Segment clp = stated.first("CLP").exists()
                ? stated.first("CLP")
                : Segment.of("CLP").with(6, "ZZ");
        body.add(clp.with(1, PatientClaimHistory.number(claim))
                .with(2, status(clp.get(2)))
                .with(3, format(settlement.charge()))
                .with(4, format(settlement.paid()))
                .with(5, share.signum() > 0 ? format(share) : "")
                .with(7, payment.controlNumber()));
        body.addAll(adjustments(settlement));
        String member = payment.payer()
                .insurance()
                .at("/coverage/identifier/value")
                .asText(stated.first("NM1", "QC").get(9));
        body.add(withMemberId(patientName(payment, new TextLimiter()), member));
        stated.only("NM1", "MIA", "MOA", "REF").stream()
                .filter(segment -> !segment.is("NM1", "QC"))
                .forEach(body::add);
        addDate("232", claim.at("/billablePeriod/start"));
        addDate("233", claim.at("/billablePeriod/end"));
        stated.only("DTM", "PER", "AMT", "QTY").stream()
                .filter(segment -> !segment.is("DTM", "232") && !segment.is("DTM", "233"))
                .forEach(body::add);
    }

    static Segment patientName(InsurerPaymentDecision payment, TextLimiter limiter) {
        return X12Patient.withNameOf(payment.patient(), Segment.of("NM1", "QC", "1"), limiter);
    }

    /** The withdrawal of a reversal restores a decision, although the payer's own status is that of a reversal. */
    private String status(String stated) {
        if (payment.decision().isReversal()) {
            return REVERSAL;
        }
        return stated.isEmpty() || stated.equals(REVERSAL)
                ? String.valueOf(payment.payer().rank())
                : stated;
    }

    /** The payer's supplemental amounts and remarks describe its original decision, and not a correction. */
    private Loop applicable(Loop stated) {
        return payment.isCorrection() ? new Loop(stated.only("CLP", "NM1", "REF", "DTM", "PER", "SVC")) : stated;
    }

    private static Segment withMemberId(Segment name, String member) {
        return name.with(8, member.isEmpty() ? "" : "MI").with(9, member);
    }

    /** Adds the lines of the part that is decided, which has only some items if the payer has split the claim. */
    private void addServiceLines() {
        Map<Integer, Loop> stated = new HashMap<>();
        payment.response()
                .path("item")
                .forEach(item -> stated.put(
                        item.path("itemSequence").asInt(),
                        applicable(PayerSegments.of(item).all())));
        List<Settlement> lines = payment.decision().forProvider().lines();
        for (int line = 0; line < lines.size(); line++) {
            JsonNode item = payment.decision().claim().path("item").get(line);
            addServiceLine(
                    lines.get(line),
                    item,
                    stated.getOrDefault(item.path("sequence").asInt(), Loop.NONE));
        }
    }

    private static Segment billedService(JsonNode item) {
        String revenue = item.at("/revenue/coding/0/code").asText();
        String system = item.at("/productOrService/coding/0/system").asText();
        boolean isRevenue = item.path("productOrService").path("coding").equals(item.at("/revenue/coding"));
        String qualifier = system.startsWith(Claim837Mapper.OWN) ? system.substring(system.lastIndexOf('/') + 1) : "HC";
        List<String> code = new ArrayList<>(List.of(
                isRevenue ? "NU" : qualifier,
                item.at("/productOrService/coding/0/code").asText()));
        item.path("modifier")
                .forEach(modifier -> code.add(modifier.at("/coding/0/code").asText()));
        return Segment.of(
                "SVC",
                code,
                "",
                "",
                isRevenue ? "" : revenue,
                format(item.at("/quantity/value").decimalValue()));
    }

    /** Adds a line. The payer's own SVC is preferred, because the payer may have changed the code or the units. */
    private void addServiceLine(Settlement line, JsonNode item, Loop stated) {
        Segment service = stated.first("SVC").exists() ? stated.first("SVC") : billedService(item);
        body.add(service.with(2, format(line.charge())).with(3, format(line.paid())));
        addDate("472", item.path("servicedDate"));
        addDate("150", item.at("/servicedPeriod/start"));
        addDate("151", item.at("/servicedPeriod/end"));
        body.addAll(adjustments(line));
        stated.all("REF").filter(ref -> !ref.is("REF", "6R")).forEach(body::add);
        body.add(Segment.of(
                "REF",
                "6R",
                X12Extension.LINE.text(item).orElse(item.path("sequence").asText())));
        body.addAll(stated.only("AMT", "QTY", "LQ"));
    }

    private void addDate(String qualifier, JsonNode date) {
        String day = ElementParser.formatDay(date);
        if (!day.isEmpty()) {
            body.add(Segment.of("DTM", qualifier, day));
        }
    }

    /**
     * Returns the payer's adjustments. X12 requires every charge to balance, so a difference that the payer has not
     * explained becomes OA 192. A {@link PayerNotice} reports each such difference.
     */
    private static List<Segment> adjustments(Settlement settlement) {
        Map<List<String>, BigDecimal> byReason = new LinkedHashMap<>();
        settlement
                .adjustments()
                .forEach(adjustment -> byReason.merge(
                        List.of(adjustment.group(), adjustment.reason()), adjustment.amount(), BigDecimal::add));
        byReason.merge(List.of("OA", "192"), settlement.difference(), BigDecimal::add);
        return byReason.entrySet().stream()
                .filter(each -> each.getValue().signum() != 0)
                .map(each ->
                        Segment.of("CAS", each.getKey().get(0), each.getKey().get(1), format(each.getValue())))
                .toList();
    }
}

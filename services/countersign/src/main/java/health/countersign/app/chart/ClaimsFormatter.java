package health.countersign.app.chart;

import static health.countersign.chart.reading.Texts.concat;
import static health.countersign.chart.reading.Texts.firstOf;
import static health.countersign.chart.reading.Texts.join;
import static health.countersign.chart.reading.Texts.texts;
import static health.countersign.chart.reading.Texts.when;
import static health.countersign.fhir.value.FhirJson.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.accounts.authorization.AuthorizationFinding;
import health.countersign.accounts.claim.ClaimIndex;
import health.countersign.chart.reading.ResourceReader;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Formats each claim with its responses and payments. Its state and its amounts come from the service. */
record ClaimsFormatter(PatientChart chart, SectionWriter sections) {
    private static final int MAX_CLAIMS = 12;
    private static final Map<String, String> STATES = Map.of(
            "submitted",
            "Submitted",
            "rejected",
            "Rejected",
            "answered",
            "Response received",
            "denied",
            "Denied",
            "paid-in-part",
            "Partially paid",
            "paid",
            "Paid",
            "reversed",
            "Reversed",
            "voided",
            "Voided");

    void write() {
        Map<ChartEntry, List<String>> rows = new LinkedHashMap<>();
        chart.of("Claim").forEach(claim -> rows.put(claim, new ArrayList<>(List.of(describe(claim)))));
        chart.of("Claim", "ClaimResponse", "ExplanationOfBenefit", "PaymentNotice").stream()
                .collect(Collectors.groupingBy(ChartEntry::card, LinkedHashMap::new, Collectors.toList()))
                .values()
                .forEach(entries -> addReplies(entries, rows));
        Map<Boolean, List<ChartEntry>> bills =
                rows.keySet().stream().collect(Collectors.partitioningBy(ClaimsFormatter::isBill));
        write("Claims", bills.get(true), rows);
        if (!bills.get(false).isEmpty()) {
            write("Preauthorizations and estimates", bills.get(false), rows);
        }
    }

    private void write(String title, List<ChartEntry> claims, Map<ChartEntry, List<String>> rows) {
        List<ChartEntry> shown = sections.select(claims, MAX_CLAIMS, chart::mustBeShown);
        sections.write(title, shown, rows::get);
        sections.countOmitted(claims.size() - shown.size());
    }

    /** Adds the responses and payments of one card to their claims. Any other gets a row of its own. */
    private void addReplies(List<ChartEntry> entries, Map<ChartEntry, List<String>> rows) {
        Map<JsonNode, ChartEntry> byResource = new HashMap<>();
        entries.forEach(entry -> byResource.put(entry.resource(), entry));
        ClaimIndex index = new ClaimIndex(byResource.keySet(), Set.of());
        for (ChartEntry reply :
                entries.stream().filter(entry -> !entry.type().equals("Claim")).toList()) {
            index.claimOf(reply.resource())
                    .map(byResource::get)
                    .ifPresentOrElse(
                            claim -> rows.get(claim).addAll(describeReply(reply)),
                            () -> rows.put(reply, List.of(describeUnmatched(reply))));
        }
    }

    /** An ExplanationOfBenefit repeats its claim, and payers normally send it alone. */
    private static String describeUnmatched(ChartEntry reply) {
        return join(" · ", when(!reply.type().equals("ExplanationOfBenefit"), "No matching claim"), reply.summary());
    }

    private List<String> describeReply(ChartEntry reply) {
        return concat(
                List.of(join(": ", reply.typeName(), reply.summary())),
                texts(chart.findings(reply.node().path("remarks")), remark -> "Remark of " + remark));
    }

    private static boolean isBill(ChartEntry entry) {
        return entry.resource().path("use").asText("claim").equals("claim");
    }

    private static String describe(ChartEntry claim) {
        JsonNode paid = claim.node().path("claimPaid");
        return join(
                " · ",
                stateOf(claim),
                when(hasFinding(claim, AuthorizationFinding.IGNORED), "denied despite its prior authorization"),
                when(hasFinding(claim, AuthorizationFinding.EXCEEDED), "exceeds its prior authorization"),
                when(paid.path("value").asDouble() != 0, "paid " + ResourceReader.formatAmount(paid)),
                describeBalance(claim, "payer", "payer owes ", "refund due to payer "),
                describeBalance(claim, "patient", "patient owes ", "refund due to patient "),
                describeBalance(claim, "unidentified", "unidentified refund ", "unidentified payment "),
                claim.summary());
    }

    private static boolean hasFinding(ChartEntry claim, String code) {
        return claim.node()
                .path("claimFindings")
                .valueStream()
                .map(JsonNode::asText)
                .anyMatch(code::equals);
    }

    private static String describeBalance(ChartEntry claim, String debtor, String ifPositive, String ifNegative) {
        if (!(claim.node().path("claimBalances").path(debtor) instanceof ObjectNode balance)) {
            return "";
        }
        BigDecimal value = balance.path("value").decimalValue();
        return (value.signum() < 0 ? ifNegative : ifPositive)
                + ResourceReader.formatAmount(balance.deepCopy().put("value", value.abs()));
    }

    /** The service omits the state if entries that could change it are hidden or were erased. */
    private static String stateOf(ChartEntry claim) {
        if (claim.node().has("replacedBy")) {
            return "Replaced by a newer claim";
        }
        String state = text(claim.node(), "claimState");
        boolean needsState = isBill(claim) && !List.of("draft", "cancelled").contains(text(claim.resource(), "status"));
        return firstOf(STATES.getOrDefault(state, state), when(needsState, "Status not known here"));
    }
}

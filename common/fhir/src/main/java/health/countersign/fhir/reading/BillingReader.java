package health.countersign.fhir.reading;

import static health.countersign.fhir.reading.Codings.HL7;
import static health.countersign.fhir.reading.Codings.codesIn;
import static health.countersign.fhir.reading.DataTypeFormatter.formatCode;
import static health.countersign.fhir.reading.DataTypeFormatter.formatConcept;
import static health.countersign.fhir.reading.DataTypeFormatter.formatMoney;
import static health.countersign.fhir.reading.FhirDate.formatDate;
import static health.countersign.fhir.reading.FhirJson.at;
import static health.countersign.fhir.reading.FhirJson.firstPresent;
import static health.countersign.fhir.reading.FhirJson.flatten;
import static health.countersign.fhir.reading.FhirJson.many;
import static health.countersign.fhir.reading.FhirJson.text;
import static health.countersign.fhir.reading.Texts.concat;
import static health.countersign.fhir.reading.Texts.firstOf;
import static health.countersign.fhir.reading.Texts.prefixed;
import static health.countersign.fhir.reading.Texts.texts;
import static health.countersign.fhir.reading.Texts.when;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads claims, claim responses and payments. The state of a claim and the amount paid come from its account. */
final class BillingReader {
    private static final Pattern BARE_REASON_CODE = Pattern.compile("[A-Z]{0,2}\\d+");

    private BillingReader() {}

    static Findings readClaim(JsonNode claim) {
        List<JsonNode> items = many(claim, "item");
        int others = items.size() - 1;
        String charge = firstOf(formatMoney(claim.path("total")), formatSum(flatten(items, "net")));
        return Findings.of(
                Group.NONE,
                formatUse(claim),
                when(others > 0, "and " + others + (others == 1 ? " more item" : " more items")),
                prefixed(formatUse(claim).isEmpty() ? "billed " : "requested ", charge),
                formatDate(text(claim, "created")));
    }

    /** Reads a ClaimResponse or an ExplanationOfBenefit. */
    static Findings readResponse(JsonNode response) {
        List<JsonNode> items = concat(many(response, "item"), many(response, "addItem"));
        List<JsonNode> reasons = new ArrayList<>();
        concat(List.of(response), items).forEach(element -> collectReasons(element, reasons));
        reasons.addAll(flatten(many(response, "error"), "code"));
        reasons.add(at(response, "payment", "adjustmentReason"));
        List<String> details = new ArrayList<>(texts(reasons, BillingReader::formatReason));
        details.add(text(response, "disposition"));
        details.addAll(texts(many(response, "processNote"), note -> text(note, "text")));
        details.add(prefixed(
                "benefit ",
                firstOf(
                        formatBenefit(many(response, "total")),
                        formatBenefit(many(response, "adjudication")),
                        formatBenefit(flatten(items, "adjudication")))));
        details.add(prefixed("payment ", formatMoney(at(response, "payment", "amount"))));
        details.add(formatDate(text(response, "created")));
        String outcome = text(response, "outcome");
        return new Findings(
                Group.NONE,
                Severity.NONE,
                List.of(formatUse(response), when(!outcome.equals("complete"), formatCode(outcome))),
                details);
    }

    static Findings readPayment(JsonNode notice) {
        return Findings.of(
                Group.NONE,
                "",
                formatMoney(firstPresent(notice, "amount", "paymentAmount")),
                formatDate(text(firstPresent(notice, "paymentDate", "created"))));
    }

    /** Returns a label for a preauthorization or a predetermination, and an empty string for a bill. */
    private static String formatUse(JsonNode claim) {
        String use = text(claim, "use");
        return when(!use.equals("claim"), Terms.CLAIM_USES.termOrCode(use));
    }

    private static void collectReasons(JsonNode element, List<JsonNode> reasons) {
        reasons.addAll(flatten(many(element, "adjudication"), "reason"));
        concat(many(element, "detail"), many(element, "subDetail")).forEach(part -> collectReasons(part, reasons));
    }

    private static String formatReason(JsonNode concept) {
        String reason = formatConcept(concept);
        return when(BARE_REASON_CODE.matcher(reason).matches(), "reason code ") + reason;
    }

    private static String formatBenefit(List<JsonNode> adjudications) {
        return formatSum(adjudications.stream()
                .filter(each ->
                        codesIn(each.path("category"), HL7 + "adjudication", "").contains("benefit"))
                .map(each -> each.path("amount"))
                .toList());
    }

    /** Adds amounts, separately for each currency. */
    private static String formatSum(List<JsonNode> amounts) {
        Map<String, BigDecimal> sums = new LinkedHashMap<>();
        amounts.stream()
                .filter(each -> DataTypeFormatter.isFinite(each.path("value")))
                .forEach(each -> sums.merge(
                        text(each, "currency"),
                        BigDecimal.valueOf(each.path("value").doubleValue()),
                        BigDecimal::add));
        return sums.entrySet().stream()
                .map(sum -> formatMoney(sum.getValue(), sum.getKey()))
                .collect(Collectors.joining(" + "));
    }
}

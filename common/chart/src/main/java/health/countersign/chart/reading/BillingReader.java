package health.countersign.chart.reading;

import static health.countersign.chart.reading.Codings.HL7;
import static health.countersign.chart.reading.Codings.codesIn;
import static health.countersign.chart.reading.DataTypeFormatter.formatCode;
import static health.countersign.chart.reading.DataTypeFormatter.formatConcept;
import static health.countersign.chart.reading.DataTypeFormatter.formatMoney;
import static health.countersign.chart.reading.FhirDate.formatDate;
import static health.countersign.chart.reading.Texts.concat;
import static health.countersign.chart.reading.Texts.firstOf;
import static health.countersign.chart.reading.Texts.join;
import static health.countersign.chart.reading.Texts.texts;
import static health.countersign.chart.reading.Texts.when;
import static health.countersign.fhir.value.FhirJson.at;
import static health.countersign.fhir.value.FhirJson.firstPresent;
import static health.countersign.fhir.value.FhirJson.flatten;
import static health.countersign.fhir.value.FhirJson.many;
import static health.countersign.fhir.value.FhirJson.text;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.accounts.claim.ClaimResponseReader;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads claims, claim responses and payments. The state of a claim and the amount paid come from its account. */
final class BillingReader {
    private static final Pattern BARE_REASON_CODE = Pattern.compile("[A-Z]{0,2}\\d+");

    private static final Pattern X12_REASONS = Pattern.compile("adjustment-?reason", Pattern.CASE_INSENSITIVE);
    private static final Set<String> ADJUSTMENT_GROUPS = Set.of("CO", "PR", "OA", "PI");

    private static final String CARIN = "http://hl7.org/fhir/us/carin-bb/CodeSystem/C4BBAdjudication";

    /** The adjudication categories of FHIR and of CARIN Blue Button that explain who pays what. */
    private static final List<Category> OTHER_CATEGORIES = List.of(
            new Category("deductible", Phrase.DEDUCTIBLE),
            new Category("coinsurance", Phrase.COINSURANCE),
            new Category("copay", Phrase.COPAY),
            new Category("noncovered", Phrase.NOT_COVERED),
            new Category("discount", Phrase.DISCOUNT),
            new Category("priorpayerpaid", Phrase.OTHER_PAYER_PAID),
            new Category("paidbypatient", Phrase.PATIENT_PAID),
            new Category("benefit", Phrase.BENEFIT));

    private record Category(String code, Phrase label) {}

    private BillingReader() {}

    static Findings readClaim(JsonNode claim) {
        int others = many(claim, "item").size() - 1;
        return Findings.of(
                Group.NONE,
                formatUse(claim),
                when(
                        others > 0,
                        others == 1 ? Phrase.ONE_MORE_ITEM.text() : Phrase.MORE_ITEMS.with(Integer.toString(others))),
                (formatUse(claim).isEmpty() ? Phrase.BILLED : Phrase.REQUESTED).with(formatCharge(claim)),
                formatDate(text(claim, "created")));
    }

    /** Formats the total of a Claim, or else the sum of its items. */
    static String formatCharge(JsonNode claim) {
        return firstOf(formatMoney(claim.path("total")), formatSum(flatten(many(claim, "item"), "net")));
    }

    /** Reads a ClaimResponse or an ExplanationOfBenefit. */
    static Findings readResponse(JsonNode response) {
        List<JsonNode> items = concat(many(response, "item"), many(response, "addItem"));
        List<String> details = new ArrayList<>();
        details.add(when(new ClaimResponseReader(response).isReversal(), Phrase.REVERSAL.text()));
        concat(List.of(response), items).forEach(element -> collectReasons(element, details));
        details.addAll(texts(flatten(many(response, "error"), "code"), code -> formatReason(code, "")));
        details.add(formatReason(at(response, "payment", "adjustmentReason"), ""));
        details.add(text(response, "disposition"));
        details.addAll(texts(many(response, "processNote"), note -> text(note, "text")));
        details.add(formatShares(response));
        OTHER_CATEGORIES.forEach(
                category -> details.add(category.label().with(formatAdjudicated(response, category.code()))));
        details.add(Phrase.PAYMENT.with(formatMoney(at(response, "payment", "amount"))));
        details.add(formatDate(text(response, "created")));
        String outcome = text(response, "outcome");
        return new Findings(
                Group.NONE,
                Severity.NONE,
                List.of(formatUse(response), when(!outcome.equals("complete"), formatCode(outcome))),
                details);
    }

    static Findings readPayment(JsonNode notice) {
        if (!PostingReader.name(notice).isEmpty()) {
            return PostingReader.read(notice);
        }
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

    private static void collectReasons(JsonNode element, List<String> reasons) {
        for (JsonNode adjudication : many(element, "adjudication")) {
            String group = formatGroup(adjudication.path("category"));
            reasons.addAll(texts(many(adjudication, "reason"), reason -> formatReason(reason, group)));
        }
        concat(many(element, "detail"), many(element, "subDetail")).forEach(part -> collectReasons(part, reasons));
    }

    private static String formatGroup(JsonNode category) {
        return many(category, "coding").stream()
                .map(coding -> text(coding, "code"))
                .filter(ADJUSTMENT_GROUPS::contains)
                .findFirst()
                .orElse("");
    }

    /** Describes a reason that has only a code. A payer's own code can look like one of X12, but has no X12 group. */
    private static String formatReason(JsonNode concept, String group) {
        String reason = formatConcept(concept);
        if (!BARE_REASON_CODE.matcher(reason).matches()) {
            return reason;
        }
        boolean isX12 = !group.isEmpty()
                || many(concept, "coding").stream()
                        .anyMatch(coding -> text(coding, "code").equals(reason)
                                && X12_REASONS.matcher(text(coding, "system")).find());
        String description = when(isX12, Terms.ADJUSTMENT_REASONS.find(reason));
        String codes = join(" ", group, reason);
        return description.isEmpty() ? Phrase.REASON_CODE.with(codes) : description + " (" + codes + ")";
    }

    /** Formats the amounts that the payer has paid, and the amount that is left to the member. */
    private static String formatShares(JsonNode response) {
        String toProvider = formatAdjudicated(response, "paidtoprovider");
        String toPatient = formatAdjudicated(response, "paidtopatient");
        String paid = join(
                " " + Phrase.AND.text() + " ", Phrase.TO_PROVIDER.with(toProvider), Phrase.TO_PATIENT.with(toPatient));
        return join(
                "; ", Phrase.PAID.with(paid), Phrase.MEMBER_OWES.with(formatAdjudicated(response, "memberliability")));
    }

    private static String formatAdjudicated(JsonNode response, String category) {
        return formatSum(adjudicated(response, category));
    }

    /** Returns the amounts of a category. A total includes the items, so only the highest level that has it is read. */
    static List<JsonNode> adjudicated(JsonNode response, String category) {
        List<JsonNode> items = concat(many(response, "item"), many(response, "addItem"));
        return Stream.of(many(response, "total"), many(response, "adjudication"), flatten(items, "adjudication"))
                .map(level -> amountsOf(level, category))
                .filter(amounts -> !amounts.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    private static List<JsonNode> amountsOf(List<JsonNode> adjudications, String category) {
        return adjudications.stream()
                .filter(each -> codesIn(each.path("category"), HL7 + "adjudication", CARIN, "")
                        .contains(category))
                .map(each -> each.path("amount"))
                .filter(amount -> DataTypeFormatter.isFinite(amount.path("value")))
                .toList();
    }

    /** Adds amounts, separately for each currency. */
    static String formatSum(List<JsonNode> amounts) {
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

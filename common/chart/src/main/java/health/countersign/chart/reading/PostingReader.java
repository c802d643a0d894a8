package health.countersign.chart.reading;

import static health.countersign.chart.reading.Codings.codesIn;
import static health.countersign.chart.reading.DataTypeFormatter.formatMoney;
import static health.countersign.chart.reading.FhirDate.formatDate;
import static health.countersign.chart.reading.Texts.concat;
import static health.countersign.chart.reading.Texts.distinct;
import static health.countersign.chart.reading.Texts.firstOf;
import static health.countersign.chart.reading.Texts.join;
import static health.countersign.chart.reading.Texts.texts;
import static health.countersign.chart.reading.Texts.when;
import static health.countersign.fhir.value.FhirJson.extension;
import static health.countersign.fhir.value.FhirJson.firstPresent;
import static health.countersign.fhir.value.FhirJson.many;
import static health.countersign.fhir.value.FhirJson.text;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.accounts.account.PostingType;
import java.util.List;

/** Reads the PaymentReconciliations with which a billing office records a payment, a write-off or an appeal. */
final class PostingReader {
    private PostingReader() {}

    /** Names the office's actions in a resource. Returns an empty string for any other resource. */
    static String name(JsonNode resource) {
        List<JsonNode> details = many(resource, "detail");
        return when(
                text(resource, "resourceType").equals("PaymentReconciliation")
                        && details.stream().noneMatch(detail -> type(detail).isEmpty()),
                join(", ", distinct(texts(details, PostingReader::actionName))));
    }

    /** Reads the amounts from the details, because {@code paymentAmount} is zero for an action that moves no money. */
    static Findings read(JsonNode resource) {
        List<String> details = concat(
                texts(many(resource, "detail"), PostingReader::formatAmount),
                List.of(
                        text(resource, "paymentIdentifier", "value"),
                        text(resource, "disposition"),
                        formatDate(text(firstPresent(resource, "paymentDate", "created")))));
        return Findings.of(Group.NONE, "", details.toArray(String[]::new));
    }

    private static String type(JsonNode detail) {
        return firstOf(codesIn(detail.path("type"), PostingType.SYSTEM));
    }

    private static String actionName(JsonNode detail) {
        boolean isRefund = type(detail).equals(PostingType.PATIENT_PAYMENT.code())
                && detail.at("/amount/value").asDouble() < 0;
        return Terms.POSTING_TYPES.termOrCode(isRefund ? "refund" : type(detail));
    }

    private static String formatAmount(JsonNode detail) {
        JsonNode writeOff = extension(detail, PostingType.AMOUNT_URL).path("valueMoney");
        return formatMoney(writeOff.isMissingNode() ? detail.path("amount") : writeOff);
    }
}

package health.countersign.gateway.x12;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The payers' responses to a set of claims: the decisions for the 835, and the notices beside it. */
record PayerReport(List<InsurerPaymentDecision> payments, List<PayerNotice> notices) {
    static final PayerReport EMPTY = new PayerReport(List.of(), List.of());

    static PayerReport of(JsonNode patient, PatientClaimHistory history) {
        return merge(history.claims().stream()
                .map(claim -> {
                    List<InsurerPaymentDecision> decisions = InsurerPaymentDecision.of(patient, claim, history);
                    return new PayerReport(decisions, PayerNotice.of(claim, history, decisions));
                })
                .toList());
    }

    /** Combines reports without duplicates, which occur if one person has two Patient resources. */
    static PayerReport merge(Collection<PayerReport> reports) {
        Map<String, InsurerPaymentDecision> payments = new LinkedHashMap<>();
        Map<String, PayerNotice> notices = new LinkedHashMap<>();
        for (PayerReport report : reports) {
            report.payments.forEach(payment -> payments.putIfAbsent(payment.key(), payment));
            report.notices.forEach(notice -> notices.putIfAbsent(notice.key(), notice));
        }
        return new PayerReport(List.copyOf(payments.values()), List.copyOf(notices.values()));
    }

    /** Returns the part of the report whose claim or response has one of the given ids. */
    PayerReport about(Set<JsonNode> ids) {
        BiPredicate<JsonNode, JsonNode> selected =
                (claim, response) -> ids.contains(claim.path("id")) || ids.contains(response.path("id"));
        return new PayerReport(
                payments.stream()
                        .filter(payment -> selected.test(payment.claim(), payment.response()))
                        .toList(),
                notices.stream()
                        .filter(notice -> selected.test(notice.claim(), notice.response()))
                        .toList());
    }

    /** Adds a notice for each check of which claims are missing. The report must have all known claims of a check. */
    PayerReport withCheckNotices() {
        Stream<PayerNotice> incomplete =
                Remittance835Writer.groupBy(payments, InsurerPaymentDecision::transferKey).stream()
                        .flatMap(transfer -> PayerNotice.ofCheck(transfer).stream());
        return new PayerReport(
                payments, Stream.concat(notices.stream(), incomplete).toList());
    }

    /** Returns the ids of the Patients whose data the report discloses. */
    List<String> patients() {
        return Stream.concat(
                        payments.stream().map(InsurerPaymentDecision::claim),
                        notices.stream().map(PayerNotice::claim))
                .map(claim -> claim.at("/patient/reference").asText().replace("Patient/", ""))
                .distinct()
                .toList();
    }

    /** Adds the notices, the 835 and the payers' 277CA to a JSON response. */
    ObjectNode addTo(ObjectNode json, String self, X12Settings settings) {
        ArrayNode list = json.putArray("notices");
        notices.forEach(notice -> list.addObject()
                .put("number", PatientClaimHistory.number(notice.claim()))
                .put("claim", "Claim/" + notice.claim().path("id").asText())
                .put("code", notice.code())
                .put("reason", notice.reason()));
        ObjectNode answers = json.withObjectProperty("answers");
        if (!payments.isEmpty()) {
            answers.put("835", Remittance835Writer.write(payments, self, settings));
        }
        String rejections = notices.stream()
                .flatMap(notice -> notice.status(settings).stream())
                .collect(Collectors.joining());
        if (!rejections.isEmpty()) {
            answers.put("payer.277", rejections);
        }
        return json;
    }
}

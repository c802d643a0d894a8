package health.countersign.gateway.write;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.fhir.value.ConfidentialityCodes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Labels the reports that arrived before their confidential order. Such a report has only the order's number and no
 * reference to it, so the member service cannot find it. The service extends a report's label to its results.
 */
final class EarlierReportLabeler {
    private static final String ORDER = "ServiceRequest";
    private static final String REPORT = "DiagnosticReport";

    private final List<ObjectNode> orders;
    private final List<JsonNode> confidentialNumbers;

    /** Creates a labeler for the entries of one message. */
    EarlierReportLabeler(List<ResourceUpdate> entries) {
        this.orders = entries.stream()
                .filter(entry -> entry.type().equals(ORDER) && !entry.isReferenceOnly())
                .map(ResourceUpdate::create)
                .toList();
        this.confidentialNumbers = orders.stream()
                .filter(order -> ConfidentialityCodes.ofResource(order).isPresent())
                .flatMap(order -> order.path("identifier").valueStream())
                .toList();
    }

    /** Returns the values to search for, by resource type and search parameter. None without a confidential order. */
    Map<List<String>, Set<String>> searches() {
        Set<String> numbers = confidentialNumbers.stream()
                .map(number ->
                        PatientDataWriter.inAnySystem(number.path("value").asText()))
                .collect(Collectors.toSet());
        return Map.of(List.of(ORDER, "identifier"), numbers, List.of(REPORT, "identifier"), numbers);
    }

    /** Returns new versions of the reports that lack their order's label, among the results of the searches. */
    List<ObjectNode> label(List<ObjectNode> found) {
        List<ObjectNode> allOrders =
                Stream.concat(orders.stream(), found.stream()).toList();
        return found.stream()
                .filter(this::isReportWithConfidentialNumber)
                .flatMap(report -> missingLabel(report, allOrders).stream()
                        .map(code -> report.deepCopy()
                                .<ObjectNode>set("meta", ConfidentialityCodes.labeledMeta(report, code))))
                .toList();
    }

    private boolean isReportWithConfidentialNumber(ObjectNode resource) {
        return resource.path("resourceType").asText().equals(REPORT)
                && resource.path("identifier")
                        .valueStream()
                        .anyMatch(
                                own -> confidentialNumbers.stream().anyMatch(number -> Identifiers.same(own, number)));
    }

    private static Optional<String> missingLabel(ObjectNode report, List<ObjectNode> orders) {
        Set<String> numbers = Set.copyOf(report.path("identifier").findValuesAsText("value"));
        Optional<String> inherited = new LabelSource(
                        List.of(ORDER),
                        numbers,
                        report.at("/code/coding/0/code").asText())
                .labelAmong(orders);
        Optional<String> own = ConfidentialityCodes.ofResource(report);
        return ConfidentialityCodes.highest(Stream.concat(inherited.stream(), own.stream()))
                .filter(code -> !own.equals(Optional.of(code)));
    }
}

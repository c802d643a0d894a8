package health.countersign.gateway.write;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.fhir.value.ConfidentialityCodes;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The entries of a patient from which another entry inherits its security label, such as the order of a result. Senders
 * rarely repeat an order's confidentiality code in later messages.
 *
 * @param types the resource types of these entries
 * @param numbers the values of their identifiers. If there are none, the entries are found by their code.
 * @param code their code, or an empty string if it is unknown
 */
public record LabelSource(List<String> types, Set<String> numbers, String code) {
    /** Returns the name of the search parameter that finds the entries. */
    String parameter() {
        return numbers.isEmpty() ? "code" : "identifier";
    }

    /** Returns the values of {@link #parameter}, without a system because senders often state it only at times. */
    Set<String> values() {
        return numbers.isEmpty() ? Set.of(code) : numbers;
    }

    /**
     * Returns the label to inherit. Several orders can share a number, so an order with the same code decides alone.
     * Without one, any of the orders may be meant.
     */
    Optional<String> labelAmong(List<ObjectNode> entries) {
        List<ObjectNode> matches = entries.stream().filter(this::matches).toList();
        List<ObjectNode> sameCode = matches.stream().filter(this::hasCode).toList();
        Stream<ObjectNode> others = matches.stream()
                .filter(entry -> sameCode.isEmpty()
                        || (!isReport(entry) && sameCode.stream().allMatch(LabelSource::isReport)));
        return ConfidentialityCodes.highest(Stream.concat(sameCode.stream(), others)
                .flatMap(entry -> ConfidentialityCodes.ofResource(entry).stream()));
    }

    private boolean matches(JsonNode entry) {
        return types.contains(entry.path("resourceType").asText())
                && (numbers.isEmpty()
                        ? hasCode(entry)
                        : entry.path("identifier").findValuesAsText("value").stream()
                                .anyMatch(numbers::contains));
    }

    private boolean hasCode(JsonNode entry) {
        return entry.at("/code/coding").findValuesAsText("code").contains(code);
    }

    private static boolean isReport(JsonNode entry) {
        return entry.path("resourceType").asText().equals("DiagnosticReport");
    }
}

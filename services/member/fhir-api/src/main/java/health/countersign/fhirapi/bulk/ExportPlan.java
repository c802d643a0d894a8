package health.countersign.fhirapi.bulk;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.rules.resource.FhirJsonCodec;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The contents of a job's files, as found by {@link ExportPlanner}.
 *
 * @param types the resource types that have at least one resource to export
 * @param providers for an export of patients, the global references of the directory entries to export
 * @param warnings an OperationOutcome about the gaps that concern no single card, as JSON
 * @param hasCardWarnings whether any card of the job has warnings
 * @param hasDeletions whether the job has resources to report as deleted
 */
record ExportPlan(
        Set<String> types,
        Set<String> providers,
        Optional<String> warnings,
        boolean hasCardWarnings,
        boolean hasDeletions) {
    static ExportPlan parse(String json) {
        JsonNode tree = FhirJsonCodec.read(json.getBytes(StandardCharsets.UTF_8));
        return new ExportPlan(
                strings(tree.path("types")),
                strings(tree.path("providers")),
                Optional.ofNullable(tree.path("warnings").textValue()),
                tree.path("hasCardWarnings").booleanValue(),
                tree.path("hasDeletions").booleanValue());
    }

    private static Set<String> strings(JsonNode array) {
        return array.valueStream().map(JsonNode::textValue).collect(Collectors.toSet());
    }

    String json() {
        ObjectNode tree = JsonNodeFactory.instance.objectNode();
        types.forEach(tree.putArray("types")::add);
        providers.forEach(tree.putArray("providers")::add);
        warnings.ifPresent(outcome -> tree.put("warnings", outcome));
        return tree.put("hasCardWarnings", hasCardWarnings)
                .put("hasDeletions", hasDeletions)
                .toString();
    }
}

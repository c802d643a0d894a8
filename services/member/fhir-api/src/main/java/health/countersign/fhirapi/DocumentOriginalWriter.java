package health.countersign.fhirapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.fhirapi.plan.BundleRequest;
import health.countersign.fhirapi.plan.BundleResponseEntryBuilder;
import health.countersign.fhirapi.response.OperationOutcomeFormatter;
import health.countersign.fhirapi.response.OperationOutcomeIssue;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.rules.resource.FhirDocument;
import health.countersign.rules.resource.ResourceSectionTable;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Stores the original of a FHIR document after the document's resources. If a resource was refused, the original is
 * omitted, because it would put that resource on the card, even if it had been erased.
 *
 * @param writer writes a Bundle with one entry, and returns that entry's response
 */
record DocumentOriginalWriter(StoreExecutor store, Function<BundleRequest, Future<ObjectNode>> writer) {
    private static final Pattern LOCATION = Pattern.compile("([A-Za-z]+/[^/]+)/_history/[^/]+$");

    /** Writes the original, and returns the responses with the document's warnings added to the first one. */
    Future<Map<Integer, ObjectNode>> write(BundleRequest request, Map<Integer, ObjectNode> responses) {
        FhirDocument document = request.document().orElseThrow();
        List<Optional<String>> stored = IntStream.range(0, request.entries().size())
                .filter(index -> ResourceSectionTable.r4()
                        .supports(request.entries().get(index).type()))
                .filter(index -> !BundleResponseEntryBuilder.isContained(responses.get(index)))
                .mapToObj(index -> storedName(responses.get(index)))
                .toList();
        Optional<String> obstacle = document.originalObstacle()
                .or(() -> stored.contains(Optional.empty()) ? Optional.of(FhirDocument.INCOMPLETE) : Optional.empty());
        Future<JsonNode> original = obstacle.isPresent()
                ? Future.succeededFuture(MissingNode.getInstance())
                : store.compute(() -> BundleRequest.read(
                                request.sender(),
                                document.originalBundle(stored.stream()
                                        .flatMap(Optional::stream)
                                        .toList())))
                        .compose(writer)
                        .map(JsonNode.class::cast);
        return original.map(response -> {
            Optional<String> reason = obstacle.or(() -> failure(response));
            // Several entries can share one response, so the warnings go into a copy.
            ObjectNode first = responses.get(0).deepCopy();
            document.restrictionWarning().ifPresent(text -> warn(first, "document-restricted", text));
            InheritedLabelWarningWriter.copy(response, first);
            reason.ifPresent(
                    text -> warn(first, "original-not-stored", "The original document is not stored. " + text));
            Map<Integer, ObjectNode> all = new HashMap<>(responses);
            all.put(0, first);
            return all;
        });
    }

    private static Optional<String> storedName(JsonNode entry) {
        return LOCATION.matcher(entry.at("/response/location").asText())
                .results()
                .map(match -> match.group(1))
                .findFirst();
    }

    /** Returns why the original is not stored. A pending entry has no error, but can have warnings about its label. */
    private static Optional<String> failure(JsonNode entry) {
        if (storedName(entry).isPresent()) {
            return Optional.empty();
        }
        return entry.at("/response/outcome/issue")
                .valueStream()
                .filter(issue -> issue.path("severity").asText().equals("error"))
                .map(issue -> issue.path("diagnostics").asText())
                .findFirst()
                .or(() -> Optional.of("Its change is still pending. To keep waiting, send the document again."));
    }

    private static void warn(ObjectNode entry, String code, String text) {
        OperationOutcomeFormatter.addWarning(
                entry, new OperationOutcomeIssue("informational", code, text, Optional.empty()));
    }
}

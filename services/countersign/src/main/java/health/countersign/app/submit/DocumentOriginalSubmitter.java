package health.countersign.app.submit;

import health.countersign.app.submit.DocumentStore.StoredDocument;
import health.countersign.client.Response;
import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import health.countersign.rules.resource.FhirDocument;
import health.countersign.rules.resource.ResourceSectionTable;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Stores the originals of the FHIR documents of an import, after their resources. If a resource was not stored, the
 * original is omitted, because it would put that resource on the card, even if it had been erased.
 */
record DocumentOriginalSubmitter(
        BundleClient client, ResourceGraph graph, ImportReport report, OutageDetector outages) {
    private static final String NOT_STORED = "the original is not stored. ";

    /** Sends the original of a document, and records one line that describes the outcome. This method blocks. */
    void submit(StoredDocument source) {
        String warning =
                source.document().restrictionWarning().map(text -> " " + text).orElse("");
        report.recordDocument(source.file() + ": " + send(source) + warning);
    }

    private String send(StoredDocument source) {
        List<Optional<EntryOutcome>> found = source.entries().stream()
                .filter(entry -> ResourceSectionTable.r4()
                        .supports(graph.entries().header(entry).type()))
                .map(this::storedOutcome)
                .toList();
        Optional<String> obstacle = source.document().originalObstacle();
        if (obstacle.isPresent() || !source.complete() || found.stream().anyMatch(Optional::isEmpty)) {
            return NOT_STORED + obstacle.orElse(FhirDocument.INCOMPLETE);
        }
        if (outages.isStopped()) {
            return NOT_STORED + "The import was stopped. Run the command again.";
        }
        // A provider that is contained in restricted entries has no name.
        List<EntryOutcome> stored = found.stream()
                .map(Optional::orElseThrow)
                .filter(outcome -> !outcome.name().isEmpty())
                .toList();
        OutageDetector.Attempt attempt = outages.startAttempt();
        AsyncResult<Response> result = client.call(() -> post(source.document(), stored));
        outages.recordAttempt(attempt, result.failed() || BundleClient.isServiceFailure(result.result()));
        return result.failed() ? NOT_STORED + result.cause().getMessage() : describe(result.result());
    }

    /** Returns the outcome of an entry if it is stored. For an entry that is not sent, its latest version applies. */
    private Optional<EntryOutcome> storedOutcome(long entry) {
        return report.find(entry)
                .or(() -> report.find(graph.latestVersion(graph.resourceOf(entry))))
                .filter(outcome -> outcome.state().isOnCard());
    }

    private Future<Response> post(FhirDocument document, List<EntryOutcome> stored) {
        OrganizationId author = client.author(Section.MEDICAL);
        // Another organization may have written some of the resources, such as a Coverage.
        Map<String, Future<String>> cards = new HashMap<>();
        stored.forEach(outcome -> cards.computeIfAbsent(outcome.change(), change -> client.awaitCard(author, change)));
        return Future.all(List.copyOf(cards.values())).compose(received -> {
            List<String> names = stored.stream()
                    .map(outcome -> globalReference(
                            outcome.name(), cards.get(outcome.change()).result()))
                    .toList();
            return client.send(author, Buffer.buffer(document.originalBundle(names)), Optional.empty());
        });
    }

    /** A UUID is not enough, because another patient's document can use the same UUIDs. */
    private static String globalReference(String name, String card) {
        int slash = name.indexOf('/');
        return new StoredLocation(new CardId(card), name.substring(0, slash), name.substring(slash + 1))
                .globalReference();
    }

    private static String describe(Response response) {
        if (!response.isSuccess()) {
            return NOT_STORED + response.problem();
        }
        BundleEntryResponse entry =
                new BundleEntryResponse(response.json().getJsonArray("entry").getJsonObject(0));
        return entry.name()
                .map(name -> "the original is " + name + "."
                        + entry.labelWarning().map(text -> " " + text).orElse(""))
                .orElseGet(() -> NOT_STORED
                        + (entry.isPending() ? "It is not decided yet. Run the command again." : entry.reason()));
    }
}

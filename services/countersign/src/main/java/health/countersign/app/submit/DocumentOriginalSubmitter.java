package health.countersign.app.submit;

import health.countersign.app.records.SourceDocument;
import health.countersign.app.records.SourceEntry;
import health.countersign.client.Response;
import health.countersign.domain.Bytes;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import health.countersign.platform.SequentialFutures;
import health.countersign.rules.resource.FhirDocument;
import health.countersign.rules.resource.ResourceSectionTable;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Stores the originals of the FHIR documents of an import, after their resources. If a resource was not stored, the
 * original is omitted, because it would put that resource on the card, even if it had been erased.
 */
final class DocumentOriginalSubmitter {
    private final FhirBulkImporter importRun;

    /** The response for each resource. The key is its body, which all copies of a {@link SourceEntry} share. */
    private final IdentityHashMap<Bytes, BundleEntryResponse> responses = new IdentityHashMap<>();

    /** The responses by content, because a resource that several files repeat exactly is sent only once. */
    private final Map<Bytes, BundleEntryResponse> responsesByContent = new HashMap<>();

    private final List<SourceDocument> documents;

    DocumentOriginalSubmitter(FhirBulkImporter importRun, List<SourceDocument> documents) {
        this.importRun = importRun;
        this.documents = documents;
    }

    /** Records the response for a resource. It also applies to the versions of that resource that are not sent. */
    void recordResponse(ResourceWithAuthor sent, BundleEntryResponse response) {
        if (!documents.isEmpty()) {
            responses.put(sent.entry().body(), response);
            for (SourceEntry version : sent.item().versions) {
                responses.putIfAbsent(version.body(), response);
                responsesByContent.put(version.body(), response);
            }
        }
    }

    /** Sends the originals, and returns one line for each document that describes the outcome. */
    Future<List<String>> run() {
        return SequentialFutures.map(
                documents,
                source -> send(source)
                        .otherwise(failure -> "the original is not stored. " + failure.getMessage())
                        .map(outcome -> source.file() + ": " + outcome
                                + source.document()
                                        .restrictionWarning()
                                        .map(warning -> " " + warning)
                                        .orElse("")));
    }

    private Future<String> send(SourceDocument source) {
        List<Bytes> bodies = source.entries().stream()
                .filter(entry -> ResourceSectionTable.r4().supports(entry.type()))
                .map(SourceEntry::body)
                .toList();
        List<BundleEntryResponse> found = bodies.stream()
                .flatMap(body -> Stream.ofNullable(responses.getOrDefault(body, responsesByContent.get(body))))
                .toList();
        List<String> names =
                found.stream().flatMap(response -> response.name().stream()).toList();
        Optional<String> obstacle = source.document().originalObstacle();
        if (obstacle.isPresent() || !source.complete() || names.size() < bodies.size()) {
            return Future.failedFuture(obstacle.orElse(FhirDocument.INCOMPLETE));
        }
        OrganizationId author = importRun.author(Section.MEDICAL);
        // Another organization may have written some of the resources, such as a Coverage.
        return Future.all(found.stream()
                        .map(BundleEntryResponse::change)
                        .distinct()
                        .map(change -> importRun.awaitCard(author, change))
                        .toList())
                .compose(received -> importRun.send(
                        author, Buffer.buffer(source.document().originalBundle(names)), Optional.empty()))
                .compose(DocumentOriginalSubmitter::describe);
    }

    private static Future<String> describe(Response response) {
        if (!response.isSuccess()) {
            return Future.failedFuture(response.problem().toString());
        }
        BundleEntryResponse entry =
                new BundleEntryResponse(response.json().getJsonArray("entry").getJsonObject(0));
        return entry.name()
                .map(name -> Future.succeededFuture("the original is " + name + "."))
                .orElseGet(() -> Future.failedFuture(
                        entry.isPending() ? "It is not decided yet. Run the command again." : entry.reason()));
    }
}

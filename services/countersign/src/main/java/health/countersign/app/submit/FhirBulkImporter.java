package health.countersign.app.submit;

import health.countersign.app.console.ProgressReporter;
import health.countersign.app.records.SourceDocument;
import health.countersign.app.records.SourceEntry;
import health.countersign.client.Response;
import health.countersign.client.RestClient;
import health.countersign.client.Retry;
import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Function;

/**
 * Runs one bulk import of FHIR files. Each resource belongs in a section of a card, and is submitted by an organization
 * with write access to that section. The resources of unrelated patients are sent concurrently.
 */
public final class FhirBulkImporter {
    private static final int WAIT_SECONDS = 20;

    private static final Map<String, String> PREFERENCES =
            Map.of("prefer", "wait=%d, handling=lenient, return=minimal".formatted(WAIT_SECONDS));

    private final Vertx vertx;
    private final Function<OrganizationId, RestClient> services;
    private final Retry retry;
    private final Settings settings;
    private final IdentityHashMap<SourceEntry, EntryResult> results = new IdentityHashMap<>();
    private final Map<SourceEntry, String> cards = new LinkedHashMap<>();
    private final Set<SourceEntry> possibleDuplicates = new LinkedHashSet<>();
    private final List<Long> nanos = new ArrayList<>();
    private final ProgressReporter progress;

    /**
     * The settings of an import.
     *
     * @param authors returns the organization that writes a given card section
     * @param query the query string for posting Bundles, including the question mark; may be empty
     * @param patience how long to wait for the outcome of each Bundle
     * @param atOnce the maximum number of groups of related patients that are sent concurrently
     */
    public record Settings(Function<Section, OrganizationId> authors, String query, Duration patience, int atOnce) {}

    /**
     * Creates an import.
     *
     * @param services returns a client for an organization's service, authenticated as that organization
     * @param progress advances by one step for each entry
     */
    public FhirBulkImporter(
            Vertx vertx, Function<OrganizationId, RestClient> services, Settings settings, ProgressReporter progress) {
        this.vertx = vertx;
        this.services = services;
        this.retry = new Retry(vertx, settings.patience());
        this.settings = settings;
        this.progress = progress;
    }

    /**
     * The outcome of an import.
     *
     * @param results one result for each entry
     * @param repeated the number of entries that were skipped because the input files also contain an identical or
     *     newer version
     * @param cards the card of each Patient
     * @param possibleDuplicates the new Patients that may already have another card
     * @param nanos the time taken to send each Bundle, in nanoseconds
     * @param documents one line for each FHIR document, which says whether its original is stored
     */
    public record Result(
            List<EntryResult> results,
            int repeated,
            Map<SourceEntry, String> cards,
            List<SourceEntry> possibleDuplicates,
            List<Long> nanos,
            List<String> documents) {}

    /** Runs the import on a single Vert.x context. The future completes when the result of every entry is known. */
    public Future<Result> run(List<SourceEntry> entries) {
        return run(entries, List.of());
    }

    /** Runs the import like {@link #run(List)}, and then stores the originals of the given documents. */
    public Future<Result> run(List<SourceEntry> entries, List<SourceDocument> documents) {
        DocumentOriginalSubmitter originals = new DocumentOriginalSubmitter(this, documents);
        List<SourceResourceHistory> items = CrossFileReferenceResolver.of(entries);
        int versions =
                items.stream().mapToInt(item -> item.versionsToSend().size()).sum();
        entries.stream().skip(versions).forEach(repeated -> progress.step());
        Queue<List<SourceResourceHistory>> groups = new ArrayDeque<>(RelatedResourceGrouper.groups(items));
        Promise<Result> result = Promise.promise();
        vertx.getOrCreateContext().runOnContext(v -> {
            List<Future<Void>> workers = new ArrayList<>();
            for (int worker = 0; worker < settings.atOnce(); worker++) {
                workers.add(sendNextGroup(groups, originals));
            }
            Future.all(workers)
                    .compose(all -> originals.run())
                    .map(outcomes -> new Result(
                            List.copyOf(results.values()),
                            entries.size() - versions,
                            cards,
                            List.copyOf(possibleDuplicates),
                            nanos,
                            outcomes))
                    .onComplete(result);
        });
        return result.future();
    }

    private Future<Void> sendNextGroup(Queue<List<SourceResourceHistory>> groups, DocumentOriginalSubmitter originals) {
        List<SourceResourceHistory> group = groups.poll();
        return group == null
                ? Future.succeededFuture()
                : new RelatedPatientsSubmitter(this, group, originals)
                        .run()
                        .compose(v -> sendNextGroup(groups, originals));
    }

    /** Returns whether all entries go to a card that the user has named. */
    boolean namesCard() {
        return settings.query().matches(".*[?&]card=.*");
    }

    OrganizationId author(Section section) {
        return settings.authors().apply(section);
    }

    /**
     * Sends a Bundle repeatedly until every entry has a final outcome. Gives up if the configured timeout elapses
     * without any progress.
     *
     * @param card the card for the Bundle; if empty, the settings or the server choose the card
     */
    Future<Response> send(OrganizationId author, Buffer bundle, Optional<CardId> card) {
        String separator = settings.query().isEmpty() ? "?" : "&";
        String path = "/fhir" + settings.query()
                + card.map(id -> separator + "card=" + id.value()).orElse("");
        long start = System.nanoTime();
        return send(author, path, bundle, Long.MAX_VALUE).onSuccess(response -> nanos.add(System.nanoTime() - start));
    }

    private Future<Response> send(OrganizationId author, String path, Buffer bundle, long before) {
        return retry.send(
                        () -> services.apply(author).post(path, bundle, PREFERENCES),
                        response -> countPending(response) > 0 ? Optional.of(Duration.ZERO) : response.pause())
                .compose(response -> {
                    long pending = countPending(response);
                    return pending > 0 && pending < before
                            ? send(author, path, bundle, pending)
                            : Future.succeededFuture(response);
                });
    }

    private static long countPending(Response response) {
        return !response.isSuccess()
                ? 0
                : response.json().getJsonArray("entry").stream()
                        .filter(entry -> new BundleEntryResponse((JsonObject) entry).isPending())
                        .count();
    }

    /** Waits until the given organization reports the change as final, and returns the id of the change's card. */
    Future<String> awaitCard(OrganizationId organization, String change) {
        return retry.send(
                        () -> services.apply(organization)
                                .get("/v1/proposals/" + change, Duration.ofSeconds(WAIT_SECONDS)),
                        reply -> reply.status() == 404
                                        || reply.problem().retryable()
                                        || (reply.isSuccess() && !reply.json().getBoolean("final", false))
                                ? Optional.of(Duration.ZERO)
                                : Optional.empty())
                .compose(reply -> reply.isSuccess()
                        ? Future.succeededFuture(reply.json().getString("card"))
                        : Future.failedFuture(reply.problem().toString()));
    }

    /** Records the card that holds a Patient. */
    void noteCard(SourceEntry patient, String card) {
        cards.put(patient, card);
    }

    void notePossibleDuplicate(SourceEntry patient) {
        possibleDuplicates.add(patient);
    }

    void recordResult(EntryResult result) {
        EntryResult before = results.get(result.entry());
        results.put(result.entry(), before == null ? result : before.worst(result));
        if (before == null) {
            progress.step();
        }
    }
}

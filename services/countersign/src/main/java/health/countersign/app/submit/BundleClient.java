package health.countersign.app.submit;

import health.countersign.client.Response;
import health.countersign.client.RestClient;
import health.countersign.client.Retry;
import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import io.vertx.core.AsyncResult;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/** Client for the requests of an import. It posts Bundles as the given organization, and waits for their outcomes. */
public final class BundleClient {
    private static final int WAIT_SECONDS = 20;

    private static final Map<String, String> PREFERENCES =
            Map.of("prefer", "wait=%d, handling=lenient, return=minimal".formatted(WAIT_SECONDS));

    private final Context context;
    private final Function<OrganizationId, RestClient> services;
    private final Retry retry;
    private final FhirBulkImporter.Settings settings;
    private final LongConsumer latencies;

    /**
     * Creates a client.
     *
     * @param services returns a client for an organization's service, authenticated as that organization
     */
    public BundleClient(
            Vertx vertx, Function<OrganizationId, RestClient> services, FhirBulkImporter.Settings settings) {
        this(vertx, services, settings, nanos -> {});
    }

    /**
     * Creates a client that measures its requests.
     *
     * @param latencies receives the time taken to send each Bundle, in nanoseconds
     */
    BundleClient(
            Vertx vertx,
            Function<OrganizationId, RestClient> services,
            FhirBulkImporter.Settings settings,
            LongConsumer latencies) {
        this.context = vertx.getOrCreateContext();
        this.services = services;
        this.retry = new Retry(vertx, settings.patience());
        this.settings = settings;
        this.latencies = latencies;
    }

    /** Runs requests on this client's event loop, and blocks until they have succeeded or failed. */
    <T> AsyncResult<T> call(Supplier<Future<T>> requests) {
        Promise<AsyncResult<T>> done = Promise.promise();
        context.runOnContext(v -> Future.succeededFuture()
                .compose(started -> requests.get())
                .onComplete(result -> done.complete(result)));
        return done.future().await();
    }

    int maxConcurrency() {
        return settings.atOnce();
    }

    /** Returns whether an organization reports a change as committed. Fails if its service is unavailable. */
    Future<Boolean> isCommitted(OrganizationId organization, String change) {
        return retry.send(() -> services.apply(organization).get("/v1/proposals/" + change), Response::pause)
                .compose(reply -> isServiceFailure(reply)
                        ? Future.failedFuture(reply.problem().toString())
                        : Future.succeededFuture(reply.isSuccess()
                                && "committed".equals(reply.json().getString("state"))));
    }

    /** Returns whether a request failed for a reason that has nothing to do with its content. */
    static boolean isServiceFailure(Response response) {
        return response.status() == 401
                || response.status() >= 500
                || response.pause().isPresent();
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
        return send(author, path, bundle, Long.MAX_VALUE)
                .onSuccess(response -> latencies.accept(System.nanoTime() - start));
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
}

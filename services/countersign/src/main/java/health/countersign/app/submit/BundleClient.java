package health.countersign.app.submit;

import health.countersign.app.console.StallMonitor;
import health.countersign.app.console.StallMonitor.Wait;
import health.countersign.chart.merge.Stamp;
import health.countersign.client.Response;
import health.countersign.client.RestClient;
import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import health.countersign.platform.http.Cancellation;
import health.countersign.platform.http.ConcurrencyLimiter;
import io.vertx.core.AsyncResult;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/** Client for the requests of an import. It posts Bundles as the given organization, and waits for their outcomes. */
public final class BundleClient {
    private static final int WAIT_SECONDS = 20;
    private static final String PROPOSALS = "/v1/proposals/";

    private static final String PREFERENCES =
            "wait=%d, handling=lenient, return=minimal, clinical-warnings=none".formatted(WAIT_SECONDS);

    /**
     * The total size of the Bundles that one organization works on at once. More would only make each Bundle miss its
     * wait, so that it is sent and planned again.
     */
    private static final int MAX_BYTES_IN_FLIGHT = 12_000_000;

    private final Context context;
    private final Function<OrganizationId, RestClient> services;
    private final ImportRetry retry;
    private final FhirBulkImporter.Settings settings;
    private final StallMonitor stalls;
    private final LongConsumer latencies;
    private final Map<OrganizationId, ConcurrencyLimiter> limiters = new HashMap<>();

    /**
     * Creates a client.
     *
     * @param services returns a client for an organization's service, authenticated as that organization
     */
    public BundleClient(
            Vertx vertx,
            Function<OrganizationId, RestClient> services,
            FhirBulkImporter.Settings settings,
            StallMonitor stalls) {
        this(vertx, services, settings, stalls, nanos -> {});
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
            StallMonitor stalls,
            LongConsumer latencies) {
        this.context = vertx.getOrCreateContext();
        this.services = services;
        this.retry = new ImportRetry(settings.patience(), System::nanoTime, vertx::timer);
        this.settings = settings;
        this.stalls = stalls;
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
        Wait wait = stalls.waitFor(organization + " to confirm a change of the earlier run");
        return retry.task(
                        () -> explainFailure(wait, services.apply(organization).get(PROPOSALS + change)),
                        reply -> reply.pause().isPresent() ? Long.MAX_VALUE : 0)
                .get()
                .andThen(done -> wait.close())
                .compose(reply -> isServiceFailure(reply)
                        ? Future.failedFuture(reply.problem().toString())
                        : Future.succeededFuture(reply.isSuccess()
                                && "committed".equals(reply.json().getString("state"))));
    }

    /** Reports entries that were not stored on a card to the organization that imports the medical section. */
    Future<Response> reportGaps(String card, Buffer gaps) {
        return services.apply(author(Section.MEDICAL))
                .post("/v1/cards/" + card + "/import-gaps", gaps, Optional.empty());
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
     * Sends a Bundle repeatedly until every entry has a final outcome. Gives up if the import makes no progress
     * for the configured timeout.
     *
     * @param card the card for the Bundle; if empty, the settings or the server choose the card
     */
    Future<Response> send(OrganizationId author, Buffer bundle, Optional<CardId> card) {
        return send(author, bundle, card, PREFERENCES);
    }

    /**
     * Sends a Bundle whose Patients were already sent in this import. The service then does not mistake its entries for
     * repetitions of identical entries in the earlier Bundles, even if the Bundle does not link to them.
     */
    Future<Response> sendContinuation(OrganizationId author, Buffer bundle, Optional<CardId> card) {
        return send(author, bundle, card, PREFERENCES + ", import=continued");
    }

    private Future<Response> send(OrganizationId author, Buffer bundle, Optional<CardId> card, String preferences) {
        String separator = settings.query().isEmpty() ? "?" : "&";
        String path = "/fhir" + settings.query()
                + card.map(id -> separator + "card=" + id.value()).orElse("");
        long start = System.nanoTime();
        Wait wait = stalls.waitFor("%s to commit a Bundle of %,d kB".formatted(author, bundle.length() / 1_000 + 1));
        wait.explain("not sent yet, because earlier Bundles are in progress");
        Supplier<Future<Response>> task =
                retry.task(() -> post(author, path, bundle, preferences, wait), BundleClient::countPending);
        return limiters.computeIfAbsent(author, id -> new ConcurrencyLimiter(MAX_BYTES_IN_FLIGHT))
                .run(bundle.length(), Cancellation.NEVER, () -> {
                    wait.explain("no response yet");
                    return task.get();
                })
                .andThen(done -> wait.close())
                .onSuccess(response -> latencies.accept(System.nanoTime() - start));
    }

    private Future<Response> post(OrganizationId author, String path, Buffer bundle, String preferences, Wait wait) {
        Map<String, String> headers = Map.of(
                "prefer",
                preferences,
                Stamp.SOURCE_HEADER,
                Stamp.FHIR + URLEncoder.encode(settings.source(), StandardCharsets.UTF_8));
        return explainFailure(wait, services.apply(author).post(path, bundle, headers))
                .onSuccess(response -> explainPending(author, pendingEntries(response), wait));
    }

    /** Explains the first undecided entry, because later entries are often only waiting for that one. */
    private void explainPending(OrganizationId author, List<BundleEntryResponse> pending, Wait wait) {
        if (pending.isEmpty()) {
            return;
        }
        BundleEntryResponse first = pending.get(0);
        Consumer<String> explain = cause -> wait.explain(
                "undecided entries: %,d".formatted(pending.size()) + (cause.isEmpty() ? "" : "; " + cause));
        if (first.change().isEmpty()) {
            explain.accept(first.reason());
        } else {
            // The service reports its outages only after a wait.
            services.apply(author)
                    .get(PROPOSALS + first.change(), Duration.ofSeconds(1))
                    .map(reply -> reply.isSuccess() ? DelayExplainer.ofChange(reply.json()) : "")
                    .otherwise("")
                    .onSuccess(explain::accept);
        }
    }

    private static Future<Response> explainFailure(Wait wait, Future<Response> request) {
        return request.andThen(result -> {
            if (result.failed() || !result.result().isSuccess()) {
                wait.explain(DelayExplainer.ofFailure(result));
            }
        });
    }

    private static long countPending(Response response) {
        return response.pause().isPresent()
                ? Long.MAX_VALUE
                : pendingEntries(response).size();
    }

    private static List<BundleEntryResponse> pendingEntries(Response response) {
        return !response.isSuccess()
                ? List.of()
                : response.json().getJsonArray("entry").stream()
                        .map(entry -> new BundleEntryResponse((JsonObject) entry))
                        .filter(BundleEntryResponse::isPending)
                        .toList();
    }

    /** Waits until the given organization reports the change as final, and returns the id of the change's card. */
    Future<String> awaitCard(OrganizationId organization, String change) {
        return awaitFinal(organization, change, () -> Future.succeededFuture(false))
                .compose(reply -> reply.isSuccess()
                        ? Future.succeededFuture(reply.json().getString("card"))
                        : Future.failedFuture(reply.problem().toString()));
    }

    /**
     * Waits until an organization reports another organization's change as final, unless it never will. It will not if
     * the patient has excluded it, for example. Its service then refuses the patient's entries with the real reason.
     */
    Future<Void> awaitReceipt(OrganizationId organization, OrganizationId author, String change) {
        AtomicBoolean hidden = new AtomicBoolean();
        Supplier<Future<Boolean>> check = () -> services.apply(author)
                .get(PROPOSALS + change)
                .map(status -> status.isSuccess() && !isOnItsWay(status.json(), organization))
                .otherwise(false)
                .onSuccess(hidden::set);
        return awaitFinal(organization, change, check)
                .compose(reply -> reply.isSuccess() || (reply.status() == 404 && hidden.get())
                        ? Future.succeededFuture()
                        : Future.failedFuture(reply.problem().toString()));
    }

    /** Returns whether an organization is a party of a change, and has not yet shown that it has received it. */
    private static boolean isOnItsWay(JsonObject status, OrganizationId organization) {
        JsonArray parties = status.getJsonArray("parties"); // Release 0.5.0 omits them for a committed change.
        return (parties == null || parties.contains(organization.value()))
                && status.getJsonArray("approvals", new JsonArray()).stream()
                        .noneMatch(approval ->
                                organization.value().equals(((JsonObject) approval).getString("organization")));
    }

    /**
     * Polls the status of a change.
     *
     * @param isHidden is asked after a 404. If it returns true, the next 404 is final. That one is needed because the
     *     change can arrive between the two requests.
     */
    private Future<Response> awaitFinal(
            OrganizationId organization, String change, Supplier<Future<Boolean>> isHidden) {
        Wait wait = stalls.waitFor(organization + " to receive change " + change);
        Supplier<Future<Response>> poll = () -> explainFailure(
                        wait, services.apply(organization).get(PROPOSALS + change, Duration.ofSeconds(WAIT_SECONDS)))
                .onSuccess(reply -> {
                    if (reply.isSuccess()) {
                        wait.explain(DelayExplainer.ofChange(reply.json()));
                    }
                });
        AtomicBoolean hidden = new AtomicBoolean();
        Supplier<Future<Response>> request = () -> poll.get()
                .compose(reply -> reply.status() != 404
                        ? Future.succeededFuture(reply)
                        : isHidden.get()
                                .onSuccess(hidden::set)
                                .compose(never -> never ? poll.get() : Future.succeededFuture(reply)));
        return retry.task(
                        request,
                        reply -> isFinal(reply) || (reply.status() == 404 && hidden.get()) ? 0 : Long.MAX_VALUE)
                .get()
                .andThen(done -> wait.close());
    }

    private static boolean isFinal(Response status) {
        return status.isSuccess()
                ? status.json().getBoolean("final", false)
                : status.status() != 404 && !status.problem().retryable();
    }
}

package health.countersign.client;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.uritemplate.UriTemplate;
import io.vertx.uritemplate.Variables;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Client for an organization's REST API. If the server rejects a request, the future fails with {@link
 * ProblemException}. If the server is unreachable, it fails with the underlying I/O exception.
 *
 * <pre>{@code
 * try (CountersignClient client = CountersignClient.of(vertx, address, tokens)) {
 *     Submitted opened = client.open(Change.of("first visit").entry(patientJson)).await();
 *     Proposal outcome = client.outcome(opened.change(), Duration.ofMinutes(2)).await();
 *     if (outcome.isCommitted()) {
 *         Card card = client.card(opened.card()).await();
 *     }
 * }
 * }</pre>
 *
 * <p>Submissions are retried for up to one minute after transient failures. Reads are not retried.
 */
public final class CountersignClient implements AutoCloseable {
    private static final Duration RETRY_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration MAX_LONG_POLL = Duration.ofSeconds(25);

    private static final UriTemplate CARDS = UriTemplate.of("/v1/cards{?identifier,after}");
    private static final UriTemplate CARD = UriTemplate.of("/v1/cards/{id}");
    private static final UriTemplate CHANGES = UriTemplate.of("/v1/cards/{id}/changes");
    private static final UriTemplate HISTORY = UriTemplate.of("/v1/cards/{id}/history");
    private static final UriTemplate PROPOSAL = UriTemplate.of("/v1/proposals/{id}");

    private final Vertx vertx;
    private final RestClient service;

    private CountersignClient(Vertx vertx, RestClient service) {
        this.vertx = vertx;
        this.service = service;
    }

    /**
     * Creates a client.
     *
     * @param address the base URL of the organization's service
     * @param tokens supplies a bearer token before each request; it should cache a token until it expires
     * @throws IllegalArgumentException if the address is not an HTTP or HTTPS URL
     */
    public static CountersignClient of(Vertx vertx, URI address, Supplier<Future<String>> tokens) {
        return new CountersignClient(vertx, RestClient.of(vertx, address, tokens));
    }

    /**
     * Returns a client that sends a purpose of use with each read. The server records the purpose in its audit log. The
     * new client shares this client's connections, so closing either client closes both.
     *
     * @param code an HL7 PurposeOfUse code, such as {@code TREAT}
     */
    public CountersignClient withPurpose(String code) {
        return new CountersignClient(vertx, service.withPurpose(code));
    }

    /** Proposes a new card with its first entries. Use {@link #outcome} to learn whether it was committed. */
    public Future<Submitted> open(Change change) {
        return open(change, UUID.randomUUID().toString());
    }

    /**
     * Proposes a new card idempotently. Repeating the call with the same key and change within three days returns the
     * original submission.
     */
    public Future<Submitted> open(Change change, String idempotencyKey) {
        return post("/v1/cards", change, idempotencyKey);
    }

    /** Proposes a change to a card. Use {@link #outcome} to learn whether it was committed. */
    public Future<Submitted> submit(String card, Change change) {
        return submit(card, change, UUID.randomUUID().toString());
    }

    /**
     * Proposes a change idempotently. Repeating the call with the same key and change within three days returns the
     * original submission.
     */
    public Future<Submitted> submit(String card, Change change, String idempotencyKey) {
        return post(path(CHANGES, card), change, idempotencyKey);
    }

    /** Posts a change and retries after transient failures. The idempotency key makes the retries safe. */
    private Future<Submitted> post(String path, Change change, String key) {
        return new Retry(vertx, RETRY_TIMEOUT)
                .send(() -> service.post(path, change.json(), Optional.of(key)), Response::pause)
                .compose(Response::orProblem)
                .map(response -> Submitted.of(response.json()));
    }

    /**
     * Waits until a change is committed, rejected or expired. If the service proposed the change again under another
     * id, this method waits for the new change. Polling continues while the service is unavailable.
     *
     * <pre>{@code
     * client.outcome(submitted.change(), Duration.ofMinutes(2))
     *         .onSuccess(proposal -> System.out.println(proposal.code() + " " + proposal.refusals()));
     * }</pre>
     *
     * @param timeout the timeout; if it expires, the result can be a proposal that is not {@linkplain Proposal#isFinal
     *     final}
     */
    public Future<Proposal> outcome(String change, Duration timeout) {
        long startNanos = System.nanoTime();
        Supplier<Duration> remaining = () -> timeout.minusNanos(System.nanoTime() - startNanos);
        return new Retry(vertx, timeout)
                .send(() -> service.get(path(PROPOSAL, change), wait(remaining.get())), CountersignClient::undecided)
                .compose(CountersignClient::proposal)
                .compose(proposal -> proposal.replacedBy()
                        .filter(next -> !remaining.get().isNegative())
                        .map(next -> outcome(next, remaining.get()))
                        .orElseGet(() -> Future.succeededFuture(proposal)));
    }

    private static Duration wait(Duration remaining) {
        Duration wait = remaining.compareTo(MAX_LONG_POLL) < 0 ? remaining : MAX_LONG_POLL;
        return wait.isNegative() ? Duration.ZERO : wait;
    }

    private static Optional<Duration> undecided(Response response) {
        boolean open = response.isSuccess() && !response.json().getBoolean("final", false);
        return open ? Optional.of(Duration.ZERO) : response.pause();
    }

    private static Future<Proposal> proposal(Response response) {
        return response.orProblem().map(Response::json).map(json -> Proposal.of(json.getString("card"), json));
    }

    /** Returns the current status of a change, without waiting for a decision. */
    public Future<Proposal> proposal(String change) {
        return service.get(path(PROPOSAL, change)).compose(CountersignClient::proposal);
    }

    /** Returns a card with its current entries. The read is recorded in the audit log. */
    public Future<Card> card(String card) {
        return read(path(CARD, card)).map(Card::of);
    }

    /** Returns all versions and changes of a card. The read is recorded in the audit log. */
    public Future<History> history(String card) {
        return read(path(HISTORY, card)).map(History::of);
    }

    private Future<JsonObject> read(String path) {
        return service.get(path).compose(Response::orProblem).map(Response::json);
    }

    /**
     * Returns the ids of a patient's cards, following all result pages.
     *
     * @param identifier an identifier that any organization assigned to the patient, as {@code system|value} or {@code
     *     value}
     */
    public Future<List<String>> search(String identifier) {
        return search(Variables.variables().set("identifier", identifier));
    }

    private Future<List<String>> search(Variables query) {
        return service.get(CARDS.expandToString(query))
                .compose(Response::orProblem)
                .compose(response -> {
                    JsonArray cards = response.json().getJsonArray("cards");
                    List<String> page = cards.stream().map(String.class::cast).toList();
                    return page.isEmpty() || response.header("link").isEmpty()
                            ? Future.succeededFuture(page)
                            : search(query.set("after", page.get(page.size() - 1)))
                                    .map(rest -> Stream.concat(page.stream(), rest.stream())
                                            .toList());
                });
    }

    private static String path(UriTemplate template, String id) {
        return template.expandToString(Variables.variables().set("id", id));
    }

    /** Closes the client's connections. */
    @Override
    public void close() {
        service.close();
    }
}

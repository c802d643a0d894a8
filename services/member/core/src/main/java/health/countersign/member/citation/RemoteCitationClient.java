package health.countersign.member.citation;

import health.countersign.domain.CanonicalJson;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.MalformedException;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.StrictObjectReader;
import health.countersign.json.JsonLimits;
import health.countersign.json.MalformedJsonException;
import health.countersign.json.StrictJson;
import health.countersign.member.billing.ConfidentialCare;
import health.countersign.platform.SequentialFutures;
import health.countersign.platform.auth.CrossOrganizationHttpClient;
import health.countersign.platform.client.BoundedHttpClient.Reply;
import health.countersign.platform.http.Cancellation;
import health.countersign.platform.http.ConcurrencyLimiter;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.PurposeOfUseParser;
import health.countersign.rules.resource.RequiredCitationFinder;
import io.vertx.core.Future;
import io.vertx.core.VertxException;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Client that requests citations (proofs that a clinical entry was committed) and billable visits from one other
 * organization's service. It limits the number of concurrent requests, so that the time spent waiting for earlier
 * requests does not count against the timeout. Confined to one event loop.
 */
final class RemoteCitationClient {
    static final JsonLimits LIMITS = JsonLimits.ofBytes(4_000_000);

    private static final int MAX_CONCURRENCY = 4;
    private static final String FIELDS = "fields=" + String.join(",", RequiredCitationFinder.FIELDS);

    private final CrossOrganizationHttpClient client;
    private final OrganizationId owner;
    private final ConcurrencyLimiter limiter = new ConcurrencyLimiter(MAX_CONCURRENCY);
    private long timeouts;
    private Duration lastTimeout = Duration.ZERO;

    RemoteCitationClient(CrossOrganizationHttpClient client, OrganizationId owner) {
        this.client = client;
        this.owner = owner;
    }

    OrganizationId owner() {
        return owner;
    }

    /**
     * The parameters that all requests for one submission share.
     *
     * @param after see {@link CitationBatch#after}
     * @param purpose the caller's stated purpose of use
     * @param timeout the time limit for each response
     * @param commitWait supplies how much longer the service should wait for an entry that is not committed yet
     * @param onRestricted is called with an organization that reports that it holds restricted entries of the patient
     */
    record Options(
            CardId card,
            Optional<ChangeId> after,
            Optional<String> purpose,
            Duration timeout,
            Supplier<Duration> commitWait,
            Cancellation cancellation,
            Consumer<OrganizationId> onRestricted) {
        Options withTimeout(Duration other) {
            return new Options(card, after, purpose, other, commitWait, cancellation, onRestricted);
        }
    }

    /**
     * Requests citations, and returns one response for each query. After a transient failure, the remaining queries
     * get the same response without being sent. The future fails only if the requests are cancelled before their turn.
     */
    Future<List<CitationResponse>> cite(List<CitationQuery> queries, Options options) {
        List<CitationResponse> responses = new ArrayList<>();
        return inTurn(
                        options.cancellation(),
                        options.timeout(),
                        () -> SequentialFutures.repeat(() -> citeNext(queries, options, responses)))
                .recover(failure -> {
                    if (failure instanceof ProblemException) {
                        return Future.failedFuture(failure);
                    }
                    responses.add(CitationResponse.failed(owner, failure));
                    return Future.succeededFuture();
                })
                .map(v -> IntStream.range(0, queries.size())
                        .mapToObj(index -> responses.get(Math.min(index, responses.size() - 1)))
                        .toList());
    }

    /**
     * Requests the billable visits. The future fails with the cause if the organization is unavailable or refuses the
     * request.
     */
    Future<VisitSearchResult> visits(BillableVisitQuery query, Options options) {
        String path = "/v1/cards/%s/visits?%s".formatted(options.card().value(), query.toQueryString());
        return inTurn(
                        options.cancellation(),
                        options.timeout(),
                        () -> client.withTimeout(options.timeout()).get(owner, path, purpose(options)))
                .compose(reply -> reply.status() == 200
                        ? Future.succeededFuture(VisitSearchResult.of(
                                StrictJson.read(reply.body().getBytes(), LIMITS)))
                        : Future.failedFuture("the organization's service returned HTTP status " + reply.status()));
    }

    /**
     * Asks whether claims state restricted facts. Returns empty if the organization refuses to answer. The future fails
     * if the organization is unavailable.
     */
    Future<Optional<List<Optional<ConfidentialCare>>>> check(ClaimCheck check, Options options) {
        String path = "/v1/cards/%s/claim-checks".formatted(options.card().value());
        Buffer body = Buffer.buffer(CanonicalJson.bytes(check.tree()));
        return inTurn(
                        options.cancellation(),
                        options.timeout(),
                        () -> client.withTimeout(options.timeout()).post(owner, path, purpose(options), body))
                .compose(reply -> {
                    if (reply.status() == 200) {
                        Object tree = StrictJson.read(reply.body().getBytes(), LIMITS);
                        return Future.succeededFuture(Optional.of(check.readResponse(owner, tree)));
                    }
                    return CitationResponse.refused(owner, reply.status(), Map.of())
                                    .isTransient()
                            ? Future.failedFuture("the organization's service returned HTTP status " + reply.status())
                            : Future.succeededFuture(Optional.empty());
                });
    }

    /**
     * Sends requests when their turn has come. If an earlier request timed out in the meantime, they fail at once,
     * because the service is overloaded or down, and each waiting caller would otherwise wait for its own timeout.
     */
    private <T> Future<T> inTurn(Cancellation cancellation, Duration timeout, Supplier<Future<T>> requests) {
        long timeoutsBefore = timeouts;
        return limiter.run(cancellation, () -> {
            if (timeouts > timeoutsBefore && lastTimeout.compareTo(timeout) >= 0) {
                return Future.failedFuture(
                        new VertxException("no response to an earlier request", new TimeoutException(), true));
            }
            return requests.get().andThen(result -> {
                if (result.failed() && CrossOrganizationHttpClient.isTimeout(result.cause())) {
                    timeouts++;
                    lastTimeout = timeout;
                }
            });
        });
    }

    /** Sends one request, and returns whether another one is needed. A service may answer only part of a batch. */
    private Future<Boolean> citeNext(List<CitationQuery> queries, Options options, List<CitationResponse> responses) {
        int from = responses.size();
        List<CitationQuery> next = queries.subList(from, Math.min(queries.size(), from + CitationBatch.MAX_ENTRIES));
        Buffer body = Buffer.buffer(CanonicalJson.bytes(new CitationBatch(next, options.after()).tree()));
        String path = "/v1/cards/%s/citations?%s&confidential=true"
                .formatted(options.card().value(), FIELDS);
        return client.withTimeout(options.timeout())
                .post(owner, path, headers(options), body)
                .map(reply -> add(responses, read(reply, tree -> readBatch(next, tree, options))))
                .map(available -> available && responses.size() < queries.size());
    }

    /** Adds responses up to the first transient failure, and returns whether there was none. */
    private static boolean add(List<CitationResponse> responses, List<CitationResponse> received) {
        for (CitationResponse response : received) {
            responses.add(response);
            if (response.isTransient()) {
                return false;
            }
        }
        return true;
    }

    /**
     * Returns the headers of a request for citations. Because a commit may still be in progress, {@code Prefer: wait}
     * asks the service to wait for it. The wait is shorter than the request's timeout.
     */
    private static Map<String, String> headers(Options options) {
        long seconds = Math.min(
                options.commitWait().get().toSeconds(), options.timeout().toSeconds() - 1);
        Map<String, String> headers = new HashMap<>(purpose(options));
        headers.put("prefer", "wait=" + Math.max(0, seconds));
        return headers;
    }

    private static Map<String, String> purpose(Options options) {
        return options.purpose()
                .map(stated -> Map.of("x-purpose-of-use", PurposeOfUseParser.toHeader(stated)))
                .orElse(Map.of());
    }

    /** Parses a response into one or more results. An error response applies to the first query. */
    private List<CitationResponse> read(Reply reply, Function<Object, List<CitationResponse>> reader) {
        try {
            Object tree = StrictJson.read(reply.body().getBytes(), LIMITS);
            return reply.status() == 200
                    ? reader.apply(tree)
                    : List.of(CitationResponse.refused(owner, reply.status(), tree));
        } catch (MalformedJsonException | MalformedException | IllegalArgumentException e) {
            return List.of(CitationResponse.malformed(owner, reply.status()));
        }
    }

    private List<CitationResponse> readBatch(List<CitationQuery> queries, Object tree, Options options) {
        if (StrictObjectReader.of(tree).has("restricted")) {
            options.onRestricted().accept(owner);
        }
        List<StrictObjectReader> results = StrictObjectReader.of(tree).list("results", StrictObjectReader::of);
        if (results.isEmpty() || results.size() > queries.size()) {
            throw new MalformedException("/results", "the number of results does not match the request");
        }
        return IntStream.range(0, results.size())
                .mapToObj(index -> readResult(queries.get(index), results.get(index)))
                .toList();
    }

    private CitationResponse readResult(CitationQuery query, StrictObjectReader result) {
        if (result.has("citation")) {
            return CitationResponse.cited(owner, query, result.raw("citation"));
        }
        Object problem = result.raw("problem");
        return CitationResponse.refused(owner, StrictObjectReader.of(problem).integer("status"), problem);
    }
}

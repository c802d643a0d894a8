package health.countersign.member.citation;

import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.member.billing.ConfidentialCare;
import health.countersign.member.citation.CitationResponse.Status;
import health.countersign.member.citation.RemoteCitationClient.Options;
import health.countersign.platform.SequentialFutures;
import health.countersign.platform.auth.CrossOrganizationHttpClient;
import health.countersign.platform.auth.PeerServiceCallDependencies;
import health.countersign.platform.http.Cancellation;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Obtains citations and billable visits from the other organizations, and fails over from one to the next. If none can
 * respond, the first one that was merely slow gets a second attempt with a longer timeout, so that overload delays a
 * claim but does not stop it. Confined to one event loop.
 */
final class PeerCitationService {
    static final String NO_VISIT_READER = "none of the organizations that can read the visits has an address in the"
            + " setting 'auth.outbound.services'";

    private static final int SECOND_TIMEOUT_FACTOR = 4;

    private final CrossOrganizationHttpClient http;
    private final Duration timeout;
    private final Map<OrganizationId, RemoteCitationClient> clients = new HashMap<>();

    /**
     * Creates the service.
     *
     * @param scope the token scope that the other organizations' services require
     */
    PeerCitationService(Vertx vertx, PeerServiceCallDependencies outbound, String scope) {
        this.http = new CrossOrganizationHttpClient(vertx, outbound, scope, RemoteCitationClient.LIMITS.bytes());
        this.timeout = outbound.settings().timeout();
    }

    /** Returns the time limit for one response. */
    Duration timeout() {
        return timeout;
    }

    /** Returns the options for a request that does not wait for a commit. */
    Options options(CardId card, Optional<String> purpose, Cancellation cancellation) {
        return new Options(card, Optional.empty(), purpose, timeout, () -> Duration.ZERO, cancellation, author -> {});
    }

    /** Works like {@link RemoteCitationClient#check}. Also returns empty if the organization's address is unknown. */
    Future<Optional<List<Optional<ConfidentialCare>>>> check(OrganizationId author, ClaimCheck check, Options options) {
        return http.hasEndpoint(author)
                ? client(author).check(check, options)
                : Future.succeededFuture(Optional.empty());
    }

    private RemoteCitationClient client(OrganizationId owner) {
        return clients.computeIfAbsent(owner, id -> new RemoteCitationClient(http, id));
    }

    /**
     * Returns the best response to each query. The map is empty if no organization's address is known. Only its author
     * can cite a restricted entry, so another organization's refusal is not final.
     */
    Future<Map<CitationQuery, CitationResponse>> cite(
            MedicalReaderList readers, List<CitationQuery> queries, Options options) {
        return citeAtFirst(readers, queries, options)
                .compose(responses -> SequentialFutures.each(readers.restricting(), author -> {
                            List<CitationQuery> refused = queries.stream()
                                    .filter(query -> responses.containsKey(query)
                                            && responses.get(query).status() == Status.REFUSED
                                            && !responses.get(query).by().equals(author))
                                    .toList();
                            return refused.isEmpty()
                                    ? Future.<Void>succeededFuture()
                                    : citeAtFirst(readers.only(author), refused, options)
                                            .onSuccess(responses::putAll)
                                            .<Void>mapEmpty();
                        })
                        .map(responses));
    }

    private Future<Map<CitationQuery, CitationResponse>> citeAtFirst(
            MedicalReaderList readers, List<CitationQuery> queries, Options options) {
        Map<CitationQuery, CitationResponse> responses = new HashMap<>();
        return failOver(readers, options, (client, attempt) -> {
                    List<CitationQuery> open = queries.stream()
                            .filter(query -> !responses.containsKey(query)
                                    || responses.get(query).isTransient())
                            .toList();
                    return client.cite(open, attempt).map(received -> {
                        IntStream.range(0, open.size()).forEach(i -> responses.put(open.get(i), received.get(i)));
                        return received.get(received.size() - 1).status();
                    });
                })
                .map(responses);
    }

    /**
     * Searches for visits. Every organization with restricted entries must respond, because the others would offer an
     * ordinary visit of the same day in place of a restricted one.
     */
    Future<VisitSearchResult> visits(MedicalReaderList readers, BillableVisitQuery query, Options options) {
        List<OrganizationId> restricting =
                readers.restricting().stream().filter(http::hasEndpoint).toList();
        return SequentialFutures.map(restricting, author -> visitsAtFirst(readers.only(author), query, options))
                .map(results -> VisitSearchResult.merge(results, query))
                .compose(result -> result.equals(VisitSearchResult.NONE)
                        ? visitsAtFirst(readers, query, options)
                        : Future.succeededFuture(result));
    }

    /** Returns the first successful response to a search for visits, or the last error if all requests fail. */
    private Future<VisitSearchResult> visitsAtFirst(
            MedicalReaderList readers, BillableVisitQuery query, Options options) {
        AtomicReference<Future<VisitSearchResult>> last = new AtomicReference<>(Future.failedFuture(NO_VISIT_READER));
        return failOver(
                        readers,
                        options,
                        (client, attempt) -> client.visits(query, attempt).transform(result -> {
                            last.set(
                                    result.succeeded()
                                            ? Future.succeededFuture(result.result())
                                            : Future.failedFuture(client.owner() + ": "
                                                    + result.cause().getMessage()));
                            return Future.succeededFuture(
                                    result.succeeded()
                                            ? Status.FOUND
                                            : CitationResponse.failed(client.owner(), result.cause())
                                                    .status());
                        }))
                .compose(v -> last.get());
    }

    private record Attempt(RemoteCitationClient client, Options options) {}

    /** Asks one organization after another, until the status of an attempt is final. */
    private Future<Void> failOver(
            MedicalReaderList readers, Options options, BiFunction<RemoteCitationClient, Options, Future<Status>> ask) {
        Deque<Attempt> attempts = readers.organizations().stream()
                .filter(http::hasEndpoint)
                .map(this::client)
                .map(client -> new Attempt(client, options))
                .collect(Collectors.toCollection(ArrayDeque::new));
        if (attempts.isEmpty()) {
            return Future.succeededFuture();
        }
        AtomicBoolean extended = new AtomicBoolean();
        return SequentialFutures.repeat(() -> {
            Attempt attempt = attempts.remove();
            return ask.apply(attempt.client(), attempt.options()).map(status -> {
                if (status == Status.TIMED_OUT && !extended.getAndSet(true)) {
                    attempts.add(new Attempt(
                            attempt.client(), options.withTimeout(timeout.multipliedBy(SECOND_TIMEOUT_FACTOR))));
                }
                return status.isTransient()
                        && !attempts.isEmpty()
                        && !options.cancellation().isCancelled();
            });
        });
    }
}

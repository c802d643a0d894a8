package health.countersign.member.citation;

import health.countersign.domain.BoundedMap;
import health.countersign.domain.CardId;
import health.countersign.domain.Citation;
import health.countersign.domain.OrganizationId;
import health.countersign.member.citation.RemoteCitationClient.Options;
import health.countersign.platform.http.Cancellation;
import health.countersign.platform.http.Problem;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Fetches the citations for the claims of one client request from other organizations. It remembers recent responses,
 * because a Bundle whose change is refused submits the same claims again in smaller changes. Confined to one event
 * loop.
 */
final class RemoteCitationFetcher {
    private static final int MAX_REMEMBERED = 512;

    private final PeerCitationService peers;
    private final Optional<String> purpose;
    private final Cancellation cancellation;
    private final Cancellation overdue;
    private final Map<Key, CitationResponse> remembered = BoundedMap.lru(MAX_REMEMBERED);
    /**
     * The time in nanoseconds until which uncommitted entries are awaited. It applies to the whole request, so that the
     * waits for many missing entries do not add up.
     */
    private Optional<Long> waitUntil = Optional.empty();

    private boolean succeeded;

    /** The organizations that have reported that they hold restricted entries of a card's patient. */
    private final Map<CardId, Set<OrganizationId>> restricting = new HashMap<>();

    private record Key(CardId card, CitationQuery query) {}

    RemoteCitationFetcher(
            PeerCitationService peers, Optional<String> purpose, Cancellation cancellation, Cancellation overdue) {
        this.peers = peers;
        this.purpose = purpose;
        this.cancellation = cancellation;
        this.overdue = overdue;
    }

    /**
     * Returns the citations of the given care. After one call has succeeded, further calls fail with 503 if the request
     * is cancelled or overdue. Until then they do not, so that each repetition of a slow Bundle submits a change.
     *
     * @throws ProblemException if a claim cannot be submitted without a citation that is missing
     */
    Future<List<Citation>> fetch(CardId card, MedicalReaderList readers, List<CareReference> care) {
        boolean optional = succeeded;
        long until =
                waitUntil.orElseGet(() -> System.nanoTime() + peers.timeout().toNanos());
        waitUntil = Optional.of(until);
        Options options = new Options(
                card,
                readers.latestChange(),
                purpose,
                peers.timeout(),
                () -> Duration.ofNanos(until - System.nanoTime()),
                cancellation,
                author -> restricting
                        .computeIfAbsent(card, key -> new HashSet<>())
                        .add(author));
        Function<List<CitationQuery>, Future<Map<CitationQuery, CitationResponse>>> ask = queries -> {
            if (optional) {
                cancellation.check();
                overdue.check();
            }
            return peers.cite(readers, queries, options);
        };
        Map<CareReference, CitationResponse> responses = new HashMap<>();
        return askForEachVisit(care, 0, queries -> lookUp(card, queries, ask), responses)
                .map(v -> care.stream()
                        .flatMap(each -> citation(each, Optional.ofNullable(responses.get(each))).stream())
                        .toList())
                .onSuccess(citations -> succeeded = true);
    }

    /** Returns the organizations that have asked to be consulted about the confidentiality of a card's claims. */
    Set<OrganizationId> restricting(CardId card) {
        return Set.copyOf(restricting.getOrDefault(card, Set.of()));
    }

    /** Names one visit of a claim after another, until the hospital confirms that an entry belongs to it. */
    private static Future<Void> askForEachVisit(
            List<CareReference> care,
            int visit,
            Function<List<CitationQuery>, Future<Map<CitationQuery, CitationResponse>>> ask,
            Map<CareReference, CitationResponse> responses) {
        return ask.apply(care.stream().map(each -> each.query(visit)).toList()).compose(received -> {
            care.forEach(each -> responses.put(each, received.get(each.query(visit))));
            List<CareReference> elsewhere = care.stream()
                    .filter(each -> visit + 1 < each.visits().size()
                            && isOutsideVisit(Optional.ofNullable(responses.get(each))))
                    .toList();
            return elsewhere.isEmpty()
                    ? Future.succeededFuture()
                    : askForEachVisit(elsewhere, visit + 1, ask, responses);
        });
    }

    /** Returns the remembered responses to the queries, and asks for the others. */
    private Future<Map<CitationQuery, CitationResponse>> lookUp(
            CardId card,
            List<CitationQuery> queries,
            Function<List<CitationQuery>, Future<Map<CitationQuery, CitationResponse>>> ask) {
        Map<CitationQuery, CitationResponse> responses = new HashMap<>();
        queries.forEach(query -> responses.computeIfAbsent(query, key -> remembered.get(new Key(card, key))));
        List<CitationQuery> unknown =
                queries.stream().filter(query -> !responses.containsKey(query)).toList();
        if (unknown.isEmpty()) {
            return Future.succeededFuture(responses);
        }
        return ask.apply(unknown).map(received -> {
            responses.putAll(received);
            received.entrySet().stream()
                    .filter(each -> !each.getValue().isTransient())
                    .forEach(each -> remembered.put(new Key(card, each.getKey()), each.getValue()));
            return responses;
        });
    }

    private static boolean isOutsideVisit(Optional<CitationResponse> response) {
        return response.filter(received -> received.status() == CitationResponse.Status.OUTSIDE_VISIT)
                .isPresent();
    }

    /**
     * Returns the citation in a response. Returns empty for a supporting entry that is missing, is withheld or belongs
     * to another visit. The claim is then submitted without that citation, and its reviewers report the gap.
     *
     * @throws ProblemException if the claim cannot be submitted without the citation
     */
    private static Optional<Citation> citation(CareReference care, Optional<CitationResponse> response) {
        Optional<Citation> citation = response.flatMap(CitationResponse::citation);
        boolean isFinal = response.filter(received -> !received.isTransient()).isPresent();
        if (citation.isPresent()
                || (care.isSupporting() && isOutsideVisit(response))
                || (care.isOptional() && isFinal)) {
            return citation;
        }
        throw problem(care, response).exception();
    }

    private static Problem problem(CareReference care, Optional<CitationResponse> response) {
        boolean unavailable = response.map(CitationResponse::isTransient).orElse(false);
        String cause = response.map(answer -> "the request to " + answer.by() + " failed (" + answer.cause() + ")")
                .orElse("none of the organizations that can read the entry has an address in the setting"
                        + " 'auth.outbound.services'");
        Problem problem = Problem.of(
                        unavailable ? 503 : 409,
                        "citation-missing",
                        "Missing proof of the billed care",
                        ("Cannot obtain proof of the billed care that is referenced at %s: %s. %s, or"
                                        + " supply the proof in the 'citations' field.")
                                .formatted(
                                        care.pointer(),
                                        cause,
                                        unavailable
                                                ? "Try again"
                                                : "Check that the entry is committed and may be billed"))
                .with(Map.of("reference", care.reference().text()));
        return unavailable ? problem.asRetryable() : problem;
    }
}

package health.countersign.member.citation;

import health.countersign.domain.CardId;
import health.countersign.domain.Citation;
import health.countersign.domain.MalformedException;
import health.countersign.domain.OrganizationId;
import health.countersign.fhir.value.FhirReference;
import health.countersign.json.JsonLimits;
import health.countersign.json.MalformedJsonException;
import health.countersign.json.StrictJson;
import health.countersign.member.submit.Submission;
import health.countersign.platform.auth.CrossOrganizationHttpClient;
import health.countersign.platform.auth.PeerServiceCallDependencies;
import health.countersign.platform.client.BoundedHttpClient.Reply;
import health.countersign.rules.resource.RequiredCitationFinder;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Client that requests citations (proofs that a clinical entry was committed) and billable visits from other
 * organizations' services.
 */
final class RemoteCitationClient {
    private static final JsonLimits LIMITS = JsonLimits.ofBytes(1_000_000);
    private static final int SERVER_ERROR = 500;

    private final CrossOrganizationHttpClient client;
    private final Duration timeout;

    /**
     * Creates the client.
     *
     * @param scope the token scope that the other organizations' services require
     */
    RemoteCitationClient(Vertx vertx, PeerServiceCallDependencies outbound, String scope) {
        this.client = new CrossOrganizationHttpClient(vertx, outbound, scope, LIMITS.bytes());
        this.timeout = outbound.settings().timeout();
    }

    /**
     * A request for a citation (proof that a clinical entry was committed).
     *
     * @param visit the Encounter for which the entry is billed
     * @param purpose the caller's stated purpose of use
     */
    record Query(CardId card, FhirReference reference, Optional<FhirReference> visit, Optional<String> purpose) {}

    /**
     * An organization's response: either the requested citation (proof that a clinical entry was committed), or the
     * reason why there is none.
     */
    record CitationResponse(
            OrganizationId by, Optional<Citation> citation, String cause, boolean unavailable, boolean outsideVisit) {
        private static CitationResponse unavailable(OrganizationId by, String cause) {
            return new CitationResponse(by, Optional.empty(), cause, true, false);
        }
    }

    boolean hasEndpoint(OrganizationId organization) {
        return client.hasEndpoint(organization);
    }

    /**
     * Requests a citation (proof that a clinical entry was committed) from an organization. The future never fails; the
     * response reports any error.
     */
    Future<CitationResponse> ask(OrganizationId owner, Query query) {
        return client.get(owner, path(query), headers(query))
                .map(reply -> read(owner, query, reply))
                .otherwise(failure -> CitationResponse.unavailable(owner, failure.getMessage()));
    }

    /**
     * Requests the billable visits. The future fails with the cause if the organization is unavailable, has not been
     * upgraded, or refuses the request.
     */
    Future<List<BillableVisit>> visits(
            OrganizationId owner, CardId card, BillableVisitQuery query, Optional<String> purpose) {
        return client.get(
                        owner,
                        "/v1/cards/%s/visits?%s".formatted(card.value(), query.toQueryString()),
                        purpose.map(stated -> Map.of("x-purpose-of-use", stated))
                                .orElse(Map.of()))
                .compose(reply -> reply.status() == 200
                        ? Future.succeededFuture(BillableVisit.listOf(
                                StrictJson.read(reply.body().getBytes(), LIMITS)))
                        : Future.failedFuture("the organization's service returned HTTP status " + reply.status()))
                .recover(failure -> Future.failedFuture(owner + ": " + failure.getMessage()));
    }

    private static String path(Query query) {
        return "/v1/cards/%s/citation?reference=%s&fields=%s%s"
                .formatted(
                        query.card().value(),
                        URLEncoder.encode(query.reference().text(), StandardCharsets.UTF_8),
                        String.join(",", RequiredCitationFinder.FIELDS),
                        query.visit()
                                .map(visit -> "&encounter=" + URLEncoder.encode(visit.text(), StandardCharsets.UTF_8))
                                .orElse(""));
    }

    /**
     * Returns the HTTP headers for requesting proof that an entry was committed. Because the commit may still be in
     * progress, the header {@code Prefer: wait} asks the server to wait for it. The wait is slightly shorter than the
     * request's timeout.
     */
    private Map<String, String> headers(Query query) {
        Map<String, String> headers = new HashMap<>();
        headers.put("prefer", "wait=" + Math.max(0, timeout.toSeconds() - 1));
        query.purpose().ifPresent(stated -> headers.put("x-purpose-of-use", stated));
        return headers;
    }

    private static CitationResponse read(OrganizationId owner, Query query, Reply reply) {
        try {
            Object tree = StrictJson.read(reply.body().getBytes(), LIMITS);
            if (reply.status() == 200) {
                Citation citation = Citation.of(tree);
                return Submission.shows(citation, query.reference())
                                || FhirReference.isGlobalId(query.reference().id())
                        ? new CitationResponse(owner, Optional.of(citation), "", false, false)
                        : CitationResponse.unavailable(
                                owner,
                                "the organization's service returned proof of a different entry than the"
                                        + " requested one");
            }
            String detail =
                    tree instanceof Map<?, ?> problem && problem.get("detail") instanceof String text ? text : "";
            return new CitationResponse(
                    owner,
                    Optional.empty(),
                    "%d %s"
                            .formatted(reply.status(), CrossOrganizationHttpClient.truncate(detail))
                            .strip()
                            .replaceFirst("\\.$", ""),
                    reply.status() >= SERVER_ERROR || reply.status() == 401,
                    tree instanceof Map<?, ?> refusal && BilledVisitCheck.OUTSIDE_VISIT.equals(refusal.get("code")));
        } catch (MalformedJsonException | MalformedException | IllegalArgumentException e) {
            return CitationResponse.unavailable(
                    owner,
                    "the organization's service returned HTTP status %d without the requested proof of the entry"
                            .formatted(reply.status()));
        }
    }
}

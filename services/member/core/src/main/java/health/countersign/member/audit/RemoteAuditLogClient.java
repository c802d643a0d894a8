package health.countersign.member.audit;

import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.json.JsonLimits;
import health.countersign.json.MalformedJsonException;
import health.countersign.json.StrictJson;
import health.countersign.platform.auth.CrossOrganizationHttpClient;
import health.countersign.platform.auth.PeerServiceCallDependencies;
import health.countersign.platform.client.BoundedHttpClient.Reply;
import health.countersign.store.audit.AuditAction;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Map;
import java.util.Optional;

/**
 * Client that asks other organizations' services which accesses to a card they have logged. The requests are made on
 * behalf of the patient.
 */
public final class RemoteAuditLogClient {
    private static final JsonLimits LIMITS = JsonLimits.ofBytes(1_000_000);

    private final Optional<CrossOrganizationHttpClient> client;

    /**
     * Creates the client.
     *
     * @param outbound the dependencies for calling other organizations. If empty, such calls are not configured, and
     *     every query fails.
     * @param scope the token scope that the other services require
     */
    public RemoteAuditLogClient(Vertx vertx, Optional<PeerServiceCallDependencies> outbound, String scope) {
        this.client = outbound.map(context -> new CrossOrganizationHttpClient(vertx, context, scope, LIMITS.bytes()));
    }

    /**
     * Fetches a page of a card's audit log from another organization's service. Fails if that service is unavailable or
     * denies the request. The failure message gives the reason.
     */
    public Future<RedactedAccessLogPage> fetch(OrganizationId service, CardId card, RedactedAccessLogPage.Page page) {

        String path = "/v1/cards/%s/reads/%s?%s".formatted(card.value(), service.value(), page.query());
        return client.filter(outboundClient -> outboundClient.hasEndpoint(service))
                .map(outboundClient -> outboundClient
                        .get(service, path, Map.of("x-purpose-of-use", AuditAction.PATIENT_REQUEST))
                        .compose(RemoteAuditLogClient::read))
                .orElseGet(() ->
                        Future.failedFuture("the organization's service is not listed in 'auth.outbound.services'"));
    }

    private static Future<RedactedAccessLogPage> read(Reply reply) {
        if (reply.status() != 200) {
            return Future.failedFuture("the organization's service returned HTTP status " + reply.status());
        }
        try {
            return Future.succeededFuture(
                    RedactedAccessLogPage.of(StrictJson.read(reply.body().getBytes(), LIMITS)));
        } catch (MalformedJsonException | IllegalArgumentException e) {
            return Future.failedFuture(
                    "the organization's service returned a malformed audit log page: " + e.getMessage());
        }
    }
}

package health.countersign.member.emergency;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.OrganizationId;
import health.countersign.member.card.PeerDisclosurePolicy;
import health.countersign.platform.auth.CrossOrganizationHttpClient;
import health.countersign.platform.auth.PeerServiceCallDependencies;
import health.countersign.platform.http.ProblemException;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Client that asks the parties of a card to grant this organization emergency access, or to end it. */
public final class RemoteEmergencyAccessClient {

    private static final int MAX_BYTES = 10_000;
    private static final Logger LOG = LoggerFactory.getLogger(RemoteEmergencyAccessClient.class);

    private final Optional<CrossOrganizationHttpClient> client;

    /**
     * Creates the client.
     *
     * @param scope the token scope that the other members' services require
     */
    public RemoteEmergencyAccessClient(Vertx vertx, Optional<PeerServiceCallDependencies> outbound, String scope) {
        this.client = outbound.map(context -> new CrossOrganizationHttpClient(vertx, context, scope, MAX_BYTES));
    }

    /**
     * Asks the parties in turn until one grants access, and returns that party's response. The future fails with 403 as
     * soon as a party reports that the patient has restricted sharing.
     */
    public Future<JsonObject> ask(List<OrganizationId> parties, CardId card, String reason) {
        if (parties.isEmpty()) {
            return Future.failedFuture(new ProblemException(
                            502,
                            "no-answer",
                            "No party granted access",
                            "None of the card's parties granted emergency access. Try again, or call one of them.")
                    .asRetryable());
        }
        return ask(parties.get(0), card, reason).recover(failure -> {
            if (failure instanceof ProblemException e && e.problem().code().equals(PeerDisclosurePolicy.RESTRICTED)) {
                return Future.failedFuture(failure);
            }
            LOG.atWarn()
                    .addKeyValue("organization", parties.get(0))
                    .addKeyValue("cause", failure.getMessage())
                    .log("failed to obtain emergency access to a card from one of its parties");
            return ask(parties.subList(1, parties.size()), card, reason);
        });
    }

    private Future<JsonObject> ask(OrganizationId party, CardId card, String reason) {
        return post(party, "/v1/cards/%s/emergency".formatted(card), JsonObject.of("reason", reason))
                .map(response -> EmergencyAccessGrant.response(
                        card, new ChangeId(response.getString("change")), Instant.parse(response.getString("until"))));
    }

    /**
     * Asks the parties in turn to end the access, until one of them finds any. A party may not yet know a Consent that
     * another party has just written. The future fails with 502 if no party responds.
     *
     * @return the ids of the Consents that end
     */
    public Future<List<String>> end(List<OrganizationId> parties, CardId card) {
        return end(parties, card, false);
    }

    private Future<List<String>> end(List<OrganizationId> parties, CardId card, boolean hasResponse) {
        if (parties.isEmpty()) {
            String detail = "None of the card's parties ended the emergency access. Try again, or call one of them.";
            return hasResponse
                    ? Future.succeededFuture(List.of())
                    : Future.failedFuture(
                            new ProblemException(502, "no-answer", "No party ended the access", detail).asRetryable());
        }
        List<OrganizationId> others = parties.subList(1, parties.size());
        return post(parties.getFirst(), "/v1/cards/%s/emergency/end".formatted(card), new JsonObject())
                .map(response -> response.getJsonArray("consents").stream()
                        .map(String.class::cast)
                        .toList())
                .compose(
                        consents -> consents.isEmpty() ? end(others, card, true) : Future.succeededFuture(consents),
                        failure -> {
                            if (failure instanceof ProblemException e
                                    && e.problem().code().equals(EmergencyAccessEnd.PENDING)) {
                                return Future.failedFuture(failure);
                            }
                            LOG.atWarn()
                                    .addKeyValue("organization", parties.getFirst())
                                    .addKeyValue("cause", failure.getMessage())
                                    .log("failed to end emergency access to a card at one of its parties");
                            return end(others, card, hasResponse);
                        });
    }

    private Future<JsonObject> post(OrganizationId party, String path, JsonObject body) {
        return client.filter(http -> http.hasEndpoint(party))
                .map(http -> http.post(party, path, body.toBuffer()))
                .orElseGet(() -> Future.failedFuture("the party's service is not listed in 'auth.outbound.services'"))
                .compose(reply -> read(reply.status(), reply.body()));
    }

    private static Future<JsonObject> read(int status, Buffer body) {
        if (status == 403
                && PeerDisclosurePolicy.RESTRICTED.equals(body.toJsonObject().getString("code"))) {
            return Future.failedFuture(PeerDisclosurePolicy.restricted());
        }
        if (status == 409
                && EmergencyAccessEnd.PENDING.equals(body.toJsonObject().getString("code"))) {
            return Future.failedFuture(EmergencyAccessEnd.pending());
        }
        return status == 202
                ? Future.succeededFuture(body.toJsonObject())
                : Future.failedFuture("the party's service returned HTTP status " + status);
    }
}

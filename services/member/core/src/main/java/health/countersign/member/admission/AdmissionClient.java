package health.countersign.member.admission;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.fhir.identity.MatchScoreFactor;
import health.countersign.member.access.ApiScopes;
import health.countersign.platform.auth.CrossOrganizationHttpClient;
import health.countersign.platform.auth.PeerServiceCallDependencies;
import health.countersign.platform.client.BoundedHttpClient.Reply;
import health.countersign.platform.http.ProblemException;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.entry.RemoteMatch;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxException;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends {@link TreatmentQuery lookups} and {@link AdmissionRequest}s to the services of other members. */
public final class AdmissionClient {
    /** The route at which services receive lookups. */
    public static final String LOOKUPS = "/v1/patient-lookups";

    private static final int MAX_RESPONSE_BYTES = 20_000;
    private static final String MATCHES = "matches";
    private static final Logger LOG = LoggerFactory.getLogger(AdmissionClient.class);

    private final Optional<CrossOrganizationHttpClient> client;

    public AdmissionClient(Vertx vertx, Optional<PeerServiceCallDependencies> outbound) {
        this.client = outbound.map(
                settings -> new CrossOrganizationHttpClient(vertx, settings, ApiScopes.ADMISSIONS, MAX_RESPONSE_BYTES));
    }

    /** Returns the response to a lookup. */
    public static JsonObject response(List<RemoteMatch> matches) {
        return JsonObject.of(
                MATCHES,
                new JsonArray(matches.stream()
                        .map(match -> JsonObject.of(
                                "card", match.other().value(),
                                "certain", match.certain(),
                                "score", match.score(),
                                "evidence",
                                        new JsonArray(match.evidence().stream()
                                                .map(MatchScoreFactor::name)
                                                .toList())))
                        .toList()));
    }

    /** Returns a member's matches, or empty if it sends no valid response. The future never fails. */
    Future<Optional<List<RemoteMatch>>> lookUp(OrganizationId member, TreatmentQuery query) {
        return post(member, LOOKUPS, query.tree())
                .map(reply ->
                        Optional.of(reply).filter(any -> any.status() == 200).map(AdmissionClient::matches))
                .otherwise(failure -> {
                    log(member, "a lookup", failure);
                    return Optional.empty();
                });
    }

    private static List<RemoteMatch> matches(Reply reply) {
        return reply.body().toJsonObject().getJsonArray(MATCHES).stream()
                .map(JsonObject.class::cast)
                .map(match -> new RemoteMatch(
                        new CardId(match.getString("card")),
                        match.getBoolean("certain"),
                        Math.clamp(match.getDouble("score"), 0, 1),
                        Stream.of(MatchScoreFactor.values())
                                .filter(factor -> match.getJsonArray("evidence").contains(factor.name()))
                                .toList()))
                .toList();
    }

    /**
     * Asks the parties in turn until one accepts the request. The future fails with 409 if all of them refuse, and
     * otherwise with a retryable 502.
     */
    Future<Void> requestAdmission(List<OrganizationId> parties, AdmissionRequest request) {
        List<String> refusals = new ArrayList<>();
        Future<Boolean> accepted = Future.succeededFuture(false);
        for (OrganizationId party : parties) {
            accepted = accepted.compose(done -> done ? Future.succeededFuture(true) : ask(party, request, refusals));
        }
        return accepted.compose(done -> {
            if (done) {
                return Future.succeededFuture();
            }
            return Future.failedFuture(
                    refusals.size() == parties.size()
                            ? new ProblemException(
                                    409,
                                    AdmissionPlanner.REFUSED,
                                    "Admission refused",
                                    refusals.stream().findFirst().orElse("No party of the card can admit a provider."))
                            : new ProblemException(
                                            502,
                                            "no-answer",
                                            "No party admitted this organization",
                                            "None of the card's parties could decide the request. Try again shortly.")
                                    .asRetryable());
        });
    }

    private Future<Boolean> ask(OrganizationId party, AdmissionRequest request, List<String> refusals) {
        return post(party, "/v1/cards/%s/admissions".formatted(request.card()), request.tree())
                .map(reply -> {
                    if (reply.status() == 404) {
                        refusals.add("The card does not match the patient, or she does not share it.");
                    } else if (reply.status() == 409) {
                        refusals.add(CrossOrganizationHttpClient.truncate(
                                reply.body().toJsonObject().getString("detail", "")));
                    }
                    return reply.status() == 202;
                })
                .otherwise(failure -> {
                    log(party, "a request for admission", failure);
                    return false;
                });
    }

    private Future<Reply> post(OrganizationId member, String path, JsonNode body) {
        return client.filter(http -> http.hasEndpoint(member))
                .map(http -> http.post(member, path, Buffer.buffer(FhirJsonCodec.bytes(body))))
                .orElseGet(() -> Future.failedFuture("the member's service is not listed in 'auth.outbound.services'"))
                .compose(reply -> reply.status() == 401 || reply.status() == 403
                        ? Future.failedFuture("the member's service returned HTTP status " + reply.status())
                        : Future.succeededFuture(reply));
    }

    /** The message of a parse error could quote the response, so it is not logged. */
    private static void log(OrganizationId member, String request, Throwable failure) {
        boolean isOwnMessage = failure instanceof VertxException || !(failure instanceof RuntimeException);
        LOG.atWarn()
                .addKeyValue("organization", member)
                .addKeyValue("cause", isOwnMessage ? failure.getMessage() : "malformed response")
                .log("another member did not respond to " + request);
    }
}

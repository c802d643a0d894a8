package health.countersign.member.emergency;

import health.countersign.domain.OrganizationId;
import health.countersign.platform.auth.CrossOrganizationHttpClient;
import health.countersign.platform.auth.PeerServiceCallDependencies;
import health.countersign.rules.resource.FhirJsonCodec;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends a {@link PatientQuery} to the services of other members. */
public final class PatientQueryClient {
    /** The route at which clinicians and services submit queries. */
    public static final String PATH = "/v1/patient-queries";

    private static final int MAX_RESPONSE_BYTES = 10_000;
    private static final Logger LOG = LoggerFactory.getLogger(PatientQueryClient.class);

    private final Optional<CrossOrganizationHttpClient> client;

    /**
     * Creates the client.
     *
     * @param scope the token scope that the other members' services require
     */
    public PatientQueryClient(Vertx vertx, Optional<PeerServiceCallDependencies> outbound, String scope) {
        this.client =
                outbound.map(settings -> new CrossOrganizationHttpClient(vertx, settings, scope, MAX_RESPONSE_BYTES));
    }

    /**
     * Sends the query to the given members in parallel. The future never fails. If a member sends no valid response,
     * the result for that member is marked as unanswered.
     */
    public Future<List<PatientQueryResult>> ask(List<OrganizationId> members, PatientQuery query) {
        List<Future<PatientQueryResult>> results = members.stream()
                .map(member -> ask(member, query).otherwise(failure -> unanswered(member, failure)))
                .toList();
        return Future.all(results)
                .map(all -> results.stream().map(Future::result).toList());
    }

    private Future<PatientQueryResult> ask(OrganizationId member, PatientQuery query) {
        return client.filter(outbound -> outbound.hasEndpoint(member))
                .map(outbound -> outbound.post(member, PATH, Buffer.buffer(FhirJsonCodec.bytes(query.tree()))))
                .orElseGet(() -> Future.failedFuture("the member's service is not listed in 'auth.outbound.services'"))
                .compose(reply -> reply.status() == 200
                        ? parse(member, reply.body())
                        : Future.failedFuture("the member's service returned HTTP status " + reply.status()));
    }

    /**
     * Parses another member's response. A parse error is replaced with a generic message, so that no part of the
     * response reaches the log.
     */
    private static Future<PatientQueryResult> parse(OrganizationId member, Buffer response) {
        return Future.succeededFuture(response)
                .map(body -> PatientQueryResult.parse(member, body.toJsonObject()))
                .recover(failure -> Future.failedFuture("the member's service returned a malformed response"));
    }

    private static PatientQueryResult unanswered(OrganizationId member, Throwable failure) {
        LOG.atWarn()
                .addKeyValue("organization", member)
                .addKeyValue("cause", failure.getMessage())
                .log("another member did not respond to a patient query");
        return PatientQueryResult.unanswered(member);
    }
}

package health.countersign.restapi;

import health.countersign.domain.CardId;
import health.countersign.domain.Epoch;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import health.countersign.member.api.ReadModelReadyGate;
import health.countersign.member.audit.AccessAuditor;
import health.countersign.member.card.PeerDisclosurePolicy;
import health.countersign.member.emergency.EmergencyReason;
import health.countersign.member.emergency.PatientQuery;
import health.countersign.member.emergency.PatientQueryClient;
import health.countersign.member.emergency.PatientQueryResult;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.http.ApiResponse;
import health.countersign.platform.http.Cancellation;
import health.countersign.platform.http.JsonBodyParser;
import health.countersign.store.audit.AuditAction;
import io.vertx.core.Future;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Handles {@code POST /v1/patient-queries}, which finds a patient's cards in an emergency. A clinician calls their own
 * organization's service. That service searches its own database and also calls this endpoint at the other members. A
 * service that is called by another service does not forward the request any further.
 */
final class EmergencyPatientSearchApi {
    private static final Duration WINDOW = Duration.ofMinutes(10);
    private static final int MAX_QUERIES_PER_ORGANIZATION = 60;
    /**
     * The maximum number of emergency patient searches per user in one rate limit window. The other members allow this
     * organization only a limited number of searches in total. The lower, per-user limit keeps one user from using up
     * that quota.
     */
    private static final int MAX_QUERIES_PER_USER = 30;

    private final LocalMember self;
    private final StoreExecutor store;
    private final PatientQueryClient client;
    private final AccessAuditor auditor;
    private final EmergencyCallerPolicy callers;
    private final QueryRateLimiter organizations;
    private final QueryRateLimiter users;

    EmergencyPatientSearchApi(
            LocalMember self,
            StoreExecutor store,
            PatientQueryClient client,
            AccessAuditor auditor,
            InstantSource clock,
            EmergencyCallerPolicy callers) {
        this.self = self;
        this.store = store;
        this.client = client;
        this.auditor = auditor;
        this.callers = callers;
        this.organizations = new QueryRateLimiter(MAX_QUERIES_PER_ORGANIZATION, WINDOW, clock);
        this.users = new QueryRateLimiter(MAX_QUERIES_PER_USER, WINDOW, clock);
    }

    void mount(Router router) {
        router.post(PatientQueryClient.PATH).handler(this::query);
    }

    private void query(RoutingContext context) {
        Caller caller = callers.require(context);
        boolean own = callers.isOwn(caller);
        JsonBodyParser.requireJson(context);
        PatientQuery query = PatientQuery.parse(JsonBodyParser.bytes(context));
        if (own) {
            users.require(context, caller.subject());
        } else {
            organizations.require(context, caller.organization().value());
        }
        search(query, caller, ReadModelReadyGate.isBehind(context), Cancellation.of(context))
                .map(result -> own ? result.toClinician() : result.toService())
                .compose(response -> ApiResponse.json(200, response.toBuffer()).send(context))
                .onFailure(context::fail);
    }

    private Future<PatientQueryResult> search(
            PatientQuery query, Caller caller, boolean behind, Cancellation cancellation) {
        List<OrganizationId> members = callers.isOwn(caller) ? otherRegistrars() : List.of();
        return store.read(
                        cancellation,
                        session -> query.run(
                                new PeerDisclosurePolicy(self, session, caller.requestTime()), caller.organization()))
                .compose(local -> client.ask(members, query).compose(remote -> {
                    List<PatientQueryResult> results = new ArrayList<>(List.of(local.result()));
                    results.addAll(remote);
                    if (behind) {
                        results.add(PatientQueryResult.unanswered(self.id()));
                    }
                    PatientQueryResult result = PatientQueryResult.combine(results);
                    return audit(caller, query, local.matches(), result).map(result);
                }));
    }

    /** Records a search in the audit log of every patient who matches, even if the response does not name her. */
    private Future<Void> audit(Caller caller, PatientQuery query, List<CardId> matches, PatientQueryResult result) {
        Set<CardId> cards = new LinkedHashSet<>(result.cards());
        cards.addAll(matches);
        return auditor.record(
                caller, cards, AuditAction.PATIENT_QUERY, Optional.of(EmergencyReason.PURPOSE_PREFIX + query.reason()));
    }

    /**
     * Returns the other organizations that are allowed to register patients. Emergency patient searches are sent only
     * to these organizations, so that insurers do not learn who is in an emergency room.
     */
    private List<OrganizationId> otherRegistrars() {
        Epoch epoch = self.epoch();
        return epoch.members().stream()
                .filter(member -> !member.equals(self.id()) && epoch.document().writes(member, Section.IDENTITY))
                .toList();
    }
}

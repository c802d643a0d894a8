package health.countersign.restapi;

import health.countersign.domain.CardId;
import health.countersign.domain.Epoch;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import health.countersign.domain.StrictObjectReader;
import health.countersign.member.access.ApiScopes;
import health.countersign.member.admission.PatientLookupService;
import health.countersign.member.api.RequestParameterParser;
import health.countersign.member.audit.AccessAuditor;
import health.countersign.member.emergency.EmergencyReason;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.http.ApiResponse;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.http.JsonBodyParser;
import health.countersign.store.audit.AuditAction;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;

/** Handles {@code POST /v1/cards/{card}/lookups}, with which staff ask further members for their patient's cards. */
final class PatientLookupApi {
    private static final int MAX_LOOKUPS_PER_USER = 30;

    private final PatientLookupService lookups;
    private final AccessAuditor auditor;
    private final QueryRateLimiter users;

    private record Request(String reason, List<OrganizationId> members) {}

    PatientLookupApi(PatientLookupService lookups, AccessAuditor auditor, InstantSource clock) {
        this.lookups = lookups;
        this.auditor = auditor;
        this.users = new QueryRateLimiter(MAX_LOOKUPS_PER_USER, Duration.ofMinutes(10), clock);
    }

    void mount(Router router) {
        router.post("/v1/cards/:card/lookups").handler(this::lookUp);
    }

    private void lookUp(RoutingContext context) {
        Caller caller = BearerAuthHandler.ownCaller(
                context, ApiScopes.WRITE, lookups.self().id());
        CardId card = RequestParameterParser.card(context);
        JsonBodyParser.fields(context)
                .map(fields -> {
                    Request request = read(fields);
                    users.require(context, caller.subject());
                    return request;
                })
                .compose(request -> lookups.store()
                        .forSite(caller.site())
                        .read(session -> lookups.requireQuery(session, card, request.reason()))
                        .compose(query -> auditor.record(caller, card, AuditAction.PATIENT_LOOKUP, query.purpose())
                                .compose(_ -> lookups.ask(query, request.members()))))
                .compose(outcome -> lookups.pursue(card).map(outcome))
                .map(outcome -> JsonObject.of(
                        "matches",
                        outcome.matches(),
                        "unanswered",
                        new JsonArray(outcome.unanswered().stream()
                                .map(OrganizationId::value)
                                .toList())))
                .compose(response -> ApiResponse.json(200, response.toBuffer()).send(context))
                .onFailure(context::fail);
    }

    /** By default only providers are asked, so that no plan learns of another plan's member. */
    private Request read(StrictObjectReader fields) {
        Epoch epoch = lookups.self().epoch();
        String reason = fields.string("reason").strip();
        List<OrganizationId> members = fields.has("members")
                ? fields.values("members", OrganizationId::new)
                : epoch.members().stream()
                        .filter(member -> epoch.document().writes(member, Section.IDENTITY))
                        .toList();
        fields.end();
        if (!EmergencyReason.isOneLine(reason) || !EmergencyReason.hasWords(reason)) {
            throw fields.malformed(
                    "reason",
                    "'reason' must be one line of at most %d characters, such as 'was treated there in May'"
                            .formatted(EmergencyReason.MAX_LENGTH));
        }
        if (members.isEmpty() || !epoch.members().containsAll(members)) {
            throw fields.malformed("members", "'members' must list the ids of one or more members");
        }
        return new Request(reason, members.stream().distinct().toList());
    }
}

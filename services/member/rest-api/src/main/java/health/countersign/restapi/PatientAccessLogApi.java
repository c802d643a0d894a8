package health.countersign.restapi;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.member.access.ApiScopes;
import health.countersign.member.api.CardReadPolicy;
import health.countersign.member.api.RequestParameterParser;
import health.countersign.member.audit.AccessAuditor;
import health.countersign.member.audit.CardHolderFinder;
import health.countersign.member.audit.RedactedAccessLogPage;
import health.countersign.member.audit.RemoteAuditLogClient;
import health.countersign.member.card.CardRestrictions;
import health.countersign.member.card.PeerDisclosurePolicy;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.http.ApiResponse;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.http.Problem;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.Problems;
import health.countersign.platform.http.PurposeOfUseParser;
import health.countersign.store.engine.SqlSession;
import io.vertx.core.Future;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.InstantSource;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The endpoints that show patients who has held and who has accessed their card. Each organization has its own audit
 * log, so a request names the organization to query. The patient calls their own organization's service, which forwards
 * the request to the named organization.
 */
record PatientAccessLogApi(
        LocalMember self,
        StoreExecutor store,
        RemoteAuditLogClient remote,
        AccessAuditor auditor,
        InstantSource clock) {
    private static final Logger LOG = LoggerFactory.getLogger(PatientAccessLogApi.class);

    void mount(Router router) {
        router.get("/v1/cards/:card/reads/:organization").handler(this::reads);
        router.get("/v1/cards/:card/holders").handler(this::holders);
    }

    private void holders(RoutingContext context) {
        CardReadPolicy reader = CardReadPolicy.of(context, self.id());
        CardId card = RequestParameterParser.card(context);
        Optional<String> purpose = PurposeOfUseParser.of(context.request());
        store.read(session -> {
                    reader.require(session, card);
                    return holders(session, card);
                })
                .compose(body -> auditor.record(reader.caller(), card, "holders", purpose)
                        .map(body))
                .compose(body -> JsonResponseBuilder.ok(body).send(context))
                .onFailure(context::fail);
    }

    private ObjectNode holders(SqlSession session, CardId card) {
        Parties parties = self.visibleParties(session, card).orElseThrow(Problems::notFound);
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        ArrayNode holders = body.putArray("holders");
        new CardHolderFinder(self, session)
                .of(card)
                .forEach(holder -> holders.addObject()
                        .put("organization", holder.value())
                        .put("party", self.epoch().isParty(parties, holder)));
        return body;
    }

    private void reads(RoutingContext context) {
        RedactedAccessLogPage.Page page = new RedactedAccessLogPage.Page(
                RequestParameterParser.earlier(context),
                RequestParameterParser.limit(context),
                RequestParameterParser.writes(context).orElse(false));
        Caller caller = BearerAuthHandler.caller(context);
        Optional<CardReadPolicy> patient = patient(context, caller);
        CardId card = RequestParameterParser.card(context);
        OrganizationId service = RequestParameterParser.pathParameter(context, "organization", OrganizationId::new);
        Optional<String> purpose = PurposeOfUseParser.of(context.request());
        boolean local = service.equals(self.id());
        if (!local && patient.isEmpty()) {
            throw Problems.notFound();
        }
        store.check(session -> {
                    patient.ifPresent(reader -> reader.require(session, card));
                    requireParty(session, card, caller.organization());
                    if (!new CardHolderFinder(self, session).of(card).contains(service)) {
                        throw Problems.notFound();
                    }
                    if (!service.equals(caller.organization())) {
                        requireNotExcluded(session, card, caller);
                    }
                })
                .compose(v ->
                        local ? readLocal(card, page) : Future.succeededFuture(Optional.<RedactedAccessLogPage>empty()))
                .compose(own -> auditor.record(caller, card, local ? "reads" : "reads at " + service, purpose)
                        .compose(
                                v -> own.map(Future::succeededFuture).orElseGet(() -> readRemote(service, card, page))))
                .compose(reads -> response(card, service, page, reads).send(context))
                .onFailure(context::fail);
    }

    /**
     * Checks that the caller is either a patient or another organization.
     *
     * @return the policy that limits which cards the patient can access; empty if the caller is another organization
     */
    private Optional<CardReadPolicy> patient(RoutingContext context, Caller caller) {
        if (!caller.organization().equals(self.id())) {
            BearerAuthHandler.caller(context, ApiScopes.READS);
            return Optional.empty();
        }
        CardReadPolicy reader = CardReadPolicy.of(context, self.id());
        if (!caller.isPatientOrGuardian()) {
            throw Problems.forbidden("This request requires a patient's token, whose claim 'fhirUser' names her."
                    + " Only the patient may ask other organizations"
                    + " for their audit logs of the patient's record.");
        }
        return Optional.of(reader);
    }

    /**
     * Fails with 404 unless the organization that requests the audit log shares the card or has had read access to it.
     */
    private void requireParty(SqlSession session, CardId card, OrganizationId organization) {
        boolean hasRead = self.document().organization(organization).isPresent()
                && new CardHolderFinder(self, session).of(card).contains(organization);
        if (!hasRead && !self.shares(session, card, organization)) {
            throw Problems.notFound();
        }
    }

    /**
     * Fails with 403 if the patient has excluded the caller's organization. A log shows where the patient is treated,
     * and that organization could read it, or request it without her.
     */
    private void requireNotExcluded(SqlSession session, CardId card, Caller caller) {
        if (CardRestrictions.committed(session, card, clock.instant()).excludes(caller.organization())) {
            throw new ProblemException(
                    403,
                    PeerDisclosurePolicy.RESTRICTED,
                    "Sharing is restricted",
                    ("The patient has excluded %s, so other organizations do not send it their audit logs."
                                    + " Request the log at an organization that is not excluded.")
                            .formatted(caller.organization()));
        }
    }

    private Future<Optional<RedactedAccessLogPage>> readLocal(CardId card, RedactedAccessLogPage.Page page) {
        return store.read(session -> Optional.of(RedactedAccessLogPage.of(session, card, page)));
    }

    private Future<RedactedAccessLogPage> readRemote(
            OrganizationId service, CardId card, RedactedAccessLogPage.Page page) {
        return remote.fetch(service, card, page).recover(failure -> {
            LOG.atWarn()
                    .addKeyValue("organization", service)
                    .addKeyValue("cause", failure.getMessage())
                    .log("failed to fetch a card's access audit log from another organization");
            return Future.failedFuture(noResponse(service).exception());
        });
    }

    private ApiResponse response(
            CardId card, OrganizationId service, RedactedAccessLogPage.Page page, RedactedAccessLogPage reads) {
        RedactedAccessLogPage.Page next =
                new RedactedAccessLogPage.Page(Optional.of(reads.earlier()), page.limit(), page.withWrites());
        // Without this field, a service of release 0.5.0 hides reads that have the purpose of a log request.
        ApiResponse response =
                JsonResponseBuilder.ok(reads.json(service, self.document()).put("marksLogRequests", true));
        return reads.earlier() == 0
                ? response
                : response.with(
                        "link",
                        "</v1/cards/%s/reads/%s?%s>; rel=\"next\"".formatted(card.value(), service, next.query()));
    }

    private static Problem noResponse(OrganizationId service) {
        return Problem.of(
                        502,
                        "no-answer",
                        "Access audit log unavailable",
                        "The service of %s did not return its access audit log for this card. Try again later."
                                .formatted(service))
                .asRetryable();
    }
}

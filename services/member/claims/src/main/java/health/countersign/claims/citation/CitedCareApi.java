package health.countersign.claims.citation;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.member.access.ApiScopes;
import health.countersign.member.api.CardReadPolicy;
import health.countersign.member.api.RequestParameterParser;
import health.countersign.member.audit.AccessAuditor;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.http.Cancellation;
import health.countersign.platform.http.Problems;
import health.countersign.platform.http.PurposeOfUseParser;
import health.countersign.restapi.JsonResponseBuilder;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;

/** Handles {@code GET /v1/cards/{card}/changes/{change}/cited-care}, which returns the proof of care of claims. */
public record CitedCareApi(LocalMember self, StoreExecutor store, AccessAuditor auditor) {
    public void mount(Router router) {
        router.get("/v1/cards/:card/changes/:change/cited-care").handler(this::read);
    }

    private void read(RoutingContext context) {
        Caller caller = BearerAuthHandler.ownCaller(context, ApiScopes.READ, self.id());
        CardId card = RequestParameterParser.card(context);
        ChangeId change = RequestParameterParser.change(context);
        Optional<String> purpose = PurposeOfUseParser.of(context.request());
        store.read(
                        Cancellation.of(context),
                        session -> new CitedCareRenderer(self, new CardReadPolicy(caller).entries(session))
                                .render(card, change)
                                .orElseThrow(Problems::notFound))
                .compose(body -> auditor.record(caller, card, "proof " + change.hex(), purpose)
                        .map(body))
                .compose(body -> JsonResponseBuilder.ok(body).send(context))
                .onFailure(context::fail);
    }
}

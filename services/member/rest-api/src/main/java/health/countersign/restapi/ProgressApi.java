package health.countersign.restapi;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.member.access.ApiScopes;
import health.countersign.member.api.CardReadPolicy;
import health.countersign.member.api.RequestParameterParser;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.report.CardRevisionCalculator;
import health.countersign.member.report.ProposalStatusRenderer;
import health.countersign.member.report.ProposalStatusRenderer.Report;
import health.countersign.member.runtime.ChangeUpdateNotifier;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.http.Cancellation;
import health.countersign.platform.http.Problems;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.InstantSource;
import java.util.List;

/**
 * The endpoints that a client polls to learn that a card has changed, or who has signed a change. Their responses
 * contain no patient data, so they are not recorded in the access audit log, which polling would flood.
 */
record ProgressApi(
        LocalMember self,
        StoreExecutor store,
        ChangeUpdateNotifier waiters,
        InstantSource clock,
        ProposalStatusRenderer proposals) {

    void mount(Router router) {
        router.get("/v1/cards/:card/changed").handler(this::changed);
        router.get("/v1/proposals/:change/signatures").handler(this::signatures);
    }

    /** Never returns the current revision, which a caller learns only from an audited read of the card. */
    private void changed(RoutingContext context) {
        CardReadPolicy reader = CardReadPolicy.ofFilteredRoute(context, self.id());
        CardId card = RequestParameterParser.card(context);
        String since = RequestParameterParser.matching(context, "since", "the revision of a card", "[0-9a-f]{64}")
                .orElseThrow(() -> Problems.malformed(
                        "The parameter 'since' is required. Use the Card-Revision header of the card's response."));
        long until = clock.millis() + RequestParameterParser.waitMillis(context);
        Cancellation cancellation = Cancellation.of(context);
        waiters.awaitUntil(
                        card,
                        () -> context.response().closed() ? 0 : until - clock.millis(),
                        () -> store.read(cancellation, session -> {
                            reader.require(session, card);
                            return !new CardRevisionCalculator(self, reader.entries(session))
                                    .of(card)
                                    .equals(since);
                        }),
                        changed -> changed.succeeded() && !changed.result())
                .onSuccess(changed -> JsonResponseBuilder.ok(
                                JsonNodeFactory.instance.objectNode().put("changed", changed))
                        .send(context))
                .onFailure(context::fail);
    }

    private void signatures(RoutingContext context) {
        BearerAuthHandler.ownCaller(context, ApiScopes.WRITE, self.id());
        ChangeId change = RequestParameterParser.change(context);
        long until = clock.millis() + RequestParameterParser.waitMillis(context);
        waiters.awaitUntil(
                        change,
                        () -> until - clock.millis(),
                        () -> store.read(session -> proposals.of(session, change)),
                        report -> report.succeeded() && report.result().isEmpty())
                .map(report -> report.filter(found -> found.header().author().equals(self.id()))
                        .orElseThrow(Problems::notFound))
                .onSuccess(report -> JsonResponseBuilder.ok(signers(report)).send(context))
                .onFailure(context::fail);
    }

    /** Leaves out the card, and the findings of the reviewers, which can describe the patient. */
    private static ObjectNode signers(Report report) {
        ObjectNode body = report.body().retain("author", "final", "approvals", "refusals", "awaiting");
        for (String responses : List.of("approvals", "refusals")) {
            body.path(responses).forEach(response -> ((ObjectNode) response).retain("organization", "basis"));
        }
        return body;
    }
}

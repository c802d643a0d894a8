package health.countersign.restapi;

import health.countersign.domain.ChangeId;
import health.countersign.domain.Section;
import health.countersign.domain.StrictObjectReader;
import health.countersign.fhir.identity.MessageSubject;
import health.countersign.fhir.value.Identifier;
import health.countersign.member.access.ApiScopes;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.http.ApiResponse;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.http.JsonBodyParser;
import health.countersign.store.erased.ErasedMessageMatcher;
import health.countersign.store.erased.ErasureHistoryTable;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Handles {@code POST /v1/message-erasures}, with which a gateway learns which of its messages an erasure covers.
 * Gateways poll the route, and it returns no content of a card, so it is not audited.
 */
record MessageErasureApi(LocalMember self, StoreExecutor store, InstantSource clock) {
    private static final int MAX_MESSAGES = 500;

    void mount(Router router) {
        router.post("/v1/message-erasures").handler(this::check);
    }

    private void check(RoutingContext context) {
        BearerAuthHandler.ownCaller(context, ApiScopes.WRITE, self.id());
        long now = clock.millis();
        JsonBodyParser.tree(context)
                .map(tree -> StrictObjectReader.read(tree, fields -> parse(fields, now)))
                .compose(messages -> store.read(session -> {
                    // Read the revision first, so that the verdicts are never older than it.
                    String revision = new ErasureHistoryTable(session).revision();
                    List<String> verdicts = messages.stream()
                            .map(new ErasedMessageMatcher(session)::check)
                            .map(verdict -> verdict.name().toLowerCase(Locale.ROOT))
                            .toList();
                    return new JsonObject().put("revision", revision).put("verdicts", verdicts);
                }))
                .compose(body -> ApiResponse.json(200, body.toBuffer()).send(context))
                .onFailure(context::fail);
    }

    private static List<ErasedMessageMatcher.Message> parse(StrictObjectReader fields, long now) {
        List<ErasedMessageMatcher.Message> messages =
                fields.list("messages", tree -> StrictObjectReader.read(tree, message -> parseMessage(message, now)));
        if (messages.size() > MAX_MESSAGES) {
            throw fields.malformed("messages", "'messages' must have at most " + MAX_MESSAGES + " elements");
        }
        return messages;
    }

    /** A gateway states the age of a message instead of a time, so that the gateway's clock may differ. */
    private static ErasedMessageMatcher.Message parseMessage(StrictObjectReader fields, long now) {
        return new ErasedMessageMatcher.Message(
                now - Math.max(0, fields.integer("ageMillis")),
                Set.copyOf(fields.values("sections", Section::of)),
                fields.values("changes", ChangeId::new),
                new MessageSubject(
                        fields.values("identifiers", Identifier::ofSearch),
                        fields.string("family"),
                        fields.string("given"),
                        fields.string("birthDate")));
    }
}

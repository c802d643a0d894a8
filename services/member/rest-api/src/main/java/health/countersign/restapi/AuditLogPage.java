package health.countersign.restapi;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.member.api.RequestParameterParser;
import health.countersign.member.audit.AuditEntryReadPolicy;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.http.ApiResponse;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.store.audit.AuditLogTable;
import health.countersign.store.audit.AuditLogTable.LoggedAccess;
import health.countersign.store.engine.SqlSession;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A page of a card's access audit log: the entries after a sequence number, in the order in which they were recorded.
 */
record AuditLogPage(Caller caller, long after, int limit, Optional<Boolean> writes) {
    /** The page size if the request has no {@code limit}. */
    private static final int DEFAULT_LIMIT = 10_000;

    static AuditLogPage of(RoutingContext context) {
        boolean hasLimit = context.request().getParam("limit") != null;
        return new AuditLogPage(
                BearerAuthHandler.caller(context),
                RequestParameterParser.afterNumber(context),
                hasLimit ? RequestParameterParser.limit(context) : DEFAULT_LIMIT,
                RequestParameterParser.writes(context));
    }

    /**
     * Reads this page of a card's access audit log and renders it as a response.
     *
     * @param forPatient whether a patient will see the page; if so, text that could name other patients is redacted
     */
    ApiResponse read(SqlSession session, CardId card, boolean forPatient) {
        AuditEntryReadPolicy policy = new AuditEntryReadPolicy(session, caller, forPatient);
        return page(
                new AuditLogTable(session).of(card, writes.orElse(true), after, limit),
                "/v1/cards/%s/reads".formatted(card.value()),
                loggedAccess -> row(loggedAccess, policy.redact(loggedAccess.event())));
    }

    /** Renders a page of a report that covers all cards. */
    ApiResponse report(String path, List<LoggedAccess> page) {
        return page(
                page,
                path,
                loggedAccess -> row(loggedAccess, loggedAccess.event())
                        .put("card", loggedAccess.event().card().value()));
    }

    private ApiResponse page(List<LoggedAccess> page, String path, Function<LoggedAccess, ObjectNode> format) {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        ArrayNode reads = body.putArray("reads");
        page.forEach(loggedAccess -> reads.add(format.apply(loggedAccess)));
        ApiResponse response = JsonResponseBuilder.ok(body);
        return page.size() < limit
                ? response
                : response.with(
                        "link",
                        "<%s?after=%d&limit=%d%s>; rel=\"next\""
                                .formatted(
                                        path,
                                        page.get(limit - 1).position().length(),
                                        Math.min(limit, RequestParameterParser.MAX_LIMIT),
                                        writes.map(value -> "&writes=" + value).orElse("")));
    }

    private static ObjectNode row(LoggedAccess loggedAccess, AuditLogTable.AccessEvent accessEvent) {
        ObjectNode node = JsonNodeFactory.instance
                .objectNode()
                .put("at", accessEvent.at())
                .put("organization", accessEvent.organization().value())
                .put("subject", accessEvent.subject())
                .put("what", accessEvent.what())
                .put("action", accessEvent.action().wire());
        accessEvent.actor().ifPresent(actor -> node.put("actor", actor.wire()));
        accessEvent.reason().ifPresent(reason -> node.put("reason", reason));
        return node.put("number", loggedAccess.position().length())
                .put("hash", loggedAccess.position().head());
    }
}

package health.countersign.restapi;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.domain.StrictObjectReader;
import health.countersign.member.access.ApiScopes;
import health.countersign.member.api.RequestParameterParser;
import health.countersign.member.audit.AccessAuditor;
import health.countersign.member.emergency.EmergencyAccessGrant;
import health.countersign.member.emergency.EmergencyReason;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.http.ApiResponse;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.http.JsonBodyParser;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.Problems;
import health.countersign.platform.http.PurposeOfUseParser;
import health.countersign.store.audit.EmergencyRequestLog;
import health.countersign.store.audit.EmergencyRequestLog.LogEntry;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.LinkedCardFinder;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Handles the routes under {@code /v1/emergencies}, with which an organization reviews the emergency access that its
 * own users requested. A request is identified by its sequence number in the audit log.
 */
record EmergencyReviewApi(LocalMember self, StoreExecutor store, AccessAuditor auditor) {

    private static final String PATH = "/v1/emergencies";

    /** The prefix of a reviewer's note in the audit log: the HL7 purpose-of-use code for compliance. */
    private static final String NOTE_PREFIX = "HCOMPL: ";

    /**
     * A page of a list.
     *
     * @param cards the cards that the page discloses
     * @param last the sequence number after which the next page starts; empty if the page is not full
     */
    private record Page(ObjectNode body, Set<CardId> cards, Optional<Long> last) {}

    void mount(Router router) {
        router.get(PATH).handler(this::list);
        router.get(PATH + "/:number").handler(this::show);
        router.post(PATH + "/:number/review").handler(this::review);
    }

    private void list(RoutingContext context) {
        Caller caller = BearerAuthHandler.ownCaller(context, ApiScopes.AUDIT, self.id());
        long after = RequestParameterParser.afterNumber(context);
        int limit = RequestParameterParser.limit(context);
        boolean pending = RequestParameterParser.parameter(
                        context, "pending", "true or false", EmergencyReviewApi::parseBoolean)
                .orElse(false);
        respond(context, caller, "%s?pending=%s&limit=%d".formatted(PATH, pending, limit), session -> {
            EmergencyRequestLog log = new EmergencyRequestLog(session, self.id());
            List<LogEntry> requests = log.requests(after, limit, pending);
            ObjectNode body = JsonNodeFactory.instance.objectNode();
            ArrayNode list = body.putArray("emergencies");
            requests.forEach(request -> list.add(render(log, request)));
            return new Page(
                    body, requests.stream().map(LogEntry::card).collect(Collectors.toSet()), last(requests, limit));
        });
    }

    private void show(RoutingContext context) {
        Caller caller = BearerAuthHandler.ownCaller(context, ApiScopes.AUDIT, self.id());
        long number = number(context);
        long after = Math.max(number, RequestParameterParser.afterNumber(context));
        int limit = RequestParameterParser.limit(context);
        respond(context, caller, "%s/%d?limit=%d".formatted(PATH, number, limit), session -> {
            EmergencyRequestLog log = new EmergencyRequestLog(session, self.id());
            LogEntry request = log.request(number).orElseThrow(Problems::notFound);
            Instant end = request.at().plus(EmergencyAccessGrant.VALIDITY);
            List<LogEntry> reads = new LinkedCardFinder(session)
                    .of(request.card()).stream()
                            .flatMap(card -> log.accesses(card, after, end, limit).stream())
                            .sorted(Comparator.comparingLong(LogEntry::number))
                            .limit(limit)
                            .toList();
            ObjectNode body = render(log, request);
            ArrayNode list = body.putArray("reads");
            reads.forEach(read ->
                    list.add(render(read).put("card", read.card().value()).put("what", read.what())));
            return new Page(body, Set.of(request.card()), last(reads, limit));
        });
    }

    private void respond(RoutingContext context, Caller caller, String path, Function<SqlSession, Page> query) {
        Optional<String> purpose = PurposeOfUseParser.of(context.request());
        store.read(query)
                .compose(page -> auditor.record(caller, page.cards(), "emergency-report", purpose)
                        .map(page))
                .compose(page -> {
                    ApiResponse response = JsonResponseBuilder.ok(page.body());
                    return page.last()
                            .map(last -> response.with("link", "<%s&after=%d>; rel=\"next\"".formatted(path, last)))
                            .orElse(response)
                            .send(context);
                })
                .onFailure(context::fail);
    }

    private void review(RoutingContext context) {
        Caller caller = BearerAuthHandler.ownCaller(context, ApiScopes.AUDIT, self.id());
        BearerAuthHandler.requirePerson(context);
        long number = number(context);
        JsonBodyParser.fields(context)
                .map(EmergencyReviewApi::note)
                .compose(note -> store.read(session -> requireReviewable(session, number, caller))
                        .compose(request -> auditor.record(
                                        caller,
                                        request.card(),
                                        EmergencyRequestLog.REVIEW + number,
                                        Optional.of(NOTE_PREFIX + note))
                                .map(request)))
                .compose(request -> store.read(session -> render(new EmergencyRequestLog(session, self.id()), request)))
                .compose(body -> JsonResponseBuilder.ok(body).send(context))
                .onFailure(context::fail);
    }

    private LogEntry requireReviewable(SqlSession session, long number, Caller caller) {
        EmergencyRequestLog log = new EmergencyRequestLog(session, self.id());
        LogEntry request = log.request(number).orElseThrow(Problems::notFound);
        if (request.subject().equals(caller.subject())) {
            throw Problems.forbidden("You requested this emergency access yourself. Another person must review it.");
        }
        if (log.review(request).isPresent()) {
            throw new ProblemException(
                    409,
                    "already-reviewed",
                    "Emergency already reviewed",
                    "Emergency %d has already been reviewed, and a review cannot be replaced.".formatted(number));
        }
        return request;
    }

    private static String note(StrictObjectReader fields) {
        String note = fields.string("note").strip();
        fields.end();
        if (!EmergencyReason.isOneLine(note)) {
            throw fields.malformed(
                    "note", "'note' must be one line of 1 to " + EmergencyReason.MAX_LENGTH + " characters");
        }
        return note;
    }

    private static long number(RoutingContext context) {
        String number = context.pathParam("number");
        if (!number.matches("\\d{1,18}")) {
            throw Problems.malformed("An emergency is identified by its 'number' in " + PATH + ".");
        }
        return Long.parseLong(number);
    }

    private static boolean parseBoolean(String value) {
        if (!value.equals("true") && !value.equals("false")) {
            throw new IllegalArgumentException("expected true or false");
        }
        return Boolean.parseBoolean(value);
    }

    private static Optional<Long> last(List<LogEntry> page, int limit) {
        return page.size() < limit
                ? Optional.empty()
                : Optional.of(page.get(limit - 1).number());
    }

    private static ObjectNode render(EmergencyRequestLog log, LogEntry request) {
        ObjectNode node = render(request)
                .put("card", request.card().value())
                .put("reason", freeText(request, EmergencyReason.PURPOSE_PREFIX));
        log.review(request)
                .ifPresent(review -> node.set("review", render(review).put("note", freeText(review, NOTE_PREFIX))));
        return node;
    }

    private static ObjectNode render(LogEntry entry) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("number", entry.number())
                .put("at", entry.at().toString())
                .put("subject", entry.subject());
    }

    private static String freeText(LogEntry entry, String prefix) {
        String purpose = entry.reason().orElse("");
        return purpose.startsWith(prefix) ? purpose.substring(prefix.length()) : purpose;
    }
}

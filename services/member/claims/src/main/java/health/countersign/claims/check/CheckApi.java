package health.countersign.claims.check;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.member.access.ApiScopes;
import health.countersign.member.api.CardReadPolicy;
import health.countersign.member.api.RequestParameterParser;
import health.countersign.member.audit.AccessAuditor;
import health.countersign.member.audit.WriteAuditor;
import health.countersign.member.runtime.ChangeUpdateNotifier;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.http.ApiResponse;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.http.JsonBodyParser;
import health.countersign.platform.http.Problems;
import health.countersign.platform.http.PurposeOfUseParser;
import health.countersign.restapi.JsonResponseBuilder;
import health.countersign.store.check.CheckCursor;
import health.countersign.store.check.CheckFields;
import health.countersign.store.check.CheckKeys;
import health.countersign.store.check.CheckLineTable;
import health.countersign.store.check.CheckTable;
import health.countersign.store.check.CheckTable.StoredCheck;
import health.countersign.store.check.StoredLine;
import health.countersign.store.engine.SqlSession;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The endpoints that store and read payers' checks, and that list and assign their unmatched amounts. */
public record CheckApi(CheckDependencies checks, ChangeUpdateNotifier waiters, AccessAuditor auditor) {
    private static final String UUID_PATTERN = "[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}";
    private static final long POLL_MILLIS = 100;

    private record Rendered(ObjectNode json, Set<CardId> patients) {}

    public void mount(Router router) {
        router.put("/v1/checks/:id").handler(this::store);
        router.get("/v1/checks/:id").handler(this::read);
        mountSearch(router);
        router.get("/v1/unmatched-amounts").handler(this::unmatched);
        router.post("/v1/checks/:id/lines/:line/assignment").handler(this::assign);
        router.delete("/v1/checks/:id/lines/:line/assignment").handler(this::undo);
    }

    /** Mounts the only route that sites may use. It needs all rows, because no site is a party of a check's card. */
    public void mountSearch(Router router) {
        router.get("/v1/checks").handler(this::search);
    }

    private void store(RoutingContext context) {
        WriteAuditor audit = writer(context);
        UUID id = id(context);
        JsonBodyParser.requireJson(context);
        byte[] body = JsonBodyParser.bytes(context);
        checks.submitter()
                .gate()
                .admit()
                .compose(v -> checks.store().compute(() -> CheckRequest.parse(id, body)))
                .compose(request -> complete(context, () -> new CheckIssuer(checks).issue(request, audit)))
                .onFailure(context::fail);
    }

    private void read(RoutingContext context) {
        Caller caller = reader(context);
        UUID id = id(context);
        respond(context, caller, "check", (session, renderer) -> renderer.check(find(session, id)));
    }

    private void search(RoutingContext context) {
        Caller caller = reader(context);
        Optional<String> number = RequestParameterParser.matching(
                        context, "number", "1 to 200 characters long", "(?s).{1,200}")
                .map(CheckKeys::number);
        Optional<String> response = RequestParameterParser.matching(context, "response", "a UUID", UUID_PATTERN)
                .map(CheckKeys::response);
        if (number.isPresent() && response.isPresent()) {
            throw Problems.malformed("Send either 'number' or 'response', but not both.");
        }
        Optional<CheckCursor> since = RequestParameterParser.parameter(
                context, "since", "a time such as 2026-04-20T09:00:00Z", CheckApi::since);
        CheckCursor after = after(context).or(() -> since).orElse(CheckCursor.START);
        int limit = RequestParameterParser.limit(context);
        Optional<String> key = number.or(() -> response);
        respond(
                context,
                caller,
                "checks",
                (session, renderer) -> renderer.checks(
                        stream(new CheckTable(session), key, after, limit + 1)
                                .filter(check ->
                                        caller.site().isEmpty() || caller.site().equals(renderer.siteOf(check)))
                                .limit(limit + 1L)
                                .toList(),
                        limit));
    }

    /** Returns the checks after a cursor, and reads each page only when it is needed. */
    private static Stream<StoredCheck> stream(CheckTable table, Optional<String> key, CheckCursor after, int size) {
        Function<CheckCursor, List<StoredCheck>> page =
                cursor -> key.map(value -> table.page(value, cursor, size)).orElseGet(() -> table.page(cursor, size));
        return Stream.iterate(
                        page.apply(after),
                        found -> !found.isEmpty(),
                        found -> page.apply(found.getLast().cursor(0)))
                .flatMap(List::stream);
    }

    private static CheckCursor since(String time) {
        try {
            // The plus sign of an offset arrives as a space unless the client has percent-encoded it.
            return new CheckCursor(Instant.parse(time.replace(' ', '+')).toEpochMilli(), "", 0);
        } catch (DateTimeException | ArithmeticException invalid) {
            throw new IllegalArgumentException(invalid);
        }
    }

    private void unmatched(RoutingContext context) {
        Caller caller = reader(context);
        CheckCursor after = after(context).orElse(CheckCursor.START);
        int limit = RequestParameterParser.limit(context);
        respond(context, caller, "unmatched amounts", (session, renderer) -> renderer.unmatched(after, limit));
    }

    private void respond(
            RoutingContext context,
            Caller caller,
            String what,
            BiFunction<SqlSession, CheckRenderer, ObjectNode> query) {
        Optional<String> purpose = PurposeOfUseParser.of(context.request());
        checks.store()
                .read(session -> {
                    CheckRenderer renderer = new CheckRenderer(checks.self(), session);
                    return new Rendered(query.apply(session, renderer), renderer.patients());
                })
                .compose(rendered -> auditor.record(caller, rendered.patients(), what, purpose)
                        .compose(v -> checks.store().compute(() -> JsonResponseBuilder.ok(rendered.json()))))
                .compose(response -> response.send(context))
                .onFailure(context::fail);
    }

    private void assign(RoutingContext context) {
        WriteAuditor audit = writer(context);
        JsonBodyParser.requireJson(context);
        byte[] body = JsonBodyParser.bytes(context);
        line(context)
                .compose(line -> checks.store()
                        .read(session -> new AssignmentValidator(
                                        checks.self(), new CardReadPolicy(audit.caller()).entries(session), line)
                                .target(CheckFields.parse(body)))
                        .compose(target -> auditor.record(
                                        audit.caller(),
                                        target.card().stream().toList(),
                                        "assignment of a check's amount",
                                        audit.purpose())
                                .compose(v -> complete(
                                        context, () -> assigner(audit, line).assign(target)))))
                .onFailure(context::fail);
    }

    private void undo(RoutingContext context) {
        WriteAuditor audit = writer(context);
        line(context)
                .compose(line -> auditor.record(
                                audit.caller(),
                                line.patientCards().distinct().toList(),
                                "assignment of a check's amount",
                                audit.purpose())
                        .compose(v -> complete(context, assigner(audit, line)::undo)))
                .onFailure(context::fail);
    }

    private LineAssigner assigner(WriteAuditor audit, StoredLine line) {
        return new LineAssigner(checks, audit, line.check(), line.position());
    }

    private Future<StoredLine> line(RoutingContext context) {
        UUID id = id(context);
        int position = RequestParameterParser.pathParameter(context, "line", Integer::valueOf);
        return checks.store().read(session -> {
            StoredCheck check = find(session, id);
            if (!check.incoming()) {
                throw Problems.forbidden("Only the payee of a check and its billing office can assign its amounts.");
            }
            return new CheckLineTable(session).find(check.card(), position).orElseThrow(Problems::notFound);
        });
    }

    /** Repeats a step until it reports that the work is complete, or the caller's {@code Prefer: wait} has passed. */
    private Future<Void> complete(RoutingContext context, Supplier<Future<Boolean>> step) {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(RequestParameterParser.waitMillis(context));
        return repeat(
                        step,
                        () -> !context.response().closed()
                                && waiters.allowedWait(TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime())) > 0)
                .compose(done -> ApiResponse.json(
                                done ? 200 : 202,
                                JsonObject.of("state", done ? "committed" : "pending")
                                        .toBuffer())
                        .send(context));
    }

    private Future<Boolean> repeat(Supplier<Future<Boolean>> step, BooleanSupplier mayWait) {
        return step.get()
                .compose(done -> done || !mayWait.getAsBoolean()
                        ? Future.succeededFuture(done)
                        : checks.store().delay(POLL_MILLIS).compose(v -> repeat(step, mayWait)));
    }

    private Caller reader(RoutingContext context) {
        return BearerAuthHandler.ownCaller(
                context, ApiScopes.READ, checks.self().id());
    }

    private WriteAuditor writer(RoutingContext context) {
        return auditor.forWrites(
                BearerAuthHandler.ownCaller(
                        context, ApiScopes.WRITE, checks.self().id()),
                PurposeOfUseParser.of(context.request()));
    }

    private static StoredCheck find(SqlSession session, UUID id) {
        return new CheckTable(session).find(id).orElseThrow(Problems::notFound);
    }

    private static UUID id(RoutingContext context) {
        return RequestParameterParser.pathParameter(context, "id", UUID::fromString);
    }

    private static Optional<CheckCursor> after(RoutingContext context) {
        return RequestParameterParser.parameter(
                context, "after", "the 'next' value from a previous page", CheckCursor::parse);
    }
}

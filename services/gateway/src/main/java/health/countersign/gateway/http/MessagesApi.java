package health.countersign.gateway.http;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.OrganizationId;
import health.countersign.gateway.delivery.ErasureScheduler;
import health.countersign.gateway.delivery.MemberServiceConnection;
import health.countersign.gateway.delivery.MessageFormatHandler;
import health.countersign.gateway.delivery.MessageReadAuditor;
import health.countersign.gateway.delivery.MessageReceiver;
import health.countersign.gateway.delivery.WithdrawalResult;
import health.countersign.gateway.journal.DeliveryMode;
import health.countersign.gateway.journal.Journal;
import health.countersign.gateway.journal.JournalEntry;
import health.countersign.gateway.journal.JournalException;
import health.countersign.gateway.journal.MessageState;
import health.countersign.gateway.journal.ParsedIncomingMessage;
import health.countersign.platform.http.ApiResponse;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.http.JsonBodyParser;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.Problems;
import health.countersign.platform.http.RequestSpan;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** The gateway's HTTP API for sending, finding, correcting, reviewing and erasing HL7 v2, X12 and CDA messages. */
public record MessagesApi(
        OrganizationId self,
        Journal journal,
        MessageReceiver receiver,
        MemberServiceConnection service,
        MessageReadAuditor auditor,
        ErasureScheduler erasures) {
    private static final String READ = "cards:read";
    private static final String WRITE = "cards:write";
    private static final int PAGE = 100;

    /** Adds the routes. Call it after mounting the handler that checks tokens. */
    public void mount(Router router) {
        router.post("/v1/messages").handler(context -> handle(context, WRITE, this::send));
        router.get("/v1/messages").handler(context -> handle(context, READ, this::list));
        router.get("/v1/messages/:id").handler(context -> handle(context, READ, this::get));
        router.delete("/v1/messages/:id").handler(context -> handle(context, WRITE, this::erase));
        router.get("/v1/messages/:id/content").handler(context -> handle(context, READ, this::content));
        router.get("/v1/messages/:id/patients").handler(context -> handle(context, READ, this::patients));
        router.post("/v1/messages/:id/resend").handler(context -> handle(context, WRITE, this::resend));
        router.post("/v1/messages/:id/review").handler(context -> handle(context, WRITE, this::review));
        router.get("/v1/trace/:anything").handler(context -> handle(context, READ, this::trace));
    }

    private void handle(RoutingContext context, String scope, Function<RoutingContext, Future<ApiResponse>> route) {
        BearerAuthHandler.ownCaller(context, scope, self);
        route.apply(context)
                .compose(response -> response.send(context))
                .onFailure(failure -> context.fail(
                        failure instanceof JournalException
                                ? Problems.unavailable("The gateway " + failure.getMessage() + ".")
                                : failure));
    }

    private Future<ApiResponse> send(RoutingContext context) {
        MessageFormatHandler format = receiver.format(context.request().getParam("format", ""))
                .orElseThrow(() -> Problems.malformed("The parameter 'format' must be one of "
                        + receiver.formats().stream()
                                .map(MessageFormatHandler::name)
                                .toList() + "."));
        Optional<String> sender = Optional.of(BearerAuthHandler.caller(context).subject());
        return receiver.accept(
                        format,
                        Buffer.buffer(JsonBodyParser.bytes(context)),
                        sender,
                        DeliveryMode.NORMAL,
                        RequestSpan.of(context))
                .map(response ->
                        new ApiResponse(200, Map.of("content-type", format.acknowledgmentMediaType()), response));
    }

    private Future<ApiResponse> list(RoutingContext context) {
        MessageListQuery query = MessageListQuery.parse(context.request());
        return query.number()
                .map(number -> MessageSearch.of(context, number, journal, auditor))
                .orElseGet(() -> Future.succeededFuture(MessageSearch.none()))
                .compose(search -> list(context, query, search));
    }

    private Future<ApiResponse> list(RoutingContext context, MessageListQuery query, MessageSearch search) {
        return query.page(journal, search, PAGE)
                .compose(erasures::refresh)
                .compose(messages -> auditedReports(context, messages)
                        .compose(reports -> reports.of(messages))
                        .map(search::addGap)
                        .compose(body -> query.addCounts(journal, body))
                        .map(body -> messages.size() < PAGE
                                ? json(200, body)
                                : json(200, body).with("link", query.linkAfter(messages.get(PAGE - 1)))));
    }

    private Future<ApiResponse> review(RoutingContext context) {
        String reviewer = BearerAuthHandler.caller(context).subject();
        return findMessage(context)
                .compose(message -> journal.review(message.id(), reviewer))
                .map(reviewed -> reviewed.orElseThrow(() -> new ProblemException(
                        409,
                        "nothing-to-review",
                        "Nothing to review",
                        "The message does not await a review. It has already been reviewed, has no warning that needs"
                                + " attention, or has not been delivered.")))
                .map(new ApiResponse(204, Map.of(), Buffer.buffer()));
    }

    private Future<ApiResponse> get(RoutingContext context) {
        return findForReading(context)
                .compose(message -> auditedReports(context, List.of(message))
                        .compose(reports -> reports.withClinicalWarnings(context, message)))
                .map(body -> json(200, body));
    }

    private Future<ApiResponse> content(RoutingContext context) {
        boolean original = context.request().getParam("original", "").equals("true");
        String reader = BearerAuthHandler.caller(context).subject();
        return findForReading(context)
                .compose(message -> requireContent(message, original)
                        .compose(content -> auditor.recordMessage(context, message, content)
                                .compose(v -> journal.recordRead(message.id(), reader))
                                .map(new ApiResponse(200, Map.of("content-type", mediaType(message)), content))));
    }

    private Future<ApiResponse> patients(RoutingContext context) {
        return findForReading(context)
                .compose(message -> requireContent(message, false)
                        .compose(content -> auditor.recordMatches(context, message, content)))
                .map(body -> json(200, body));
    }

    private Future<Buffer> requireContent(JournalEntry message, boolean original) {
        return journal.content(message, original)
                .map(content -> content.orElseThrow(
                        () -> new ProblemException(410, "erased", "Erased", "The message has been erased.")));
    }

    private String mediaType(JournalEntry message) {
        return receiver.format(message.format())
                .map(MessageFormatHandler::mediaType)
                .orElse("application/octet-stream");
    }

    private Future<ApiResponse> resend(RoutingContext context) {
        Buffer body = Buffer.buffer(JsonBodyParser.bytes(context));
        String by = BearerAuthHandler.caller(context).subject();
        boolean mayRead = BearerAuthHandler.caller(context).hasScope(READ);
        return findForReading(context)
                .compose(message ->
                        correction(message, body).compose(correction -> receiver.resend(message, correction, by)))
                .compose(result -> {
                    Set<String> committed = requireWithdrawn(result.withdrawal());
                    JournalEntry queued = result.queued()
                            .orElseThrow(() -> new ProblemException(
                                    409,
                                    "message-done",
                                    "Nothing to resend",
                                    "The message has already been delivered or erased. Send a new message instead."));
                    return auditedReports(context, List.of(queued))
                            .compose(reports -> reports.of(queued))
                            .map(report -> mayRead ? report : MessageReportBuilder.withoutClinicalWarnings(report))
                            .map(report -> withCommitted(json(202, report), committed));
                });
    }

    /** Returns the changes that remain committed, or throws the error for a withdrawal that did not succeed. */
    private static Set<String> requireWithdrawn(WithdrawalResult result) {
        if (result instanceof WithdrawalResult.Withdrawn withdrawn) {
            return withdrawn.committed();
        }
        if (result instanceof WithdrawalResult.Pending pending) {
            throw new ProblemException(
                            503,
                            "withdrawal-pending",
                            "Withdrawal pending",
                            "The message was not erased or corrected, because it may have a change that can still be"
                                    + " committed. " + pending.reason() + " Repeat the request later.")
                    .asRetryable();
        }
        throw new ProblemException(
                409,
                "withdrawal-too-late",
                "Too late to withdraw",
                "The message was not erased or corrected, because its data was committed before it could be"
                        + " withdrawn. To change that data, send a new message.");
    }

    /** Reports a partly applied message in a header, because the response to an erasure has no body. */
    private static ApiResponse withCommitted(ApiResponse response, Set<String> committed) {
        return committed.isEmpty() ? response : response.with("x-committed-changes", String.valueOf(committed.size()));
    }

    /**
     * Returns the content to deliver when a user resends a stored HL7 v2 or X12 message. Normally this is the corrected
     * message in the request body. If the body is empty and the stored message was rejected, the stored bytes are
     * parsed again. They may be accepted now, if the gateway's settings have changed.
     */
    private Future<Optional<ParsedIncomingMessage>> correction(JournalEntry message, Buffer body) {
        if (body.length() > 0) {
            return parseCorrection(message, body).map(Optional::of);
        }
        if (message.state() != MessageState.REJECTED) {
            return Future.succeededFuture(Optional.empty());
        }
        return journal.content(message)
                .compose(content -> content.isEmpty()
                        ? Future.succeededFuture(Optional.empty())
                        : parseCorrection(message, content.get()).map(Optional::of));
    }

    private Future<ParsedIncomingMessage> parseCorrection(JournalEntry message, Buffer content) {
        MessageFormatHandler format = receiver.format(message.format())
                .orElseThrow(() -> rejected("The message cannot be resent, because its format or endpoint '"
                        + message.format() + "' is no longer in the gateway's settings."));
        return receiver.reread(format, message, content).map(parsed -> {
            if (parsed.size() != 1) {
                throw rejected(
                        "A correction must contain exactly one message, but this one contains " + parsed.size() + ".");
            }
            ParsedIncomingMessage incomingMessage = parsed.get(0);
            if (incomingMessage.rejection().isPresent()) {
                throw rejected(incomingMessage.rejection().get().text());
            }
            return incomingMessage;
        });
    }

    private static RuntimeException rejected(String detail) {
        return new ProblemException(422, "message-rejected", "Message rejected", detail);
    }

    private Future<ApiResponse> erase(RoutingContext context) {
        return findMessage(context)
                .compose(receiver::erase)
                .map(result ->
                        withCommitted(new ApiResponse(204, Map.of(), Buffer.buffer()), requireWithdrawn(result)));
    }

    private Future<ApiResponse> trace(RoutingContext context) {
        return journal.findByNames(List.of(context.pathParam("anything").strip()), 0, PAGE)
                .compose(erasures::refresh)
                .compose(messages -> auditedReports(context, messages)
                        .compose(reports -> reports.withChanges(messages, messages.size() < PAGE)))
                .map(body -> json(200, body));
    }

    private Future<JournalEntry> findMessage(RoutingContext context) {
        return journal.find(context.pathParam("id")).map(found -> found.orElseThrow(Problems::notFound));
    }

    /** Finds a message, and first applies any erasure that the gateway has not yet applied to it. */
    private Future<JournalEntry> findForReading(RoutingContext context) {
        return findMessage(context)
                .compose(message -> erasures.refresh(List.of(message)))
                .map(current -> current.get(0));
    }

    private static ApiResponse json(int status, JsonNode body) {
        return ApiResponse.json(status, Buffer.buffer(body.toString()));
    }

    /** Records the read of the messages' reports, and returns a builder for as much of them as may be shown. */
    private Future<MessageReportBuilder> auditedReports(RoutingContext context, List<JournalEntry> messages) {
        return auditor.recordReports(context, messages)
                .map(withPatientData -> new MessageReportBuilder(journal, service, withPatientData));
    }
}

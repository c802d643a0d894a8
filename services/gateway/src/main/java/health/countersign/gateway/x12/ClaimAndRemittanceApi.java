package health.countersign.gateway.x12;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.delivery.MessageReadAuditor;
import health.countersign.gateway.delivery.UnavailableException;
import health.countersign.gateway.journal.JournalException;
import health.countersign.platform.http.ApiResponse;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.http.JsonBodyParser;
import health.countersign.platform.http.PreferHeaderParser;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.Problems;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The routes through which billing systems send 837 files and fetch 835 files. */
public record ClaimAndRemittanceApi(ClaimIntake intake, MessageReadAuditor auditor) {
    private static final int MAX_WAIT_SECONDS = 20;

    /** Adds the routes. Call it after mounting the handler that checks tokens. */
    public void mount(Router router) {
        router.post("/v1/claims").handler(context -> respond(context, send(context)));
        router.get("/v1/remittances").handler(context -> respond(context, remittances(context)));
    }

    private static void respond(RoutingContext context, Future<ApiResponse> pending) {
        pending.compose(response -> response.send(context)).onFailure(failure -> {
            if (failure instanceof JournalException) {
                context.fail(Problems.unavailable("The gateway " + failure.getMessage() + "."));
            } else if (failure instanceof UnavailableException) {
                context.fail(Problems.unavailable(failure.getMessage()));
            } else {
                context.fail(failure);
            }
        });
    }

    private Future<ApiResponse> send(RoutingContext context) {
        String sender = BearerAuthHandler.ownCaller(context, "cards:write", intake.self())
                .subject();
        boolean withRemittance = context.request().getParam("remittance", "").equals("true");
        if (withRemittance) {
            BearerAuthHandler.ownCaller(context, "cards:read", intake.self());
        }

        return intake.submit(
                        Buffer.buffer(JsonBodyParser.bytes(context)),
                        PreferHeaderParser.waitTime(context, MAX_WAIT_SECONDS),
                        Optional.of(sender))
                .compose(submission -> {
                    if (submission.file().parts().isEmpty()) {
                        throw new ProblemException(
                                422,
                                "x12-unreadable",
                                "Not a valid X12 file",
                                submission.file().problems().get(0));
                    }
                    Future<List<InsurerPaymentDecision>> payments =
                            withRemittance ? intake.paymentsFor(submission) : Future.succeededFuture(List.of());
                    return payments.compose(paid -> audit(context, paid))
                            .compose(paid -> intake.vertx().executeBlocking(() -> report(submission, paid), false));
                });
    }

    private ApiResponse report(ClaimFileSubmissionReport submission, List<InsurerPaymentDecision> payments) {
        ObjectNode json = submission.json();
        if (!payments.isEmpty()) {
            json.withObjectProperty("answers").put("835", intake.remittance(payments));
        }
        return ApiResponse.json(200, Buffer.buffer(json.toString()));
    }

    private Future<ApiResponse> remittances(RoutingContext context) {
        BearerAuthHandler.ownCaller(context, "cards:read", intake.self());
        String number = context.request().getParam("number", "");
        String since = context.request().getParam("since", "");
        if (number.isEmpty() == since.isEmpty()) {
            throw Problems.malformed("Specify exactly one of the parameters 'number' and 'since'.");
        }
        return (since.isEmpty() ? intake.paymentsFor(number) : intake.paymentsSince(instant(since)))
                .compose(payments -> audit(context, payments))
                .map(payments -> payments.isEmpty()
                        ? new ApiResponse(204, Map.of(), Buffer.buffer())
                        : new ApiResponse(
                                200,
                                Map.of("content-type", X12ClaimHandler.MEDIA_TYPE),
                                Buffer.buffer(intake.remittance(payments))));
    }

    private Future<List<InsurerPaymentDecision>> audit(RoutingContext context, List<InsurerPaymentDecision> payments) {
        List<String> patients = payments.stream()
                .map(payment -> payment.patient().path("id").asText())
                .distinct()
                .toList();
        return payments.isEmpty()
                ? Future.succeededFuture(payments)
                : auditor.recordRemittance(context, patients).map(payments);
    }

    private static Instant instant(String text) {
        try {
            return Instant.parse(text);
        } catch (DateTimeException invalid) {
            throw Problems.malformed("'since' must be a timestamp such as 2026-03-09T00:00:00Z.");
        }
    }
}

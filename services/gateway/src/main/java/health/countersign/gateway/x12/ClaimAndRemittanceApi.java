package health.countersign.gateway.x12;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.delivery.FhirServer;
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
import java.util.function.Supplier;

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
                    Future<PayerReport> responses = withRemittance
                            ? intake.payerReports().forFile(submission)
                            : Future.succeededFuture(PayerReport.EMPTY);
                    return responses
                            .compose(report -> audit(context, report))
                            .compose(report -> json(submission::json, report));
                });
    }

    private Future<ApiResponse> json(Supplier<ObjectNode> base, PayerReport report) {
        return intake.vertx()
                .executeBlocking(
                        () -> report.addTo(base.get(), intake.self().value(), intake.settings())
                                .toString(),
                        false)
                .map(text -> ApiResponse.json(200, Buffer.buffer(text)));
    }

    private Future<ApiResponse> remittances(RoutingContext context) {
        BearerAuthHandler.ownCaller(context, "cards:read", intake.self());
        String number = context.request().getParam("number", "");
        String since = context.request().getParam("since", "");
        if (number.isEmpty() == since.isEmpty()) {
            throw Problems.malformed("Specify exactly one of the parameters 'number' and 'since'.");
        }
        PayerReportLoader reports = intake.payerReports();
        Future<PayerReport> found = since.isEmpty() ? reports.forNumber(number) : reports.since(instant(since));
        if (context.request().getParam("format", "").equals("json")) {
            return found.compose(report -> audit(context, report))
                    .compose(report -> json(FhirServer.JSON::createObjectNode, report));
        }
        return found.compose(report -> audit(context, new PayerReport(report.payments(), List.of())))
                .map(PayerReport::payments)
                .map(payments -> payments.isEmpty()
                        ? new ApiResponse(204, Map.of(), Buffer.buffer())
                        : new ApiResponse(
                                200,
                                Map.of("content-type", X12ClaimHandler.MEDIA_TYPE),
                                Buffer.buffer(intake.remittance(payments))));
    }

    private Future<PayerReport> audit(RoutingContext context, PayerReport report) {
        List<String> patients = report.patients();
        return patients.isEmpty()
                ? Future.succeededFuture(report)
                : auditor.recordRemittance(context, patients).map(report);
    }

    private static Instant instant(String text) {
        try {
            return Instant.parse(text);
        } catch (DateTimeException invalid) {
            throw Problems.malformed("'since' must be a timestamp such as 2026-03-09T00:00:00Z.");
        }
    }
}

package health.countersign.gateway.x12;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.OrganizationId;
import health.countersign.gateway.delivery.FhirServer;
import health.countersign.gateway.delivery.MessageReadAuditor;
import health.countersign.platform.http.ApiResponse;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.http.JsonBodyParser;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;
import java.util.function.Supplier;

/** The routes through which billing systems send 837 files and fetch 835 files. */
public record ClaimAndRemittanceApi(
        Vertx vertx, OrganizationId self, ClaimIntake intake, PayerReportService reports, MessageReadAuditor auditor) {
    /** Adds the routes. Call it after mounting the handler that checks tokens. */
    public void mount(Router router) {
        router.post("/v1/claims").handler(context -> X12Routes.respond(context, send(context)));
        router.get("/v1/remittances").handler(context -> X12Routes.respond(context, remittances(context)));
    }

    private Future<ApiResponse> send(RoutingContext context) {
        String sender =
                BearerAuthHandler.ownCaller(context, "cards:write", self).subject();
        boolean withRemittance = context.request().getParam("remittance", "").equals("true");
        if (withRemittance) {
            BearerAuthHandler.ownCaller(context, "cards:read", self);
        }

        return intake.submit(
                        Buffer.buffer(JsonBodyParser.bytes(context)), X12Routes.waitTime(context), Optional.of(sender))
                .onSuccess(submission -> X12Routes.linkTraces(context, submission.messages()))
                .compose(submission -> {
                    Future<PayerReport> responses = withRemittance
                            ? reports.newLoader().forFile(submission)
                            : Future.succeededFuture(PayerReport.EMPTY);
                    return responses
                            .compose(report -> audit(context, report))
                            .compose(report -> json(submission::json, report));
                });
    }

    private Future<ApiResponse> json(Supplier<ObjectNode> base, PayerReport report) {
        return vertx.executeBlocking(() -> reports.writeJson(base.get(), report), false)
                .map(text -> ApiResponse.json(200, Buffer.buffer(text)));
    }

    private Future<ApiResponse> remittances(RoutingContext context) {
        BearerAuthHandler.ownCaller(context, "cards:read", self);
        PayerReportLoader loader = context.request().getParam("incomplete", "").equals("true")
                ? reports.newIncompleteLoader()
                : reports.newLoader();
        Future<PayerReport> found = X12Routes.select(context, loader::forNumber, loader::since);
        if (X12Routes.wantsJson(context)) {
            return found.compose(report -> audit(context, report))
                    .compose(report -> json(FhirServer.JSON::createObjectNode, report));
        }
        return found.compose(report -> audit(context, report.withoutNotices()))
                .compose(report -> vertx.executeBlocking(() -> reports.write835(report.transfers()), false))
                .map(X12Routes::file);
    }

    private Future<PayerReport> audit(RoutingContext context, PayerReport report) {
        return auditor.recordDisclosure(context, "remittance", report.patients())
                .map(report);
    }
}

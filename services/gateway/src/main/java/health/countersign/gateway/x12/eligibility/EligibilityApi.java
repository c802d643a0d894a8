package health.countersign.gateway.x12.eligibility;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.OrganizationId;
import health.countersign.gateway.delivery.MessageReadAuditor;
import health.countersign.gateway.x12.FileResponses;
import health.countersign.gateway.x12.X12Routes;
import health.countersign.platform.http.ApiResponse;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.http.JsonBodyParser;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.stream.Stream;

/** The route that answers a 270 with a 271. */
public record EligibilityApi(OrganizationId self, EligibilityResponder responder, MessageReadAuditor auditor) {
    /** Adds the route. Call it after mounting the handler that checks tokens. */
    public void mount(Router router) {
        router.post("/v1/eligibility").handler(context -> X12Routes.respond(context, answer(context)));
    }

    /** As in a real-time exchange, the caller gets the 999 only if a part of the file is rejected. */
    private Future<ApiResponse> answer(RoutingContext context) {
        BearerAuthHandler.ownCaller(context, "cards:read", self);
        return responder
                .answer(Buffer.buffer(JsonBodyParser.bytes(context)))
                .compose(report -> auditor.recordDisclosure(context, "eligibility", report.patients())
                        .map(report))
                .map(report -> X12Routes.wantsJson(context)
                        ? json(report)
                        : X12Routes.file(
                                (report.problems().isEmpty() ? "" : report.acknowledgment()) + report.response()));
    }

    private static ApiResponse json(EligibilityResponder.Report report) {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        report.problems().forEach(json.putArray("problems")::add);
        FileResponses.of(report.files(), Stream.empty()).bySuffix().forEach(json.putObject("answers")::put);
        return ApiResponse.json(200, Buffer.buffer(json.toString()));
    }
}

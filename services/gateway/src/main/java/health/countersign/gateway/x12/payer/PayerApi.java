package health.countersign.gateway.x12.payer;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.OrganizationId;
import health.countersign.gateway.delivery.MessageReadAuditor;
import health.countersign.gateway.x12.DeliveryStatus;
import health.countersign.gateway.x12.X12Routes;
import health.countersign.gateway.x12.X12Settings;
import health.countersign.platform.http.ApiResponse;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.http.JsonBodyParser;
import health.countersign.platform.http.ProblemException;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The routes through which a payer fetches 837 files, and sends its 835 and 277CA files. */
public record PayerApi(
        OrganizationId self,
        X12Settings settings,
        PayerClaimFeed feed,
        PayerResponseHandler responses,
        MessageReadAuditor auditor) {
    /** Adds the routes. Call it after mounting the handler that checks tokens. */
    public void mount(Router router) {
        router.get("/v1/claims").handler(context -> X12Routes.respond(context, claims(context)));
        router.post("/v1/remittances").handler(context -> X12Routes.respond(context, send(context)));
    }

    /** Returns the subject of the caller's token. */
    private String authorize(RoutingContext context, String scope) {
        String subject = BearerAuthHandler.ownCaller(context, scope, self).subject();
        if (!settings.isPayer()) {
            throw new ProblemException(
                    409,
                    "not-a-payer",
                    "Not a payer's gateway",
                    "This route requires the gateway setting 'x12.role: payer'.");
        }
        return subject;
    }

    private Future<ApiResponse> send(RoutingContext context) {
        String sender = authorize(context, "cards:write");
        return responses
                .submit(Buffer.buffer(JsonBodyParser.bytes(context)), X12Routes.waitTime(context), Optional.of(sender))
                .onSuccess(report -> X12Routes.linkTraces(
                        context,
                        Stream.concat(report.claims().stream(), report.checks().stream())
                                .map(DeliveryStatus::message)
                                .toList()))
                .map(report -> ApiResponse.json(200, Buffer.buffer(report.json().toString())));
    }

    private Future<ApiResponse> claims(RoutingContext context) {
        authorize(context, "cards:read");
        boolean asJson = X12Routes.wantsJson(context);
        return X12Routes.select(context, feed::forNumber, feed::since)
                .compose(page -> auditor.recordDisclosure(context, "claims", patients(page))
                        .map(page))
                .map(page -> {
                    ApiResponse response = (asJson ? json(page) : X12Routes.file(text(page)))
                            .with(
                                    "x-notices",
                                    String.valueOf(page.claims().stream()
                                            .filter(claim -> claim.notice().isPresent())
                                            .count()));
                    return page.next()
                            .map(next -> response.with(
                                    "link",
                                    "</v1/claims?since=%s%s>; rel=\"next\""
                                            .formatted(next, asJson ? "&format=json" : "")))
                            .orElse(response);
                });
    }

    private static List<String> patients(PayerClaimFeed.Page page) {
        return page.claims().stream()
                .map(outbound -> outbound.claim().patient().path("id").asText())
                .filter(id -> !id.isEmpty())
                .distinct()
                .toList();
    }

    private static String text(PayerClaimFeed.Page page) {
        return page.claims().stream().map(OutboundClaim::x12).collect(Collectors.joining());
    }

    private static ApiResponse json(PayerClaimFeed.Page page) {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        page.next().ifPresent(next -> json.put("next", next.toString()));
        ArrayNode claims = json.putArray("claims");
        for (OutboundClaim outbound : page.claims()) {
            ObjectNode claim = claims.addObject()
                    .put("number", outbound.claim().number())
                    .put("claim", "Claim/" + outbound.claim().id());
            if (!outbound.x12().isEmpty()) {
                claim.put("837", outbound.x12());
            }
            outbound.notice()
                    .ifPresent(notice -> claim.put("code", notice.code()).put("reason", notice.reason()));
        }
        return ApiResponse.json(200, Buffer.buffer(json.toString()));
    }
}

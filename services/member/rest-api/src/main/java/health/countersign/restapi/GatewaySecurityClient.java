package health.countersign.restapi;

import health.countersign.platform.http.ApiResponse;
import health.countersign.platform.http.GatewayClient;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.operations.SecurityCheck;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.Json;
import java.util.concurrent.TimeUnit;

/** Asks the organization's gateway for the security check of its MLLP connections. */
record GatewaySecurityClient(GatewayClient gateway) {
    private static final long TIMEOUT_SECONDS = 5;

    /**
     * Returns the gateway's result. The future also succeeds while the gateway is unavailable.
     *
     * @param authorization the caller's {@code Authorization} header, which the gateway verifies again
     */
    Future<SecurityCheck> check(String authorization) {
        MultiMap headers = MultiMap.caseInsensitiveMultiMap().set("authorization", authorization);
        return gateway.send(HttpMethod.GET, "/v1/security", headers, Buffer.buffer())
                .timeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .map(GatewaySecurityClient::parse)
                .otherwise(GatewaySecurityClient::explain);
    }

    private static SecurityCheck parse(ApiResponse response) {
        return switch (response.status()) {
            case 200 -> Json.decodeValue(response.body(), SecurityCheck.class);
            // A gateway of 0.5.0 does not have the route.
            case 404 -> SecurityCheck.unknown(SecurityCheck.MLLP, "The gateway does not report this. Upgrade it.");
            default ->
                SecurityCheck.unknown(
                        SecurityCheck.MLLP,
                        "The gateway responded with status %d. Check its log.".formatted(response.status()));
        };
    }

    private static SecurityCheck explain(Throwable failure) {
        if (failure instanceof ProblemException problem
                && problem.problem().code().equals(GatewayClient.NOT_CONFIGURED)) {
            return SecurityCheck.ok(
                    SecurityCheck.MLLP, "The service has no gateway. If you run one, set 'auth.gateway.url'.");
        }
        return SecurityCheck.unknown(
                SecurityCheck.MLLP,
                "The gateway is unavailable or rejects the token. Check 'auth.gateway' and the gateway's log.");
    }
}

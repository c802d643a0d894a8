package health.countersign.platform.http;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.vertx.core.Vertx;
import io.vertx.core.http.PoolOptions;
import io.vertx.ext.web.client.HttpResponse;
import io.vertx.ext.web.client.WebClient;
import io.vertx.ext.web.client.WebClientOptions;
import io.vertx.ext.web.client.impl.ClientPhase;
import io.vertx.ext.web.client.impl.HttpContext;
import io.vertx.ext.web.client.impl.WebClientInternal;
import java.util.Optional;

/** Creates a web client whose requests fail if the response does not match an OpenAPI document. */
public final class ContractCheckingClientFactory {
    private final OpenApiContractValidator contract;

    private ContractCheckingClientFactory(ObjectNode document) {
        this.contract = new OpenApiContractValidator(document);
    }

    public static WebClient create(Vertx vertx, PoolOptions pool, ObjectNode document) {
        WebClient client = WebClient.create(vertx, new WebClientOptions(), pool);
        ((WebClientInternal) client).addInterceptor(new ContractCheckingClientFactory(document)::check);
        return client;
    }

    private void check(HttpContext<?> exchange) {
        if (exchange.phase() == ClientPhase.DISPATCH_RESPONSE) {
            String method = exchange.requestOptions().getMethod().name();
            String path = exchange.requestOptions().getURI().replaceFirst("\\?.*", "");
            Optional<String> violation =
                    path.startsWith("/v1/") ? findViolation(method, path, exchange.response()) : Optional.empty();
            if (violation.isPresent()) {
                exchange.fail(new AssertionError(violation.get()));
                return;
            }
        }
        exchange.next();
    }

    private Optional<String> findViolation(String method, String path, HttpResponse<?> response) {
        String type = response.getHeader("content-type");
        return contract.findViolation(method, path, response.statusCode(), type, response.bodyAsBuffer())
                .map(violation -> "%s %s answers %d %s, and the document has: %s"
                        .formatted(method, path, response.statusCode(), response.bodyAsString(), violation));
    }
}

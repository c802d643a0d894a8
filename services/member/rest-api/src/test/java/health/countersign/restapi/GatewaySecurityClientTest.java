package health.countersign.restapi;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.platform.auth.GatewayLocation;
import health.countersign.platform.http.GatewayClient;
import health.countersign.platform.operations.SecurityCheck;
import io.vertx.core.Vertx;
import java.net.URI;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GatewaySecurityClientTest {
    private static final String TOKEN = "Bearer token";

    private final Vertx vertx = Vertx.vertx();

    @AfterEach
    void close() {
        vertx.close().await();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            200 | {"check": "mllp-tls", "result": "unsafe", "detail": "Set TLS."} | unsafe  | Set TLS.
            200 | <html>                                                          | unknown | auth.gateway
            404 | {}                                                              | unknown | Upgrade it
            401 | {}                                                              | unknown | rejects the token
            503 | {}                                                              | unknown | 503
            """)
    void reportsOnlyWhatTheGatewayConfirms(int status, String body, String result, String detail) {
        int port = vertx.createHttpServer()
                .requestHandler(request -> request.response()
                        .setStatusCode(TOKEN.equals(request.getHeader("authorization")) ? status : 400)
                        .end(body))
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();

        SecurityCheck check =
                check(new GatewayLocation(Optional.of(URI.create("http://127.0.0.1:" + port)), Optional.empty()));

        assertThat(check.result()).isEqualTo(result);
        assertThat(check.detail()).contains(detail);
    }

    @Test
    void passesWithoutAGateway() {
        assertThat(check(GatewayLocation.NONE).passed()).isTrue();
    }

    private SecurityCheck check(GatewayLocation location) {
        return new GatewaySecurityClient(new GatewayClient(vertx, location))
                .check(TOKEN)
                .await();
    }
}

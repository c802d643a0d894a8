package health.countersign.platform.http;

import static health.countersign.processes.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServer;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.client.HttpResponse;
import io.vertx.ext.web.client.WebClient;
import io.vertx.junit5.VertxExtension;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class SwaggerUiHandlerTest {
    private static final Pattern LINK = Pattern.compile("(?:href|src)=\"([^\"]*)\"");

    private WebClient client;
    private HttpServer server;

    @BeforeEach
    void serve(Vertx vertx) throws Exception {
        Router router = Router.router(vertx);
        new SwaggerUiHandler(JsonNodeFactory.instance.objectNode().put("openapi", "3.1.1")).mount(router);
        server = await(vertx.createHttpServer().requestHandler(router).listen(0, "127.0.0.1"));
        client = WebClient.create(vertx);
    }

    @Test
    void theDocumentIsJson() throws Exception {
        HttpResponse<Buffer> response = get("/openapi.json");

        assertThat(response.getHeader("content-type")).isEqualTo("application/json");
        assertThat(response.bodyAsJsonObject().getString("openapi")).isEqualTo("3.1.1");
    }

    @Test
    void servesAllPageResourcesAndForbidsExternalOnes() throws Exception {
        HttpResponse<Buffer> page = get("/docs");
        List<String> links = LINK.matcher(page.bodyAsString())
                .results()
                .map((MatchResult link) -> link.group(1))
                .toList();

        assertThat(page.getHeader("content-security-policy")).startsWith("default-src 'none'; script-src 'self';");
        assertThat(links).hasSize(4);
        for (String link : links) {
            assertThat(get(link).statusCode()).as(link).isEqualTo(200);
        }
    }

    private HttpResponse<Buffer> get(String path) throws Exception {
        return await(client.get(server.actualPort(), "127.0.0.1", path).send());
    }
}

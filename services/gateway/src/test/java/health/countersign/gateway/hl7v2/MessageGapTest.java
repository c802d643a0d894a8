package health.countersign.gateway.hl7v2;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the gateway reports the messages whose clinical entries were not stored. */
class MessageGapTest {
    private final List<JsonNode> reports = new CopyOnWriteArrayList<>();
    private final AtomicInteger status = new AtomicInteger(204);
    private GatewayFixture fixture;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        fixture = new GatewayFixture(directory);
        fixture.service.interceptor.set(context -> {
            if (context.request().path().equals("/v1/message-gaps")) {
                reports.add(StubService.json(context.body().asString()));
                context.response().setStatusCode(status.get()).end();
            } else {
                context.next();
            }
        });
    }

    @AfterEach
    void stop() {
        fixture.vertx.close().await();
    }

    @Test
    void reportsARefusalEvenAfterAnOutageAndWithdrawsItAfterACorrection() throws IOException {
        fixture.deliver(result("fine"));
        assertThat(reports).isEmpty();

        status.set(500);
        String message = result("REFUSE");
        fixture.send(message);
        fixture.await(message, "waiting");
        status.set(204);
        String id = fixture.await(message, "refused").path("id").asText();
        assertThat(lastReport().path("identifiers").toString()).contains("urn:oid:2.999.1|1");
        assertThat(lastReport().at("/gaps/0/title").asText()).contains("ORU^R01", "refused");

        fixture.http("POST", "/v1/messages/" + id + "/resend", message.replace("REFUSE", "corrected"));
        fixture.await(message, "delivered");
        assertThat(lastReport().path("message").asText()).isEqualTo(id);
        assertThat(lastReport().path("gaps")).isEmpty();
    }

    @Test
    void doesNotReportErasedData() throws IOException {
        fixture.service.refusalCode.set(bundle -> "entry-erased");
        String message = result("erased");

        fixture.send(message);
        fixture.await(message, "refused");

        assertThat(reports).isEmpty();
    }

    private static String result(String value) {
        return GatewayFixture.message("ORU^R01", "1", "OBR|1||" + value + "|Panel", "OBX|1|ST|K||" + value + "||||||F");
    }

    private JsonNode lastReport() {
        return reports.get(reports.size() - 1);
    }
}

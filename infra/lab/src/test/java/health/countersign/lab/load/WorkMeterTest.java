package health.countersign.lab.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import java.net.URI;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkMeterTest {

    @AutoClose
    private static final Vertx VERTX = Vertx.vertx();

    /** Each of two processes is scraped twice, so there are four scrapes. */
    @ParameterizedTest
    @CsvSource({"0, 4.00", "1, -", "4, -"})
    void totalIsUnknownIfOneScrapeFails(int failingScrape, String total) {
        AtomicInteger scrapes = new AtomicInteger();
        int port = VERTX.createHttpServer()
                .requestHandler(request -> {
                    if (scrapes.incrementAndGet() == failingScrape) {
                        request.response().setStatusCode(503).end();
                    } else {
                        request.response().end("countersign_database_transactions_total " + scrapes.get());
                    }
                })
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        URI uri = URI.create("http://127.0.0.1:" + port + "/metrics");
        ProcessHandle clinic = ProcessHandle.current();
        ProcessHandle insurer = clinic.parent().orElseThrow();

        WorkMeter meter = new WorkMeter(
                new MeasuredProcesses(Map.of(clinic, "clinic", insurer, "insurer"), Map.of(clinic, uri, insurer, uri)));

        assertThat(meter.counts().lines(1, "change")).last().asString().matches(" +total +" + total + " .*");
    }
}

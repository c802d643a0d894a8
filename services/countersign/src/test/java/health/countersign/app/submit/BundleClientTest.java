package health.countersign.app.submit;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.console.StallMonitor;
import health.countersign.client.RestClient;
import health.countersign.domain.OrganizationId;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the wait for an organization that responds with 404 to a change of the import. */
class BundleClientTest {
    private static final OrganizationId HOSPITAL = new OrganizationId("hospital-a");
    private static final OrganizationId BILLING = new OrganizationId("billing-office");

    @AutoClose
    private final Vertx vertx = Vertx.vertx();

    private final AtomicInteger polls = new AtomicInteger();

    /** An excluded billing office once looked like an outage, which stopped the import of all other patients. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'parties':['hospital-a','clinic'],'approvals':[]}",
                "{'parties':['hospital-a','billing-office'],'approvals':[{'organization':'billing-office'}]}",
                "{'approvals':[{'organization':'billing-office'}]}"
            })
    void doesNotWaitForAnOrganizationThatWillNeverReportTheChange(String status) {
        assertThat(awaitReceipt(status, Integer.MAX_VALUE).succeeded()).isTrue();
        assertThat(polls).hasValue(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{'parties':['hospital-a','billing-office'],'approvals':[]}", "{'approvals':[]}"})
    void waitsForAPartyThatIsBehind(String status) {
        assertThat(awaitReceipt(status, 4).succeeded()).isTrue();
        assertThat(polls).hasValue(4);
    }

    private AsyncResult<Void> awaitReceipt(String statusAtHospital, int arrivalPoll) {
        Map<OrganizationId, RestClient> services = Map.of(
                HOSPITAL,
                serve(request -> request.response().end(statusAtHospital.replace('\'', '"'))),
                BILLING,
                serve(request -> request.response()
                        .setStatusCode(polls.incrementAndGet() < arrivalPoll ? 404 : 200)
                        .end("{\"final\":true}")));
        BundleClient client = new BundleClient(
                vertx,
                services::get,
                new FhirBulkImporter.Settings(section -> HOSPITAL, "", Duration.ofMinutes(1), 1),
                new StallMonitor(line -> {}, System::nanoTime, check -> {}));
        return client.call(() -> client.awaitReceipt(BILLING, HOSPITAL, "ab".repeat(32)));
    }

    private RestClient serve(Handler<HttpServerRequest> handler) {
        int port = vertx.createHttpServer()
                .requestHandler(handler)
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        return RestClient.of(vertx, URI.create("http://127.0.0.1:" + port), () -> Future.succeededFuture("token"));
    }
}

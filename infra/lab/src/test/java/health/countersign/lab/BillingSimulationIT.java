package health.countersign.lab;

import static health.countersign.lab.simulation.Polling.until;
import static health.countersign.lab.simulation.ServiceConnection.gatewayOf;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.client.Response;
import health.countersign.client.RestClient;
import health.countersign.lab.simulation.BillingSimulation;
import health.countersign.lab.simulation.ServiceConnection;
import health.countersign.processes.LongRunning;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.net.URI;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares the accounts, receivables, authorizations, checks and 835 files of competing members with the independent
 * books of a {@link BillingSimulation}. The system properties {@code seed} and {@code steps} select another run.
 */
@Tag(X12GatewayTestBase.NETWORK)
class BillingSimulationIT extends X12PayerTestBase implements ServiceConnection {

    private static final long DEFAULT_SEED = 1;
    private static final int DEFAULT_STEPS = 48;
    private static final int CAMPAIGN_STEPS = 100;
    private static final Map<String, RestClient> GATEWAYS = new ConcurrentHashMap<>();

    @BeforeAll
    static void startCompetitorsGateways() {
        GATEWAYS.put(gatewayOf(BILLING), client(GATEWAY));
        GATEWAYS.put(gatewayOf(INSURER), payer);
        Map.of("rival-office", "provider", "rival-insurer", "payer").forEach((member, role) -> {
            URI address = startGateway(member, Map.of("role", role, "zone", "America/Chicago"));
            GATEWAYS.put(gatewayOf(member), client(address, member, member));
        });
    }

    @Test
    void everyBalanceAndCheckAgreesAfterEveryStep() {
        long seed = Long.getLong("seed", DEFAULT_SEED);
        int steps = Integer.getInteger("steps", DEFAULT_STEPS);
        BillingSimulation simulation = new BillingSimulation(this, seed);

        simulation.play(steps);

        if (seed == DEFAULT_SEED && steps >= DEFAULT_STEPS) {
            assertThat(simulation.unplayedKinds()).isEmpty();
            assertThat(simulation.relationships())
                    .containsExactly(
                            "hospital-a/insurer",
                            "hospital-a/rival-insurer",
                            "hospital-a/self-pay",
                            "hospital-b/insurer",
                            "hospital-b/rival-insurer",
                            "hospital-b/self-pay");
            assertThat(simulation.findings()).containsExactly("authorization-exceeded", "authorization-ignored");
        }
    }

    @LongRunning
    @ParameterizedTest
    @ValueSource(longs = {2, 3, 4, 5})
    void booksAgreeInLongRuns(long seed) {
        BillingSimulation simulation = new BillingSimulation(this, seed);

        simulation.play(CAMPAIGN_STEPS);

        assertThat(simulation.unplayedKinds()).isEmpty();
    }

    @Override
    public String read(String service, String path) {
        return succeed(() -> clientOf(service).get(path));
    }

    @Override
    public String send(String service, String path, String body) {
        return succeed(() -> clientOf(service).post(path, Buffer.buffer(body), Map.of("prefer", "wait=20")));
    }

    @Override
    public void submit(String hospital, String bundle) {
        succeed(() -> client(hospital).post("/fhir/Claim/$submit", Buffer.buffer(bundle), Map.of("prefer", "wait=0")));
    }

    @Override
    public void discard(String gateway, String message) {
        succeed(() -> clientOf(gateway).delete("/v1/messages/" + message));
    }

    @Override
    public String put(String author, String type, String id, String fields) {
        return putUntilDecided(author, type, id, fields);
    }

    @Override
    public boolean hasCommitted(String member, String change) {
        return "committed".equals(get(member, "/v1/proposals/" + change).json().getString("state"));
    }

    private static RestClient clientOf(String service) {
        return GATEWAYS.containsKey(service) ? GATEWAYS.get(service) : client(service);
    }

    private static String succeed(Supplier<Future<Response>> request) {
        Response response = until(() -> request.get().await(), each -> each.status() != 503);
        assertThat(response.isSuccess())
                .as("%d %s", response.status(), response.body())
                .isTrue();
        return validated(response).body().toString();
    }
}

package health.countersign.containers;

import static org.awaitility.Awaitility.await;

import health.countersign.ledger.BigchainDbSettings.Node;
import health.countersign.processes.FreePortAllocator;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.Wait;

/** A BigchainDB node with its Tendermint and its database, as one container. */
final class LedgerContainer extends GenericContainer<LedgerContainer> {
    static final int API = 9984;
    static final int STREAM = 9985;
    static final int RPC = 26657;

    private final Map<Integer, Integer> ports = new HashMap<>();

    LedgerContainer() {
        super(DockerEngine.LEDGER);
        List<Integer> free = FreePortAllocator.take(3);
        publish(free.get(0), API);
        publish(free.get(1), STREAM);
        publish(free.get(2), RPC);
        // Wait until the node lists its Tendermint validators. The list is empty until Tendermint has connected.
        waitingFor(Wait.forHttp("/api/v1/validators")
                .forPort(API)
                .forResponsePredicate(body -> body.contains("public_key"))
                .withStartupTimeout(DockerEngine.STARTUP_TIMEOUT));
    }

    /** Returns the node's addresses as seen from the host. */
    Node node() {
        return new Node(uri("http", API), uri("ws", STREAM));
    }

    URI rpc() {
        return uri("http", RPC);
    }

    /** Kills the container abruptly, as a power failure would. */
    void kill() {
        DockerEngine.client().killContainerCmd(getContainerId()).exec();
    }

    /** Restarts the container with its data and ports, and waits until it responds. */
    void restart() {
        DockerEngine.client().startContainerCmd(getContainerId()).exec();
        HttpRequest validators = HttpRequest.newBuilder(uri("http", API).resolve("/api/v1/validators"))
                .build();
        await().atMost(DockerEngine.STARTUP_TIMEOUT)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> HttpClient.newHttpClient()
                        .send(validators, BodyHandlers.ofString())
                        .body()
                        .contains("public_key"));
    }

    boolean isAlive() {
        return Boolean.TRUE.equals(getCurrentContainerInfo().getState().getRunning());
    }

    /** Publishes a container port on a fixed host port, which stays the same after a restart. */
    private void publish(int hostPort, int containerPort) {
        addFixedExposedPort(hostPort, containerPort);
        ports.put(containerPort, hostPort);
    }

    private URI uri(String scheme, int port) {
        return URI.create("%s://%s:%d".formatted(scheme, getHost(), ports.get(port)));
    }
}

package health.countersign.lab.subscription;

import static health.countersign.processes.Eventually.until;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** A loopback server with any number of named endpoints, which record the notifications that they accept. */
public final class EndpointStub implements AutoCloseable {
    private final Vertx vertx = Vertx.vertx();
    private final Map<String, List<Arrival>> accepted = new ConcurrentHashMap<>();
    private final Set<String> down = ConcurrentHashMap.newKeySet();
    private final Set<String> triedWhileDown = ConcurrentHashMap.newKeySet();
    private final int port = vertx.createHttpServer()
            .requestHandler(this::receive)
            .listen(0, "127.0.0.1")
            .await()
            .actualPort();

    /** A request body, and the {@link System#nanoTime} at which it arrived. */
    public record Arrival(String body, long nanos) {}

    public String url(String name) {
        return "http://127.0.0.1:" + port + "/" + name;
    }

    /** Makes an endpoint accept connections but never respond, which costs a sender more than a refusal. */
    void suspend(String name) {
        triedWhileDown.remove(name);
        down.add(name);
    }

    void resume(String name) {
        down.remove(name);
    }

    /** Waits for a request that arrived after the latest call of {@link #suspend}. */
    void awaitFailedAttempt(String name) {
        until(() -> triedWhileDown.contains(name));
    }

    public List<Arrival> arrivals(String name) {
        return accepted.computeIfAbsent(name, first -> new CopyOnWriteArrayList<>());
    }

    private void receive(HttpServerRequest request) {
        String name = request.path().substring(1);
        request.body().onSuccess(body -> {
            if (down.contains(name)) {
                triedWhileDown.add(name);
            } else {
                arrivals(name).add(new Arrival(body.toString(), System.nanoTime()));
                request.response().end();
            }
        });
    }

    @Override
    public void close() {
        vertx.close().await();
    }
}

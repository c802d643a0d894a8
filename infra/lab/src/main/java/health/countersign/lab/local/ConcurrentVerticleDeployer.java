package health.countersign.lab.local;

import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import java.util.LinkedHashMap;
import java.util.Map;

/** Deploys a group of services concurrently and undeploys them concurrently. */
final class ConcurrentVerticleDeployer {
    private final Vertx vertx;
    private final LifecycleStack lifecycleStack;
    private final Map<String, Future<String>> starting = new LinkedHashMap<>();
    private final Map<String, String> running = new LinkedHashMap<>();
    private Future<?> stopped;

    ConcurrentVerticleDeployer(Vertx vertx, LifecycleStack lifecycleStack) {
        this.vertx = vertx;
        this.lifecycleStack = lifecycleStack;
    }

    void deploy(String name, VerticleBase service) {
        starting.put(name, vertx.deployVerticle(service));
    }

    /** Waits until all services have started. */
    void await() throws Exception {
        for (Map.Entry<String, Future<String>> each : starting.entrySet()) {
            lifecycleStack.start(
                    each.getKey(),
                    () -> running.put(each.getKey(), each.getValue().await()),
                    service -> stop().await());
        }
    }

    /** Stops one running service, and waits until it has stopped. */
    void undeploy(String name) {
        vertx.undeploy(running.remove(name)).await();
    }

    /** Replaces a service that {@link #undeploy} has stopped, and waits until it has started. */
    void redeploy(String name, VerticleBase service) {
        running.put(name, vertx.deployVerticle(service).await());
    }

    private Future<?> stop() {
        if (stopped == null) {
            stopped = Future.join(running.values().stream().map(vertx::undeploy).toList());
        }
        return stopped;
    }
}

package health.countersign.lab.local;

import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Deploys a group of services concurrently and undeploys them concurrently. */
final class ConcurrentVerticleDeployer {
    private final Vertx vertx;
    private final LifecycleStack lifecycleStack;
    private final Map<String, Future<String>> starting = new LinkedHashMap<>();
    private final List<String> running = new ArrayList<>();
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
                    each.getKey(), () -> running.add(each.getValue().await()), service -> stop().await());
        }
    }

    private Future<?> stop() {
        if (stopped == null) {
            stopped = Future.join(running.stream().map(vertx::undeploy).toList());
        }
        return stopped;
    }
}

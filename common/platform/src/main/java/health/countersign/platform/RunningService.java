package health.countersign.platform;

import health.countersign.platform.operations.HealthCheckRegistry;
import health.countersign.platform.operations.ManagementServer;
import health.countersign.platform.operations.WallClock;
import health.countersign.platform.operations.WorkMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.micrometer.MetricsDomain;
import io.vertx.micrometer.MicrometerMetricsFactory;
import io.vertx.micrometer.MicrometerMetricsOptions;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;

/** A running service: one verticle with its health checks and metrics, on its own Vert.x instance. */
public final class RunningService {
    private final Vertx vertx;
    private final String deployment;
    private final ManagementServer management;
    private final JvmGcMetrics gcMetrics;
    private final AtomicBoolean running;

    private RunningService(
            Vertx vertx,
            String deployment,
            ManagementServer management,
            JvmGcMetrics gcMetrics,
            AtomicBoolean running) {
        this.vertx = vertx;
        this.deployment = deployment;
        this.management = management;
        this.gcMetrics = gcMetrics;
        this.running = running;
    }

    /** Starts the management server and the verticle. If either fails, everything that was started is stopped again. */
    public static <S extends ProgramSettings> Future<RunningService> start(
            S settings, BiFunction<S, VerticleDependencies, ? extends VerticleBase> verticle) {
        PrometheusMeterRegistry metrics = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        new JvmMemoryMetrics().bindTo(metrics);
        new JvmThreadMetrics().bindTo(metrics);
        new ProcessorMetrics().bindTo(metrics);
        new UptimeMetrics().bindTo(metrics);
        new WorkMetrics().bindTo(metrics);
        JvmGcMetrics gcMetrics = new JvmGcMetrics();
        gcMetrics.bindTo(metrics);
        Vertx vertx = vertx(metrics);
        AtomicBoolean running = new AtomicBoolean();
        HealthCheckRegistry health = new HealthCheckRegistry(metrics)
                .addRequired(
                        "running",
                        "The service is starting or stopping.",
                        () -> running.get()
                                ? Future.succeededFuture()
                                : Future.failedFuture("the service is starting or stopping"));
        VerticleDependencies context = new VerticleDependencies(WallClock.system(), metrics, health);
        // Do not bind this promise to a Vert.x context. If startup fails, Vert.x is closed before the failure is
        // reported, and a closed Vert.x would not run the promise's callbacks.
        Promise<RunningService> started = Promise.promise();
        ManagementServer.start(vertx, settings.management(), health, metrics)
                .compose(management -> vertx.deployVerticle(verticle.apply(settings, context))
                        .map(deployed -> new RunningService(vertx, deployed, management, gcMetrics, running)))
                .onSuccess(service -> {
                    running.set(true);
                    started.complete(service);
                })
                .onFailure(failure -> vertx.close().onComplete(closed -> started.fail(failure)));
        return started.future();
    }

    private static Vertx vertx(PrometheusMeterRegistry metrics) {
        MicrometerMetricsOptions metricsOptions = new MicrometerMetricsOptions()
                .setEnabled(true)
                .addDisabledMetricsCategory(MetricsDomain.EVENT_BUS)
                .addDisabledMetricsCategory(MetricsDomain.NET_CLIENT);
        return Vertx.builder()
                .with(new VertxOptions().setMetricsOptions(metricsOptions))
                .withMetrics(new MicrometerMetricsFactory(metrics))
                .build();
    }

    public int managementPort() {
        return management.port();
    }

    /**
     * Stops the service. It first undeploys the verticle, so that the verticle's {@code stop} method can finish its
     * work gracefully. It then closes everything else.
     */
    public Future<Void> stop() {
        if (!running.getAndSet(false)) {
            return vertx.close();
        }
        // Undeploy before closing Vert.x, so that the management port can still report that the service is stopping.
        Promise<Void> stopped = Promise.promise();
        vertx.undeploy(deployment).onComplete(undeployed -> vertx.close().onComplete(stopped));
        return stopped.future().onComplete(v -> gcMetrics.close());
    }
}

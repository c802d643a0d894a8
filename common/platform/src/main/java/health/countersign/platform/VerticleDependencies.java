package health.countersign.platform;

import health.countersign.platform.log.EventLog;
import health.countersign.platform.log.EventLogFactory;
import health.countersign.platform.log.KafkaSettings;
import health.countersign.platform.operations.HealthCheckRegistry;
import health.countersign.platform.tracing.Tracer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;

/** The clock, metrics registry, health checks and Kafka access that the hosting program provides to every verticle. */
public record VerticleDependencies(
        InstantSource clock, MeterRegistry metrics, HealthCheckRegistry health, EventLogFactory logs) {
    /** Creates the dependencies for a program that runs a single service. */
    public VerticleDependencies(InstantSource clock, MeterRegistry metrics, HealthCheckRegistry health) {
        this(clock, metrics, health, EventLog::open);
    }

    /**
     * Publishes a metric that shows whether the service created a new access audit log at startup. A new log is
     * expected only on the service's very first start. On any later start, a new log means that the previous one is
     * missing.
     */
    public void reportAuditLogStart(boolean isNew) {
        double since = isNew ? clock.instant().getEpochSecond() : 0;
        Gauge.builder("countersign.reads.begun.seconds", () -> since)
                .description("Unix time at which this process created a new access audit log, or 0 if it did not")
                .register(metrics);
    }

    /**
     * Publishes the expiration time of the certificate with which a server is starting.
     *
     * @param use the value of the metric's label {@code use}, such as {@code http}
     * @param chain the server's PEM file, or empty if the server does not use TLS
     */
    public void reportCertificate(Vertx vertx, String use, Optional<Path> chain) {
        new CertificateMetrics(vertx, metrics).addServer(use, chain);
    }

    /**
     * Opens this verticle's tracer, which the verticle must close when it stops.
     *
     * @param service the name under which a tracing backend shows this program
     */
    public Tracer tracer(ProgramSettings settings, String service) {
        return Tracer.open(settings.process().tracing(), service, clock, metrics);
    }

    /**
     * Opens this verticle's connection to the event log, that is, to Countersign's Kafka topics. Also publishes the
     * expiration time of the Kafka client certificate.
     */
    public EventLog log(Vertx vertx, KafkaSettings settings) {
        new CertificateMetrics(vertx, metrics).addKafka(settings);
        return logs.open(vertx, settings, metrics);
    }
}

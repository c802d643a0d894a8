package health.countersign.member.runtime;

import health.countersign.ledger.Ledger;
import health.countersign.platform.log.EventLog;
import health.countersign.platform.tracing.Tracer;
import io.vertx.core.Vertx;
import java.time.InstantSource;

/** The dependencies that the components of an organization's service share. */
public record MemberServiceDependencies(
        Vertx vertx,
        StoreExecutor store,
        EventLog log,
        Ledger ledger,
        ChangeUpdateNotifier waiters,
        InstantSource clock,
        Tracer tracer) {}

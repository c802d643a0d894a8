package health.countersign.restapi;

import health.countersign.platform.operations.SecurityCheck;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Supplier;

/** The sources of the parts of the status response that describe this service's own installation. */
public record InstallationReporters(
        CertificateExpiryReporter certificates,
        Supplier<Future<List<SecurityCheck>>> security,
        Supplier<Future<List<String>>> outages) {}

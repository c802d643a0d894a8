package health.countersign.lab.local;

import health.countersign.app.backup.BackupPart;
import health.countersign.app.backup.DataLocationFile;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.consortium.GatewaySettingsWriter;
import health.countersign.app.consortium.InfrastructureEndpoints;
import health.countersign.app.consortium.OrganizationSettingsWriter;
import health.countersign.app.consortium.ProgramKind;
import health.countersign.app.consortium.ProgramPorts;
import health.countersign.app.consortium.RandomSecretFile;
import health.countersign.billing.BillingRules;
import health.countersign.insurance.InsuranceRules;
import health.countersign.lab.sharedlog.SharedEventLogFactory;
import health.countersign.medical.MedicalRules;
import health.countersign.notification.NotificationSettings;
import health.countersign.notification.NotificationVerticle;
import health.countersign.platform.VerticleDependencies;
import health.countersign.platform.log.EventLogFactory;
import health.countersign.platform.operations.HealthCheckRegistry;
import health.countersign.platform.operations.WallClock;
import health.countersign.platform.settings.Settings;
import health.countersign.platform.tracing.TracingSettings;
import health.countersign.rules.RuleSet;
import health.countersign.rules.RuleSettings;
import health.countersign.server.MemberSettings;
import health.countersign.server.MemberVerticle;
import health.countersign.validator.ValidatorSettings;
import health.countersign.validator.ValidatorVerticle;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Creates the services of a local consortium. Each service uses the settings file that {@code consortium init} writes
 * for it. Settings that must differ for a local run are overridden with environment variables, as an operator would do.
 */
final class LocalServiceFactory {
    private final ConsortiumDirectoryLayout files;
    private final InfrastructureEndpoints infrastructureEndpoints;
    private final ProgramPorts ports;
    /** The Kafka clients that all services in this JVM share, because they read and write the same topics. */
    private final EventLogFactory logs = new SharedEventLogFactory();

    LocalServiceFactory(
            ConsortiumDirectoryLayout files, InfrastructureEndpoints infrastructureEndpoints, ProgramPorts ports) {
        this.files = files;
        this.infrastructureEndpoints = infrastructureEndpoints;
        this.ports = ports;
    }

    /**
     * Creates all services, and returns them by name in the order in which they should be started. Do not start any
     * service until all have been created, because creating one service writes files that other services read.
     *
     * @param validator additional environment variables for the validator
     */
    Map<String, VerticleBase> createAll(
            Vertx vertx, List<OrganizationSettingsWriter> organizations, Map<String, String> validator)
            throws IOException {
        Map<String, VerticleBase> services = new LinkedHashMap<>();
        OrganizationSettingsWriter first = organizations.get(0);
        services.put("validator", new ValidatorVerticle(validatorSettings(first, validator), newContext()));
        for (OrganizationSettingsWriter organization : organizations) {
            services.put(organization.organization().id().value(), member(organization));
        }
        services.put("notification", new NotificationVerticle(notificationSettings(first), newContext()));
        return services;
    }

    MemberVerticle member(OrganizationSettingsWriter organization) throws IOException {
        MemberSettings settings = memberSettings(organization);
        return new MemberVerticle(settings, newContext(), rules(organization.service(), settings.ruleSettings()));
    }

    /**
     * Returns the settings of an organization's service. The settings trade durability for speed: data in the SQLite
     * database survives a process crash, but may not survive a power failure. The embedded Kafka broker gives the same
     * guarantee. Bulk export and CDS Hooks are on, so that they can be tried without further setup.
     */
    MemberSettings memberSettings(OrganizationSettingsWriter organization) throws IOException {
        Map<String, String> environment = new HashMap<>(
                new GatewaySettingsWriter(files, organization.organization().id()).serviceEnvironment());
        if (infrastructureEndpoints.isPlain()) {
            environment.put("COUNTERSIGN_STORE_SQLITE_DURABILITY", "process");
        }
        environment.put("COUNTERSIGN_FHIR_BULK_EXPORT", "true");
        environment.putAll(files.rxNormEnvironment());
        return settings(MemberSettings.class, organization, ProgramKind.SERVICE, environment);
    }

    /** Returns the validator's settings. They place the validator's local state outside the organizations' folders. */
    ValidatorSettings validatorSettings(OrganizationSettingsWriter organization, Map<String, String> overrides)
            throws IOException {
        Map<String, String> environment = new HashMap<>(overrides);
        // one thread is enough, because there are few lanes and few processors
        environment.putIfAbsent("COUNTERSIGN_STREAMS_THREADS", "1");
        environment.put("COUNTERSIGN_STREAMS_DIRECTORY", files.validator().toString());
        return settings(ValidatorSettings.class, organization, ProgramKind.VALIDATOR, environment);
    }

    /**
     * Returns the settings of the notification service. One instance serves all organizations, so two of its files are
     * stored outside the organizations' folders:
     *
     * <ul>
     *   <li>The key that protects the cursors of event streams.
     *   <li>The audit log of notifications. This log is stored next to the consortium file.
     * </ul>
     */
    NotificationSettings notificationSettings(OrganizationSettingsWriter organization) throws IOException {
        Map<String, String> environment = Map.of(
                "COUNTERSIGN_CURSOR_KEY",
                        RandomSecretFile.loadOrCreate(files.cursorKey()).reveal(),
                // allow webhooks to call loopback addresses, because the webhook receivers run on this machine
                "COUNTERSIGN_WEBHOOKS_NETWORKS", "127.0.0.0/8,::1",
                "COUNTERSIGN_CONSORTIUM", files.consortium().toString());
        return settings(NotificationSettings.class, organization, ProgramKind.NOTIFICATION, environment);
    }

    private <S extends Record> S settings(
            Class<S> type, OrganizationSettingsWriter organization, ProgramKind kind, Map<String, String> environment)
            throws IOException {
        Map<String, String> variables = new HashMap<>(TracingSettings.inheritedEnvironment());
        variables.putAll(environment);
        Map<String, Object> tree = organization.tree(kind, infrastructureEndpoints, ports);
        if (kind == ProgramKind.SERVICE) {
            tree.put("cds-hooks", organization.localCdsHooks(ports));
            new DataLocationFile(organization.folder(), BackupPart.SERVICE).write(tree);
        }
        return Settings.read(type, organization.folder(), tree, variables);
    }

    private static RuleSet rules(String service, RuleSettings settings) {
        return switch (service) {
            case "insurance" -> InsuranceRules.ruleSet(settings);
            case "billing" -> BillingRules.ruleSet(settings);
            default -> MedicalRules.ruleSet(settings);
        };
    }

    private VerticleDependencies newContext() {
        SimpleMeterRegistry metrics = new SimpleMeterRegistry();
        return new VerticleDependencies(WallClock.system(), metrics, new HealthCheckRegistry(metrics), logs);
    }
}

package health.countersign.partners;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import health.countersign.app.CountersignMain;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.consortium.ConsortiumSettingsWriter;
import health.countersign.app.consortium.GenesisWriter;
import health.countersign.app.consortium.InfrastructureEndpoints;
import health.countersign.app.consortium.InfrastructureEndpoints.LedgerAddress;
import health.countersign.app.consortium.LocalKeyTokenIssuer;
import health.countersign.app.consortium.LocalTokenScopes;
import health.countersign.app.consortium.OrganizationSettingsWriter;
import health.countersign.app.consortium.ProgramKind;
import health.countersign.billing.BillingRules;
import health.countersign.consortium.keys.FoundingTerms;
import health.countersign.consortium.keys.LocalConsortiumCreator;
import health.countersign.domain.OrganizationId;
import health.countersign.embedded.broker.BrokerSettings;
import health.countersign.embedded.broker.EmbeddedBroker;
import health.countersign.embedded.ledger.EmbeddedLedgerNode;
import health.countersign.embedded.ledger.LedgerSettings;
import health.countersign.insurance.InsuranceRules;
import health.countersign.lab.local.LocalPorts;
import health.countersign.ledger.Ed25519;
import health.countersign.medical.MedicalRules;
import health.countersign.notification.NotificationSettings;
import health.countersign.notification.NotificationVerticle;
import health.countersign.platform.RunningService;
import health.countersign.platform.settings.Settings;
import health.countersign.processes.FreePortAllocator;
import health.countersign.rules.RuleSet;
import health.countersign.server.MemberSettings;
import health.countersign.server.MemberVerticle;
import health.countersign.validator.ValidatorSettings;
import health.countersign.validator.ValidatorVerticle;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Runs the five default organizations in this JVM, behind one reverse proxy. Each organization is configured by its own
 * settings file.
 */
final class ProxiedConsortiumFixture implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final YAMLMapper YAML = new YAMLMapper();

    private final Vertx vertx;
    private final ReverseProxy proxy;
    private final ConsortiumDirectoryLayout files;
    private final Map<String, OrganizationSettingsWriter> folders = new TreeMap<>();
    private final Map<String, RunningService> services = new TreeMap<>();
    private EmbeddedBroker broker;
    private EmbeddedLedgerNode ledger;
    private RunningService validator;
    private int notificationPort;

    private ProxiedConsortiumFixture(Vertx vertx, ReverseProxy proxy, Path directory) {
        this.vertx = vertx;
        this.proxy = proxy;
        this.files = new ConsortiumDirectoryLayout(directory);
    }

    /** Creates a consortium in the directory and starts all its components. */
    static ProxiedConsortiumFixture start(Vertx vertx, ReverseProxy proxy, Path directory) throws IOException {
        ProxiedConsortiumFixture organizations = new ProxiedConsortiumFixture(vertx, proxy, directory);
        organizations.start();
        return organizations;
    }

    private void start() throws IOException {
        List<Integer> ports = FreePortAllocator.take(3);
        InfrastructureEndpoints endpoints = InfrastructureEndpoints.plain(
                List.of("127.0.0.1:" + ports.get(0)),
                List.of(new LedgerAddress(
                        URI.create("http://127.0.0.1:" + ports.get(1)), URI.create("ws://127.0.0.1:" + ports.get(2)))));
        ConsortiumSettingsWriter folder = ConsortiumSettingsWriter.openOrCreate(
                files, FoundingTerms.localExample().withLanes(4));
        folder.write(endpoints, LocalPorts.anyFree());
        broker = EmbeddedBroker.start(BrokerSettings.in(files.kafka()).withPort(ports.get(0)));
        LedgerSettings node = new LedgerSettings(files.ledger(), ports.get(1), ports.get(2));
        ledger = EmbeddedLedgerNode.start(vertx, node, Ed25519.preferred()).await();
        GenesisWriter.open(endpoints.ledger(), LocalConsortiumCreator.readGenesis(files.genesis()), TIMEOUT);

        folder.organizations()
                .forEach(each -> folders.put(each.organization().id().value(), each));
        Path first = folder.organizations().get(0).settings(ProgramKind.VALIDATOR);
        validator = RunningService.start(
                        Settings.read(ValidatorSettings.class, Optional.of(first), Map.of()), ValidatorVerticle::new)
                .await();
        for (String organization : folders.keySet()) {
            String publicUrl = url(organization);
            start(
                    organization,
                    settings -> settings.putObject("fhir")
                            .put("public-url", publicUrl)
                            .put("bulk-export", true));
        }
    }

    /**
     * Starts an organization's service.
     *
     * @param edit edits the settings file permanently, as an operator would
     */
    void start(String organization, Consumer<ObjectNode> edit) throws IOException {
        OrganizationSettingsWriter folder = folders.get(organization);
        Path file = folder.settings(ProgramKind.SERVICE);
        ObjectNode tree = (ObjectNode) YAML.readTree(file.toFile());
        edit.accept(tree);
        YAML.writeValue(file.toFile(), tree);
        MemberSettings settings = Settings.read(MemberSettings.class, Optional.of(file), Map.of());
        services.put(
                organization,
                RunningService.start(
                                settings,
                                (loaded, context) -> new MemberVerticle(loaded, context, rules(folder, loaded)))
                        .await());
        proxy.route(organization, settings.http().port());
    }

    private static RuleSet rules(OrganizationSettingsWriter folder, MemberSettings settings) {
        return switch (folder.service()) {
            case "insurance" -> InsuranceRules.ruleSet(settings.ruleSettings());
            case "billing" -> BillingRules.ruleSet(settings.ruleSettings());
            default -> MedicalRules.ruleSet(settings.ruleSettings());
        };
    }

    /** Starts the notification service of hospital-a, and allows its webhooks to call addresses on this machine. */
    RunningService startNotification() {
        return startNotification(_ -> {});
    }

    /** Starts the notification service with a copy of its settings that {@code edit} has changed. */
    RunningService startNotification(Consumer<ObjectNode> edit) {
        Path original = folders.get("hospital-a").settings(ProgramKind.NOTIFICATION);
        Path file = original.resolveSibling("edited-" + original.getFileName());
        try {
            ObjectNode tree = (ObjectNode) YAML.readTree(original.toFile());
            edit.accept(tree);
            YAML.writeValue(file.toFile(), tree);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Map<String, String> environment = Map.of("COUNTERSIGN_WEBHOOKS_NETWORKS", "127.0.0.1");
        NotificationSettings settings = Settings.read(NotificationSettings.class, Optional.of(file), environment);
        notificationPort = settings.http().port();
        return RunningService.start(settings, NotificationVerticle::new).await();
    }

    String notificationUrl() {
        return "http://127.0.0.1:" + notificationPort;
    }

    /** Returns a token for the notification service. */
    String notificationToken(String organization) {
        return LocalKeyTokenIssuer.of(files)
                .notificationToken(new OrganizationId(organization), "partner", LocalTokenScopes.ALL);
    }

    /** Runs a {@code countersign} command for this consortium, and returns its exit code. */
    int runCommand(String command, String argument) {
        return CountersignMain.commandLine()
                .execute(command, argument, "--dir", files.directory().toString());
    }

    void stop(String organization) {
        services.remove(organization).stop().await();
    }

    /** Returns the public FHIR base URL of an organization. */
    String url(String organization) {
        return proxy.url() + "/" + organization + "/fhir";
    }

    /** Returns a token with all scopes for an organization. It is valid for ten minutes. */
    String token(String organization) {
        return token(organization, LocalTokenScopes.ALL);
    }

    String token(String organization, Set<String> scopes) {
        return LocalKeyTokenIssuer.of(files).token(new OrganizationId(organization), "partner", scopes);
    }

    @Override
    public void close() {
        List.copyOf(services.keySet()).forEach(this::stop);
        validator.stop().await();
        ledger.close().await();
        broker.close();
    }
}

package health.countersign.lab.local;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import health.countersign.app.backup.BackupPart;
import health.countersign.app.backup.DataLocationFile;
import health.countersign.app.command.option.ArgumentCheck;
import health.countersign.app.console.CommandFailure;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.consortium.GatewaySettingsWriter;
import health.countersign.app.consortium.ProgramAddresses;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Participant;
import health.countersign.domain.Role;
import health.countersign.gateway.GatewaySettings;
import health.countersign.gateway.GatewayVerticle;
import health.countersign.ledger.ConsortiumFile;
import health.countersign.ledger.Ed25519;
import health.countersign.platform.VerticleDependencies;
import health.countersign.platform.client.NetworkSettings;
import health.countersign.platform.operations.HealthCheckRegistry;
import health.countersign.platform.operations.WallClock;
import health.countersign.platform.settings.Settings;
import health.countersign.platform.settings.SettingsException;
import health.countersign.platform.tracing.TracingSettings;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs HL7 v2, C-CDA and X12 gateways in this JVM for a consortium on this machine. The methods block, so do not call
 * them on an event loop.
 */
public final class LocalGatewayRunner implements AutoCloseable {
    private static final YAMLMapper YAML = new YAMLMapper();

    private final ConsortiumDirectoryLayout files;
    private final boolean useDefaultPorts;
    private final ToIntFunction<String> automaticPorts;
    private final JsonNode overrides;
    private final Map<Participant, GatewayVerticle> running = new LinkedHashMap<>();
    private Vertx vertx;

    /** Creates an instance whose automatically chosen ports last for one start. */
    public LocalGatewayRunner(ConsortiumDirectoryLayout files, boolean useDefaultPorts, Optional<Path> settings) {
        this(files, useDefaultPorts, _ -> 0, settings);
    }

    /**
     * Creates the instance without starting any gateway. The gateways share this process, so the {@code network}
     * settings of the file apply to the whole process from now on.
     *
     * @param useDefaultPorts whether to use the default ports where they are free
     * @param automaticPorts returns the port for the name of a server that does not get its default port
     * @param settings a file of settings that override the defaults of each gateway
     */
    public LocalGatewayRunner(
            ConsortiumDirectoryLayout files,
            boolean useDefaultPorts,
            ToIntFunction<String> automaticPorts,
            Optional<Path> settings) {
        this.files = files;
        this.automaticPorts = automaticPorts;
        this.useDefaultPorts = useDefaultPorts;
        this.overrides = settings.map(LocalGatewayRunner::read).orElseGet(YAML::createObjectNode);
        settings.filter(file -> overrides.has("network")).ifPresent(LocalGatewayRunner::installNetworkSettings);
    }

    private static void installNetworkSettings(Path file) {
        try {
            NetworkSettings.load(file).install();
        } catch (SettingsException invalid) {
            throw invalidSettings(invalid);
        }
    }

    private static CommandFailure invalidSettings(SettingsException invalid) {
        return CommandFailure.usage("invalid gateway settings: " + invalid.getMessage());
    }

    private static JsonNode read(Path file) {
        try {
            if (YAML.readTree(file.toFile()) instanceof ObjectNode settings) {
                return settings;
            }
            throw CommandFailure.usage(file + " must contain settings as YAML keys and values");
        } catch (IOException unreadable) {
            throw CommandFailure.usage("cannot read " + file + " as YAML");
        }
    }

    /**
     * Starts a gateway for each given organization or site. If the list is empty, starts one each for the first
     * hospital, the first billing office and the first insurer.
     */
    public void start(List<String> wanted) {
        try {
            ProgramAddresses addresses = ProgramAddresses.read(files.addresses());
            List<Organization> members = ConsortiumFile.read(files.consortium(), Ed25519.preferred())
                    .document()
                    .organizations();
            List<Future<String>> started = new ArrayList<>();
            vertx = Vertx.vertx();
            for (String name : wanted.isEmpty()
                    ? defaultOrganizations(members)
                    : wanted.stream().distinct().toList()) {
                Participant owner = ArgumentCheck.id(name, "an organization or a site", Participant::parse);
                running.put(owner, gateway(owner, roleOf(owner, members), addresses, !wanted.isEmpty()));
                started.add(vertx.deployVerticle(running.get(owner)));
            }
            Future.join(started)
                    .recover(failure -> Future.failedFuture(
                            CommandFailure.unreachable("could not start a gateway: " + failure.getMessage(), failure)))
                    .await();
        } catch (SettingsException invalid) {
            throw invalidSettings(invalid);
        } catch (IOException unreadable) {
            throw CommandFailure.unreachable("could not start a gateway: " + unreadable.getMessage(), unreadable);
        }
    }

    private static List<String> defaultOrganizations(List<Organization> members) {
        Optional<Organization> hospital = members.stream()
                .filter(member -> member.roles().contains(Role.MEDICAL))
                .min(Comparator.comparing(member -> !member.id().value().startsWith("hospital")));
        Optional<Organization> office = members.stream()
                .filter(member -> member.roles().contains(Role.BILLING))
                .findFirst();
        Optional<Organization> insurer =
                members.stream().filter(Organization::isInsurer).findFirst();
        return Stream.of(hospital, office, insurer)
                .flatMap(Optional::stream)
                .map(member -> member.id().value())
                .distinct()
                .toList();
    }

    /** A site registers patients, even if its host also bills. */
    private static Role roleOf(Participant owner, List<Organization> members) {
        Organization member = members.stream()
                .filter(each -> each.id().equals(owner.member()))
                .findFirst()
                .orElseThrow(() -> CommandFailure.usage("cannot start a gateway for " + owner.member()
                        + ": it is not a founding member of this consortium"));
        if (owner.site().isPresent()) {
            return Role.MEDICAL;
        }
        if (member.roles().contains(Role.BILLING)) {
            return Role.BILLING;
        }
        return member.isProvider() ? Role.MEDICAL : Role.INSURANCE;
    }

    private GatewayVerticle gateway(Participant owner, Role role, ProgramAddresses addresses, boolean isRequested)
            throws IOException {
        ObjectNode tree = new GatewaySettingsWriter(files, owner).localSettings(addresses, role);
        tree.withObject("/http")
                .put("port", port(GatewaySettingsWriter.HTTP_PORT + running.size(), "gateway " + owner));
        tree.withObject("/mllp/" + GatewaySettingsWriter.ENDPOINT)
                .put("port", port(GatewaySettingsWriter.MLLP_PORT + running.size(), "mllp " + owner));
        ObjectNode merged = YAML.readerForUpdating(tree).readValue(overrides);
        if (!isRequested && role.equals(Role.INSURANCE)) {
            // Settings files that predate the insurer's gateway must not send their feeds a third time.
            merged.remove("feeds");
        }
        for (JsonNode node : merged.path("feeds")) {
            if (node instanceof ObjectNode feed) {
                feed.putIfAbsent(
                        "events", feed.textNode(addresses.notification().toString()));
                feed.putIfAbsent("audience", feed.textNode(addresses.audiences().notification()));
            }
        }
        Map<String, Object> values = YAML.convertValue(merged, new TypeReference<>() {});
        GatewaySettings settings = Settings.read(
                GatewaySettings.class, files.folderOf(owner), values, TracingSettings.inheritedEnvironment());
        new DataLocationFile(files.folderOf(owner), BackupPart.GATEWAY).write(values);
        SimpleMeterRegistry metrics = new SimpleMeterRegistry();
        return new GatewayVerticle(
                settings, new VerticleDependencies(WallClock.system(), metrics, new HealthCheckRegistry(metrics)));
    }

    /**
     * Returns the port for a gateway to listen on. This is {@code defaultPort} if default ports are enabled and that
     * port is free. Otherwise it is chosen automatically, so that a busy port never prevents startup.
     */
    private int port(int defaultPort, String server) {
        return useDefaultPorts && LocalPorts.isFree(defaultPort) ? defaultPort : automaticPorts.applyAsInt(server);
    }

    public URI api(OrganizationId organization) {
        return api(Participant.of(organization));
    }

    public URI api(Participant owner) {
        return URI.create("http://127.0.0.1:" + running.get(owner).port());
    }

    /** Returns the HTTP address of each member's running gateway. */
    public Map<OrganizationId, URI> apis() {
        return running.keySet().stream()
                .filter(owner -> owner.site().isEmpty())
                .collect(Collectors.toMap(Participant::member, this::api));
    }

    public int mllpPort(OrganizationId organization) {
        return mllpPort(Participant.of(organization));
    }

    public int mllpPort(Participant owner) {
        return running.get(owner).mllpPort(GatewaySettingsWriter.ENDPOINT);
    }

    /** Returns human-readable lines that list the addresses of the gateways, and any settings without effect. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        running.keySet()
                .forEach(id -> lines.add("  %-16s 127.0.0.1:%d  %s/v1/messages".formatted(id, mllpPort(id), api(id))));
        if (!lines.isEmpty()) {
            lines.add(0, "Addresses for sending HL7 v2 over MLLP and for listing pending or refused messages:");
            lines.add("");
        }
        Stream.of("logs", "management")
                .filter(overrides::has)
                .forEach(key -> lines.add("The gateway setting '" + key + "' is ignored, because the gateways run"
                        + " inside the process of 'up'."));
        return lines;
    }

    @Override
    public void close() {
        if (vertx != null) {
            vertx.close().await();
        }
    }
}

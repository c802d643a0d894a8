package health.countersign.app.consortium;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import health.countersign.app.console.CommandFailure;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Participant;
import health.countersign.domain.Role;
import health.countersign.gateway.http.GatewayAddressFile;
import health.countersign.platform.auth.LocalTokenIssuer;
import health.countersign.platform.operations.WallClock;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Creates the files of an organization's HL7 v2, C-CDA and X12 gateway: its settings, the key that encrypts its stored
 * messages, and a key for signing access tokens.
 */
public record GatewaySettingsWriter(ConsortiumDirectoryLayout files, Participant owner) {
    /** The standard TCP port for HL7 v2 over MLLP, as registered with IANA. */
    public static final int MLLP_PORT = 2575;

    public static final int HTTP_PORT = 8575;

    /** The name of the single MLLP endpoint in the generated settings. */
    public static final String ENDPOINT = "hl7v2";

    private static final int MANAGEMENT_PORT = 9575;
    private static final Pattern LOOPBACK_URL =
            Pattern.compile("https?://(127\\.0\\.0\\.1|localhost|\\[::1])([:/].*)?");
    private static final Map<String, Role> ROLES =
            Map.of("medical.yaml", Role.MEDICAL, "billing.yaml", Role.BILLING, "insurance.yaml", Role.INSURANCE);
    private static final YAMLMapper YAML = YAMLMapper.builder()
            .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
            .enable(YAMLGenerator.Feature.MINIMIZE_QUOTES)
            .build();

    public GatewaySettingsWriter(ConsortiumDirectoryLayout files, OrganizationId organization) {
        this(files, Participant.of(organization));
    }

    public Path settings() {
        return folder().resolve("gateway.yaml");
    }

    /**
     * Writes the gateway's settings unless they already exist. Also configures the organization's service to accept the
     * gateway's tokens and, if both run on one machine, to forward requests for the list of messages to the gateway.
     *
     * @param address the address of the organization's service; if empty, the service's port on this machine is used
     * @return the path of the service's settings file
     */
    public Path add(Optional<URI> address) throws IOException {
        Path file = serviceSettings();
        ObjectNode service = (ObjectNode) YAML.readTree(file.toFile());
        ObjectNode unchanged = service.deepCopy();
        ObjectNode issuers = service.withObject("/auth/issuers");
        String issuer = owner.member() + "-gateway";
        String keySet = "jwks-" + issuer + ".json";
        // The gateways of all sites share the host's key, so that a further site needs no restart of the service.
        Path key = memberFolder().resolve("gateway/tokens.key");
        URI serviceUrl = address.orElse(
                URI.create("http://127.0.0.1:" + service.at("/http/port").asInt()));
        ObjectNode gateway = tree(
                serviceUrl,
                ROLES.get(file.getFileName().toString()),
                service.at("/auth/audience").asText(),
                issuer,
                folder().relativize(key).toString());
        LocalTokenIssuer.loadOrCreate(key, issuer, WallClock.system())
                .publish(memberFolder().resolve(keySet));
        if (Files.notExists(settings())) {
            copyUserIssuers(issuers, gateway);
            YAML.writeValue(settings().toFile(), gateway);
        }
        if (!issuers.has(issuer)) {
            issuers.putObject(issuer)
                    .put("issuer", issuer)
                    .put("jwks", keySet)
                    .put("organization", owner.member().value());
        }
        if (owner.site().isEmpty()) {
            connect(service);
        }
        if (!service.equals(unchanged)) {
            YAML.writeValue(file.toFile(), service);
        }
        return file;
    }

    private void copyUserIssuers(ObjectNode issuers, ObjectNode gateway) {
        issuers.properties().stream()
                .filter(entry -> !entry.getKey().matches(".*-(service|gateway)"))
                .forEach(entry -> gateway.withObject("/auth/issuers").set(entry.getKey(), relocate(entry.getValue())));
    }

    /** The path of a key set starts at the folder of the settings file, which is another one for a site. */
    private JsonNode relocate(JsonNode issuer) {
        String keySet = issuer.path("jwks").asText();
        return owner.site().isEmpty()
                        || keySet.isEmpty()
                        || keySet.contains(":")
                        || Path.of(keySet).isAbsolute()
                ? issuer
                : issuer.<ObjectNode>deepCopy()
                        .put(
                                "jwks",
                                folder().relativize(memberFolder().resolve(keySet))
                                        .toString());
    }

    private Path serviceSettings() {
        return Stream.of("medical.yaml", "billing.yaml", "insurance.yaml")
                .map(memberFolder()::resolve)
                .filter(Files::exists)
                .findFirst()
                .orElseThrow(() -> CommandFailure.usage("no service settings file found in " + memberFolder()
                        + "; if this consortium runs with 'countersign up', pass --gateway " + owner
                        + " to that command instead"));
    }

    /**
     * Tells the service where to find a gateway on the same machine. The address of any other gateway is unknown here,
     * and must not be guessed, because the service sends its users' tokens to it.
     */
    private void connect(ObjectNode service) throws IOException {
        JsonNode gateway = YAML.readTree(settings().toFile());
        String journal = gateway.at("/journal/directory").asText();
        boolean isLocal = LOOPBACK_URL.matcher(gateway.path("service").asText()).matches();
        if (isLocal && !journal.isEmpty() && !namesGateway(service)) {
            Path address = new GatewayAddressFile(folder().resolve(journal)).file();
            Path base = folder().toAbsolutePath();
            service.withObject("/auth/gateway")
                    .put("address-file", (address.startsWith(base) ? base.relativize(address) : address).toString());
        }
    }

    /** Returns whether a service's settings file names the organization's gateway. */
    public static boolean namesGateway(Path serviceSettings) throws IOException {
        return namesGateway(YAML.readTree(serviceSettings.toFile()));
    }

    private static boolean namesGateway(JsonNode service) {
        return !service.at("/auth/gateway").isEmpty();
    }

    /**
     * Returns the settings for a gateway of a consortium that runs on this machine. The gateway uses the local token
     * issuer, and may notify subscribers on loopback addresses.
     */
    public ObjectNode localSettings(ProgramAddresses addresses, Role role) throws IOException {
        ObjectNode gateway = tree(
                addresses.services().get(owner.member()),
                role,
                addresses.audiences().service(owner.member()),
                LocalKeyTokenIssuer.ISSUER,
                files.issuerKey().toString());
        gateway.withObject("/auth/issuers/local")
                .put("issuer", LocalKeyTokenIssuer.ISSUER)
                .put("jwks", files.issuerKeys().toString())
                .set(
                        "organizations",
                        YAML.valueToTree(addresses.services().keySet().stream()
                                .map(OrganizationId::value)
                                .toList()));
        // The senders run on this machine too. Elsewhere, a server's zone says nothing about that of its senders.
        String zone = ZoneId.systemDefault().getId();
        gateway.withObject("/mllp/" + ENDPOINT).put("time-zone", zone);
        gateway.putObject("cda").put("time-zone", zone);
        gateway.withObject("/x12").put("zone", zone);
        gateway.putObject("subscriptions")
                .put("events", addresses.notification().toString())
                .put("audience", addresses.audiences().notification())
                .putArray("networks")
                .add("127.0.0.0/8")
                .add("::1");
        return gateway;
    }

    /** Returns the environment with which the organization's service finds a gateway on the same machine. */
    public Map<String, String> serviceEnvironment() {
        Path file = new GatewayAddressFile(folder().resolve("gateway")).file();
        return Map.of("COUNTERSIGN_AUTH_GATEWAY_ADDRESS_FILE", file.toString());
    }

    private ObjectNode tree(URI service, Role role, String audience, String issuer, String key) throws IOException {
        RandomSecretFile.loadOrCreate(folder().resolve("gateway/journal.key"));
        ObjectNode tree = YAML.createObjectNode()
                .put("organization", owner.member().value())
                .put("service", service.toString());
        owner.site().ifPresent(site -> tree.put("site", site.name()));
        tree.putObject("management").put("port", MANAGEMENT_PORT);
        tree.putObject("http").put("port", HTTP_PORT);
        tree.putObject("journal").put("directory", "gateway").put("key-file", "gateway/journal.key");
        tree.withObject("/mllp/" + ENDPOINT)
                .put("port", MLLP_PORT)
                .put("role", role.equals(Role.BILLING) ? "billing" : "medical");
        if (role.equals(Role.INSURANCE)) {
            tree.withObject("/x12").put("role", "payer");
        }
        ObjectNode outbound = tree.putObject("auth")
                .put("audience", audience)
                .putObject("outbound")
                .put("audience", audience);
        outbound.putObject("local").put("issuer", issuer).put("key", key);
        return tree;
    }

    private Path folder() {
        return files.folderOf(owner);
    }

    private Path memberFolder() {
        return files.organization(owner.member());
    }
}

package health.countersign.app.consortium;

import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import health.countersign.app.consortium.ServiceTokenSettingsGenerator.KeySets;
import health.countersign.domain.ConsortiumDocument;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.commons.io.function.IOBiConsumer;

/**
 * Writes the settings files in one organization's folder. The folder is self-contained, so it can be copied to any
 * machine to run the organization's programs there. Paths in the settings are relative to the folder.
 *
 * @param index the zero-based position of the organization among the organizations on this machine
 */
public record OrganizationSettingsWriter(
        ConsortiumDirectoryLayout files,
        ConsortiumDocument document,
        Organization organization,
        int index,
        ServiceTokenSettingsGenerator serviceTokens,
        Optional<LocalSignInSettings> login) {
    private static final ObjectWriter YAML = YAMLMapper.builder()
            .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
            .enable(YAMLGenerator.Feature.MINIMIZE_QUOTES)
            .build()
            .writer();

    /** Returns a copy of this writer whose settings make the programs send users to the given provider to sign in. */
    public OrganizationSettingsWriter withLogin(LocalSignInSettings provider) {
        return new OrganizationSettingsWriter(
                files, document, organization, index, serviceTokens, Optional.of(provider));
    }

    /**
     * Returns the program name of the organization's own service: {@code medical}, {@code billing} or {@code
     * insurance}.
     */
    public String service() {
        return List.of("insurance", "billing").stream()
                .filter(role -> organization().roles().contains(new Role(role)))
                .findFirst()
                .orElse("medical");
    }

    /** Returns the name that {@code countersign run} uses for a program of the given kind. */
    public String program(ProgramKind kind) {
        return switch (kind) {
            case SERVICE -> service();
            case NOTIFICATION -> "notification";
            case VALIDATOR -> "validator";
        };
    }

    /** Returns the path of a program's settings file. */
    public Path settings(ProgramKind kind) {
        return folder().resolve(program(kind) + ".yaml");
    }

    /** Appends sections that the service's newly written settings file does not have yet. */
    public void appendToService(Map<String, Object> sections) throws IOException {
        new GeneratedSettingsFile(settings(ProgramKind.SERVICE)).append(YAML.writeValueAsString(sections));
    }

    public Path folder() {
        return files.organization(id());
    }

    private OrganizationId id() {
        return organization().id();
    }

    /**
     * Writes the settings of all of the organization's programs, and any files that the settings refer to. Existing
     * files are overwritten. The notification service accepts the users of this directory's organizations.
     */
    public void write(InfrastructureEndpoints endpoints, ProgramPorts ports) throws IOException {
        write(endpoints, ports, TokenAudiences.ofOneMachine(files), GeneratedSettingsFile::overwrite);
    }

    /**
     * Writes the settings of all of the organization's programs. The programs will require the given audience ({@code
     * aud}) values in access tokens.
     *
     * @param output writes YAML text to a file
     */
    void write(
            InfrastructureEndpoints endpoints,
            ProgramPorts ports,
            TokenAudiences audiences,
            IOBiConsumer<Path, String> output)
            throws IOException {
        for (ProgramKind kind : ProgramKind.values()) {
            output.accept(
                    settings(kind), YAML.writeValueAsString(tree(kind, endpoints, ports, audiences, KeySets.COPIED)));
        }
    }

    /**
     * Returns a program's settings as a map. This method does not write the settings file, but it does write the other
     * files that the settings refer to. The returned settings work only on this machine, because they point to public
     * keys in the other organizations' folders.
     */
    public Map<String, Object> tree(ProgramKind kind, InfrastructureEndpoints endpoints, ProgramPorts ports)
            throws IOException {
        return tree(kind, endpoints, ports, TokenAudiences.ofOneMachine(files), KeySets.SHARED);
    }

    private Map<String, Object> tree(
            ProgramKind kind,
            InfrastructureEndpoints endpoints,
            ProgramPorts ports,
            TokenAudiences audiences,
            KeySets keySets)
            throws IOException {
        Map<String, Object> tree = new LinkedHashMap<>();
        tree.put("management", Map.of("port", ports.management(kind, index)));
        tree.put("consortium", copyIntoFolder(files.consortium(), "consortium.json"));
        Map<String, Object> kafka = new LinkedHashMap<>();
        kafka.put("bootstrap-servers", endpoints.brokers());
        kafka.put("client", endpoints.kafkaClient().apply(id(), kind));
        if (endpoints.allowsKafkaPlaintext()) {
            kafka.put("allow-plaintext", true);
        }
        tree.put("kafka", kafka);
        switch (kind) {
            case SERVICE -> service(tree, endpoints);
            case NOTIFICATION -> addNotificationSettings(tree, ports);
            case VALIDATOR -> addValidatorSettings(tree, endpoints);
        }
        if (kind != ProgramKind.VALIDATOR) {
            tree.put("http", Map.of("port", ports.api(kind, index)));
            tree.put(
                    "auth",
                    kind == ProgramKind.SERVICE ? serviceAuth(ports, audiences, keySets) : streamAuth(audiences));
        }
        return tree;
    }

    private void service(Map<String, Object> tree, InfrastructureEndpoints endpoints) throws IOException {
        Files.createDirectories(files.view(id()));
        tree.put("organization", id().value());
        tree.put("keys", "keys");
        tree.put("store", endpoints.store().apply(id()));
        tree.put("ledger", ledger(endpoints));
    }

    private void addNotificationSettings(Map<String, Object> tree, ProgramPorts ports) throws IOException {
        Path catalog = FindingCatalogWriter.write(folder().resolve("catalogue.json"));
        Path cursorKey = folder().resolve("cursor.key");
        RandomSecretFile.loadOrCreate(cursorKey);
        tree.put("catalogue", catalog.getFileName().toString());
        tree.put("cursor-key-file", cursorKey.getFileName().toString());
        tree.put("webhooks", Map.of("organization", id().value()));
        Map<String, Object> services = new LinkedHashMap<>();
        for (int n = 0; n < document.organizations().size(); n++) {
            OrganizationId each = document.organizations().get(n).id();
            services.put(each.value(), ports.service(each, n).toString());
        }
        tree.put("services", services);
    }

    private void addValidatorSettings(Map<String, Object> tree, InfrastructureEndpoints endpoints) {
        tree.put("streams", Map.of("directory", "validator"));
        tree.put("ledger", ledger(endpoints));
        tree.put("pace", Map.of("min-interval", endpoints.minBatchInterval().toMillis() + "ms"));
    }

    private Map<String, Object> serviceAuth(ProgramPorts ports, TokenAudiences audiences, KeySets keySets)
            throws IOException {
        // Only one issuer can have 'smart' settings. If there are SMART clients, it must be the issuer of their tokens.
        Map<String, Object> issuers =
                new LinkedHashMap<>(userIssuers(login.filter(provider -> !provider.hasSmartClients())));
        login.filter(LocalSignInSettings::hasSmartClients)
                .ifPresent(provider ->
                        issuers.put("smart-clients", provider.smartIssuer(id(), ports.service(id(), index))));
        issuers.putAll(serviceTokens.issuers(id(), keySets));
        Map<String, Object> auth = new LinkedHashMap<>();
        auth.put("audience", audiences.service(id()));
        auth.put("issuers", issuers);
        auth.put("outbound", serviceTokens.outbound(id(), ports, audiences));
        return auth;
    }

    /** Returns the settings under {@code cds-hooks} that trust the JWTs of {@code countersign token --cds-service}. */
    public Map<String, Object> localCdsHooks(ProgramPorts ports) {
        Map<String, Object> client = Map.of(
                "issuer",
                LocalKeyTokenIssuer.ISSUER,
                "jwks",
                files.issuerKeys().toAbsolutePath().toString(),
                "scopes",
                List.of("cards:read"),
                "max-lifetime",
                "2h");
        return Map.of("public-url", ports.service(id(), index).toString(), "clients", Map.of("local", client));
    }

    private Map<String, Object> streamAuth(TokenAudiences audiences) throws IOException {
        return Map.of("audience", audiences.notification(), "issuers", userIssuers(login));
    }

    /** Returns the settings that name the trusted issuer of users' access tokens. */
    private Map<String, Object> userIssuers(Optional<LocalSignInSettings> signIn) throws IOException {
        String keys = copyIntoFolder(files.issuerKeys(), "jwks.json");
        Map<String, Object> issuer = new LinkedHashMap<>(Map.of("issuer", LocalKeyTokenIssuer.ISSUER, "jwks", keys));
        // The issuer belongs to this directory, so it must not act for members that run elsewhere.
        issuer.put(
                "organizations",
                document.organizations().stream()
                        .map(Organization::id)
                        .filter(each -> each.equals(id()) || Files.exists(files.keys(each)))
                        .map(OrganizationId::value)
                        .toList());
        signIn.ifPresent(provider -> issuer.put("smart", provider.endpoints(id())));
        return Map.of("local", issuer);
    }

    /**
     * Returns the organization's ledger settings, which list the ledger nodes. The organization uses the first node and
     * falls back to the others. The list is rotated for each organization, to imitate a setup in which each one runs
     * its own node.
     */
    private Map<String, Object> ledger(InfrastructureEndpoints endpoints) {
        List<InfrastructureEndpoints.LedgerAddress> nodes = new ArrayList<>(endpoints.ledger());
        Collections.rotate(nodes, -index);
        Map<String, Object> ledger = new LinkedHashMap<>();
        ledger.put("apis", nodes.stream().map(node -> node.api().toString()).toList());
        ledger.put(
                "streams", nodes.stream().map(node -> node.stream().toString()).toList());
        return ledger;
    }

    /** Copies a file into the organization's folder, and returns the name of the copy. */
    private String copyIntoFolder(Path file, String name) throws IOException {
        Files.copy(file, folder().resolve(name), StandardCopyOption.REPLACE_EXISTING);
        return name;
    }
}

package health.countersign.app.consortium;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import health.countersign.consortium.amendment.AmendmentFile;
import health.countersign.consortium.founding.FoundingDraftFile;
import health.countersign.consortium.founding.MemberFile;
import health.countersign.consortium.keys.FoundingTerms;
import health.countersign.domain.BlockchainTrustAnchor;
import health.countersign.domain.Consortium;
import health.countersign.domain.ConsortiumDocument;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.ledger.Ed25519;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.io.function.IOBiConsumer;

/** Writes the settings files for all programs in a consortium's directory. */
public final class ConsortiumSettingsWriter {
    private static final YAMLMapper YAML = new YAMLMapper();

    private final ConsortiumDirectoryLayout files;
    private final Consortium consortium;

    /**
     * The version of the consortium agreement for which the settings are written. It determines the list of members.
     */
    private final ConsortiumDocument document;

    /** The organizations whose keys are in this directory. */
    private final List<Organization> localMembers;

    private ConsortiumSettingsWriter(
            ConsortiumDirectoryLayout files,
            Consortium consortium,
            ConsortiumDocument document,
            List<Organization> localMembers)
            throws IOException {
        this.files = files;
        this.consortium = consortium;
        this.document = document;
        this.localMembers = localMembers;
        LocalKeyTokenIssuer.publish(files);
    }

    /** Opens the directory, and creates the consortium and the token issuer if they do not exist yet. */
    public static ConsortiumSettingsWriter openOrCreate(ConsortiumDirectoryLayout files, FoundingTerms agreement)
            throws IOException {
        return openOrCreate(files, agreement, Optional.empty());
    }

    /**
     * Opens the directory, and creates the consortium and the token issuer if they do not exist yet.
     *
     * @param chain the Tendermint chain that the ledger runs on; if present, it is recorded in the consortium file with
     *     all members' signatures
     */
    public static ConsortiumSettingsWriter openOrCreate(
            ConsortiumDirectoryLayout files, FoundingTerms agreement, Optional<BlockchainTrustAnchor> chain)
            throws IOException {
        ConsortiumInitializer initializer = new ConsortiumInitializer(files, Ed25519.preferred());
        Consortium founded = initializer.loadOrCreate(agreement);
        Consortium consortium = chain.isPresent() ? initializer.onChain(founded, chain.get()) : founded;
        return new ConsortiumSettingsWriter(
                files, consortium, consortium.document(), consortium.document().organizations());
    }

    /**
     * Returns the number of organizations in the directory's consortium. If there is no consortium yet, returns the
     * number of organizations that {@link #openOrCreate} will create.
     */
    public static int size(ConsortiumDirectoryLayout files, FoundingTerms agreement) throws IOException {
        if (Files.notExists(files.consortium()) || !Files.isDirectory(files.organizations())) {
            return agreement.founders().size();
        }
        try (Stream<Path> folders = Files.list(files.organizations())) {
            return (int) folders.filter(Files::isDirectory).count();
        }
    }

    /**
     * Opens the directory of one founding organization. Call this after all founders have signed the consortium
     * agreement.
     */
    public static ConsortiumSettingsWriter ofFounder(
            ConsortiumDirectoryLayout files, FoundingDraftFile signed, Organization own) throws IOException {
        ServiceTokenSettingsGenerator.storeMemberKeys(
                files,
                own.id(),
                signed.members().stream().map(MemberFile::contact).toList());
        Consortium founded = signed.draft().result().consortium();
        return new ConsortiumSettingsWriter(files, founded, founded.document(), List.of(own));
    }

    /**
     * Opens the directory of an organization that joins an existing consortium. The organization becomes a member
     * through the given amendment to the consortium agreement.
     */
    public static ConsortiumSettingsWriter ofNewcomer(
            ConsortiumDirectoryLayout files, AmendmentFile joined, Organization own) throws IOException {
        ServiceTokenSettingsGenerator.storeMemberKeys(files, own.id(), joined.contacts());
        return new ConsortiumSettingsWriter(
                files, joined.history().founded(), joined.amendment().document(), List.of(own));
    }

    /**
     * Returns the public keys with which other organizations verify this organization's access tokens. Generates a key
     * pair if the organization has none.
     */
    public static Object tokenKeys(ConsortiumDirectoryLayout files, OrganizationId organization) throws IOException {
        return ServiceTokenSettingsGenerator.local(files, organization).keySet();
    }

    public Consortium consortium() {
        return consortium;
    }

    /**
     * Returns a settings writer for each organization in this directory, in the order in which the consortium agreement
     * lists them.
     */
    public List<OrganizationSettingsWriter> organizations() {
        ServiceTokenSettingsGenerator serviceTokens = new ServiceTokenSettingsGenerator(files, document);
        return IntStream.range(0, localMembers.size())
                .mapToObj(i -> new OrganizationSettingsWriter(
                        files, document, localMembers.get(i), i, serviceTokens, Optional.empty()))
                .toList();
    }

    /**
     * Writes the settings of all programs, including the embedded broker and ledger node. Users of all organizations
     * share the first organization's notification service.
     */
    public void write(InfrastructureEndpoints endpoints, ProgramPorts ports) throws IOException {
        writeEmbedded(endpoints, ports, GeneratedSettingsFile::overwrite);
        for (OrganizationSettingsWriter organization : organizations()) {
            organization.write(endpoints, ports);
        }
        writeAddresses(endpoints, ports);
    }

    /** Writes the programs' addresses to a file, for commands that run on this machine. */
    public ProgramAddresses writeAddresses(InfrastructureEndpoints endpoints, ProgramPorts ports) throws IOException {
        ProgramAddresses addresses = addresses(endpoints, ports);
        addresses.write(files.addresses());
        return addresses;
    }

    /** Returns the addresses of programs that run on this machine. */
    public ProgramAddresses addresses(InfrastructureEndpoints endpoints, ProgramPorts ports) throws IOException {
        return addresses(endpoints, ports, TokenAudiences.COMMON);
    }

    /**
     * Writes the settings of all programs for a distributed setup. Each organization runs on its own machines and has
     * its own notification service.
     *
     * @return the files that were not replaced because they were edited
     */
    public List<GeneratedSettingsFile> writeDistributed(InfrastructureEndpoints endpoints, ProgramPorts ports)
            throws IOException {
        List<GeneratedSettingsFile> edited = new ArrayList<>();
        IOBiConsumer<Path, String> output = (path, yaml) -> {
            GeneratedSettingsFile file = new GeneratedSettingsFile(path);
            file.write(yaml);
            if (file.isEdited()) {
                edited.add(file);
            }
        };
        writeEmbedded(endpoints, ports, output);
        for (OrganizationSettingsWriter each : organizations()) {
            each.write(
                    endpoints,
                    ports,
                    TokenAudiences.of(files, each.organization().id().value()),
                    output);
        }
        addresses(endpoints, ports, localMembers.get(0).id().value()).write(files.addresses());
        return edited;
    }

    /**
     * Writes the settings of an embedded broker and an embedded ledger node. These are meant for users who have no
     * Kafka cluster or ledger network yet.
     */
    private void writeEmbedded(InfrastructureEndpoints endpoints, ProgramPorts ports, IOBiConsumer<Path, String> output)
            throws IOException {
        if (!endpoints.isPlain()) {
            return;
        }
        InfrastructureEndpoints.LedgerAddress ledger = endpoints.ledger().get(0);
        int kafka = URI.create("kafka://" + endpoints.brokers().get(0)).getPort();
        output.accept(
                broker(),
                YAML.writeValueAsString(Map.of(
                        "directory",
                        "kafka",
                        "port",
                        kafka,
                        "management",
                        Map.of("port", ports.sharedManagement().applyAsInt(0)))));
        output.accept(
                ledger(),
                YAML.writeValueAsString(Map.of(
                        "directory",
                        "ledger",
                        "port",
                        ledger.api().getPort(),
                        "events-port",
                        ledger.stream().getPort(),
                        "management",
                        Map.of("port", ports.sharedManagement().applyAsInt(1)))));
    }

    /** Returns the path of the embedded broker's settings file. */
    public Path broker() {
        return files.directory().resolve("broker.yaml");
    }

    /** Returns the path of the embedded ledger node's settings file. */
    public Path ledger() {
        return files.directory().resolve("ledger.yaml");
    }

    private ProgramAddresses addresses(InfrastructureEndpoints endpoints, ProgramPorts ports, String notification)
            throws IOException {
        Map<OrganizationId, URI> services = new TreeMap<>();
        for (int i = 0; i < localMembers.size(); i++) {
            services.put(localMembers.get(i).id(), http(ports.api(ProgramKind.SERVICE, i)));
        }
        InfrastructureEndpoints.LedgerAddress ledger = endpoints.ledger().get(0);
        return new ProgramAddresses(
                String.join(",", endpoints.brokers()),
                ledger.api(),
                ledger.stream(),
                http(ports.api(ProgramKind.NOTIFICATION, 0)),
                services,
                TokenAudiences.of(files, notification));
    }

    private static URI http(int port) {
        return URI.create("http://127.0.0.1:" + port);
    }
}

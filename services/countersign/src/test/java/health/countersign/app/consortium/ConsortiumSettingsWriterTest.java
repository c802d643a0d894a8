package health.countersign.app.consortium;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import health.countersign.app.console.CommandFailure;
import health.countersign.app.consortium.InfrastructureEndpoints.LedgerAddress;
import health.countersign.consortium.keys.FoundingTerms;
import health.countersign.consortium.keys.KeyDirectory;
import health.countersign.domain.OrganizationId;
import health.countersign.ledger.ConsortiumFile;
import health.countersign.ledger.Ed25519;
import health.countersign.notification.NotificationSettings;
import health.countersign.platform.auth.AuthSettings;
import health.countersign.platform.auth.LocalTokenIssuer;
import health.countersign.platform.auth.PeerServiceCallSettings;
import health.countersign.platform.settings.Settings;
import health.countersign.server.MemberSettings;
import health.countersign.store.engine.PostgresSettings;
import health.countersign.validator.ValidatorSettings;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConsortiumSettingsWriterTest {
    private static final InfrastructureEndpoints ENDPOINTS = InfrastructureEndpoints.plain(
                    List.of("k1:9092", "k2:9092"), List.of(address("node-1"), address("node-2")))
            .withKafkaPlaintext();

    private static final OrganizationId CLINIC = new OrganizationId("clinic");
    private static final OrganizationId INSURER = new OrganizationId("insurer");

    @TempDir
    Path directory;

    private ConsortiumDirectoryLayout files;
    private ConsortiumSettingsWriter folder;

    @BeforeEach
    void createConsortium() throws IOException {
        files = new ConsortiumDirectoryLayout(directory.resolve("data"));
        folder = ConsortiumSettingsWriter.openOrCreate(files, FoundingTerms.localExample());
        folder.write(ENDPOINTS, ProgramPorts.from(ProgramPorts.DEFAULT_PORT));
    }

    @Test
    void everyProgramReadsItsSettings() {
        for (OrganizationSettingsWriter organization : folder.organizations()) {
            MemberSettings member = member(organization);
            ValidatorSettings validator = read(ValidatorSettings.class, organization.settings(ProgramKind.VALIDATOR));
            NotificationSettings notification =
                    read(NotificationSettings.class, organization.settings(ProgramKind.NOTIFICATION));

            assertThat(member.organization())
                    .isEqualTo(organization.organization().id());
            assertThat(validator.kafka().bootstrapServers()).containsExactly("k1:9092", "k2:9092");
            assertThat(notification.auth().audience()).isEqualTo("countersign");
        }
    }

    @Test
    void privacyModeLegacyStopsTheStartUntilTheSettingsAreRegenerated() throws IOException {
        OrganizationSettingsWriter first = folder.organizations().get(0);
        Path settings = first.settings(ProgramKind.SERVICE);
        String generated = Files.readString(settings);
        Files.writeString(settings, generated.replace("\nauth:\n", "\nauth:\n  privacy: strict\n"));
        assertThat(member(first).auth().privacy()).contains("strict");

        Files.writeString(settings, generated.replace("\nauth:\n", "\nauth:\n  privacy: legacy\n"));
        Files.writeString(files.directory().resolve("privacy"), "legacy\n");
        assertThatThrownBy(() -> member(first)).hasMessageContainingAll("'legacy'", "upgrade.md#from-050");

        ConsortiumSettingsWriter.openOrCreate(files, FoundingTerms.localExample())
                .write(ENDPOINTS, ProgramPorts.from(ProgramPorts.DEFAULT_PORT));

        assertThat(member(first).auth().privacy()).isEmpty();
    }

    @Test
    void eachOrganizationAcceptsOnlyItsOwnAudience() throws IOException {
        LocalKeyTokenIssuer issuer = LocalKeyTokenIssuer.of(files);
        folder.writeDistributed(ENDPOINTS, ProgramPorts.from(ProgramPorts.DEFAULT_PORT));

        for (OrganizationSettingsWriter organization : folder.organizations()) {
            String id = organization.organization().id().value();
            assertThat(member(organization).auth().audience()).isEqualTo(id);
            assertThat(read(NotificationSettings.class, organization.settings(ProgramKind.NOTIFICATION))
                            .auth()
                            .audience())
                    .isEqualTo(id);
        }
        assertThat(audience(issuer.token(CLINIC, "somebody", Set.of()))).isEqualTo("clinic");
        assertThat(audience(issuer.tokenAt(INSURER, CLINIC, "somebody", Set.of())))
                .isEqualTo("insurer");
        assertThat(audience(issuer.notificationToken(CLINIC, "somebody", Set.of())))
                .isEqualTo("billing-office");
    }

    @Test
    void aConsortiumThatBeganWithACommonAudienceKeepsIt() throws IOException {
        Path addresses = files.addresses();
        Files.writeString(
                addresses,
                Files.readString(addresses)
                        .replace("\"notificationAudience\":\"countersign\",", "")
                        .replace("\"v\":2", "\"v\":1"));

        folder.writeDistributed(ENDPOINTS, ProgramPorts.from(ProgramPorts.DEFAULT_PORT));

        OrganizationSettingsWriter clinic = folder.organizations().get(1);
        assertThat(member(clinic).auth().audience()).isEqualTo("countersign");
        assertThat(audience(LocalKeyTokenIssuer.of(files).token(CLINIC, "somebody", Set.of())))
                .isEqualTo("countersign");
        assertThat(audience(LocalKeyTokenIssuer.of(files).tokenAt(INSURER, CLINIC, "somebody", Set.of())))
                .isEqualTo("countersign");
        assertThat(auth(0).outbound().orElseThrow().audience()).hasValue("countersign");
    }

    @Test
    void eachServiceCallsOthersWithItsOwnKey() throws IOException {
        PeerServiceCallSettings outbound = auth(0).outbound().orElseThrow();
        PeerServiceCallSettings.Local local = outbound.local().orElseThrow();

        assertThat(outbound.services())
                .containsOnlyKeys("clinic", "hospital-a", "hospital-b", "insurer")
                .containsEntry("clinic", URI.create("http://127.0.0.1:8082"));
        assertThat(outbound.audience()).isEmpty();
        assertThat(local.key()).hasParentRaw(folder.organizations().get(0).folder());
        assertThat(LocalTokenIssuer.loadOrCreate(local.key(), local.issuer(), InstantSource.system()))
                .isNotNull();
        for (int other = 1; other < folder.organizations().size(); other++) {
            assertThat(auth(other).outbound())
                    .hasValueSatisfying(
                            own -> assertThat(own.services()).hasSize(4).containsKey("billing-office"));
            assertThat(auth(other).issuers().values())
                    .filteredOn(issuer -> issuer.issuer().equals(local.issuer()))
                    .singleElement()
                    .satisfies(issuer -> {
                        assertThat(issuer.organizations()).containsExactly(new OrganizationId("billing-office"));
                        assertThat(issuer.jwks())
                                .hasValueSatisfying(jwks -> assertThat(jwks).exists());
                    });
        }
    }

    @Test
    void servicesThatRunElsewhereFindEachOtherByName() throws IOException {
        folder.writeDistributed(
                ENDPOINTS,
                ProgramPorts.from(ProgramPorts.DEFAULT_PORT).servicesAt("https://records.{organization}.example/"));

        assertThat(auth(0).outbound().orElseThrow().services())
                .containsEntry("clinic", URI.create("https://records.clinic.example/"));
        assertThat(ProgramAddresses.read(files.addresses()).services())
                .containsEntry(CLINIC, URI.create("http://127.0.0.1:8082"));
    }

    private AuthSettings auth(int organization) {
        return member(folder.organizations().get(organization)).auth();
    }

    private static Object audience(String token) {
        String claims = new String(Base64.getUrlDecoder().decode(token.split("\\.", -1)[1]), StandardCharsets.UTF_8);
        return new JsonObject(claims).getValue("aud");
    }

    @Test
    void noTwoProgramsShareAPort() {
        Set<Integer> ports = new HashSet<>();

        for (OrganizationSettingsWriter organization : folder.organizations()) {
            MemberSettings member = member(organization);
            NotificationSettings notification =
                    read(NotificationSettings.class, organization.settings(ProgramKind.NOTIFICATION));
            ValidatorSettings validator = read(ValidatorSettings.class, organization.settings(ProgramKind.VALIDATOR));
            ports.addAll(List.of(member.http().port(), member.management().port()));
            ports.addAll(List.of(
                    notification.http().port(), notification.management().port()));
            ports.add(validator.management().port());
        }

        assertThat(ports).hasSize(5 * 5);
    }

    @Test
    void eachOrganizationPrefersANodeOfItsOwnAndKnowsTheOthers() {
        List<URI> first = ledgers(0);
        List<URI> second = ledgers(1);

        assertThat(first).containsExactly(URI.create("http://node-1:9984"), URI.create("http://node-2:9984"));
        assertThat(second).containsExactly(URI.create("http://node-2:9984"), URI.create("http://node-1:9984"));
    }

    @Test
    void organizationFolderIsSelfContained() throws IOException {
        OrganizationSettingsWriter insurer = folder.organizations().get(4);
        Path elsewhere = Files.move(insurer.folder(), directory.resolve("elsewhere"));
        Files.move(files.directory(), directory.resolve("gone"));

        MemberSettings settings = read(MemberSettings.class, elsewhere.resolve("insurance.yaml"));

        assertThat(ConsortiumFile.read(settings.consortium(), Ed25519.preferred())
                        .document())
                .isEqualTo(folder.consortium().document());
        assertThat(new KeyDirectory(settings.keys(), Ed25519.preferred()).read())
                .isNotNull();
        assertThat(settings.auth().issuers().get("local").jwks())
                .hasValueSatisfying(jwks -> assertThat(jwks).exists());
    }

    @Test
    void localIssuerActsOnlyForTheOrganizationsInTheDirectory() throws IOException {
        OrganizationSettingsWriter first = folder.organizations().get(0);
        OrganizationSettingsWriter moved = folder.organizations().get(4);
        Files.move(moved.folder(), directory.resolve("elsewhere"));

        first.write(ENDPOINTS, ProgramPorts.from(ProgramPorts.DEFAULT_PORT));

        assertThat(member(first).auth().issuers().get("local").organizations())
                .hasSize(4)
                .doesNotContain(moved.organization().id());
    }

    @Test
    void notificationServiceNeedsAnOrganizationForTheLocalIssuer() throws IOException {
        Path file = folder.organizations().get(0).settings(ProgramKind.NOTIFICATION);
        YAMLMapper yaml = new YAMLMapper();
        ObjectNode settings = (ObjectNode) yaml.readTree(file.toFile());
        settings.withObject("/auth/issuers/local").remove("organizations");
        yaml.writeValue(file.toFile(), settings);
        assertThat(read(NotificationSettings.class, file).webhooks().organization())
                .isPresent();

        settings.remove("webhooks");
        yaml.writeValue(file.toFile(), settings);
        assertThatThrownBy(() -> read(NotificationSettings.class, file)).hasMessageContaining("'organizations'");
    }

    @Test
    void rerunKeepsDocumentAndKeys() throws IOException {
        Map<String, byte[]> before = Map.of(
                "document", Files.readAllBytes(files.consortium()),
                "genesis", Files.readAllBytes(files.genesis()),
                "key",
                        Files.readAllBytes(
                                files.keys(new OrganizationId("clinic")).resolve("seal.key")));

        ConsortiumSettingsWriter.openOrCreate(files, FoundingTerms.localExample())
                .write(ENDPOINTS, ProgramPorts.from(20_000));

        assertThat(Files.readAllBytes(files.consortium())).isEqualTo(before.get("document"));
        assertThat(Files.readAllBytes(files.genesis())).isEqualTo(before.get("genesis"));
        assertThat(Files.readAllBytes(files.keys(new OrganizationId("clinic")).resolve("seal.key")))
                .isEqualTo(before.get("key"));
    }

    @Test
    void overwritesNothingIfDocumentIsMissing() throws IOException {
        Path record = Files.writeString(files.view(CLINIC).resolveSibling("reads-of-view.db"), "who read what");
        Files.delete(files.consortium());
        Map<Path, String> before = contents(files.directory());

        assertThatThrownBy(() -> ConsortiumSettingsWriter.openOrCreate(
                        files, FoundingTerms.localExample().withLanes(2)))
                .isInstanceOf(CommandFailure.class)
                .hasMessageContainingAll(
                        "consortium.json is missing", "organizations, offline", "restore consortium.json from")
                .hasMessageContaining(files.organization(new OrganizationId("billing-office"))
                        .resolve("consortium.json")
                        .toString());

        assertThat(contents(files.directory())).isEqualTo(before).containsKey(record);
    }

    @Test
    void oneOrganizationsKeysAloneAreNotReplaced() throws IOException {
        Path alone = directory.resolve("alone");
        Path key = alone.resolve("organizations/clinic/keys/seal.key");
        Files.createDirectories(key.getParent());
        Files.writeString(key, "the only one");

        assertThatThrownBy(() -> ConsortiumSettingsWriter.openOrCreate(
                        new ConsortiumDirectoryLayout(alone), FoundingTerms.localExample()))
                .hasMessageContaining("move these files elsewhere");

        assertThat(contents(alone)).containsOnlyKeys(key);
    }

    @Test
    void preservesUnrelatedFilesAndInterruptedFounding() throws IOException {
        Path mixed = directory.resolve("mixed");
        Path note = mixed.resolve("notes.txt");
        Path leftover = mixed.resolve("founding-123/organizations/clinic/keys/seal.key");
        Files.createDirectories(leftover.getParent());
        Files.writeString(note, "mine");
        Files.writeString(leftover, "of nobody");

        ConsortiumSettingsWriter.openOrCreate(new ConsortiumDirectoryLayout(mixed), FoundingTerms.localExample())
                .write(ENDPOINTS, ProgramPorts.from(9000));

        assertThat(contents(mixed)).containsEntry(note, "mine").containsEntry(leftover, "of nobody");
        try (Stream<Path> all = Files.list(mixed)) {
            assertThat(all.filter(path -> path.getFileName().toString().startsWith("founding-")))
                    .hasSize(1);
        }
    }

    @Test
    void doesNotRewriteSettingsIfOrganizationFolderIsMissing() throws IOException {
        Files.move(files.organization(CLINIC), directory.resolve("elsewhere"));
        Map<Path, String> before = contents(files.directory());

        assertThatThrownBy(() -> ConsortiumSettingsWriter.openOrCreate(files, FoundingTerms.localExample()))
                .isInstanceOf(CommandFailure.class)
                .hasMessageContaining(files.keys(CLINIC).toString());

        assertThat(contents(files.directory())).isEqualTo(before);
    }

    private static Map<Path, String> contents(Path folder) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            Map<Path, String> contents = new TreeMap<>();
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                contents.put(file, Files.readString(file, StandardCharsets.ISO_8859_1));
            }
            return contents;
        }
    }

    @Test
    void eachOrganizationGetsItsOwnPostgresDatabase() throws IOException {
        InfrastructureEndpoints views =
                ENDPOINTS.onPostgres("jdbc:postgresql://db:5432?sslmode=verify-full&sslrootcert=/etc/db.pem");
        Path script = directory.resolve("postgres.sql");

        folder.write(views, ProgramPorts.from(ProgramPorts.DEFAULT_PORT));
        PostgresProvisioning.writeScript(folder, script);

        PostgresSettings insurer =
                member(folder.organizations().get(4)).store().postgres().orElseThrow();
        assertThat(insurer.url())
                .isEqualTo("jdbc:postgresql://db:5432/insurer?sslmode=verify-full&sslrootcert=/etc/db.pem");
        assertThat(script)
                .content()
                .contains("CREATE DATABASE \"clinic\"", "CREATE DATABASE \"insurer\"")
                .contains(insurer.password().orElseThrow().reveal());
    }

    private List<URI> ledgers(int organization) {
        return member(folder.organizations().get(organization)).ledger().apis();
    }

    private static LedgerAddress address(String host) {
        return new LedgerAddress(URI.create("http://" + host + ":9984"), URI.create("ws://" + host + ":9985"));
    }

    private static <S extends Record> S read(Class<S> type, Path file) {
        return Settings.read(type, Optional.of(file), Map.of());
    }

    private static MemberSettings member(OrganizationSettingsWriter organization) {
        return read(MemberSettings.class, organization.settings(ProgramKind.SERVICE));
    }
}

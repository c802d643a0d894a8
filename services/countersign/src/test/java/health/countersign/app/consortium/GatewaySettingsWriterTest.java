package health.countersign.app.consortium;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.backup.OrganizationFolder;
import health.countersign.consortium.keys.FoundingTerms;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Participant;
import health.countersign.gateway.GatewaySettings;
import health.countersign.gateway.hl7v2.EndpointSettings;
import health.countersign.gateway.http.GatewayAddressFile;
import health.countersign.platform.auth.Authenticator;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.auth.GatewayLocation;
import health.countersign.platform.auth.LocalTokenIssuer;
import health.countersign.platform.auth.PeerServiceCallSettings;
import health.countersign.platform.operations.WallClock;
import health.countersign.platform.settings.Settings;
import health.countersign.server.MemberSettings;
import io.vertx.core.Vertx;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GatewaySettingsWriterTest {
    private static final String URL = "https://gateway.example:8575";

    @TempDir
    private Path directory;

    private GatewaySettingsWriter folder;

    @BeforeEach
    void createConsortium() throws Exception {
        ConsortiumDirectoryLayout files = new ConsortiumDirectoryLayout(directory);
        InfrastructureEndpoints.LedgerAddress ledger =
                new InfrastructureEndpoints.LedgerAddress(URI.create("http://node:9984"), URI.create("ws://node:9985"));
        ConsortiumSettingsWriter.openOrCreate(files, FoundingTerms.localExample())
                .write(
                        InfrastructureEndpoints.plain(List.of("127.0.0.1:9092"), List.of(ledger)),
                        ProgramPorts.from(ProgramPorts.DEFAULT_PORT));
        folder = new GatewaySettingsWriter(files, new OrganizationId("billing-office"));
    }

    @Test
    void serviceFindsAGatewayOnTheSameMachine() throws Exception {
        Path file = folder.add(Optional.empty());

        GatewaySettings gateway = Settings.read(GatewaySettings.class, Optional.of(folder.settings()), Map.of());
        assertThat(gatewayOf(file, Map.of()).addressFile())
                .contains(new GatewayAddressFile(gateway.journal().directory()).file());
    }

    @Test
    void doesNotGuessTheTimeZoneOfTheSenders() throws Exception {
        folder.add(Optional.empty());

        GatewaySettings gateway = Settings.read(GatewaySettings.class, Optional.of(folder.settings()), Map.of());
        assertThat(gateway.mllp().get(GatewaySettingsWriter.ENDPOINT).timeZone())
                .isEmpty();
        assertThat(gateway.cda().timeZone()).isEmpty();
        assertThat(gateway.x12().zone()).isEmpty();
    }

    @Test
    void keepsAConfiguredGatewayUrl() throws Exception {
        Path file = folder.add(Optional.empty());
        Files.writeString(file, Files.readString(file).replace("address-file: gateway/address", "url: " + URL));

        folder.add(Optional.empty());

        assertThat(gatewayOf(file, Map.of()).url()).contains(URI.create(URL));
    }

    /** The Compose file sets the URL in the environment, which would conflict with an address file. */
    @Test
    void leavesTheAddressOfAGatewayOnAnotherMachineToTheOperator() throws Exception {
        Path file = folder.add(Optional.of(URI.create("http://billing-office:8080")));

        assertThat(GatewaySettingsWriter.namesGateway(file)).isFalse();
        assertThat(gatewayOf(file, Map.of("COUNTERSIGN_AUTH_GATEWAY_URL", URL)).url())
                .contains(URI.create(URL));
    }

    private static GatewayLocation gatewayOf(Path file, Map<String, String> environment) {
        return Settings.read(MemberSettings.class, Optional.of(file), environment)
                .auth()
                .gateway();
    }

    @Test
    void serviceAcceptsGatewayTokensAndExistingSettingsAreKept() throws Exception {
        folder.add(Optional.empty());
        Path file = folder.add(Optional.of(URI.create("http://elsewhere")));

        GatewaySettings gateway = Settings.read(GatewaySettings.class, Optional.of(folder.settings()), Map.of());
        MemberSettings service = Settings.read(MemberSettings.class, Optional.of(file), Map.of());
        PeerServiceCallSettings.Local tokens =
                gateway.auth().outbound().orElseThrow().local().orElseThrow();
        String token = LocalTokenIssuer.loadOrCreate(tokens.key(), tokens.issuer(), WallClock.system())
                .issue(
                        gateway.auth().outbound().orElseThrow().audience().orElseThrow(),
                        gateway.organization(),
                        "gateway",
                        Set.of());
        Vertx vertx = Vertx.vertx();
        try {
            Caller caller = Authenticator.open(vertx, service.auth(), WallClock.system())
                    .compose(open -> open.authenticate(token))
                    .await();
            assertThat(caller.organization()).isEqualTo(service.organization());
        } finally {
            vertx.close().await();
        }
        assertThat(gateway.service())
                .hasHost("127.0.0.1")
                .hasPort(service.http().port());
        assertThat(gateway.auth().issuers()).containsOnlyKeys("local");
        assertThat(gateway.mllp().get(GatewaySettingsWriter.ENDPOINT).role()).isEqualTo(EndpointSettings.Role.BILLING);
    }

    @Test
    void siteGetsItsOwnJournalAndLeavesTheHostsGatewayAddressAlone() throws Exception {
        ConsortiumDirectoryLayout files = new ConsortiumDirectoryLayout(directory);
        Participant south = Participant.parse("hospital-a/south");
        folder = new GatewaySettingsWriter(files, south);

        Path file = folder.add(Optional.empty());

        GatewaySettings gateway = Settings.read(GatewaySettings.class, Optional.of(folder.settings()), Map.of());
        assertThat(gateway.participant()).isEqualTo(south);
        assertThat(gateway.journal().directory()).startsWithRaw(files.folderOf(south));
        assertThat(gateway.auth().outbound().orElseThrow().local().orElseThrow().key())
                .exists();
        assertThat(GatewaySettingsWriter.namesGateway(file)).isFalse();
        assertThat(OrganizationFolder.select(directory, Set.of())).contains(files.folderOf(south));
    }
}

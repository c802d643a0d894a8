package health.countersign.server;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.embedded.ledger.EmbeddedLedgerNode;
import health.countersign.embedded.ledger.LedgerSettings;
import health.countersign.ledger.BigchainDbLedger;
import health.countersign.ledger.BigchainDbSettings;
import health.countersign.ledger.Ed25519;
import health.countersign.platform.settings.Settings;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecurityReporterTest {
    private static final Future<Optional<String>> BIGCHAINDB = Future.succeededFuture(Optional.of("BigchainDB"));
    private static final String PRODUCTION = """
            organization: clinic
            consortium: consortium.json
            keys: keys
            store: {postgres: {url: "jdbc:postgresql://db.example/c?sslmode=verify-full", user: clinic}}
            http: {port: 0, certificate: c.pem, key: k.pem}
            kafka: {bootstrap-servers: ["kafka.example:9093"], client: {security.protocol: SSL}}
            ledger: {apis: ["https://ledger.example"], streams: ["ws://127.0.0.1:9985"]}
            auth:
              audience: clinic
              issuers:
                login: {issuer: provider, jwks-uri: "https://login.example/keys", organization: clinic}
                lab: {issuer: lab-service, jwks: lab.json, organizations: [lab]}
            """;

    @TempDir
    private Path folder;

    private KeyCustody custody = KeyCustody.FILES;

    @Test
    void keysAreSafeOnlyIfTheKeyServiceProtectsAllOfThem() throws IOException {
        custody = KeyCustody.SIGNING_ONLY;
        assertThat(findings(PRODUCTION, BIGCHAINDB)).containsExactly("unsafe keys");
        custody = KeyCustody.KEY_SERVICE;
        assertThat(findings(PRODUCTION, BIGCHAINDB)).isEmpty();
    }

    @Test
    void reportsOnlyTheKeyFilesOfAProductionInstallation() throws IOException {
        assertThat(findings(PRODUCTION, BIGCHAINDB)).containsExactly("unsafe keys");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            , certificate: c.pem, key: k.pem | ''                         | unsafe api-tls
            security.protocol: SSL}          | }, allow-plaintext: true   | unsafe kafka-tls
            SSL}                   | SASL_PLAINTEXT}, allow-plaintext: true | unsafe kafka-tls
            verify-full                      | disable                    | unsafe database-tls
            verify-full                      | require&ssl=true           | unsafe database-tls
            verify-full                      | verify-full&sslfactory=Any | unknown database-tls
            https://ledger                   | http://ledger              | unsafe outbound-tls
            127.0.0.1                        | 127.0.0.1.example          | unsafe outbound-tls
            provider                         | countersign-laptop         | unsafe issuer
            [lab]                            | [lab, clinic]              | unknown issuer
            login.example                    | localhost                  | unknown issuer
            """)
    void reportsEachWeakenedSetting(String safe, String weakened, String finding) throws IOException {
        assertThat(findings(PRODUCTION.replace(safe, weakened), BIGCHAINDB))
                .containsExactlyInAnyOrder("unsafe keys", finding);
    }

    @Test
    void ledgerIsUnknownUnlessItIdentifiesItself() throws IOException {
        assertThat(findings(PRODUCTION, Future.failedFuture("unavailable"))).contains("unknown ledger");
        assertThat(findings(PRODUCTION, Future.succeededFuture(Optional.of("other"))))
                .contains("unknown ledger");
    }

    @Test
    void recognizesTheEmbeddedLedger() throws Exception {
        Vertx vertx = Vertx.vertx();
        try {
            EmbeddedLedgerNode node = EmbeddedLedgerNode.start(
                            vertx, LedgerSettings.in(folder.resolve("ledger")), Ed25519.preferred())
                    .await();
            BigchainDbLedger ledger = new BigchainDbLedger(
                    vertx, BigchainDbSettings.of(new BigchainDbSettings.Node(node.uri(), node.eventsUri())));
            Optional<String> software =
                    ledger.software().eventually(node::close).await();

            assertThat(findings(PRODUCTION, Future.succeededFuture(software))).contains("unsafe ledger");
        } finally {
            vertx.close().await();
        }
    }

    private List<String> findings(String yaml, Future<Optional<String>> software) throws IOException {
        Path file = Files.writeString(folder.resolve("settings.yaml"), yaml);
        MemberSettings settings = Settings.read(MemberSettings.class, Optional.of(file), Map.of());
        return new SecurityReporter(settings, () -> software, () -> Future.succeededFuture(custody))
                .report().await().stream()
                        .filter(check -> !check.passed())
                        .map(check -> check.result() + " " + check.check())
                        .toList();
    }
}

package health.countersign.consortium.vault;

import static health.countersign.consortium.vault.StubKeyService.KEY;
import static health.countersign.consortium.vault.StubKeyService.LOGIN;
import static health.countersign.consortium.vault.StubKeyService.LOOKUP;
import static health.countersign.consortium.vault.StubKeyService.RENEW;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.consortium.vault.StubKeyService.Token;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how an idle service keeps its token valid. {@code KeyServiceTokenIT} uses tokens that really expire. */
class TokenRenewerTest {
    private static final Token SHORT = new Token(3, 3, true);

    private final MeterRegistry metrics = new SimpleMeterRegistry();

    @TempDir
    private Path folder;

    @AutoClose
    private StubKeyService vault;

    @AutoClose
    private TransitClient client;

    @BeforeEach
    void startKeyService() throws IOException {
        vault = new StubKeyService();
    }

    @Test
    void renewalResumesAfterAnOutage() throws IOException {
        startWith(SHORT);
        until(() -> vault.count(RENEW) > 0);

        vault.disconnects = true;
        long lookups = vault.count(LOOKUP);
        until(() -> vault.count(LOOKUP) > lookups + 1);
        long renewals = vault.count(RENEW);
        assertThat(gauge("remaining")).isLessThan(gauge("lifetime"));

        vault.disconnects = false;
        until(() -> vault.count(RENEW) > renewals);
    }

    @Test
    void reportsNonRenewableTokenAndSwitchesToItsReplacementBeforeItExpires() throws IOException {
        startWith(new Token(90_000, 9_000, false));
        until(() -> gauge("lifetime") == 90_000);
        assertThat(gauge("remaining")).isBetween(1.0, 9_000.0);
        assertThat(vault.count(RENEW)).isZero();

        vault.tokens.put("second", new Token(0, 0, false));
        Files.writeString(folder.resolve("token"), "second");
        until(() -> gauge("remaining") == Double.POSITIVE_INFINITY);

        vault.tokens.remove("first");
        Files.delete(folder.resolve("token"));
        assertThat(client.exists(KEY)).isTrue();
    }

    @Test
    void keepsRenewingItsTokenIfTheReplacementIsInvalid() throws IOException {
        startWith(SHORT);
        until(() -> vault.count(RENEW) > 0);

        Files.writeString(folder.resolve("token"), "mistyped");
        long renewals = vault.count(RENEW);
        until(() -> vault.count(RENEW) > renewals + 1);
        assertThat(client.exists(KEY)).isTrue();
    }

    @Test
    void tokenThatMayNotLookItselfUpWorksWithUnknownExpiration() throws IOException {
        vault.failures.put(LOOKUP, 403);
        startWith(SHORT);
        until(() -> vault.count(LOOKUP) > 1);

        assertThat(gauge("remaining")).isNaN();
        assertThat(client.exists(KEY)).isTrue();
    }

    @Test
    void logsInAgainOnlyIfRenewalFailsOrReachesTheMaximumTtl() throws IOException {
        Files.writeString(folder.resolve("jwt"), vault.validJwt);
        client = TransitClient.forService(
                vault.settings(folder, "kubernetes: {role: service, mount: cluster, jwt-file: jwt}"), metrics);
        until(() -> vault.count(RENEW) > 1);
        assertThat(vault.count(LOGIN)).isOne();

        vault.tokens.put("login-1", new Token(3_600, 1_000, true));
        until(() -> vault.count(LOGIN) == 2);
        vault.failures.put(RENEW, 400);
        until(() -> vault.count(LOGIN) > 2);
    }

    private void startWith(Token token) throws IOException {
        vault.tokens.put("first", token);
        Files.writeString(folder.resolve("token"), "first");
        client = TransitClient.forService(vault.settings(folder, "token-file: token"), metrics);
    }

    private double gauge(String name) {
        return metrics.get("countersign.vault.token." + name + ".seconds")
                .gauge()
                .value();
    }
}

package health.countersign.platform.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.network.OutboundProxy;
import health.countersign.platform.ProcessSettings;
import health.countersign.platform.settings.Settings;
import health.countersign.platform.settings.SettingsException;
import java.io.IOException;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how the network settings are read and which hosts they send to the proxy. No test opens a connection. */
class NetworkSettingsTest {
    private static final String URL = "COUNTERSIGN_NETWORK_PROXY_URL";

    @ParameterizedTest
    @CsvSource({
        "https://login.example/keys, true",
        "wss://ledger.example:9985, true",
        "https://hospital.example, false",
        "https://Records.HOSPITAL.example.:8443/fhir, false",
        "https://other-hospital.example, true",
        "https://hospital.example@login.example, true",
        "http://member.records.svc:8080, false",
        "http://ledger_1:9984, false",
        "http://10.20.3.4, false",
        "http://10.21.3.4, true",
        "http://10.20.3.example, true",
        "http://[fd00::5]:8080, false",
        "http://localhost:8080, false",
        "http://127.0.0.1:8080, false",
        "http://[::1]:8080, false",
        "socket://database.example:5432, false"
    })
    void selectsProxyUnlessHostIsExcepted(URI url, boolean proxied) {
        String except = ".hospital.example,*.svc,ledger_1,10.20.0.0/16,fd00::/8";
        OutboundProxy proxy = NetworkSettings.from(Map.of(
                        URL,
                        "http://proxy.example:3128",
                        "COUNTERSIGN_NETWORK_PROXY_EXCEPT",
                        except,
                        "COUNTERSIGN_TOKEN",
                        "unrelated"))
                .proxy()
                .orElseThrow()
                .proxy();

        assertThat(proxy.select(url))
                .extracting(Proxy::type)
                .containsExactly(proxied ? Proxy.Type.HTTP : Proxy.Type.DIRECT);
    }

    @ParameterizedTest
    @CsvSource({
        "PROXY_URL, proxy.example:3128, '''url'' such as'",
        "PROXY_URL, https://proxy.example, '''url'' such as'",
        "PROXY_URL, http://me:hunter2@proxy.example, put credentials in",
        "PROXY_PASSWORD, hunter2, both 'user' and 'password'",
        "PROXY_EXCEPT, db.example:5432, without a scheme or a port",
        "PROXY_EXCEPT, 10.*, such as 10.20.0.0/16",
        "PROXY_EXCEPT, 10.20.0.0/33, such as 10.20.0.0/16",
        "PROXI, anything, unknown environment variable"
    })
    void rejectsInvalidProxy(String name, String value, String message) {
        Map<String, String> environment = new HashMap<>(Map.of(URL, "http://proxy.example"));
        environment.put("COUNTERSIGN_NETWORK_" + name, value);

        assertThatThrownBy(() -> NetworkSettings.from(environment))
                .isInstanceOf(SettingsException.class)
                .hasMessageContaining(message)
                .hasMessageNotContaining("hunter2");
    }

    @ParameterizedTest
    @CsvSource({"missing.pem, cannot be read", "empty.pem, is empty", "text.pem, must contain certificates"})
    void rejectsUnusableTrustFile(String name, String message, @TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("empty.pem"), "");
        Files.writeString(folder.resolve("text.pem"), "not a certificate");

        assertThatThrownBy(read(folder, name)::install)
                .isInstanceOf(SettingsException.class)
                .hasMessageContaining(folder.resolve(name) + " " + message);
    }

    @Test
    void resolvesTrustFilesAgainstTheSettingsFolder(@TempDir Path folder) {
        assertThat(read(folder, List.of("a.pem", "b.pem")).trust())
                .containsExactly(folder.resolve("a.pem"), folder.resolve("b.pem"));
    }

    private static NetworkSettings read(Path folder, Object trust) {
        return Settings.read(ProcessSettings.class, folder, Map.of("network", Map.of("trust", trust)), Map.of())
                .network();
    }
}

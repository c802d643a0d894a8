package health.countersign.lab.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import health.countersign.app.console.CommandFailure;
import health.countersign.lab.signin.SmartClients;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class SmartClientOptionsTest {
    @TempDir
    private Path directory;

    @Test
    void registersRedirectUrisAndOnlyThePublicPartOfAKey() throws Exception {
        ECKey key = new ECKeyGenerator(Curve.P_384).keyID("1").generate();
        Path file = Files.writeString(directory.resolve("key.json"), key.toJSONString());

        SmartClients clients = parse(
                        "--smart-app=a=http://localhost:3000/?b=c",
                        "--smart-app=a=http://[::1]/",
                        "--smart-keys=b=" + file)
                .clients();

        assertThat(clients.redirectUris().get("a"))
                .map(URI::toString)
                .containsExactly("http://localhost:3000/?b=c", "http://[::1]/");
        assertThat(clients.keys().get("b").getKeys()).containsExactly(key.toPublicJWK());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --smart-app=http://localhost:3000/?a=b      | must start with a client ID
            --smart-app=a=https://app.example/          | at localhost
            --smart-app=a=http://localhost@app.example/ | at localhost
            --smart-app=a=localhost:3000                | HTTP or HTTPS
            --smart-app=a=http://localhost/#/ready      | without a fragment
            --smart-keys=a=missing.json                 | cannot read the file missing.json
            """)
    void rejectsInvalidRegistration(String option, String message) {
        assertThatThrownBy(parse(option)::clients)
                .isInstanceOf(CommandFailure.class)
                .hasMessageContaining(message);
    }

    @Test
    void rejectsKeysThatCannotVerifyAnAssertion() throws Exception {
        String wrongCurve =
                new ECKeyGenerator(Curve.P_256).keyID("1").generate().toJSONString();
        String withoutId = new ECKeyGenerator(Curve.P_384).generate().toJSONString();

        for (String content : List.of(wrongCurve, withoutId, "{\"keys\": []}", "-----BEGIN PUBLIC KEY-----", "")) {
            Path file = Files.writeString(directory.resolve("keys.json"), content);
            assertThatThrownBy(parse("--smart-keys=a=" + file)::clients).isInstanceOf(CommandFailure.class);
        }
    }

    @Test
    void separateProcessesTakeNoClients() {
        assertThatThrownBy(parse("--smart-app=a=http://localhost/")::requireNone)
                .hasMessageContaining("--processes");
    }

    private static SmartClientOptions parse(String... arguments) {
        return CommandLine.populateCommand(new SmartClientOptions(), arguments);
    }
}

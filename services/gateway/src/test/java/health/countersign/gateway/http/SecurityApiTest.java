package health.countersign.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.OrganizationId;
import health.countersign.gateway.hl7v2.EndpointSettings;
import health.countersign.gateway.hl7v2.feed.FeedSettings;
import health.countersign.platform.operations.SecurityCheck;
import health.countersign.platform.settings.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SecurityApiTest {
    @TempDir
    private Path directory;

    record Connections(Map<String, EndpointSettings> mllp, Map<String, FeedSettings> feeds) {}

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            mllp: {a: {host: 0.0.0.0}}                              | 'key' and 'client-ca' under 'mllp.a'
            mllp: {a: {host: '::', certificate: c, key: k}}         | set 'client-ca' under 'mllp.a'
            mllp: {a: {application-acks: {host: lab, port: 1}}}     | 'tls' under 'mllp.a.application-acks'
            feeds: {b: {host: ward, port: 1, events: 'https://n'}}  | 'tls' under 'feeds.b'
            """)
    void namesTheMissingSettings(String yaml, String remedy) throws IOException {
        SecurityCheck check = check(yaml);

        assertThat(check.result()).isEqualTo("unsafe");
        assertThat(check.detail()).contains(remedy);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "mllp: {a: {port: 1, application-acks: {host: localhost, port: 2}}}",
                "mllp: {a: {host: 0.0.0.0, certificate: c, key: k, client-ca: a}}",
                "feeds: {b: {host: ward, port: 1, tls: true, events: 'https://n'}}"
            })
    void passesWithLoopbackOrTls(String yaml) throws IOException {
        assertThat(check(yaml).passed()).isTrue();
    }

    private SecurityCheck check(String yaml) throws IOException {
        Path file = Files.writeString(directory.resolve("gateway.yaml"), yaml);
        Connections settings = Settings.read(Connections.class, Optional.of(file), Map.of());
        return new SecurityApi(new OrganizationId("clinic"), settings.mllp(), settings.feeds()).check();
    }
}

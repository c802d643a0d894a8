package health.countersign.restapi;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ArrayNode;
import health.countersign.platform.http.HttpSettings;
import health.countersign.platform.log.KafkaSettings;
import health.countersign.platform.settings.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CertificateExpiryReporterTest {
    private static final String PEM = """
            -----BEGIN CERTIFICATE-----
            MIIBgzCCASmgAwIBAgIUEV0vzcjVi5GAld27ZI0UMeoxoPkwCgYIKoZIzj0EAwIw
            FzEVMBMGA1UEAwwMd2FyZC5leGFtcGxlMB4XDTI2MTIyNTIyNDAxOFoXDTI3MDEy
            NDIyNDAxOFowFzEVMBMGA1UEAwwMd2FyZC5leGFtcGxlMFkwEwYHKoZIzj0CAQYI
            KoZIzj0DAQcDQgAEilnk0LdUwulQnVenBXiaReWqt6FdZdinuASSNF9C12CX+RY5
            heXydVDxSMQoW+Z32cV0txGneNOdvTWrwlHjWaNTMFEwHQYDVR0OBBYEFLqnWvwV
            9vQvWi4rbHYPlzBcYlKbMB8GA1UdIwQYMBaAFLqnWvwV9vQvWi4rbHYPlzBcYlKb
            MA8GA1UdEwEB/wQFMAMBAf8wCgYIKoZIzj0EAwIDSAAwRQIhAM/2GWJPX+fdMgQB
            wSQ41s6rGrKIxIe3QdDveyROCaTlAiBDNiI0qYRLDHKUqSyBxkbLs8+brVT8IC4j
            DqynXyOArw==
            -----END CERTIFICATE-----
            """;

    @TempDir
    private Path directory;

    @Test
    void reportsExpiryOfApiCertificate() throws IOException {
        ArrayNode expiries = expiries(PEM);

        assertThat(expiries).hasSize(1);
        assertThat(expiries.get(0).get("subject").asText()).isEqualTo("CN=ward.example");
        assertThat(Instant.ofEpochMilli(expiries.get(0).get("ends").asLong())).isEqualTo("2027-01-24T22:40:18Z");
    }

    @Test
    void findsCertificateAfterPrivateKey() throws IOException {
        String key = "-----BEGIN %1$s-----\nAAAA\n-----END %1$s-----\n".formatted("PRIVATE KEY");

        assertThat(expiries(key + PEM)).isEqualTo(expiries(PEM));
    }

    @Test
    void omitsTruncatedCertificateFile() throws IOException {
        assertThat(expiries(PEM.substring(0, 100))).isEmpty();
    }

    private ArrayNode expiries(String pem) throws IOException {
        String file = Files.writeString(directory.resolve("api.pem"), pem).toString();
        HttpSettings http = Settings.of(HttpSettings.class, Map.of("port", 0, "certificate", file, "key", file));
        return new CertificateExpiryReporter(http, KafkaSettings.at("127.0.0.1:1")).expiries();
    }
}

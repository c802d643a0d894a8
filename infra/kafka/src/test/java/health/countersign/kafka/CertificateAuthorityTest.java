package health.countersign.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CertificateAuthorityTest {
    @TempDir
    Path directory;

    @Test
    void doesNotOverwriteKeyIfCertificateIsMissing() throws Exception {
        CertificateAuthority.in(directory, InstantSource.system());
        Path key = directory.resolve("ca-key.pem");
        String before = Files.readString(key);
        Files.delete(directory.resolve("ca.pem"));

        assertThatThrownBy(() -> CertificateAuthority.in(directory, InstantSource.system()))
                .hasRootCauseMessage(
                        key + ": this CA key has no ca.pem next to it; restore ca.pem, or delete the key file to"
                                + " create a new certificate authority");

        assertThat(key).hasContent(before);
    }
}

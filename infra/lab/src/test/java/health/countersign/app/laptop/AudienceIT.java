package health.countersign.app.laptop;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.consortium.Addresses;
import health.countersign.app.consortium.ConsortiumFiles;
import health.countersign.app.consortium.LocalTokens;
import health.countersign.app.consortium.Scopes;
import health.countersign.domain.OrganizationId;
import health.countersign.lab.Usual;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a token is worth at the endpoints of a new consortium. */
class AudienceIT {
    private static final OrganizationId HOSPITAL = new OrganizationId("hospital-a");
    private static final OrganizationId INSURER = new OrganizationId("insurer");

    @TempDir
    private Path directory;

    @Test
    void aTokenThatWasShownToOneOrganizationIsWorthNothingAtAnother() throws Exception {
        ConsortiumFiles files = new ConsortiumFiles(directory);

        try (Laptop laptop = Usual.laptop(files)) {
            Addresses addresses = laptop.addresses();
            URI hospital = addresses.services().get(HOSPITAL);
            URI insurer = addresses.services().get(INSURER);
            LocalTokens issuer = LocalTokens.of(files);
            String own = issuer.token(HOSPITAL, "somebody", Scopes.ALL);
            String shown = issuer.tokenAt(INSURER, HOSPITAL, "somebody", Scopes.ALL);

            assertThat(status(hospital, "/fhir/.well-known/smart-configuration", "none"))
                    .as("where tokens are is told to anybody")
                    .isEqualTo(200);
            assertThat(status(hospital, "/v1/cards", own)).isEqualTo(200);
            assertThat(status(addresses.notification(), "/v1/consortium", own)).isEqualTo(200);
            assertThat(status(insurer, "/v1/cards", own)).isEqualTo(401);
            assertThat(status(insurer, "/v1/cards", shown))
                    .as("known, and not its own")
                    .isEqualTo(403);
            assertThat(status(hospital, "/v1/cards", shown)).isEqualTo(401);
            assertThat(status(addresses.notification(), "/v1/consortium", shown))
                    .isEqualTo(401);
        }
    }

    private static int status(URI service, String path, String token) throws IOException, InterruptedException {
        return Usual.send(Usual.request(service.resolve(path), token)).statusCode();
    }
}

package health.countersign.lab;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.console.LogFile;
import health.countersign.app.consortium.Addresses;
import health.countersign.app.consortium.ConsortiumFiles;
import health.countersign.app.consortium.LocalScopes;
import health.countersign.app.consortium.LocalTokens;
import health.countersign.domain.OrganizationId;
import health.countersign.lab.local.LocalConsortium;
import health.countersign.processes.LongRunning;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Builds the example in the client's README with Maven outside this repository, and runs it against a consortium. */
@LongRunning
class PartnerProjectIT {
    private static final OrganizationId HOSPITAL = new OrganizationId("hospital-a");

    @TempDir
    private Path directory;

    @Test
    void aPartnerSubmitsReadsSearchesAndFollowsWithTheClientAlone() throws Exception {
        LogFile.quiet(false);
        PartnerProject partner = PartnerProject.build(directory.resolve("partner"));
        ConsortiumFiles files = new ConsortiumFiles(directory.resolve("data"));

        try (LocalConsortium local = ConsortiumFixtures.startLocal(files)) {
            Addresses addresses = local.addresses();
            String output = partner.run(
                    addresses.services().get(HOSPITAL).toString(),
                    addresses.notification().toString(),
                    LocalTokens.of(files).token(HOSPITAL, "partner", LocalScopes.ALL));

            assertThat(output)
                    .contains("event: submitted", "outcome: committed []", "entry: {\"resourceType\":\"Patient\"")
                    .contains("versions: 1");
        }
    }
}

package health.countersign.lab;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.console.LogConfigurator;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.consortium.LocalKeyTokenIssuer;
import health.countersign.app.consortium.LocalTokenScopes;
import health.countersign.app.consortium.ProgramAddresses;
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
    void partnerGetsTheLibraryVersionsThatThisBuildTests() throws Exception {
        String testedClassPath = System.getProperty("java.class.path");

        assertThat(ClientExampleProject.build(directory).libraries())
                .isNotEmpty()
                .filteredOn(library -> !testedClassPath.contains(library))
                .isEmpty();
    }

    @Test
    void aPartnerSubmitsReadsSearchesAndFollowsWithTheClientAlone() throws Exception {
        LogConfigurator.quiet(false);
        ClientExampleProject partner = ClientExampleProject.build(directory.resolve("partner"));
        ConsortiumDirectoryLayout files = new ConsortiumDirectoryLayout(directory.resolve("data"));

        try (LocalConsortium local = ConsortiumFixtures.startLocal(files)) {
            ProgramAddresses addresses = local.addresses();
            String output = partner.run(
                    addresses.services().get(HOSPITAL).toString(),
                    addresses.notification().toString(),
                    LocalKeyTokenIssuer.of(files).token(HOSPITAL, "partner", LocalTokenScopes.ALL));

            assertThat(output)
                    .contains("event: submitted", "outcome: committed []", "entry: {\"resourceType\":\"Patient\"")
                    .contains("versions: 1");
        }
    }
}

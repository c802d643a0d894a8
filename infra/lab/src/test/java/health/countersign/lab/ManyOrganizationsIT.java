package health.countersign.lab;

import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.command.CommandResult;
import health.countersign.app.console.LogConfigurator;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.proof.IndependentVerifier;
import health.countersign.consortium.keys.FoundingTerms;
import health.countersign.domain.OrganizationId;
import health.countersign.lab.attack.ConsortiumClients;
import health.countersign.lab.demo.DemoClientSession;
import health.countersign.lab.local.LocalConsortium;
import health.countersign.lab.local.TrialTerms;
import health.countersign.processes.LongRunning;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a consortium that has too many organizations for all of them to sign the same ledger transaction. */
@LongRunning
class ManyOrganizationsIT {
    private static final OrganizationId AUTHOR = new OrganizationId("hospital-010");
    private static final List<OrganizationId> PARTIES =
            Stream.of("hospital-010", "hospital-011").map(OrganizationId::new).toList();

    @TempDir
    private Path directory;

    @Test
    void onlyPartiesSeeAChangeAmongSeventyOrganizations() throws Exception {
        LogConfigurator.quiet(false);
        ConsortiumDirectoryLayout files = new ConsortiumDirectoryLayout(directory.resolve("data"));
        FoundingTerms agreement = FoundingTerms.withDefaults(
                        "many", TrialTerms.ofSize(70).founders(), "embedded")
                .withLanes(1);
        Path pack = directory.resolve("card.zip");
        try (LocalConsortium local = ConsortiumFixtures.startLocal(files, agreement);
                DemoClientSession demoSession = new DemoClientSession(files)) {
            demoSession.listenAsAuthors();
            ConsortiumClients clients = demoSession.clients();
            String card = await(ConsortiumFixtures.open(
                            clients, AUTHOR, UUID.randomUUID().toString()))
                    .card();
            // Wait for all services to catch up, because a lagging service would appear not to have the card.
            local.addresses()
                    .services()
                    .keySet()
                    .forEach(member -> eventually(() -> assertThat(clients.members()
                                    .of(member)
                                    .get("/v1/consortium/transactions?from=1")
                                    .await()
                                    .json()
                                    .getJsonArray("transactions"))
                            .isNotEmpty()));

            eventually(() -> assertThat(local.addresses().services().keySet())
                    .filteredOn(member ->
                            clients.members().card(member, card).await().status() != 404)
                    .containsExactlyElementsOf(PARTIES));
            CommandResult.runIn(files, "verify").ok();
            CommandResult.runIn(files, "export", "--as", AUTHOR.value(), "--card", card, "--out", pack.toString())
                    .ok();
        }
        assertThat(IndependentVerifier.launch(pack, files.consortium()).lines()).contains("verified");
    }
}

package health.countersign.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import health.countersign.app.attack.ConsortiumClients;
import health.countersign.app.attack.FhirSamples;
import health.countersign.app.client.Accepted;
import health.countersign.app.console.Exit;
import health.countersign.app.console.LogFile;
import health.countersign.app.consortium.ConsortiumFiles;
import health.countersign.app.demo.Visit;
import health.countersign.app.laptop.FirstAmendment;
import health.countersign.app.laptop.Laptop;
import health.countersign.app.laptop.LaptopPorts;
import health.countersign.app.laptop.LaptopSettings;
import health.countersign.app.proof.IndependentVerifier;
import health.countersign.client.Change;
import health.countersign.domain.OrganizationId;
import health.countersign.member.keys.Agreement;
import health.countersign.processes.LongCampaign;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** More organizations than can sign one transaction of the ledger. */
@LongCampaign
class ManyOrganizationsIT {
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final OrganizationId AUTHOR = new OrganizationId("hospital-010");
    private static final List<OrganizationId> PARTIES = Stream.of(
                    "hospital-010", "hospital-011", "insurer-010", "office-010")
            .map(OrganizationId::new)
            .toList();

    @TempDir
    private Path directory;

    @Test
    void seventyTakeAChangeThatOnlyItsPartiesSee() throws Exception {
        LogFile.quiet(false);
        ConsortiumFiles files = new ConsortiumFiles(directory.resolve("data"));
        Agreement usual = Agreement.usual("many", Agreement.trial(70).founders(), "embedded")
                .withLanes(1);
        Path pack = directory.resolve("card.zip");
        try (Laptop laptop = Laptop.start(new LaptopSettings(files, LaptopPorts.free(), usual), (part, time) -> {});
                Visit visit = new Visit(files)) {
            visit.listenAsAuthors();
            ConsortiumClients clients = visit.clients();
            String card = committedCard(clients);
            // Who has entered the amendment has read all that stands before it on the lane.
            FirstAmendment.make(files);

            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(
                                    laptop.addresses().services().keySet())
                            .filteredOn(member ->
                                    clients.members().card(member, card).await().status() != 404)
                            .containsExactlyElementsOf(PARTIES));
            assertThat(run(files, "verify")).isEqualTo(Exit.OK);
            assertThat(run(files, "export", "--as", AUTHOR.value(), "--card", card, "--out", pack.toString()))
                    .isEqualTo(Exit.OK);
        }
        assertThat(IndependentVerifier.launch(pack, files.consortium()).lines()).contains("verified");
    }

    private static String committedCard(ConsortiumClients clients) throws Exception {
        Change opening = Change.of("first visit")
                .entry(FhirSamples.patient(UUID.randomUUID().toString()));
        String key = UUID.randomUUID().toString();
        Accepted opened = Accepted.of(clients.retrying()
                .send(() -> clients.members().open(AUTHOR, opening, key))
                .await());
        assertThat(clients.outcomes()
                        .of(opened.change())
                        .await(PATIENCE.toSeconds(), TimeUnit.SECONDS)
                        .isCommitted())
                .isTrue();
        return opened.card();
    }

    private static int run(ConsortiumFiles files, String... words) {
        return LabMain.commandLine()
                .execute(Stream.concat(
                                Stream.of(words),
                                Stream.of("--dir", files.directory().toString()))
                        .toArray(String[]::new));
    }
}

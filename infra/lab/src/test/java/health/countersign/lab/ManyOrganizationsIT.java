package health.countersign.lab;

import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.command.CommandResult;
import health.countersign.app.console.LogConfigurator;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.proof.IndependentVerifier;
import health.countersign.client.RestClient;
import health.countersign.consortium.keys.FoundingTerms;
import health.countersign.domain.MemberProfile;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.SharingTerm;
import health.countersign.lab.attack.ConsortiumClients;
import health.countersign.lab.client.MemberClients;
import health.countersign.lab.demo.DemoClientSession;
import health.countersign.lab.local.LocalConsortium;
import health.countersign.lab.local.TrialTerms;
import health.countersign.lab.samples.SampleNetwork;
import health.countersign.processes.LongRunning;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

    @Test
    void importsClaimsAmongSixtyOrganizationsWhoseSharingFollowsThePatient() throws Exception {
        LogConfigurator.quiet(false);
        ConsortiumDirectoryLayout files = new ConsortiumDirectoryLayout(directory.resolve("data"));
        OrganizationId insurer = new OrganizationId("insurer-001");
        MemberProfile withOffice =
                new MemberProfile(List.of(), List.of(), List.of(), List.of(new OrganizationId("office-001")));
        FoundingTerms terms = FoundingTerms.withDefaults(
                        "many", TrialTerms.ofSize(60).founders(), "embedded")
                .withSharing(Optional.of(SharingTerm.TREATMENT))
                .withProfiles(
                        Map.of(new OrganizationId("hospital-001"), withOffice, insurer, FoundingTerms.SAMPLE_INSURER))
                .withLanes(1);

        try (LocalConsortium local = ConsortiumFixtures.startLocal(files, terms);
                DemoClientSession demoSession = new DemoClientSession(local.files())) {
            String report = CommandResult.run(
                            LabMain.commandLine(),
                            "load",
                            "--dir=" + files.directory(),
                            "--import=src/main/resources/patients",
                            "--claims",
                            "--warm-up=0",
                            "--changes=500")
                    .ok()
                    .text();

            MemberClients members = demoSession.clients().members();
            eventually(() -> assertThat(report)
                    .containsPattern("claims +%d of these resources".formatted(count(members.of(insurer), "Claim"))));
            assertThat(count(members.of(new OrganizationId("insurer-002")), "Patient"))
                    .isZero();
        }
    }

    @Test
    void submitBringsThePlanOntoTheCardsThatItsClaimsName() throws Exception {
        ConsortiumDirectoryLayout files = new ConsortiumDirectoryLayout(directory.resolve("data"));

        try (LocalConsortium local = ConsortiumFixtures.startLocal(files, SampleNetwork.terms());
                DemoClientSession demoSession = new DemoClientSession(local.files())) {
            CommandResult.runIn(files, "submit", "src/main/resources/patients").ok();

            MemberClients members = demoSession.clients().members();
            eventually(() -> assertThat(count(members.of(new OrganizationId("insurer")), "Claim"))
                    .isPositive());
            assertThat(count(members.of(new OrganizationId("rival-insurer")), "Patient"))
                    .isZero();
        }
    }

    private static int count(RestClient member, String type) {
        return ConsortiumFixtures.succeeded(
                        member.get("/fhir/" + type + "?_count=1").await())
                .json()
                .getInteger("total");
    }
}

package health.countersign.lab;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.attack.ConsortiumClients;
import health.countersign.app.attack.FhirSamples;
import health.countersign.app.command.Said;
import health.countersign.app.console.Exit;
import health.countersign.app.console.LogFile;
import health.countersign.app.consortium.ConsortiumFiles;
import health.countersign.app.demo.Visit;
import health.countersign.app.laptop.Laptop;
import health.countersign.app.proof.IndependentVerifier;
import health.countersign.app.proof.IndependentVerifier.Answer;
import health.countersign.app.proof.OurVerifier;
import health.countersign.domain.OrganizationId;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A pack of a real card, judged when everything that made it is gone. */
class ExportIT {
    private static final OrganizationId HOSPITAL = new OrganizationId("hospital-a");

    @TempDir
    private Path directory;

    @BeforeEach
    void onlyTheProgramTalks() {
        LogFile.quiet(false);
    }

    @Test
    void whatWasAgreedIsVerifiedWithoutAnyService() throws Exception {
        ConsortiumFiles files = new ConsortiumFiles(directory.resolve("data"));
        Path pack = directory.resolve("own.zip");
        Path ofInsurer = directory.resolve("insurer.zip");
        String card;
        try (Laptop laptop = Usual.laptop(files);
                Visit visit = new Visit(files)) {
            assertThat(laptop.addresses().services()).containsKey(HOSPITAL);
            card = card(visit.clients());
            Said.in(files, "export", "--card", card, "--out", pack.toString()).ok();
            Said.in(files, "export", "--as", "insurer", "--card", card, "--out", ofInsurer.toString())
                    .ok();
            String unknown = UUID.randomUUID().toString();
            assertThat(Said.in(files, "export", "--card", unknown, "--out", pack.toString())
                            .exit())
                    .isEqualTo(Exit.NO);
        }

        Answer own = OurVerifier.judge(pack, files.consortium());

        assertThat(own.exit()).as(String.join("\n", own.lines())).isEqualTo(Exit.OK);
        assertThat(own.lines()).contains("card %s: valid, 2 contents".formatted(card), "verified");
        assertThat(IndependentVerifier.launch(pack, files.consortium())).isEqualTo(own);
        assertThat(OurVerifier.judge(ofInsurer, files.consortium()).lines())
                .contains("card %s: valid, 1 contents".formatted(card), "verified");
        assertThat(directory.toFile().list()).containsExactlyInAnyOrder("data", "own.zip", "insurer.zip");
    }

    @Test
    void whatCannotBeReadOrWrittenIsTold() throws Exception {
        ConsortiumFiles files = new ConsortiumFiles(directory.resolve("none"));

        Said unread = Said.in(files, "export");
        Said malformed = Said.in(files, "export", "--card", "x");

        assertThat(List.of(unread.exit(), malformed.exit())).containsOnly(Exit.USAGE);
        assertThat(unread.text()).contains("cannot read the consortium file").doesNotContain("\tat ");
        assertThat(malformed.text()).contains("x is not the id of a card");
        assertThat(directory).isEmptyDirectory();
    }

    /** A card with an opening, which all read, and an observation, which only medical organizations read. */
    private static String card(ConsortiumClients clients) {
        String patient = UUID.randomUUID().toString();
        String card = Usual.open(clients, HOSPITAL, patient).await().card();
        Usual.add(
                        clients,
                        HOSPITAL,
                        card,
                        FhirSamples.observation(UUID.randomUUID().toString(), patient, 37.5))
                .await();
        return card;
    }
}

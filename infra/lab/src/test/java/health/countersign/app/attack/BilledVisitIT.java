package health.countersign.app.attack;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.client.Accepted;
import health.countersign.app.client.Outcomes.Outcome;
import health.countersign.app.console.LogFile;
import health.countersign.app.consortium.ConsortiumFiles;
import health.countersign.app.demo.Visit;
import health.countersign.app.laptop.Laptop;
import health.countersign.app.laptop.LaptopPorts;
import health.countersign.app.laptop.LaptopSettings;
import health.countersign.client.Change;
import health.countersign.client.Response;
import health.countersign.domain.OrganizationId;
import health.countersign.member.keys.Agreement;
import health.countersign.processes.LongCampaign;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** On one machine a billing office bills a visit over HTTP and handles no citations. */
@LongCampaign
class BilledVisitIT {
    private static final OrganizationId HOSPITAL = new OrganizationId("hospital-a");
    private static final OrganizationId BILLING = new OrganizationId("billing-office");

    @TempDir
    private Path directory;

    @BeforeEach
    void onlyTheProgramTalks() {
        LogFile.quiet(false);
    }

    @Test
    void aClaimWithoutCitationsIsCommitted() throws Exception {
        ConsortiumFiles files = new ConsortiumFiles(directory);
        LaptopSettings settings = new LaptopSettings(files, LaptopPorts.free(), Agreement.laptop());
        try (Laptop laptop = Laptop.start(settings, (part, time) -> {});
                Visit visit = new Visit(files)) {
            assertThat(laptop.addresses().services()).containsKeys(HOSPITAL, BILLING);
            ConsortiumClients clients = visit.clients();
            String patient = FhirSamples.id();
            String encounter = FhirSamples.id();
            Change opening = Change.of("new").entry(FhirSamples.patient(patient));
            Response opened = clients.members()
                    .open(HOSPITAL, opening, UUID.randomUUID().toString())
                    .await();
            assertThat(outcome(clients, opened)).matches(Outcome::isCommitted);
            String card = Accepted.of(opened).card();
            Response cared = submit(clients, HOSPITAL, card, FhirSamples.encounter(encounter, patient));
            assertThat(outcome(clients, cared)).matches(Outcome::isCommitted);

            Response claimed = submit(clients, BILLING, card, FhirSamples.claim(FhirSamples.id(), patient, encounter));

            assertThat(outcome(clients, claimed)).matches(Outcome::isCommitted);
        }
    }

    private static Response submit(ConsortiumClients clients, OrganizationId author, String card, byte[] resource) {
        String key = UUID.randomUUID().toString();
        Change change = Change.of("care").entry(resource);
        return clients.retrying()
                .sendUntilThere(() -> clients.members().submit(author, card, change, key))
                .await();
    }

    private static Outcome outcome(ConsortiumClients clients, Response reply) {
        assertThat(reply.isSuccess()).as(reply.problem().toString()).isTrue();
        return clients.outcomes().of(Accepted.of(reply).change()).await();
    }
}

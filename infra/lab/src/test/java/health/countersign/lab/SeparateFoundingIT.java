package health.countersign.lab;

import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.command.CommandResult;
import health.countersign.app.console.LogConfigurator;
import health.countersign.domain.OrganizationId;
import health.countersign.lab.cluster.ProgramProcess;
import health.countersign.lab.cluster.ProgramProcess.Program;
import health.countersign.lab.run.LabProgramKind;
import health.countersign.platform.auth.LocalTokenIssuer;
import health.countersign.platform.operations.WallClock;
import health.countersign.processes.FreePortAllocator;
import health.countersign.processes.LongRunning;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the steps of docs/consortium/guide.md with two organizations whose programs run as separate processes. */
@LongRunning
class SeparateFoundingIT {

    private final List<Integer> free = FreePortAllocator.take(5);
    private final Map<String, Integer> ports = Map.of("lab", free.get(0), "ward", free.get(1));
    private final String ledger = "http://127.0.0.1:" + free.get(2);
    private final String endpointOptions = "--kafka 127.0.0.1:%d --ledger %s --ledger-stream ws://127.0.0.1:%d"
            .formatted(free.get(3), ledger, free.get(4));
    private final List<ProgramProcess> programs = new ArrayList<>();

    @TempDir
    private Path root;

    @AfterEach
    void killPrograms() {
        programs.forEach(program -> program.process().kill());
    }

    @Test
    void foundersCountersignAndAuthenticateEachOther() throws Exception {
        LogConfigurator.quiet(false);
        foundConsortium();
        startEverything();
        String patient = UUID.randomUUID().toString();
        Files.writeString(
                root.resolve("patient.json"),
                "{\"resourceType\": \"Patient\", \"id\": \"%s\", \"name\": [{\"family\": \"Example\"}]}"
                        .formatted(patient));

        CommandResult submitted = succeed("submit @patient.json --dir @ward --as ward --wait 240");

        assertThat(submitted.text()).contains("committed", "countersigned by lab");
        until(() -> CommandResult.runAt(root, "card --patient Example --dir @lab --as lab")
                        .exit()
                == 0);
        assertThat(labAccessLog(patient, submitted.card())).contains("\"organization\":\"lab\"");
        succeed("verify --consortium @lab/consortium.json --ledger " + ledger);
    }

    private void foundConsortium() {
        ports.forEach((id, port) ->
                succeed("consortium prepare @%s --id %s --name %s --role medical --url http://127.0.0.1:%d"
                        .formatted(id, id, id, port)));
        CommandResult draft = succeed("consortium draft --id valley --lanes 4 --out @founding.json"
                + " @lab/lab.member.json @ward/ward.member.json");
        String agreed = " --fingerprint " + draft.fingerprint();
        succeed("consortium sign @ward @founding.json" + agreed);
        succeed("consortium sign @lab @ward/founding.json" + agreed);
        succeed("consortium sign @ward @lab/founding.json" + agreed);
        ports.forEach((id, port) ->
                succeed("consortium finish @%s @ward/founding.json --port %d %s".formatted(id, port, endpointOptions)));
    }

    private void startEverything() {
        start(LabProgramKind.BROKER, "ward/broker.yaml");
        start(LabProgramKind.LEDGER, "ward/ledger.yaml");
        programs.forEach(ProgramProcess::awaitReady);
        succeed("consortium open @lab " + endpointOptions);
        start(LabProgramKind.MEDICAL, "ward/organizations/ward/medical.yaml");
        start(LabProgramKind.MEDICAL, "lab/organizations/lab/medical.yaml");
        start(LabProgramKind.VALIDATOR, "lab/organizations/lab/validator.yaml");
        programs.forEach(ProgramProcess::awaitReady);
    }

    /** Starts a program on a free management port, because the port in its settings may be in use. */
    private void start(LabProgramKind program, String settings) {
        int management = FreePortAllocator.take(1).get(0);
        Map<String, String> overlay = Map.of("COUNTERSIGN_MANAGEMENT_PORT", String.valueOf(management));
        String name = program + "-" + programs.size();
        programs.add(ProgramProcess.start(
                program, new Program(name, root.resolve(settings), management, overlay), root.resolve("logs")));
    }

    /**
     * Returns the laboratory's log of who read the card, as the patient sees it. The request goes through the service
     * of the organization "ward". That service calls the laboratory using the address and token keys that the founders
     * exchanged.
     */
    private String labAccessLog(String patient, String card) throws IOException, InterruptedException {
        String token = LocalTokenIssuer.loadOrCreate(
                        root.resolve("ward/issuer/issuer.key"), "countersign-laptop", WallClock.system())
                .issueToPatient("ward", new OrganizationId("ward"), patient);
        URI reads = URI.create("http://127.0.0.1:%d/v1/cards/%s/reads/lab".formatted(ports.get("ward"), card));
        HttpResponse<String> response = ConsortiumFixtures.send(ConsortiumFixtures.request(reads, token));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response.body();
    }

    private CommandResult succeed(String command) {
        return CommandResult.runAt(root, command).ok();
    }
}

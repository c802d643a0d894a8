package health.countersign.lab.manual;

import static health.countersign.lab.manual.ManualPage.CONSORTIUM;
import static health.countersign.lab.manual.ManualPage.KAFKA;
import static health.countersign.lab.manual.NodeOperator.TIMEOUT;
import static health.countersign.lab.manual.NodeOperator.find;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.command.CommandResult;
import health.countersign.bigchaindb.NodePrograms;
import health.countersign.processes.DetachedProcess;
import health.countersign.processes.FreePortAllocator;
import health.countersign.processes.LongRunning;
import health.countersign.processes.MongoDbServer;
import health.countersign.processes.TestPrerequisiteCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the manual's own commands, from nothing to three organizations with their own BigchainDB nodes, MongoDB, and
 * three Kafka brokers with TLS and ACLs. It then adds a fourth node. The services keep the generated settings, so they
 * use plain HTTP and the local token issuer.
 */
@LongRunning
class ProductionFoundingIT {
    private static final String FINGERPRINT = "Fingerprint of this \\w+: (\\w+)";
    private static final Pattern CHANGES = Pattern.compile("(\\d+) changes");

    private final List<DetachedProcess> brokers = new ArrayList<>();
    private final List<NodeOperator> nodes = new ArrayList<>();
    private final List<OperatorMachine> founders = new ArrayList<>();

    @TempDir
    private Path root;

    private OperatorMachines machines;
    private MongoDbServer mongoDb;
    private OperatorMachine kafkaOperator;
    private int patients;

    @BeforeEach
    void startMongoDb() throws IOException {
        machines = new OperatorMachines(root);
        TestPrerequisiteCheck.require(NodePrograms.missing());
        mongoDb = MongoDbServer.start(root.resolve("mongodb"));
    }

    @AfterEach
    void killEverything() {
        machines.close();
        if (mongoDb != null) {
            mongoDb.close();
        }
    }

    @Test
    void threeOrganizationsGoLiveAndAddANode() throws IOException {
        setUpKafka();
        Stream.of("ward", "lab", "clinic").forEach(this::prepareFounder);
        OperatorMachine ward = founders.get(0);
        signAndFinish(ward);
        ward.send("founding.json", kafkaOperator, "founding.json");
        kafkaOperator.run(KAFKA.block("kafka-topics"));
        nodes.forEach(NodeOperator::setUp);
        nodes.forEach(NodeOperator::awaitReady);
        ward.run(CONSORTIUM.block("founding-open"));
        startServices();

        assertThat(checkInstallation("First")).contains("signed by more than two thirds of 3 validators");

        ward.run("mv check.zip before.zip");
        NodeOperator hospice = addFourthNode();
        nodes.get(2).stop();

        assertThat(checkInstallation("Third"))
                .contains("signed by more than two thirds of the validators of their time");
        CommandResult.runAt(ward.file("."), "verify --consortium @data/consortium.json --pack @before.zip")
                .ok();
        assertThat(hospice.run("node-status")).contains("tolerated failures: 1");
    }

    /** Submits a new patient, and verifies the ledger and a pack that has the changes of all patients so far. */
    private String checkInstallation(String family) {
        String output = founders.get(0).replace("Example", family).run(CONSORTIUM.block("founding-check"));
        patients++;
        String verdict = output.substring(output.lastIndexOf(" valid blocks"));
        assertThat(verdict).endsWith("\nverified");
        assertThat(CHANGES.matcher(verdict)
                        .results()
                        .mapToInt(lane -> Integer.parseInt(lane.group(1)))
                        .sum())
                .as(verdict)
                .isEqualTo(patients);
        return verdict;
    }

    private void setUpKafka() {
        kafkaOperator = machines.add("admin");
        kafkaOperator.run(KAFKA.block("kafka-authority"));
        issueCertificates(kafkaOperator, "operator");
        String cluster = kafkaOperator.run("kafka-storage.sh random-uuid");
        List<Integer> clients = FreePortAllocator.take(3);
        List<Integer> controllers = FreePortAllocator.take(3);
        kafkaOperator.set("KAFKA", "localhost:%d,localhost:%d,localhost:%d".formatted(clients.toArray()));
        for (int i = 0; i < 3; i++) {
            OperatorMachine broker = machines.add("k" + (i + 1))
                    .set("NUMBER", i + 1)
                    .set("HOST", "localhost")
                    .set("CLUSTER", cluster)
                    .set("VOTERS", "1@localhost:%d,2@localhost:%d,3@localhost:%d".formatted(controllers.toArray()))
                    .replace(":9092", ":" + clients.get(i))
                    .replace(":9093", ":" + controllers.get(i));
            issueCertificates(broker, "broker");
            broker.run(KAFKA.block("kafka-configure"));
            brokers.add(broker.start("broker", KAFKA.block("kafka-start")));
        }
    }

    private void issueCertificates(OperatorMachine holder, String units) {
        String id = holder.get("ID");
        holder.set("UNITS", units).run(KAFKA.block("kafka-request"));
        List<String> names =
                Stream.of(units.split(" ")).map(unit -> id + "." + unit).toList();
        names.forEach(name -> holder.send("certificates/" + name + ".csr", kafkaOperator, name + ".csr"));
        kafkaOperator.run("ID=%s UNITS='%s' HOST=localhost\n".formatted(id, units) + KAFKA.block("kafka-sign"));
        names.forEach(name -> kafkaOperator.send(name + ".crt", holder, "certificates/" + name + ".crt"));
        kafkaOperator.send("ca.pem", holder, "certificates/ca.pem");
        holder.run(KAFKA.block("kafka-combine"));
    }

    private void prepareFounder(String id) {
        int port = FreePortAllocator.take(1).get(0);
        OperatorMachine founder = machines.add(id)
                .set("NAME", "The " + id)
                .set("ROLE", "medical")
                .set("URL", "http://127.0.0.1:" + port)
                .set("KAFKA", kafkaOperator.get("KAFKA"))
                .replace("--kafka ", "--port " + port + " --kafka ");
        founders.add(founder);
        nodes.add(new NodeOperator(founder, mongoDb.uri() + "/" + id));
        founder.run(CONSORTIUM.block("founding-prepare"));
        founder.send("data/" + id + ".member.json", founders.get(0), id + ".member.json");
        issueCertificates(founder, "member validator notification");
    }

    private void signAndFinish(OperatorMachine drafter) {
        String draft = drafter.replace("--id valley", "--id valley --lanes 4").run(CONSORTIUM.block("founding-draft"));
        assertThat(draft).contains("commits nothing while any node is down").doesNotContain("warning");
        founders.forEach(founder -> founder.set("FINGERPRINT", find(FINGERPRINT, draft)));
        assertThat(drafter.run(CONSORTIUM.block("founding-review") + " || true"))
                .contains(find(FINGERPRINT, draft));
        for (int turn : List.of(0, 1, 2, 0, 1)) {
            OperatorMachine signer = founders.get(turn);
            signer.run(CONSORTIUM.block("founding-sign"));
            founders.forEach(founder -> signer.send("data/founding.json", founder, "founding.json"));
        }
        founders.forEach(founder -> founder.run(CONSORTIUM.block("founding-finish")));
        brokers.forEach(broker -> broker.await(
                "started", TIMEOUT, () -> broker.logTail(Integer.MAX_VALUE).contains("Kafka Server started")));
    }

    private void startServices() throws IOException {
        List<Runnable> readinessChecks = new ArrayList<>();
        List<String> commands = CONSORTIUM.block("founding-run").lines().toList();
        for (OperatorMachine founder : founders) {
            useFreeManagementPort(founder, "notification");
            for (int i = 0; i < commands.size(); i++) {
                String program = List.of("medical", "validator").get(i);
                String probe = "curl -fs --noproxy '*' http://127.0.0.1:%d/readyz"
                        .formatted(useFreeManagementPort(founder, program));
                DetachedProcess process = founder.start(program, commands.get(i));
                readinessChecks.add(() -> process.await(
                        "became ready", TIMEOUT, () -> founder.attempt(probe).isPresent()));
            }
        }
        readinessChecks.forEach(Runnable::run);
    }

    private static int useFreeManagementPort(OperatorMachine founder, String program) throws IOException {
        int port = FreePortAllocator.take(1).get(0);
        Path settings = founder.file("data/organizations/%s/%s.yaml".formatted(founder.get("ID"), program));
        Files.writeString(
                settings, Files.readString(settings).replaceFirst("(management:\\s+port:) \\d+", "$1 " + port));
        return port;
    }

    private NodeOperator addFourthNode() {
        NodeOperator hospice = new NodeOperator(machines.add("hospice"), mongoDb.uri() + "/hospice");
        hospice.join(nodes);
        agree(nodes.get(0).run("validators-amend"), founders.subList(0, 2), 2);
        checkInstallation("Second"); // Packs also verify between the amendment and the election.
        NodeOperator.elect(nodes);
        return hospice;
    }

    /** Signs the amendment that the first signer has drafted, and waits until it is in force. */
    private static void agree(String draft, List<OperatorMachine> signers, int version) {
        String fingerprint = find(FINGERPRINT, draft);
        signers.forEach(signer -> signer.set("FINGERPRINT", fingerprint));
        signers.get(0).run(CONSORTIUM.block("agree-first"));
        for (OperatorMachine signer : signers.subList(1, signers.size())) {
            awaitConsortiumStatus(signer, fingerprint);
            signer.run(CONSORTIUM.block("agree"));
        }
        awaitConsortiumStatus(signers.get(0), "All lanes are at version " + version);
    }

    private static void awaitConsortiumStatus(OperatorMachine member, String expected) {
        until(
                () -> CommandResult.runAt(member.file("."), "consortium status --dir @data")
                        .ok()
                        .text(),
                text -> text.contains(expected));
    }
}

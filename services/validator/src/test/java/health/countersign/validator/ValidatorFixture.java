package health.countersign.validator;

import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.until;

import health.countersign.domain.Batch;
import health.countersign.domain.Bytes;
import health.countersign.domain.CanonicalJson;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Event;
import health.countersign.domain.Event.ApprovalGiven;
import health.countersign.domain.Event.BatchDrafted;
import health.countersign.domain.Event.BatchSealed;
import health.countersign.domain.Event.ChangeCommitted;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Proposal;
import health.countersign.embedded.broker.BrokerDiskSnapshot;
import health.countersign.embedded.broker.BrokerSettings;
import health.countersign.embedded.broker.EmbeddedBroker;
import health.countersign.embedded.ledger.EmbeddedLedgerNode;
import health.countersign.embedded.ledger.LedgerSettings;
import health.countersign.ledger.BigchainDbLedger;
import health.countersign.ledger.BigchainDbSettings;
import health.countersign.ledger.Transaction;
import health.countersign.platform.RunningService;
import health.countersign.platform.log.DecodedKafkaRecord;
import health.countersign.platform.log.EventLog;
import health.countersign.platform.log.KafkaSettings;
import health.countersign.platform.log.RecordBatch;
import health.countersign.platform.log.Topic;
import health.countersign.platform.log.TopicLane;
import health.countersign.platform.log.Topics;
import health.countersign.platform.settings.Settings;
import health.countersign.processes.ChildJvmProcess;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;
import org.apache.commons.io.function.Uncheck;

/**
 * The test environment of a validator: a real Kafka broker, a real ledger node behind a fault-injecting proxy, and
 * simulated organizations that approve and sign everything.
 */
final class ValidatorFixture implements AutoCloseable {

    final Vertx vertx = Vertx.vertx();
    final MemberSigningFixture members;
    final FaultyLedgerProxy ledgerProxy;
    final EmbeddedLedgerNode node;
    final BigchainDbLedger ledger;
    final EventLog log;
    /** All records of the batches and outcomes topics, in arrival order. */
    final Queue<DecodedKafkaRecord> seen = new ConcurrentLinkedQueue<>();

    private final Queue<BatchDrafted> unsealed = new ConcurrentLinkedQueue<>();
    private final List<RunningService> validators = new ArrayList<>();
    private EmbeddedBroker broker;
    final KafkaSettings kafka;
    private final Path directory;
    private volatile boolean sealing = true;

    ValidatorFixture(Path directory, int lanes) {
        this.directory = directory;
        members = new MemberSigningFixture(lanes);
        broker = EmbeddedBroker.start(BrokerSettings.in(directory.resolve("broker")));
        kafka = KafkaSettings.at(broker.bootstrapServers());
        node = await(EmbeddedLedgerNode.start(
                vertx, LedgerSettings.in(directory.resolve("ledger")), MemberSigningFixture.ED25519));
        ledgerProxy = await(FaultyLedgerProxy.start(vertx, node.uri()));
        ledger = new BigchainDbLedger(
                vertx, BigchainDbSettings.of(new BigchainDbSettings.Node(node.uri(), node.eventsUri())));
        await(Topics.create(vertx, kafka, lanes));
        log = EventLog.open(vertx, kafka, new SimpleMeterRegistry());
        members.geneses().stream()
                .filter(genesis -> await(ledger.find(genesis.id())).isEmpty())
                .forEach(genesis -> await(ledger.post(genesis)));
        members.geneses()
                .forEach(genesis -> until(() -> await(ledger.find(genesis.id())).isPresent()));
        await(log.readAll("members", TopicLane.all(Set.of(Topic.PROPOSALS), lanes), this::approveAll));
        watchBatchesAndOutcomes();
    }

    /** Opens the reader that signs batches and fills {@link #seen}. Call it again if Kafka has lost its position. */
    void watchBatchesAndOutcomes() {
        int lanes = members.document().lanes();
        await(log.readAll("sealers", TopicLane.all(Set.of(Topic.BATCHES, Topic.OUTCOMES), lanes), this::watch));
    }

    /** Starts a validator in this JVM. {@code name} is the name of the validator's directory. */
    RunningService validator(String name) {
        return validator(name, ledgerProxy);
    }

    /** Starts a validator in this JVM that reaches the ledger through the given proxy. */
    RunningService validator(String name, FaultyLedgerProxy proxy) {
        ValidatorSettings settings =
                Settings.read(ValidatorSettings.class, Optional.of(settings(name, proxy)), Map.of());
        RunningService program = await(RunningService.start(settings, ValidatorVerticle::new));
        validators.add(program);
        return program;
    }

    /** Starts a validator in a child process and returns immediately. */
    ChildJvmProcess child(String name) {
        return ChildJvmProcess.start(
                directory, ValidatorMain.class, settings(name, ledgerProxy).toString());
    }

    private Path settings(String name, FaultyLedgerProxy proxy) {
        Uncheck.get(() -> Files.write(
                directory.resolve("consortium.json"),
                CanonicalJson.bytes(members.consortium().tree())));
        String yaml = """
                management: {port: 0}
                logs: {format: console, level: warn}
                kafka: {bootstrap-servers: ["%s"]}
                streams: {directory: "%s", application: validator, threads: 2, commit: 10ms, session: 2s}
                ledger: {apis: ["%s"], streams: ["%s"], timeout: 2s, poll: 500ms}
                consortium: consortium.json
                """.formatted(broker.bootstrapServers(), name, proxy.uri(), node.eventsUri());
        return Uncheck.get(() -> Files.writeString(directory.resolve(name + ".yaml"), yaml));
    }

    TopicDataLossSimulator truncator() {
        return new TopicDataLossSimulator(kafka);
    }

    /** Copies the broker's disk. Stop the validators first, so that the copy contains no open Kafka transaction. */
    BrokerDiskSnapshot brokerDisk() {
        return BrokerDiskSnapshot.of(directory.resolve("broker").resolve("data"));
    }

    /**
     * Restarts the broker as after a power failure.
     *
     * @param isTruncated selects, by name, the partitions that lose the records that are newer than the snapshot
     */
    void restartBroker(BrokerDiskSnapshot disk, Predicate<String> isTruncated) throws IOException {
        broker.close();
        try (Stream<Path> files = Files.list(disk.data())) {
            for (Path partition : files.filter(Files::isDirectory).toList()) {
                String name = partition.getFileName().toString();
                if (name.startsWith("__cluster_metadata") || !isTruncated.test(name)) {
                    PathUtils.deleteDirectory(disk.copy().resolve(name));
                    Files.move(partition, disk.copy().resolve(name));
                }
            }
        }
        disk.restore();
        broker = EmbeddedBroker.start(BrokerSettings.in(directory.resolve("broker")));
    }

    /** Proposes a change. The members approve it automatically. */
    Future<?> submit(Proposal proposal) {
        int lane = proposal.header().card().lane(members.document().lanes());
        Event event = new ProposalSubmitted(proposal, Bytes.of(new byte[500]), List.of());
        return log.append(Topic.PROPOSALS, lane, proposal.header().card().value(), List.of(event));
    }

    private Future<Void> approveAll(RecordBatch records) {
        List<Event> south = new ArrayList<>();
        List<Event> insurer = new ArrayList<>();
        records.events().forEach(event -> {
            Proposal proposal = ((ProposalSubmitted) event).proposal();
            south.add(new ApprovalGiven(members.approve(MemberSigningFixture.SOUTH, proposal)));
            insurer.add(new ApprovalGiven(members.approve(MemberSigningFixture.INSURER, proposal)));
        });
        return Future.all(
                        log.append(Topic.ANSWERS, records.lane(), "south", south),
                        log.append(Topic.ANSWERS, records.lane(), "insurer", insurer))
                .mapEmpty();
    }

    private Future<Void> watch(RecordBatch records) {
        seen.addAll(records.records());
        records.events().forEach(event -> {
            if (event instanceof BatchDrafted drafted) {
                unsealed.add(drafted);
            }
        });
        return sealing ? seal() : Future.succeededFuture();
    }

    /** Stops the members from signing batches until {@link #seal} is called. */
    void holdSeals() {
        sealing = false;
    }

    /** Makes the simulated organizations sign all batches that await signatures, and every new batch from then on. */
    Future<Void> seal() {
        sealing = true;
        Future<Void> done = Future.succeededFuture();
        for (BatchDrafted drafted = unsealed.poll(); drafted != null; drafted = unsealed.poll()) {
            int lane = drafted.batch().lane();
            for (OrganizationId by : MemberSigningFixture.ALL) {
                Event seal = new BatchSealed(members.seal(by, drafted.batch()));
                done = done.compose(v ->
                        log.append(Topic.SEALS, lane, by.value(), List.of(seal)).mapEmpty());
            }
        }
        return done;
    }

    /**
     * Commits a competing batch directly to the ledger, bypassing the validator. This batch takes the position in the
     * lane that was intended for the batch in {@code drafted}. It contains only the first change of that batch.
     */
    void overtake(BatchDrafted drafted) {
        Batch batch = members.batch(drafted);
        Batch other = new Batch(
                batch.consortium(),
                batch.lane(),
                batch.seq(),
                batch.parent(),
                99,
                batch.changes().subList(0, 1),
                List.of());
        await(ledger.post(members.sealed(other)));
    }

    <E extends Event> List<E> events(Class<E> kind) {
        return seen.stream()
                .flatMap(record -> record.events().stream())
                .filter(kind::isInstance)
                .map(kind::cast)
                .toList();
    }

    /** Waits until the outcomes topic reports all of these proposals as committed. */
    void awaitCommitted(List<Proposal> proposals) {
        List<ChangeId> ids = proposals.stream().map(Proposal::id).toList();
        until(() -> {
            Set<ChangeId> committed = new HashSet<>();
            events(ChangeCommitted.class)
                    .forEach(event -> committed.add(event.subject().change()));
            return committed.containsAll(ids);
        });
    }

    /** Returns all transactions of a lane, from the first (genesis) to the latest. */
    List<Transaction> chain(int lane) {
        List<Transaction> chain = new ArrayList<>();
        Transaction tx =
                await(ledger.head(members.consortium().lanes().get(lane))).orElseThrow();
        while (tx.parent().isPresent()) {
            chain.add(0, tx);
            tx = await(ledger.find(tx.parent().get().transactionId())).orElseThrow();
        }
        chain.add(0, tx);
        return chain;
    }

    /**
     * Closes the fixture. The Kafka broker is closed even if other steps fail, because a broker that is still running
     * when its directory is deleted halts the JVM.
     */
    @Override
    public void close() {
        EmbeddedBroker running = broker;
        try (running) {
            ledgerProxy.mode(FaultyLedgerProxy.Mode.OPEN);
            validators.forEach(program -> await(program.stop()));
            await(log.close());
            ledger.close();
            await(node.close());
            await(vertx.close());
        }
    }
}

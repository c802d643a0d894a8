package health.countersign.lab.local;

import static health.countersign.lab.local.DrillConsortium.MEMBERS;
import static health.countersign.processes.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.console.ExitCode;
import health.countersign.app.consortium.GenesisWriter;
import health.countersign.app.consortium.InfrastructureEndpoints.LedgerAddress;
import health.countersign.app.proof.IndependentVerifier;
import health.countersign.bigchaindb.BigchainDbNetwork;
import health.countersign.bigchaindb.NetworkSettings;
import health.countersign.bigchaindb.NodePrograms;
import health.countersign.domain.BlockchainTrustAnchor;
import health.countersign.domain.CardId;
import health.countersign.domain.Event;
import health.countersign.domain.OrganizationId;
import health.countersign.embedded.broker.BrokerSettings;
import health.countersign.embedded.broker.EmbeddedBroker;
import health.countersign.embedded.ledger.EmbeddedLedgerNode;
import health.countersign.embedded.ledger.LedgerSettings;
import health.countersign.lab.local.DrillConsortium.Card;
import health.countersign.ledger.Ed25519;
import health.countersign.ledger.LedgerConsortiumFixture;
import health.countersign.ledger.Transaction;
import health.countersign.ledger.tendermint.TendermintRpcClient;
import health.countersign.platform.log.EventLog;
import health.countersign.platform.log.EventReader;
import health.countersign.platform.log.KafkaSettings;
import health.countersign.platform.log.Topic;
import health.countersign.platform.log.TopicLane;
import health.countersign.processes.LongRunning;
import health.countersign.processes.TestPrerequisiteCheck;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The drill of docs/ledger/guide.md: the ledger is lost with all its data and keys. */
@LongRunning
class LedgerRebuildIT {
    private static final List<String> VALIDATOR = List.of("validator");
    private static final String AUTHOR = "hospital-a";
    private static final String BEHIND = "clinic";

    private final Vertx vertx = Vertx.vertx();
    private final Deque<Runnable> cleanup = new ArrayDeque<>();

    @TempDir
    private Path root;

    private String kafka;
    private DrillConsortium drill;

    @BeforeEach
    void startKafka() {
        cleanup.push(() -> vertx.close().await());
        EmbeddedBroker broker = EmbeddedBroker.start(BrokerSettings.in(root.resolve("kafka")));
        cleanup.push(broker::close);
        kafka = broker.bootstrapServers();
    }

    @AfterEach
    void stop() {
        cleanup.forEach(Runnable::run);
    }

    @Test
    void copyThatIsBehindIsCompletedAndNoAcknowledgedChangeIsLost() throws Exception {
        EmbeddedLedgerNode old = embedded("old");
        commitForeignBlocks(address(old));
        found(address(old), Optional.empty());
        RecordSharingScenario sharing = RecordSharingScenario.begin(drill);
        Card card = drill.open(AUTHOR);
        Card other = drill.open(AUTHOR);
        drill.awaitCommitted(BEHIND, drill.submit(AUTHOR, card, "seen-by-all"));
        drill.stop(List.of(BEHIND));
        String missed = drill.submit(AUTHOR, card, "missed-by-clinic");
        long oldHeight = drill.awaitCommitted(AUTHOR, missed).getLong("height");
        MEMBERS.stream().filter(id -> !id.equals(BEHIND)).forEach(id -> drill.awaitCommitted(id, missed));
        export(card, "old.zip", "");

        commitUnseenByMembers(card, "seen-by-validator");
        old.close().await();
        drill.stop(VALIDATOR);
        String pending = drill.submit(AUTHOR, other, "pending-at-the-loss");

        LedgerAddress next = address(embedded("new"));
        rebuildStartingWithTheShorterCopy(next);
        restartOn(next);

        assertThat(drill.awaitCommitted(AUTHOR, pending).getLong("height")).isGreaterThan(oldHeight);
        drill.submit(BEHIND, card, "after-the-rebuild");
        for (String reader : List.of(AUTHOR, "hospital-b", BEHIND)) {
            drill.awaitEntries(
                    reader, card, "seen-by-all", "missed-by-clinic", "seen-by-validator", "after-the-rebuild");
            drill.awaitEntries(reader, other, "pending-at-the-loss");
        }
        readFromTheStart("hospital-b", card, "seen-by-all", "seen-by-validator", "after-the-rebuild");
        sharing.finish();
        drill.run("verify --dir @data").ok();
        export(card, "new.zip", "");
        verifyWithBoth("old.zip");
        verifyWithBoth("new.zip");
    }

    @Test
    void packsWithTendermintProofsVerifyBeforeAndAfterTheRebuild() throws Exception {
        TestPrerequisiteCheck.require(NodePrograms.missing());
        BigchainDbNetwork old = real("old");
        found(address(old), Optional.of(TendermintRpcClient.chain(old.genesis())));
        Card card = drill.open(AUTHOR);
        drill.awaitCommitted(AUTHOR, drill.submit(AUTHOR, card, "before-the-loss"));
        export(card, "old.zip", " --tendermint " + old.node(0).rpc());
        old.kill();
        drill.stop(VALIDATOR);
        drill.submit(AUTHOR, card, "pending-at-the-loss");

        BigchainDbNetwork next = real("new");
        MEMBERS.forEach(member -> drill.as(
                        member, "rebuild-ledger --ledger " + next.node(0).api())
                .ok());
        restartOn(address(next));
        Files.write(root.resolve("genesis.json"), next.genesis());
        String fingerprint = drill.as(AUTHOR, "amend --chain @genesis.json")
                .is(ExitCode.OK, "moves to a rebuilt network")
                .fingerprint();
        MEMBERS.subList(0, 3)
                .forEach(member -> drill.as(member, "agree @data/amendment.json --fingerprint " + fingerprint)
                        .ok());
        drill.awaitVersion(AUTHOR, 2);

        drill.awaitEntries(BEHIND, card, "before-the-loss", "pending-at-the-loss");
        drill.awaitEntries(AUTHOR, card, "before-the-loss", "pending-at-the-loss");
        export(card, "new.zip", " --tendermint " + next.node(0).rpc());
        next.kill();
        assertThat(verifyWithBoth("old.zip"))
                .anyMatch(line -> line.contains("valid blocks") && !line.contains("rebuilt"));
        assertThat(verifyWithBoth("new.zip"))
                .anyMatch(line -> line.contains("rebuilt, so block times before version 2"));
    }

    private void found(LedgerAddress ledger, Optional<BlockchainTrustAnchor> chain) throws IOException {
        drill = new DrillConsortium(root, kafka, ledger, chain);
        cleanup.push(drill::close);
        drill.start(Stream.concat(MEMBERS.stream(), VALIDATOR.stream()).toList());
    }

    /** Raises the ledger's height with other assets, so that the rebuilt ledger has lower heights than the lost one. */
    private static void commitForeignBlocks(LedgerAddress ledger) {
        List<Transaction> foreign = IntStream.range(0, 5)
                .mapToObj(n -> new LedgerConsortiumFixture("foreign-" + n))
                .flatMap(fixture ->
                        IntStream.range(0, LedgerConsortiumFixture.LANES).mapToObj(fixture::genesis))
                .toList();
        foreign.forEach(tx -> GenesisWriter.open(List.of(ledger), List.of(tx), Duration.ofMinutes(1)));
    }

    private void rebuildStartingWithTheShorterCopy(LedgerAddress next) throws IOException {
        String rebuild = "rebuild-ledger --ledger " + next.api();
        drill.as(BEHIND, rebuild).is(ExitCode.OK, "0 found on the ledger");
        // A service must also start promptly on a ledger that is behind its read model.
        drill.use(kafka, next);
        drill.start(List.of(AUTHOR));
        drill.as(AUTHOR, rebuild + " --check").is(ExitCode.NOT_YET, "the ledger lacks 1 transactions");
        drill.as(AUTHOR, rebuild).is(ExitCode.OK, "1 appended");
        MEMBERS.forEach(
                member -> assertThat(drill.as(member, rebuild).ok().text()).doesNotContain("warning", "1 appended"));
    }

    /** Starts a member with an empty read model, like one that joins later, and checks that its copy is complete. */
    private void readFromTheStart(String member, Card card, String... observations) throws IOException {
        drill.stop(List.of(member));
        PathUtils.cleanDirectory(drill.files.view(new OrganizationId(member)));
        drill.start(List.of(member));
        drill.awaitEntries(member, card, observations);
        eventually(() -> drill.as(member, "rebuild-ledger --check").is(ExitCode.OK, "has every transaction"));
    }

    private void restartOn(LedgerAddress ledger) throws IOException {
        drill.use(kafka, ledger);
        drill.start(MEMBERS);
        drill.start(VALIDATOR);
    }

    /** Cuts the members off from the ledger, and then commits a change that only the validator sees there. */
    private void commitUnseenByMembers(Card card, String observation) throws IOException {
        EmbeddedLedgerNode stopped = embedded("stopped");
        stopped.close().await();
        drill.use(kafka, address(stopped));
        drill.start(MEMBERS);
        drill.submit(AUTHOR, card, observation);
        awaitCommitEvent(card);
    }

    /** Waits until Kafka reports a commit on the card's lane that the author has not applied. */
    private void awaitCommitEvent(Card card) {
        int lane = new CardId(card.id()).lane(LedgerConsortiumFixture.LANES);
        int next = drill.get(AUTHOR, "/v1/consortium/transactions?lane=" + lane)
                .json()
                .getJsonArray("transactions")
                .size();
        EventLog log = EventLog.open(vertx, KafkaSettings.at(kafka), new SimpleMeterRegistry());
        AtomicBoolean reported = new AtomicBoolean();
        EventReader reader = log.readAll("drill", Set.of(new TopicLane(Topic.OUTCOMES, lane)), batch -> {
                    if (batch.events()
                            .anyMatch(event -> event instanceof Event.BatchCommitted committed
                                    && committed.position().seq() == next)) {
                        reported.set(true);
                    }
                    return Future.succeededFuture();
                })
                .await();
        eventually(() -> assertThat(reported).isTrue());
        reader.close().eventually(log::close).await();
    }

    private void export(Card card, String pack, String options) {
        drill.run("export --dir @data --card %s --out @%s%s".formatted(card.id(), pack, options))
                .ok();
    }

    private List<String> verifyWithBoth(String pack) throws Exception {
        List<String> lines = drill.run("verify --pack @%s --consortium @data/consortium.json".formatted(pack))
                .ok()
                .lines();
        assertThat(IndependentVerifier.launch(root.resolve(pack), drill.files.consortium())
                        .lines())
                .isEqualTo(lines);
        return lines;
    }

    private EmbeddedLedgerNode embedded(String name) {
        EmbeddedLedgerNode node = EmbeddedLedgerNode.start(
                        vertx, LedgerSettings.in(root.resolve(name)), Ed25519.preferred())
                .await();
        cleanup.push(() -> node.close().await());
        return node;
    }

    private BigchainDbNetwork real(String name) {
        cleanup.push(() -> BigchainDbNetwork.find(root.resolve(name)).ifPresent(BigchainDbNetwork::kill));
        return BigchainDbNetwork.start(
                NetworkSettings.of(root.resolve(name), 1), NodePrograms.install(line -> {}), line -> {});
    }

    private static LedgerAddress address(EmbeddedLedgerNode node) {
        return new LedgerAddress(node.uri(), node.eventsUri());
    }

    private static LedgerAddress address(BigchainDbNetwork network) {
        return new LedgerAddress(network.node(0).api(), network.node(0).stream());
    }
}

package health.countersign.lab.local;

import static health.countersign.lab.local.DrillConsortium.MEMBERS;
import static health.countersign.processes.Eventually.eventually;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.command.CommandResult;
import health.countersign.app.console.ExitCode;
import health.countersign.app.consortium.InfrastructureEndpoints.LedgerAddress;
import health.countersign.app.consortium.LocalKeyTokenIssuer;
import health.countersign.app.consortium.LocalTokenScopes;
import health.countersign.app.consortium.ProgramAddresses;
import health.countersign.client.Response;
import health.countersign.client.RestClient;
import health.countersign.domain.OrganizationId;
import health.countersign.embedded.broker.BrokerSettings;
import health.countersign.embedded.broker.EmbeddedBroker;
import health.countersign.embedded.ledger.EmbeddedLedgerNode;
import health.countersign.embedded.ledger.LedgerSettings;
import health.countersign.lab.local.DrillConsortium.Card;
import health.countersign.ledger.Ed25519;
import health.countersign.processes.FreePortAllocator;
import health.countersign.processes.LongRunning;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The drill of docs/consortium/guide.md: the old cluster first shuts a member out, and then disappears. */
@LongRunning
class KafkaMoveIT {
    private static final String AUTHOR = "hospital-a";
    private static final String SHUT_OUT = "clinic";
    private static final String LATE = "insurer";
    private static final List<String> MOVING =
            List.of(AUTHOR, "hospital-b", SHUT_OUT, "billing-office", "validator", "notification");
    private static final String MOVE = "move-kafka @data/amendment.json";

    private final Vertx vertx = Vertx.vertx();
    private final Deque<Runnable> cleanup = new ArrayDeque<>();
    private final List<String> deliveries = new CopyOnWriteArrayList<>();

    @TempDir
    private Path root;

    private EmbeddedBroker old;
    private LedgerAddress ledger;
    private DrillConsortium drill;

    @BeforeEach
    void found() throws IOException {
        cleanup.push(() -> vertx.close().await());
        EmbeddedLedgerNode node = EmbeddedLedgerNode.start(
                        vertx, LedgerSettings.in(root.resolve("ledger")), Ed25519.preferred())
                .await();
        cleanup.push(() -> node.close().await());
        ledger = new LedgerAddress(node.uri(), node.eventsUri());
        old = broker("old");
        cleanup.push(() -> old.close());
        drill = new DrillConsortium(root, old.bootstrapServers(), ledger, Optional.empty());
        cleanup.push(drill::close);
        drill.start(Stream.concat(MOVING.stream(), Stream.of(LATE)).toList());
    }

    @AfterEach
    void stop() {
        cleanup.forEach(Runnable::run);
    }

    @Test
    void membersMoveWithoutTheOldClusterAndLoseNoAcknowledgedChange() throws Exception {
        RecordSharingScenario sharing = RecordSharingScenario.begin(drill);
        subscribeWebhook();
        Card card = drill.open(AUTHOR);
        drill.use("127.0.0.1:" + FreePortAllocator.take(1).get(0), ledger);
        drill.start(List.of(SHUT_OUT));
        String missed = drill.submit(AUTHOR, card, "missed-by-clinic");
        drill.awaitCommitted(AUTHOR, missed);
        awaitDelivery(missed);
        drill.stop(List.of("validator"));
        String pending = drill.submit(AUTHOR, card, "pending-at-the-move");
        old.close();

        EmbeddedBroker next = broker("new");
        cleanup.addLast(next::close);
        agreeOnMove(next);
        drill.as(SHUT_OUT, MOVE).is(ExitCode.NO, "Kafka is unavailable", next.clusterId());
        old = broker("old");
        createTopics(old).is(ExitCode.NO, "but the amendment names the cluster " + next.clusterId());
        createTopics(next).ok();
        drill.stop(MOVING);
        forgetInOutbox(missed);
        drill.use(next.bootstrapServers(), ledger);
        drill.start(MOVING);
        drill.as(SHUT_OUT, MOVE).is(ExitCode.OK, "the move is in effect");

        drill.awaitVersion(LATE, 2);
        drill.as(LATE, MOVE).is(ExitCode.NO, "is connected to the Kafka cluster " + old.clusterId());
        drill.start(List.of(LATE));
        MEMBERS.forEach(member -> drill.as(member, MOVE).ok());
        drill.awaitEntries(SHUT_OUT, card, "missed-by-clinic", "pending-at-the-move");
        String after = drill.submit(SHUT_OUT, card, "after-the-move");
        drill.awaitEntries(AUTHOR, card, "missed-by-clinic", "pending-at-the-move", "after-the-move");
        Stream.of("health.countersign.gap.v1", pending, after).forEach(this::awaitDelivery);
        sharing.finish();
        drill.run("verify --dir @data").ok();
    }

    private EmbeddedBroker broker(String name) {
        return EmbeddedBroker.start(BrokerSettings.in(root.resolve(name)));
    }

    private void agreeOnMove(EmbeddedBroker next) {
        String fingerprint = drill.as(
                        SHUT_OUT,
                        "amend --kafka-cluster=%s --kafka %s".formatted(next.clusterId(), next.bootstrapServers()))
                .ok()
                .fingerprint();
        Stream.of(SHUT_OUT, AUTHOR, "hospital-b")
                .forEach(member -> drill.as(member, "agree @data/amendment.json --fingerprint " + fingerprint)
                        .ok());
    }

    private CommandResult createTopics(EmbeddedBroker broker) throws IOException {
        Files.writeString(root.resolve("operator.yaml"), """
                consortium: data/consortium.json
                kafka: {bootstrap-servers: "%s"}
                """.formatted(broker.bootstrapServers()));
        return drill.run("topics create --settings @operator.yaml --move @data/amendment.json");
    }

    /** Removes a committed change from its author's outbox, as the service does after two minutes. */
    private void forgetInOutbox(String change) throws SQLException {
        Path view = drill.files.view(new OrganizationId(AUTHOR)).resolve("view.db");
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + view);
                Statement statement = connection.createStatement()) {
            statement.executeUpdate("DELETE FROM outbox WHERE change_id = '%s'".formatted(change));
        }
    }

    private void subscribeWebhook() throws IOException {
        int port = vertx.createHttpServer()
                .requestHandler(request -> request.body().onSuccess(body -> {
                    deliveries.add(body.toString());
                    request.response().setStatusCode(204).end();
                }))
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        String token = LocalKeyTokenIssuer.of(drill.files)
                .notificationToken(new OrganizationId(AUTHOR), "drill", LocalTokenScopes.ALL);
        JsonObject subscription = JsonObject.of(
                "url",
                "http://127.0.0.1:%d/hook".formatted(port),
                "filter",
                JsonObject.of("types", JsonArray.of("committed")));
        try (RestClient notification = RestClient.of(
                vertx,
                ProgramAddresses.read(drill.files.addresses()).notification(),
                () -> Future.succeededFuture(token))) {
            until(
                    () -> notification
                            .post("/v1/subscriptions", subscription.toBuffer(), Optional.empty())
                            .await(),
                    Response::isSuccess);
        }
    }

    private void awaitDelivery(String text) {
        eventually(() -> assertThat(deliveries).anyMatch(body -> body.contains(text)));
    }
}

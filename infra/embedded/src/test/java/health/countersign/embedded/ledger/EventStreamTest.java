package health.countersign.embedded.ledger;

import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.embedded.LoopbackPortChooser;
import health.countersign.ledger.SingleKeyTransactionFactory;
import health.countersign.ledger.Transaction;
import io.vertx.core.http.UpgradeRejectedException;
import io.vertx.core.http.WebSocket;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.http.WebSocketConnectOptions;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("campaign")
class EventStreamTest {
    @RegisterExtension
    final NodeExtension running = new NodeExtension();

    private final SingleKeyTransactionFactory alice = new SingleKeyTransactionFactory();
    /** Holds references to the clients, because Vert.x closes a client that is no longer referenced. */
    private final List<WebSocketClient> clients = new ArrayList<>();

    private final List<JsonObject> events = new CopyOnWriteArrayList<>();

    @Test
    void publishesEachCommittedTransactionOnceInChainOrder() throws Exception {
        subscribe();
        int many = 300;

        running.client().postAll(IntStream.range(0, many).mapToObj(i -> alice.create("asset " + i)), "sync");
        until(() -> events.size() >= many);
        assertThat(events).isEqualTo(expectedEvents(1)).hasSize(many);
    }

    @Test
    void reconnectedSubscriberReadsMissedBlocksByHeight() throws Exception {
        WebSocket first = subscribe();
        running.client().post(alice.create("seen").bytes(), "commit");
        until(() -> events.size() == 1);
        CompletableFuture<Void> gone = new CompletableFuture<>();
        first.closeHandler(gone::complete);
        first.close();
        gone.get(120, TimeUnit.SECONDS);
        running.client().post(alice.create("missed").bytes(), "commit");

        subscribe();
        running.client().post(alice.create("seen again").bytes(), "commit");

        until(() -> events.size() == 2);
        long last = events.get(0).getLong("height");
        assertThat(events.get(1).getLong("height")).isEqualTo(last + 2);
        assertThat(expectedEvents(last + 1)).hasSize(2).endsWith(events.get(1));
    }

    @Test
    void doesNotPublishRejectedTransaction() throws Exception {
        subscribe();
        running.client().post(alice.transfer(alice.create("never posted"), "x").bytes(), "sync");
        running.client().post(alice.create("good").bytes(), "commit");

        until(() -> !events.isEmpty());
        assertThat(events).hasSize(1).allMatch(event -> event.getLong("height") == 1);
    }

    @Test
    void rejectsUnknownStreamPath() {
        String other = running.node().streamUri().toString().replace("valid_transactions", "votes");
        WebSocketClient client = running.vertx().createWebSocketClient();

        assertThatThrownBy(() -> await(client.connect(new WebSocketConnectOptions().setAbsoluteURI(other))))
                .rootCause()
                .isInstanceOfSatisfying(
                        UpgradeRejectedException.class,
                        rejected -> assertThat(rejected.getStatus()).isEqualTo(404));
    }

    @Test
    void disconnectsSlowSubscriber() throws Exception {
        EventStream stream = new EventStream(running.vertx());
        int port = LoopbackPortChooser.choose(0, 0);
        await(stream.listen(port, LoopbackPortChooser.LOOPBACK));
        WebSocketClient client = running.vertx().createWebSocketClient();
        WebSocket slow = await(client.connect(port, LoopbackPortChooser.LOOPBACK, EventStream.PATH));
        CompletableFuture<Short> status = new CompletableFuture<>();
        slow.closeHandler(closed -> status.complete(slow.closeStatusCode()));
        slow.pause();
        Block large = new Block(1, Collections.nCopies(10_000, alice.create("again and again")));

        IntStream.range(0, 40).forEach(i -> stream.publish(large));
        slow.resume();

        assertThat(status.get(120, TimeUnit.SECONDS)).isEqualTo((short) 1013);
        await(stream.close(1));
        await(client.close());
    }

    private WebSocket subscribe() throws Exception {
        WebSocketClient client = running.vertx().createWebSocketClient();
        clients.add(client);
        return await(client.connect(new WebSocketConnectOptions()
                        .setAbsoluteURI(running.node().streamUri().toString()))
                .onSuccess(socket -> socket.textMessageHandler(text -> events.add(new JsonObject(text)))));
    }

    /** Returns the events that the stream should have published, starting at the given block height. */
    private List<JsonObject> expectedEvents(long from) throws Exception {
        List<JsonObject> chain = new ArrayList<>();
        for (long at = from; at <= running.node().height(); at++) {
            for (Object tx : running.client().object("/api/v1/blocks/" + at).getJsonArray("transactions")) {
                Transaction transaction =
                        Transaction.of(((JsonObject) tx).toBuffer().getBytes());
                chain.add(new JsonObject()
                        .put("asset_id", transaction.assetId())
                        .put("height", (int) at)
                        .put("transaction_id", transaction.id()));
            }
        }
        return chain;
    }
}

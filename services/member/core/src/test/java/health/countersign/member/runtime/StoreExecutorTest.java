package health.countersign.member.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import health.countersign.store.Database;
import health.countersign.store.TestStoreFactory;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoreExecutorTest {

    private final Vertx vertx = Vertx.vertx();
    private Database database;

    @BeforeEach
    void open(@TempDir Path directory) throws Exception {
        database = Database.open(TestStoreFactory.in(directory));
    }

    @AfterEach
    void close() throws Exception {
        vertx.close().await(1, TimeUnit.MINUTES);
        database.close();
    }

    @Test
    void listenersRunInOrderIfComputationEndsWhileTheyAreAdded() throws Exception {
        assertThat(listenerOrder((store, work) -> store.compute(() -> {
                    work.run();
                    return null;
                })))
                .containsExactly("first", "second");
    }

    @Test
    void listenersRunInOrderIfWriteEndsWhileTheyAreAdded() throws Exception {
        assertThat(listenerOrder((store, work) -> store.update(session -> work.run())))
                .containsExactly("first", "second");
    }

    private interface Operation {
        Future<?> start(StoreExecutor store, Runnable work);
    }

    /** Adds two listeners on the event loop, and lets the operation finish on its own thread between the two. */
    private List<String> listenerOrder(Operation operation) throws Exception {
        Promise<List<String>> order = Promise.promise();
        vertx.runOnContext(v -> {
            CompletableFuture<Void> released = new CompletableFuture<>();
            CompletableFuture<Thread> worker = new CompletableFuture<>();
            List<String> called = new ArrayList<>();
            Future<?> result = operation.start(new StoreExecutor(vertx, "test", database), () -> {
                released.join();
                worker.complete(Thread.currentThread());
            });
            result.onSuccess(done -> called.add("first"));
            released.complete(null);
            await().until(() -> isIdle(worker.join()));
            result.onSuccess(done -> {
                called.add("second");
                order.complete(List.copyOf(called));
            });
        });
        return order.future().await(1, TimeUnit.MINUTES);
    }

    private static boolean isIdle(Thread thread) {
        return thread.getState() == Thread.State.WAITING || thread.getState() == Thread.State.TIMED_WAITING;
    }
}

package health.countersign.member.keyrecovery;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.CardId;
import health.countersign.domain.KeyRequest;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import health.countersign.domain.Signature;
import health.countersign.member.InMemoryConsortiumTestBase;
import health.countersign.processes.Eventually;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class KeyResponseQueueTest extends InMemoryConsortiumTestBase {
    private static final long HOUR_MILLIS = 3_600_000;

    private final Vertx vertx = Vertx.vertx();
    private final Context eventLoop = vertx.getOrCreateContext();
    private final List<KeyRequest> begun = new CopyOnWriteArrayList<>();
    private final List<Promise<Void>> responses = new CopyOnWriteArrayList<>();
    private final KeyResponseQueue queue = new KeyResponseQueue(
            vertx,
            request -> Future.<Void>future(response -> {
                responses.add(response);
                begun.add(request);
            }));
    private final List<CardId> cards = Stream.generate(CardId::random).limit(3).toList();

    @AfterEach
    void closeVertx() {
        vertx.close().await();
    }

    @Test
    void repeatedRequestsReplaceTheQueuedOneAndKeepItsPosition() {
        run(() -> List.of(request(0, 0), request(1, 0), request(2, 0)).forEach(queue::add));
        run(() -> queue.add(request(1, 1)));
        run(() -> queue.addAfter(HOUR_MILLIS, request(1, 2)));
        assertThat(begun).containsExactly(request(0, 0));

        finishResponses();

        assertThat(begun).containsExactly(request(0, 0), request(1, 2), request(2, 0));
    }

    @Test
    void backlogOfOneRequesterDoesNotHoldUpAnother() {
        KeyRequest other = request("clinic", 0, 0);
        run(() -> List.of(request(0, 0), request(1, 0), request(2, 0), other).forEach(queue::add));

        finishResponses();

        assertThat(begun).containsExactly(request(0, 0), request(1, 0), other, request(2, 0));
    }

    @Test
    void dropsQueuedRequestThatAnotherOrganizationHasAnswered() {
        run(() -> List.of(request(0, 0), request(1, 0), request(2, 0)).forEach(queue::add));

        run(() -> queue.cancel(KeyRequestRecordKey.of(request(1, 0))));

        finishResponses();
        assertThat(begun).containsExactly(request(0, 0), request(2, 0));
    }

    @Test
    void respondsAfterTheDelayUnlessTheRequestWasCanceledOrReplaced() {
        run(() -> {
            queue.addAfter(1, request(0, 0));
            queue.addAfter(1, request(1, 0));
            queue.cancel(KeyRequestRecordKey.of(request(0, 0)));
            queue.addAfter(2, request(1, 1));
        });

        Eventually.until(() -> !begun.isEmpty());

        finishResponses();
        assertThat(begun).containsExactly(request(1, 1));
    }

    @Test
    void continuesAfterAFailedResponseButNotAfterStop() {
        run(() -> List.of(request(0, 0), request(1, 0), request(2, 0)).forEach(queue::add));

        run(() -> responses.get(0).fail("Kafka is unavailable"));
        run(queue::stop);

        finishResponses();
        assertThat(begun).containsExactly(request(0, 0), request(1, 0));
    }

    private void finishResponses() {
        while (responses.stream().anyMatch(response -> !response.future().isComplete())) {
            run(() -> responses.get(responses.size() - 1).complete());
        }
    }

    /** Runs an action on the event loop, and waits for it and for the tasks that it has scheduled there. */
    private void run(Runnable action) {
        Promise<Void> done = Promise.promise();
        eventLoop.runOnContext(v -> {
            action.run();
            eventLoop.runOnContext(later -> done.complete());
        });
        done.future().await();
    }

    private KeyRequest request(int card, int attempt) {
        return request("hospital-b", card, attempt);
    }

    private KeyRequest request(String requester, int card, int attempt) {
        return new KeyRequest(
                hospital.self().document().version(),
                cards.get(card),
                Section.MEDICAL,
                new OrganizationId(requester),
                List.of(),
                attempt,
                Signature.of(new byte[64]));
    }
}

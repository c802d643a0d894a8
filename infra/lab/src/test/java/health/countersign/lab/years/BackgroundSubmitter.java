package health.countersign.lab.years;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.lab.attack.FhirSamples;
import health.countersign.lab.years.MemberApiDriver.Card;
import health.countersign.lab.years.MemberApiDriver.ServiceResponse;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Submits changes continuously, regardless of what happens to the consortium, and records the changes that the service
 * accepted.
 */
final class BackgroundSubmitter implements AutoCloseable {
    private static final long PAUSE_MILLIS = 700;
    private static final int NEW_CARD_EVERY = 8;

    private final MemberApiDriver driver;
    private final List<Card> cards = new ArrayList<>();
    private final Map<String, Card> entries = new ConcurrentHashMap<>();
    private final List<String> accepted = new CopyOnWriteArrayList<>();
    private final List<ServiceResponse> refused = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor();
    private final ScheduledFuture<?> task;
    private int count;

    /**
     * Creates the submitter and starts sending changes.
     *
     * @param shared a card that other submitters also write to
     */
    BackgroundSubmitter(MemberApiDriver driver, Card shared) {
        this.driver = driver;
        cards.add(shared);
        task = executor.scheduleWithFixedDelay(this::submit, 0, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void submit() {
        String id = UUID.randomUUID().toString();
        if (++count % NEW_CARD_EVERY == 0) {
            recordResponse(driver.submit("/v1/cards", FhirSamples.patient(id)))
                    .ifPresent(body -> cards.add(new Card(body.getString("card"), id)));
        } else {
            Card card = cards.get(count % 2 == 0 ? 0 : count / 2 % cards.size());
            recordResponse(driver.submit(
                            card.path() + "/changes", FhirSamples.observation(id, card.patient(), 60 + count % 30)))
                    .ifPresent(body -> entries.put(id, card));
        }
    }

    /**
     * Records a response, and returns its body if the change was accepted. An unreachable service and status 503 are
     * tolerated; any other rejection counts as a failure.
     */
    private Optional<JsonObject> recordResponse(ServiceResponse response) {
        if (response.status() == 202) {
            accepted.add(response.json().getString("change"));
            return Optional.of(response.json());
        }
        if (response.status() != MemberApiDriver.UNREACHABLE && response.status() != 503) {
            refused.add(response);
        }
        return Optional.empty();
    }

    /** Returns the ids of the changes that the service has accepted so far. */
    List<String> accepted() {
        return List.copyOf(accepted);
    }

    /** Stops submitting. Asserts that all accepted changes are committed and that another party can read them. */
    void requireNothingLost(MemberApiDriver reader) throws InterruptedException {
        assertThat(task.isDone()).as("the clerk has failed").isFalse();
        executor.shutdown();
        assertThat(executor.awaitTermination(2, TimeUnit.MINUTES)).isTrue();
        assertThat(refused).isEmpty();
        assertThat(accepted).hasSizeGreaterThan(NEW_CARD_EVERY);
        accepted.forEach(driver::awaitCommitted);
        for (Card card : cards) {
            reader.awaitEntries(
                    card,
                    Stream.concat(
                                    Stream.of(card.patient()),
                                    entries.keySet().stream()
                                            .filter(entry -> entries.get(entry).equals(card)))
                            .toArray(String[]::new));
        }
    }

    @Override
    public void close() {
        executor.shutdownNow();
    }
}

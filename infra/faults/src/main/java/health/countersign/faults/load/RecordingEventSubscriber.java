package health.countersign.faults.load;

import health.countersign.client.ChangeEvent;
import health.countersign.client.EventStream;
import health.countersign.client.ProblemException;
import health.countersign.client.Subscription;
import health.countersign.domain.OrganizationId;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Subscribes to the event stream and records every event that one organization is allowed to see. If the connection is
 * lost, it resumes at another replica of the notification service.
 */
public final class RecordingEventSubscriber implements AutoCloseable, EventStream.Listener {
    private final OrganizationId organization;
    private final List<Observation> observations = new ArrayList<>();
    private final Set<String> ended = new HashSet<>();
    private EventStream stream;

    private RecordingEventSubscriber(OrganizationId organization) {
        this.organization = organization;
    }

    /**
     * One recorded item: either an event or a problem with the event stream.
     *
     * @param type for an event, the step that the change has reached, such as {@code committed}. For a problem, {@code
     *     gap} means missed events, {@code broken} means a lost connection, and {@code turned-away} means a refused
     *     subscription.
     */
    public record Observation(String type, String change, String card) {}

    /** Starts a subscriber that records the organization's future events. Earlier events are not replayed. */
    public static RecordingEventSubscriber follow(
            Vertx vertx, OrganizationId organization, List<URI> notifications, Supplier<String> token) {
        RecordingEventSubscriber subscriber = new RecordingEventSubscriber(organization);
        subscriber.stream = EventStream.follow(
                        vertx,
                        new Subscription(notifications, new JsonObject(), Subscription.NOW),
                        () -> Future.succeededFuture(token.get()),
                        subscriber)
                .await();
        return subscriber;
    }

    public OrganizationId organization() {
        return organization;
    }

    @Override
    public synchronized void event(ChangeEvent event) {
        observations.add(new Observation(event.step(), event.change(), event.card()));
        if (event.isLast()) {
            ended.add(event.change());
        }
    }

    @Override
    public synchronized void gap(JsonObject missing) {
        observations.add(new Observation("gap", "", ""));
    }

    @Override
    public synchronized void ended(ProblemException refused) {
        observations.add(new Observation("turned-away", "", ""));
    }

    @Override
    public synchronized void interrupted(Throwable cause) {
        observations.add(new Observation("broken", "", ""));
    }

    /** Returns whether the outcome of each of these changes was received. */
    public synchronized boolean hasOutcomes(Set<String> changes) {
        return ended.containsAll(changes);
    }

    public synchronized List<Observation> observations() {
        return List.copyOf(observations);
    }

    @Override
    public void close() {
        stream.close();
    }
}

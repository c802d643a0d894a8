package health.countersign.notification;

import health.countersign.domain.MalformedException;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import health.countersign.notification.cursor.CursorExpiredException;
import health.countersign.notification.cursor.InvalidCursorException;
import health.countersign.notification.cursor.SubscriptionPosition;
import health.countersign.notification.stream.CloudEventBuilder;
import health.countersign.notification.stream.NotificationFilter;
import health.countersign.notification.stream.SubscriberIdentity;
import health.countersign.notification.stream.Subscription;
import health.countersign.notification.stream.SubscriptionDependencies;
import health.countersign.notification.stream.SubscriptionRequestParser;
import health.countersign.notification.webhook.NotificationSource;
import health.countersign.notification.webhook.WebhookSubscriptionOwner;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.http.Problem;
import health.countersign.platform.http.RequestViolation;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Adapts the notification streams for use by webhooks. A webhook thus receives its notifications through the same kind
 * of subscription as a WebSocket or SSE client does.
 */
record WebhookStreamAdapter(Vertx vertx, SubscriptionDependencies streams, InstantSource clock)
        implements NotificationSource {
    @Override
    public Future<Start> start(WebhookSubscriptionOwner subscriber, String cursor) {
        OrganizationId organization = subscriber.organization();
        Subscription.Request request;
        try {
            request = new SubscriptionRequestParser(streams)
                    .of(organization, Map.of("filter", subscriber.filter(), "cursor", cursor));
        } catch (MalformedException unsatisfiable) {
            Problem problem = SubscriptionStartErrorMapper.of(unsatisfiable)
                    .with(List.of(new RequestViolation("/filter" + unsatisfiable.pointer(), "filter")));
            return Future.failedFuture(problem.exception());
        } catch (InvalidCursorException invalid) {
            return Future.failedFuture(SubscriptionStartErrorMapper.of(invalid).exception());
        }
        SubscriptionPosition from = request.from();
        Subscription trial = new Subscription(vertx, streams, organization, request, new ClosedSink());
        return trial.start(reader(subscriber))
                .map(v -> new Start(streams.cursors().encode(organization, from), from.sequence()))
                .recover(failure -> Future.failedFuture(new SubscriptionStartErrorMapper(streams.cursors())
                        .of(failure, organization, from)
                        .exception()))
                .andThen(started -> trial.close());
    }

    @Override
    public Future<String> cursorAt(OrganizationId organization, Instant time) {
        SubscriptionPosition progress = beforeTheLog();
        return streams.archive()
                .skip(progress, time)
                .map(v -> streams.cursors().encode(organization, progress))
                .recover(failure -> Future.failedFuture(
                        SubscriptionStartErrorMapper.of(failure).exception()));
    }

    private SubscriptionPosition beforeTheLog() {
        return SubscriptionPosition.beforeTheLog(streams.window().now().lanes().size(), 0);
    }

    @Override
    public OpenStream follow(WebhookSubscriptionOwner subscriber, String cursor, Listener listener) {
        WebhookSink webhookSink = new WebhookSink(subscriber, listener);
        try {
            webhookSink.begin(streams.cursors().decode(subscriber.organization(), cursor));
        } catch (MalformedException | InvalidCursorException unknown) {
            throw SubscriptionStartErrorMapper.of(unknown).exception();
        }
        return webhookSink;
    }

    @Override
    public boolean isMember(OrganizationId organization) {
        return streams.accessPolicy().isMember(organization);
    }

    @Override
    public boolean reads(OrganizationId organization, Section section) {
        return streams.accessPolicy().reads(organization, section);
    }

    @Override
    public String address(HttpServerRequest request) {
        return CloudEventBuilder.address(request);
    }

    @Override
    public Map<String, Object> announce(
            WebhookSubscriptionOwner subscriber, String name, String id, Instant time, Map<String, Object> data) {
        return streams.envelope().announcement(name, id, time, data, subscriber.address());
    }

    private SubscriberIdentity reader(WebhookSubscriptionOwner subscriber) {
        return new SubscriberIdentity(
                new Caller(subscriber.organization(), Set.of(), subscriber.subject(), clock.instant()),
                subscriber.purpose());
    }

    /**
     * A sink that accepts no notifications. It is used for a trial run that only checks whether a subscription can
     * start.
     */
    private static final class ClosedSink implements Subscription.Sink {
        @Override
        public boolean isReady() {
            return false;
        }

        @Override
        public void deliver(Map<String, Object> event, SubscriptionPosition at) {
            throw new IllegalStateException(
                    "internal error: the event stream delivered an event after the webhook subscription had"
                            + " stopped reading");
        }

        @Override
        public void lost(List<CursorExpiredException.Gap> gaps, SubscriptionPosition at) {
            throw new IllegalStateException(
                    "internal error: the event stream reported missing events after the webhook subscription"
                            + " had stopped reading");
        }

        @Override
        public void failed(Throwable failure) {
            throw new IllegalStateException(
                    "internal error: the event stream reported a Kafka failure after the webhook"
                            + " subscription had stopped reading",
                    failure);
        }
    }

    /**
     * Passes a subscription's notifications to a webhook. If Kafka has deleted undelivered events, this sink reports
     * the gap and automatically resumes after the gap. It does so because a webhook, unlike a WebSocket client, cannot
     * choose another cursor itself.
     */
    private final class WebhookSink implements Subscription.Sink, OpenStream {
        private final WebhookSubscriptionOwner subscriber;
        private final Listener listener;
        private Subscription subscription;
        private Map<String, Object> lastEvent;
        private boolean begun;
        private boolean closed;

        WebhookSink(WebhookSubscriptionOwner subscriber, Listener listener) {
            this.subscriber = subscriber;
            this.listener = listener;
        }

        void begin(SubscriptionPosition from) {
            NotificationFilter filter = streams.filters().of(subscriber.filter());
            Subscription.Request request = new Subscription.Request(filter, from, false, Optional.empty());
            subscription = new Subscription(
                    vertx, streams.withAddress(subscriber.address()), subscriber.organization(), request, this);
            subscription
                    .start(reader(subscriber))
                    .onComplete(started -> vertx.runOnContext(v -> {
                        if (started.succeeded()) {
                            begun = true;
                            pump();
                        } else if (!closed) {
                            restartAfterFailure(started.cause(), from);
                        }
                    }));
        }

        private void restartAfterFailure(Throwable failure, SubscriptionPosition from) {
            subscription.close();
            if (failure instanceof CursorExpiredException expired) {
                expired.skip(from);
                lost(expired.gaps(), from);
                begin(from);
            } else if (failure instanceof InvalidCursorException) {
                begin(beforeTheLog());
            } else {
                failed(failure);
            }
        }

        @Override
        public boolean isReady() {
            return begun && listener.isReady();
        }

        @Override
        public void deliver(Map<String, Object> event, SubscriptionPosition at) {
            lastEvent = event;
        }

        @Override
        public void whenDelivered(Runnable arrived) {
            listener.accept(lastEvent, arrived);
        }

        @Override
        public void caughtUp(SubscriptionPosition at) {
            listener.caughtUp();
        }

        @Override
        public void lost(List<CursorExpiredException.Gap> gaps, SubscriptionPosition at) {
            if (!closed) {
                listener.lost(
                        gaps.stream().map(CursorExpiredException.Gap::tree).toList());
            }
        }

        @Override
        public void failed(Throwable failure) {
            if (!closed) {
                listener.failed(failure);
            }
        }

        @Override
        public String cursor() {
            return streams.cursors().encode(subscriber.organization(), subscription.position());
        }

        @Override
        public void pump() {
            subscription.pump();
        }

        @Override
        public void close() {
            closed = true;
            subscription.close();
        }
    }
}

package health.countersign.notification;

import health.countersign.domain.MalformedException;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import health.countersign.notification.cursor.ExpiredException;
import health.countersign.notification.cursor.InvalidCursorException;
import health.countersign.notification.cursor.Progress;
import health.countersign.notification.stream.CloudEvent;
import health.countersign.notification.stream.Filter;
import health.countersign.notification.stream.Reader;
import health.countersign.notification.stream.Streams;
import health.countersign.notification.stream.SubscribeRequests;
import health.countersign.notification.stream.Subscription;
import health.countersign.notification.webhook.Notifications;
import health.countersign.notification.webhook.Subscriber;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.http.Problem;
import health.countersign.platform.http.RequestViolation;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The streams as webhooks use them. */
record WebhookStreams(Vertx vertx, Streams streams) implements Notifications {
    @Override
    public Future<Start> start(Subscriber subscriber, String cursor) {
        OrganizationId organization = subscriber.organization();
        Subscription.Request request;
        try {
            request = new SubscribeRequests(streams)
                    .of(organization, Map.of("filter", subscriber.filter(), "cursor", cursor));
        } catch (MalformedException unsatisfiable) {
            Problem problem = StreamProblems.of(unsatisfiable)
                    .with(List.of(new RequestViolation("/filter" + unsatisfiable.pointer(), "filter")));
            return Future.failedFuture(problem.exception());
        } catch (InvalidCursorException invalid) {
            return Future.failedFuture(StreamProblems.of(invalid).exception());
        }
        Progress from = request.from();
        Subscription trial = new Subscription(vertx, streams, organization, request, new Shut());
        return trial.start(reader(subscriber))
                .map(v -> new Start(streams.cursors().encode(organization, from), from.sequence()))
                .recover(failure -> Future.failedFuture(new StreamProblems(streams.cursors())
                        .of(failure, organization, from)
                        .exception()))
                .andThen(started -> trial.close());
    }

    @Override
    public Future<String> cursorAt(OrganizationId organization, Instant time) {
        Progress progress = beforeTheLog();
        return streams.archive()
                .skip(progress, time)
                .map(v -> streams.cursors().encode(organization, progress))
                .recover(failure ->
                        Future.failedFuture(StreamProblems.of(failure).exception()));
    }

    private Progress beforeTheLog() {
        return Progress.beforeTheLog(streams.window().now().lanes().size(), 0);
    }

    @Override
    public Following follow(Subscriber subscriber, String cursor, Taker taker) {
        Outlet outlet = new Outlet(subscriber, taker);
        try {
            outlet.begin(streams.cursors().decode(subscriber.organization(), cursor));
        } catch (MalformedException | InvalidCursorException unknown) {
            throw StreamProblems.of(unknown).exception();
        }
        return outlet;
    }

    @Override
    public boolean isMember(OrganizationId organization) {
        return streams.entitlement().isMember(organization);
    }

    @Override
    public boolean reads(OrganizationId organization, Section section) {
        return streams.entitlement().reads(organization, section);
    }

    @Override
    public String address(HttpServerRequest request) {
        return CloudEvent.address(request);
    }

    @Override
    public Map<String, Object> announce(
            Subscriber subscriber, String name, String id, Instant time, Map<String, Object> data) {
        return streams.envelope().announcement(name, id, time, data, subscriber.address());
    }

    private static Reader reader(Subscriber subscriber) {
        return new Reader(new Caller(subscriber.organization(), Set.of(), subscriber.subject()), subscriber.purpose());
    }

    /** For a subscription that is started only to see whether it can be. */
    private static final class Shut implements Subscription.Outlet {
        @Override
        public boolean isReady() {
            return false;
        }

        @Override
        public void give(Map<String, Object> event, Progress at) {
            throw new IllegalStateException("it is never ready");
        }

        @Override
        public void lost(List<ExpiredException.Gap> gaps, Progress at) {
            throw new IllegalStateException("it is never ready");
        }

        @Override
        public void failed(Throwable failure) {
            throw new IllegalStateException("it is never ready", failure);
        }
    }

    /** Nobody is there to choose another cursor: what the log has lost is said, and the stream goes on behind it. */
    private final class Outlet implements Subscription.Outlet, Following {
        private final Subscriber subscriber;
        private final Taker taker;
        private Subscription subscription;
        private Map<String, Object> given;
        private boolean begun;
        private boolean closed;

        Outlet(Subscriber subscriber, Taker taker) {
            this.subscriber = subscriber;
            this.taker = taker;
        }

        void begin(Progress from) {
            Filter filter = streams.filters().of(subscriber.filter());
            Subscription.Request request = new Subscription.Request(filter, from, false, Optional.empty());
            subscription =
                    new Subscription(vertx, streams.at(subscriber.address()), subscriber.organization(), request, this);
            subscription
                    .start(reader(subscriber))
                    .onComplete(started -> vertx.runOnContext(v -> {
                        if (started.succeeded()) {
                            begun = true;
                            pump();
                        } else if (!closed) {
                            beginElsewhere(started.cause(), from);
                        }
                    }));
        }

        private void beginElsewhere(Throwable failure, Progress from) {
            subscription.close();
            if (failure instanceof ExpiredException expired) {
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
            return begun && taker.isReady();
        }

        @Override
        public void give(Map<String, Object> event, Progress at) {
            given = event;
        }

        @Override
        public void whenArrived(Runnable arrived) {
            taker.take(given, arrived);
        }

        @Override
        public void caughtUp(Progress at) {
            taker.caughtUp();
        }

        @Override
        public void lost(List<ExpiredException.Gap> gaps, Progress at) {
            if (!closed) {
                taker.lost(gaps.stream().map(ExpiredException.Gap::tree).toList());
            }
        }

        @Override
        public void failed(Throwable failure) {
            if (!closed) {
                taker.failed(failure);
            }
        }

        @Override
        public String cursor() {
            return streams.cursors().encode(subscriber.organization(), subscription.progress());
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

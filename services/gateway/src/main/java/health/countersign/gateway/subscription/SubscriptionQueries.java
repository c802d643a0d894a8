package health.countersign.gateway.subscription;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.commit.FollowerContext;
import health.countersign.gateway.delivery.FhirServer;
import health.countersign.gateway.journal.SubscriptionEvent;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.http.ProblemException;
import io.vertx.core.Future;
import io.vertx.ext.web.RoutingContext;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Builds the response to one search, {@code $status} or {@code $events} request.
 *
 * @param base the base URL at which the caller manages subscriptions
 */
record SubscriptionQueries(FollowerContext context, RoutingContext request, String base) {
    private static final long MAX_PAGE_SIZE = 100;
    private static final int MAX_EVENTS = 100;

    /** A page of events ends with the event whose resource takes it beyond this number of characters. */
    private static final int MAX_PAGE_LENGTH = 1_000_000;

    private static final String STATUS = "status";
    private static final String CURSOR = "_cursor";
    private static final String SINCE = "eventsSinceNumber";
    private static final String UNTIL = "eventsUntilNumber";

    /** Searches among subscriptions that are ordered by id. */
    ObjectNode search(List<SubscriptionQueue> visible) {
        RequestParameters parameters =
                RequestParameters.of(request, List.of("_id", STATUS, "url", "criteria", "type", "_count", CURSOR));
        List<Subscription> matches = visible.stream()
                .filter(by(Subscription::id, parameters.allOf("_id")))
                .filter(by(each -> each.status().wire(), parameters.allOf(STATUS)))
                .filter(by(each -> each.channel().json().path("endpoint").asText(), parameters.allOf("url")))
                .filter(by(each -> each.topic().url(), parameters.allOf("criteria")))
                .filter(by(each -> "rest-hook", parameters.allOf("type")))
                .map(SubscriptionQueue::subscription)
                .toList();
        String after = parameters.first(CURSOR).orElse("");
        int size = (int) Math.min(parameters.number("_count").orElse(MAX_PAGE_SIZE), MAX_PAGE_SIZE);
        List<Subscription> rest =
                matches.stream().filter(each -> each.id().compareTo(after) > 0).toList();
        ObjectNode bundle = searchSet(
                matches.size(),
                rest.stream()
                        .limit(size)
                        .map(each -> FhirServer.JSON
                                .createObjectNode()
                                .put("fullUrl", base + "/Subscription/" + each.id())
                                .set("resource", each.toResource())));
        parameters.addLink(bundle, "self", base + "/Subscription");
        if (size > 0 && rest.size() > size) {
            parameters.with(CURSOR, rest.get(size - 1).id()).addLink(bundle, "next", base + "/Subscription");
        }
        return bundle;
    }

    /** Runs {@code $status} on the resource type. */
    ObjectNode searchStatus(List<SubscriptionQueue> visible) {
        RequestParameters parameters = RequestParameters.of(request, List.of("id", STATUS));
        return status(visible.stream()
                .filter(by(Subscription::id, parameters.anyOf("id")))
                .filter(by(each -> each.status().wire(), parameters.anyOf(STATUS)))
                .toList());
    }

    static ObjectNode status(List<SubscriptionQueue> queues) {
        return searchSet(
                queues.size(),
                queues.stream()
                        .map(queue -> new NotificationBuilder(queue.subscription(), "query-status", queue.events())
                                .statusEntry()));
    }

    /** Runs {@code $events}. The payloads are read with the caller's token, so the audit log names the caller. */
    Future<ObjectNode> events(SubscriptionQueue queue) {
        Subscription subscription = queue.subscription();
        SubscriptionWriter.requireRead(
                BearerAuthHandler.caller(request), subscription.definition().types());
        RequestParameters parameters = RequestParameters.of(request, List.of(SINCE, UNTIL, "content"));
        Optional<Long> since = parameters.number(SINCE).map(number -> Math.max(1, number));
        long until = Math.min(parameters.number(UNTIL).orElse(Long.MAX_VALUE), queue.events());
        NotificationBuilder notification = new NotificationBuilder(subscription, "query-event", queue.events());
        return context.journal()
                .subscriptionEvents()
                .list(subscription.id(), since.orElse(1L), until, MAX_EVENTS)
                .compose(events -> {
                    since.filter(first -> first <= until).ifPresent(first -> requireRetained(first, events));
                    return events.isEmpty()
                            ? Future.succeededFuture(until)
                            : fillPage(subscription, events.iterator(), notification, MAX_PAGE_LENGTH);
                })
                .map(last -> {
                    ObjectNode bundle = notification.build(context.clock().instant());
                    if (last < until) {
                        parameters
                                .with(SINCE, String.valueOf(last + 1))
                                .addLink(bundle, "next", base + "/Subscription/" + subscription.id() + "/$events");
                    }
                    return bundle;
                });
    }

    /** Adds at least one event to a page, and returns the number of the last one that it added. */
    private Future<Long> fillPage(
            Subscription subscription, Iterator<SubscriptionEvent> events, NotificationBuilder page, int freeLength) {
        SubscriptionEvent event = events.next();
        return read(subscription, event)
                .compose(payload -> {
                    page.add(payload);
                    return context.vertx()
                            .executeBlocking(
                                    () -> payload.resource()
                                            .map(ObjectNode::toString)
                                            .orElse("")
                                            .length(),
                                    false);
                })
                .compose(length -> events.hasNext() && length <= freeLength
                        ? fillPage(subscription, events, page, freeLength - length)
                        : Future.succeededFuture(event.number()));
    }

    private Future<EventPayload> read(Subscription subscription, SubscriptionEvent event) {
        String authorization = request.request().getHeader("authorization");
        String purpose = SharedPayloadReader.PURPOSE_PREFIX + subscription.id();
        return EventPayload.read(
                subscription, event, path -> context.service().readAsUser(path, authorization, purpose));
    }

    private static void requireRetained(long first, List<SubscriptionEvent> events) {
        if (events.isEmpty() || events.get(0).number() != first) {
            throw new ProblemException(
                    410,
                    "events-expired",
                    "Events expired",
                    "Event " + first + " is no longer stored. Omit " + SINCE + " to start at the oldest stored event.");
        }
    }

    private static Predicate<SubscriptionQueue> by(Function<Subscription, String> value, Predicate<String> test) {
        return queue -> test.test(value.apply(queue.subscription()));
    }

    private static ObjectNode searchSet(int total, Stream<ObjectNode> entries) {
        ObjectNode bundle = FhirServer.JSON
                .createObjectNode()
                .put("resourceType", "Bundle")
                .put("type", "searchset")
                .put("total", total);
        entries.forEach(entry -> {
            entry.putObject("search").put("mode", "match");
            bundle.withArrayProperty("entry").add(entry);
        });
        return bundle;
    }
}

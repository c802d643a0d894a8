package health.countersign.notification;

import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.notification.event.Notification;
import health.countersign.notification.log.NotificationBuffer;
import health.countersign.notification.stream.CloudEventBuilder;
import health.countersign.notification.stream.SubscriberIdentity;
import health.countersign.notification.stream.SubscriptionDependencies;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.http.ApiResponse;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.http.PurposeOfUseParser;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.json.Json;
import io.vertx.ext.web.RoutingContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Handles {@code GET /v1/trace/{anything}}: returns the lifecycle of one change, or of all changes in a ledger
 * transaction. Each step, such as an approval, lists the organizations that were notified. Only the recent
 * notifications in memory are searched.
 */
record TraceApi(SubscriptionDependencies streams) implements Handler<RoutingContext> {
    @Override
    public void handle(RoutingContext context) {
        Caller caller = BearerAuthHandler.caller(context, SubscriberIdentity.SCOPE);
        streams.accessPolicy().requireMember(caller.organization());
        String id = context.pathParam("anything").strip();
        List<Notification> found = find(caller.organization(), id);
        audit(new SubscriberIdentity(caller, PurposeOfUseParser.of(context.request())), found)
                .map(v -> responseBody(found, caller.organization(), CloudEventBuilder.address(context.request())))
                .onSuccess(
                        tree -> ApiResponse.json(200, Json.encodeToBuffer(tree)).send(context))
                .onFailure(context::fail);
    }

    private Future<Void> audit(SubscriberIdentity reader, List<Notification> found) {
        Set<CardId> cards =
                found.stream().map(step -> step.change().subject().card()).collect(Collectors.toSet());
        return cards.isEmpty() ? Future.succeededFuture() : streams.auditor().record(reader, cards, "trace");
    }

    private List<Notification> find(OrganizationId organization, String id) {
        Set<String> changes = buffered()
                .filter(step -> step.position()
                        .filter(position -> position.transaction().equals(id))
                        .isPresent())
                .map(TraceApi::change)
                .collect(Collectors.toSet());
        return buffered()
                .filter(step -> changes.contains(change(step)) || change(step).equals(id))
                .filter(step -> streams.accessPolicy().maySee(organization, step.change()))
                .toList();
    }

    private Stream<Notification> buffered() {
        NotificationBuffer window = streams.window();
        return LongStream.range(window.first(), window.end())
                .mapToObj(number -> window.get(number).notification());
    }

    private static String change(Notification step) {
        return step.change().subject().change().hex();
    }

    private Map<String, Object> responseBody(List<Notification> found, OrganizationId caller, String address) {
        List<Object> steps = new ArrayList<>();
        for (Notification step : found) {
            List<Object> deliveries = new ArrayList<>();
            streams.deliveries()
                    .of(step)
                    .forEach((organization, at) ->
                            deliveries.add(Map.of("organization", organization.value(), "at", at.toString())));
            steps.add(Map.of(
                    "event", streams.envelope().tree(step, steps.size() + 1L, caller, address), "told", deliveries));
        }
        return Map.of("steps", steps, "toldSince", streams.deliveries().since().toString());
    }
}

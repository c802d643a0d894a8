package health.countersign.notification.webhook;

import io.vertx.core.Vertx;
import java.time.Duration;
import java.time.InstantSource;

/**
 * What all subscriptions of this process have in common.
 *
 * @param retention how long the event log keeps what notifications are made of
 */
record Shared(
        Vertx vertx,
        InstantSource clock,
        WebhookSettings settings,
        Duration retention,
        Guard guard,
        Notifications notifications) {}

package health.countersign.notification.webhook;

/**
 * A command about a webhook subscription, sent by any replica to the leader (the replica that delivers webhooks). It is
 * stored in the shared table, and the leader deletes it in the transaction that executes it.
 */
enum SubscriptionCommand {
    TEST,
    REPLAY,
    RESUME
}

package health.countersign.notification.webhook;

/**
 * A command that a replica sends to the leader (the replica that delivers webhooks) to act on a webhook subscription.
 * It is passed as a row in the table that all replicas share. The leader executes the command and deletes the row in
 * one transaction.
 */
enum SubscriptionCommand {
    TEST,
    REPLAY,
    RESUME
}

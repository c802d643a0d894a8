package health.countersign.notification.webhook;

/**
 * An action to perform on a webhook subscription. Any replica can request one by writing a row to the table that all
 * replicas share. The leader replica, which delivers the webhooks, executes the command and deletes the row in one
 * transaction.
 */
enum SubscriptionCommand {
    TEST,
    REPLAY,
    RESUME
}

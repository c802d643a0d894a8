/**
 * Webhook subscriptions as a REST resource, and their delivery according to Standard Webhooks. Any replica serves
 * {@code SubscriptionsApi}; the leader runs one {@code Sender} per subscription. Start with {@code WebhookCoordinator}.
 */
package health.countersign.notification.webhook;

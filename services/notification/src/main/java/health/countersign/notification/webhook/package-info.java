/**
 * Manages webhook subscriptions through a REST API, and delivers their events according to Standard Webhooks. Every
 * replica serves {@code SubscriptionsApi}. Only the leader replica delivers events, with one {@code
 * WebhookDeliveryWorker} per subscription. Start with {@code WebhookCoordinator}.
 */
package health.countersign.notification.webhook;

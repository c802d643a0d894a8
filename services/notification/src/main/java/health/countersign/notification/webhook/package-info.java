/**
 * Subscriptions as a resource, and their delivery by Standard Webhooks. Any replica serves {@code SubscriptionsApi};
 * the leader runs a {@code Sender} for each subscription. Begin with {@code Webhooks}.
 */
package health.countersign.notification.webhook;

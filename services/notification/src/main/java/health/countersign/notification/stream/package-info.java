/**
 * What one subscriber gets: by its filter and its rights, as CloudEvents, recorded. Begin with {@code Subscription}.
 */
package health.countersign.notification.stream;

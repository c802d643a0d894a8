package health.countersign.notification.stream;

import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import health.countersign.notification.event.Notification;
import health.countersign.notification.event.NotificationType;
import java.util.Set;

/**
 * Selects the notifications that a subscriber wants. An empty set matches all values.
 *
 * @param organizations matches the author of a change or the organization that approved or refused it
 * @param own whether to match only changes by the subscriber's own organization
 */
public record NotificationFilter(
        Set<NotificationType> steps,
        Set<Section> sections,
        Set<OrganizationId> organizations,
        Set<CardId> cards,
        boolean own) {
    static final NotificationFilter EVERYTHING = new NotificationFilter(Set.of(), Set.of(), Set.of(), Set.of(), false);

    public NotificationFilter {
        steps = Set.copyOf(steps);
        sections = Set.copyOf(sections);
        organizations = Set.copyOf(organizations);
        cards = Set.copyOf(cards);
    }

    boolean matches(Notification notification, OrganizationId subscriber) {
        OrganizationId author = notification.change().subject().author();
        return accepts(steps, notification.step())
                && accepts(sections, notification.change().subject().section())
                && accepts(cards, notification.change().subject().card())
                && (!own || author.equals(subscriber))
                && (accepts(organizations, author)
                        || notification.actor().map(organizations::contains).orElse(false));
    }

    private static <T> boolean accepts(Set<T> wanted, T value) {
        return wanted.isEmpty() || wanted.contains(value);
    }
}

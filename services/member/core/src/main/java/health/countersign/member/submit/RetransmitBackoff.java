package health.countersign.member.submit;

import health.countersign.domain.Backoff;
import health.countersign.store.proposal.UncommittedSignedMessageRepository.SignedMessage;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Backoff schedule for resending signed messages. Each delay is longer than the previous one, up to a maximum. */
final class RetransmitBackoff {
    private static final Backoff NANOS = new Backoff(TimeUnit.SECONDS.toNanos(10), TimeUnit.HOURS.toNanos(6), 3);

    private record NextAttempt(long due, long delay) {}

    private final Map<SignedMessage, NextAttempt> schedule = new HashMap<>();

    /**
     * Replaces the set of messages to resend. New messages are added to the schedule, and scheduled messages that are
     * not in {@code messages} are dropped.
     */
    void track(Collection<SignedMessage> messages, long now) {
        schedule.keySet().retainAll(Set.copyOf(messages));
        messages.forEach(
                message -> schedule.putIfAbsent(message, new NextAttempt(now + NANOS.initial(), NANOS.initial())));
    }

    boolean isDue(SignedMessage message, long now) {
        return schedule.get(message).due() - now <= 0;
    }

    void onSent(SignedMessage message, long now) {
        long delay = NANOS.next(schedule.get(message).delay());
        schedule.put(message, new NextAttempt(now + delay, delay));
    }
}

package health.countersign.member.submit;

import health.countersign.store.proposal.UncommittedSignedMessageRepository.SignedMessage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decides how long a message stays in the outbox after its change is committed, rejected or expired. It is retained for
 * a while, because Kafka brokers may have acknowledged it without flushing it to disk.
 */
final class OutboxRetentionPolicy {
    /**
     * The number of outbox polls for which a message is retained after its change is decided. Polls are counted only
     * while Kafka is available. The resulting time is much longer than Kafka brokers take to flush a message to disk.
     */
    static final int RETAINED_POLLS = 24;

    private final Map<SignedMessage, Integer> polls = new HashMap<>();

    /**
     * Returns the outbox messages that have been retained long enough and can be deleted. Each call counts as one poll
     * toward the retention limit.
     *
     * @param settled the messages whose changes are already decided
     */
    List<SignedMessage> pollExpired(List<SignedMessage> settled) {
        polls.keySet().retainAll(Set.copyOf(settled));
        return settled.stream()
                .filter(signedMessage -> polls.merge(signedMessage, 1, Integer::sum) > RETAINED_POLLS)
                .toList();
    }
}

package health.countersign.member.submit;

import health.countersign.store.proposal.UncommittedSignedMessageRepository.SignedMessage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decides how long a message stays in the outbox after its change is committed, rejected or expired. Kafka brokers can
 * acknowledge a message and then lose it before it reaches their disks. The message therefore stays in the outbox for a
 * while, so that it can be resent.
 */
final class OutboxRetentionPolicy {
    /**
     * The number of outbox polls for which a message is retained after its change is committed, rejected or expired.
     * Polls during a Kafka outage do not count. This wait gives the brokers ample time to flush the message to disk.
     */
    static final int RETAINED_POLLS = 24;

    private final Map<SignedMessage, Integer> polls = new HashMap<>();

    /**
     * Returns the outbox messages that have been retained long enough and can be deleted. A message's age is measured
     * by counting calls of this method, not by a clock.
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

package health.countersign.member.submit;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.platform.log.Topic;
import health.countersign.store.proposal.UncommittedSignedMessageRepository.SignedMessage;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OutboxRetentionPolicyTest {
    private final OutboxRetentionPolicy outboxRetention = new OutboxRetentionPolicy();
    private final SignedMessage first = new SignedMessage(Topic.PROPOSALS, 0, Optional.empty(), "first", true);
    private final SignedMessage second = new SignedMessage(Topic.PROPOSALS, 0, Optional.empty(), "second", true);

    @Test
    void retainsEachSettledMessageForFixedNumberOfPolls() {
        for (int poll = 0; poll < OutboxRetentionPolicy.RETAINED_POLLS; poll++) {
            assertThat(outboxRetention.pollExpired(List.of(first))).isEmpty();
        }

        assertThat(outboxRetention.pollExpired(List.of(first, second))).containsExactly(first);
        assertThat(outboxRetention.pollExpired(List.of(second))).isEmpty();
    }
}

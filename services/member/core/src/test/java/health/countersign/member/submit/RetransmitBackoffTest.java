package health.countersign.member.submit;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.platform.log.Topic;
import health.countersign.store.proposal.UncommittedSignedMessageRepository.SignedMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RetransmitBackoffTest {
    private static final SignedMessage MESSAGE = new SignedMessage(Topic.ANSWERS, 0, Optional.empty(), "ab", false);

    @Test
    void undecidedMessageIsResentWithExponentialBackoff() {
        RetransmitBackoff backoff = new RetransmitBackoff();
        List<Long> sentAt = new ArrayList<>();
        for (long second = 0; second < TimeUnit.DAYS.toSeconds(2); second++) {
            long now = TimeUnit.SECONDS.toNanos(second);
            backoff.track(List.of(MESSAGE), now);
            if (backoff.isDue(MESSAGE, now)) {
                backoff.onSent(MESSAGE, now);
                sentAt.add(second);
            }
        }

        assertThat(sentAt).startsWith(10L, 40L, 130L).hasSizeLessThan(20);
    }

    @Test
    void backoffRestartsWhenMessageReappears() {
        RetransmitBackoff backoff = new RetransmitBackoff();
        backoff.track(List.of(MESSAGE), 0);
        backoff.onSent(MESSAGE, 0);
        backoff.track(List.of(), 1);

        backoff.track(List.of(MESSAGE), 2);

        assertThat(backoff.isDue(MESSAGE, TimeUnit.SECONDS.toNanos(11))).isTrue();
    }
}

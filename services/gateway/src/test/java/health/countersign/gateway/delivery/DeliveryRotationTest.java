package health.countersign.gateway.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.gateway.journal.JournalEntry;
import health.countersign.gateway.journal.MessageState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DeliveryRotationTest {

    @Test
    void claimsThatKeepWaitingStarveNeitherNewMessagesNorOtherRetries() {
        List<JournalEntry> due = new ArrayList<>(List.of(
                message("claim1", "x12", MessageState.WAITING),
                message("claim2", "x12", MessageState.WAITING),
                message("claim3", "x12", MessageState.WAITING),
                message("document", "cda", MessageState.WAITING),
                message("new1", "x12", MessageState.QUEUED),
                message("new2", "x12", MessageState.QUEUED)));
        DeliveryRotation rotation = new DeliveryRotation();
        List<String> order = new ArrayList<>();

        while (!due.isEmpty()) {
            JournalEntry next = rotation.next(due).orElseThrow();
            due.remove(next);
            order.add(next.id());
        }

        assertThat(order).containsExactly("claim1", "document", "new1", "claim2", "new2", "claim3");
    }

    private static JournalEntry message(String id, String format, MessageState state) {
        return new JournalEntry(1, id, format, state, Instant.EPOCH, Instant.EPOCH, 0, Optional.empty());
    }
}

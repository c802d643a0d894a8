package health.countersign.gateway.journal;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.util.Optional;
import org.apache.commons.io.function.Uncheck;

/** Stores and loads the encrypted {@link MessageProposals} of messages. Not thread-safe. */
record ProposalRepository(JournalDatabase file, JournalCipher key) {
    private static final JsonMapper JSON = new JsonMapper();

    Optional<MessageProposals> find(JournalEntry message) {
        return file
                .query(
                        "SELECT value FROM proposals WHERE place = ?",
                        row -> decode(message, row.getBytes(1)),
                        message.position())
                .stream()
                .findFirst();
    }

    /** Stores a message's record, or deletes it if {@code proposals} is empty. */
    void save(JournalEntry message, Optional<MessageProposals> proposals) {
        if (proposals.isEmpty()) {
            file.update("DELETE FROM proposals WHERE place = ?", message.position());
            return;
        }
        byte[] json = Uncheck.get(() -> JSON.writeValueAsBytes(proposals.get()));
        file.update(
                "INSERT OR REPLACE INTO proposals VALUES (?, ?)",
                message.position(),
                key.encrypt("proposals " + message.id(), json));
    }

    private MessageProposals decode(JournalEntry message, byte[] stored) {
        if (stored == null) {
            return MessageProposals.ofOlderRelease();
        }
        try {
            return JSON.readValue(key.decrypt("proposals " + message.id(), stored), MessageProposals.class);
        } catch (IOException e) {
            throw new JournalException("cannot read the journal: a message's proposals have an unexpected format", e);
        }
    }
}

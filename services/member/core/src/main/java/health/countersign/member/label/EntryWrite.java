package health.countersign.member.label;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.store.content.Content;

/**
 * An entry that a request is about to write.
 *
 * @param resource the parsed entry
 * @param namesVersion whether the sender names the version that it replaces, and so knows that version's label
 * @param inheritsLabel whether the service has added the entry's label, because the entry repeats a restricted fact
 */
public record EntryWrite(
        CardId card, Content.Entry entry, JsonNode resource, boolean namesVersion, boolean inheritsLabel) {}

package health.countersign.store.check;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.store.content.AttachmentReference;
import health.countersign.store.content.Content;
import java.util.Optional;

/**
 * The signed, permanent part of a line's assignment. Each line has one such entry, so concurrent assignments conflict.
 *
 * @param file the file with the {@link AssignmentTarget}; empty if this version undoes the assignment
 * @param failed whether the service has undone the assignment, because the amount could not be posted to the claim
 */
public record AssignmentEntry(Optional<AttachmentReference> file, boolean failed) {
    /** Parses an entry. Throws a {@link MalformedException} if it is not an assignment. */
    public static AssignmentEntry parse(Bytes body) {
        return new AssignmentEntry(
                CheckCardEntries.file(body),
                CheckCardEntries.fields(body).json().path("failed").asBoolean());
    }

    public boolean assigns() {
        return file.isPresent();
    }

    /** Encodes this version for signing. */
    public Content.Entry encode(CardId card, int line) {
        return CheckCardEntries.encode(
                card, line, JsonNodeFactory.instance.objectNode().put("failed", failed), file);
    }
}

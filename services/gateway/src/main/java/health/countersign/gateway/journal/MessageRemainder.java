package health.countersign.gateway.journal;

import health.countersign.gateway.subject.MessagePart;
import io.vertx.core.buffer.Buffer;
import java.util.List;

/**
 * The data of a message that remains after some of its parts have been erased.
 *
 * @param erased the parts that {@code content} no longer has
 * @param keepsOriginal whether the bytes from before a correction remain
 */
public record MessageRemainder(Buffer content, List<MessagePart> erased, boolean keepsOriginal) {

    /** Returns whether an identifier or an ordering key, such as {@code system|value}, is that of an erased patient. */
    boolean erases(String key) {
        return erased.stream()
                .filter(part -> !part.isMention())
                .flatMap(part -> part.subject().identifiers().stream())
                .anyMatch(identifier -> key.endsWith("|" + identifier.value()));
    }

    boolean erasesPatient() {
        return erased.stream().anyMatch(part -> !part.isMention());
    }
}

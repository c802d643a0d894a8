package health.countersign.store.check;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import java.util.Optional;

/**
 * The destination of an assigned amount. It is patient data, so it travels in an attachment file.
 *
 * @param card the patient's card, or empty if the amount was posted outside Countersign
 * @param claim the id of the Claim on that card, or an empty string
 */
public record AssignmentTarget(Optional<CardId> card, String claim, String note) {
    /** The maximum length of a note. */
    public static final int MAX_NOTE = 2_000;

    /** Parses a target. Throws a {@link MalformedException} if it is invalid. */
    public static AssignmentTarget of(CheckFields fields) {
        String claim = fields.text("claim");
        return new AssignmentTarget(
                claim.isEmpty() ? Optional.empty() : Optional.of(fields.value("card", "a card id", CardId::new)),
                claim,
                fields.text("note", MAX_NOTE));
    }

    /** Returns the form that {@link #of} parses. */
    public ObjectNode json() {
        return JsonNodeFactory.instance
                .objectNode()
                .put("card", card.map(CardId::value).orElse(""))
                .put("claim", claim)
                .put("note", note);
    }
}

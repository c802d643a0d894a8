package health.countersign.gateway.cda;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/** The result of mapping one entry. */
sealed interface MappingOutcome {
    /** An entry that became one or more resources. They have no identifiers, patient or source document yet. */
    record Mapped(List<ObjectNode> resources) implements MappingOutcome {
        Mapped(ObjectNode resource) {
            this(List.of(resource));
        }
    }

    /**
     * An entry that remains only in the original document. The reason contains no patient data.
     *
     * @param unreadable whether the entry may state a fact about the patient. It is false for an entry that the gateway
     *     understood as negated, as intended or as being about another person.
     */
    record LeftOut(String reason, boolean unreadable) implements MappingOutcome {}

    static MappingOutcome unreadable(String reason) {
        return new LeftOut(reason, true);
    }

    static MappingOutcome notAFact(String reason) {
        return new LeftOut(reason, false);
    }
}

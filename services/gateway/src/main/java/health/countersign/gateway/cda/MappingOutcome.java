package health.countersign.gateway.cda;

import com.fasterxml.jackson.databind.node.ObjectNode;

/** The result of mapping one entry. */
sealed interface MappingOutcome {
    /** An entry that became a resource. The resource has no identifiers, patient or source document yet. */
    record Mapped(ObjectNode resource) implements MappingOutcome {}

    /** An entry that remains only in the original document. The reason contains no patient data. */
    record LeftOut(String reason) implements MappingOutcome {}
}

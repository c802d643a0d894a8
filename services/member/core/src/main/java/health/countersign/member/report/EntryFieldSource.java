package health.countersign.member.report;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.member.access.ResourceAccessPolicy;
import java.util.Map;

/** Supplies the fields that a capability adds to the committed entries in a card's JSON, such as a claim's balance. */
@FunctionalInterface
public interface EntryFieldSource {
    /** Adds no fields. */
    EntryFieldSource NONE = (access, card) -> Map.of();

    /**
     * Returns the additional fields of each entry that has any, by {@code Type/id}.
     *
     * @param access the caller's access, which must also limit the data from which the fields are derived
     */
    Map<String, ObjectNode> fields(ResourceAccessPolicy access, CardId card);
}

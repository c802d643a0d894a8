package health.countersign.member.repeat;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.domain.Section;
import health.countersign.rules.resource.ResourceSectionTable;

/**
 * An entry that a request is about to write.
 *
 * @param resource the resource in the form in which it would be stored on the card
 * @param namesVersion whether the caller has named the version that it replaces, and so knows that version's label
 */
public record ProposedEntry(CardId card, JsonNode resource, boolean namesVersion) {
    String type() {
        return resource.path("resourceType").asText();
    }

    String id() {
        return resource.path("id").asText();
    }

    boolean isMedical() {
        ResourceSectionTable sections = ResourceSectionTable.r4();
        return sections.supports(type()) && sections.sectionOf(card, type()) == Section.MEDICAL;
    }
}

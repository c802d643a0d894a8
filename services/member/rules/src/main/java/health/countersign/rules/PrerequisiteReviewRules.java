package health.countersign.rules;

import static health.countersign.rules.ReviewRule.perEntry;

import health.countersign.fhir.value.FhirReference;
import health.countersign.rules.resource.ResourceSectionTable;
import java.util.List;
import java.util.stream.Stream;

/**
 * The structural checks that a change must pass before any other review rule runs. A change that fails one of them is
 * always refused.
 */
final class PrerequisiteReviewRules {
    private static final String WHOLE_ENTRY = "";

    private PrerequisiteReviewRules() {}

    static List<ReviewRule> all() {
        return List.of(
                perEntry(
                        "entry-malformed",
                        "The entry is not a FHIR resource with a type and a valid id.",
                        (entry, c, s) -> when(!FhirReference.isId(entry.id())
                                || !entry.resource().isObject())),
                perEntry(
                        "type-unsupported",
                        "This FHIR resource type is not supported in any section of a card.",
                        (entry, c, s) -> when(!ResourceSectionTable.r4().supports(entry.type()))),
                perEntry(
                        "section-wrong",
                        "The entry's resource type belongs in a different section of the card.",
                        (entry, change, s) -> when(ResourceSectionTable.r4().supports(entry.type())
                                && ResourceSectionTable.r4().sectionOf(change.card(), entry.type())
                                        != change.section())),
                perEntry(
                        "entry-twice",
                        "The change contains more than one version of the same entry.",
                        (entry, change, s) -> when(hasTwin(entry, change))));
    }

    private static boolean hasTwin(CardEntry entry, ProposedChange change) {
        int versions = 0;
        for (CardEntry other : change.entries()) {
            versions += other.name().equals(entry.name()) ? 1 : 0;
        }
        return versions > 1;
    }

    private static Stream<String> when(boolean wrong) {
        return wrong ? Stream.of(WHOLE_ENTRY) : Stream.empty();
    }
}

package health.countersign.rules;

import static health.countersign.rules.ReviewRule.perEntry;

import health.countersign.rules.resource.ResourceSectionTable;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The structural checks that a change must pass before any other review rule runs. A change that fails one of them is
 * always refused.
 */
final class PrerequisiteReviewRules {
    private static final Pattern ID = Pattern.compile("[A-Za-z0-9.-]{1,64}");
    private static final String WHOLE_ENTRY = "";

    private PrerequisiteReviewRules() {}

    static List<ReviewRule> all() {
        return List.of(
                perEntry(
                        "entry-malformed",
                        "The entry is not a FHIR resource with a type and a valid id.",
                        (entry, c, s) -> when(!ID.matcher(entry.id()).matches()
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
                        (entry, change, s) -> when(change.entries().stream()
                                        .filter(other -> other.name().equals(entry.name()))
                                        .count()
                                > 1)));
    }

    private static Stream<String> when(boolean wrong) {
        return wrong ? Stream.of(WHOLE_ENTRY) : Stream.empty();
    }
}

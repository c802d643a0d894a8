package health.countersign.member.importgap;

import health.countersign.domain.CardId;
import health.countersign.domain.Section;
import health.countersign.member.access.PrivacyNotice;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.rules.resource.ResourceSectionTable;
import health.countersign.store.entry.ImportGap;
import health.countersign.store.entry.ImportGapTable;
import java.util.List;
import java.util.Set;

/** Finds the import gaps of which a caller may be told. */
public record ImportGapFinder(ResourceAccessPolicy access) {
    /** The code of the flag in the REST API and of the warning in the FHIR API. */
    public static final String CODE = "entry-not-stored";

    /**
     * Returns the gaps of a card that nobody has dismissed. A guardian is not told of confidential gaps. Only staff
     * whose token covers the whole card get titles, because a title can quote a message or concern another person.
     */
    public List<ImportGap> of(CardId card) {
        boolean hidesConfidential = access.caller().hasGuardianLimits();
        boolean showsTitles = access.caller().isStaff() && !access.isScopeLimited(card);
        return new ImportGapTable(access.session())
                .open(card).stream()
                        .filter(gap -> !(hidesConfidential && gap.confidential()))
                        .filter(gap -> gap.type().isEmpty()
                                ? PrivacyNotice.readsClinicalData(access, card)
                                : access.allows(gap.type(), card))
                        .map(gap -> showsTitles ? gap : gap.withTitle(""))
                        .toList();
    }

    /** Returns whether a gap may hide a fact that a reader would look for among the given resource types. */
    public static boolean concerns(ImportGap gap, Set<String> types) {
        ResourceSectionTable table = ResourceSectionTable.r4();
        return table.supports(gap.type())
                ? types.contains(gap.type())
                : types.stream().anyMatch(type -> table.supports(type) && table.sectionOf(type) == Section.MEDICAL);
    }

    /** Describes a gap in a sentence that names at most the type of its entry. */
    public static String message(ImportGap gap) {
        return gap.type().isEmpty()
                ? "An imported entry was not stored."
                : "An imported entry of the type " + gap.type() + " was not stored.";
    }
}

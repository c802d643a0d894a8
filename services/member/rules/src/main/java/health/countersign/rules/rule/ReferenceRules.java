package health.countersign.rules.rule;

import static health.countersign.rules.ReviewRule.perEntry;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.Section;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.FhirReference.Kind;
import health.countersign.fhir.value.FieldPath;
import health.countersign.fhir.value.FoundReference;
import health.countersign.rules.CardEntry;
import health.countersign.rules.PatientReferenceChecker;
import health.countersign.rules.ProposedChange;
import health.countersign.rules.ReviewRule;
import health.countersign.rules.ReviewerCardView;
import health.countersign.rules.resource.ResourceSectionTable;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Review rules that check that a resource's references can be resolved. Real records contain many unresolvable
 * references, so by default these are reported without blocking the change.
 */
public final class ReferenceRules {
    private static final String PATIENT = "Patient";

    private ReferenceRules() {}

    /** Checks that references within the card point to an entry that is committed or was proposed earlier. */
    public static ReviewRule resolvable() {
        return perEntry(
                "reference-unresolved",
                "A reference points to an entry that is not on the card.",
                (entry, change, card) -> {
                    Map<FhirReference, Boolean> cache = new HashMap<>();
                    return entry.references()
                            .filter(found -> cache.computeIfAbsent(
                                    found.reference(), reference -> isDangling(reference, entry, change, card)))
                            .map(FoundReference::pointer);
                });
    }

    /**
     * Reports a resource that refers to patient data through a search (a conditional reference) or through a URL on
     * another server. Patient data should be on the card and referenced by id. Conditional references and external URLs
     * are meant for directory data, such as practitioners and organizations.
     */
    public static ReviewRule notExternal() {
        return perEntry(
                "reference-outside",
                "A reference to patient data uses a search or another server instead of an id on the card.",
                (entry, change, card) -> entry.references()
                        .filter(found -> isExternal(found.reference()) && isPatientSpecific(found.reference()))
                        .filter(found -> !found.reference().type().equals(Optional.of(PATIENT))
                                || !isPerson(entry.resource().at(found.pointer()), change, card))
                        .map(FoundReference::pointer));
    }

    /** Checks that every reference has a known format. */
    public static ReviewRule knownFormat() {
        return perEntry(
                "reference-form-unknown",
                "A reference has a format that this organization does not recognize.",
                (entry, change, card) -> entry.references()
                        .filter(found -> isExternal(found.reference())
                                && found.reference().type().isEmpty())
                        .map(FoundReference::pointer));
    }

    private static boolean isDangling(
            FhirReference reference, CardEntry entry, ProposedChange change, ReviewerCardView card) {
        if (reference.kind() == Kind.FRAGMENT) {
            return !reference.id().isEmpty() && !contains(entry, reference.id());
        }
        return reference.isLocal()
                && !isDirectoryData(reference)
                && !reference.mayReferToAnotherCard()
                && change.resolve(reference, card).isEmpty()
                && change.findCitation(reference).isEmpty()
                && wouldBeVisible(reference, card)
                && !card.isWithheld(reference, entry.type());
    }

    /**
     * Returns whether this organization has read access to the section that holds resources of the referenced type. The
     * referenced resource need not exist.
     */
    private static boolean wouldBeVisible(FhirReference reference, ReviewerCardView card) {
        Optional<Section> section =
                reference.type().filter(ResourceSectionTable.r4()::supports).map(ResourceSectionTable.r4()::sectionOf);
        return section.map(card::canRead).orElseGet(() -> reference.type().isPresent() || card.canReadAll());
    }

    private static boolean contains(CardEntry entry, String id) {
        return FieldPath.of("contained.id").all(entry.resource()).anyMatch(node -> id.equals(node.asText()));
    }

    private static boolean isPerson(JsonNode reference, ProposedChange change, ReviewerCardView card) {
        return PatientReferenceChecker.of(change, card)
                .filter(person -> person.isReferencedBy(reference))
                .isPresent();
    }

    private static boolean isExternal(FhirReference reference) {
        return reference.kind() == Kind.CONDITIONAL || reference.kind() == Kind.EXTERNAL;
    }

    /**
     * Returns whether the reference points to a type of resource that is specific to one patient. Types that many
     * patients share, such as Practitioner, Organization and Medication, are not patient-specific.
     */
    private static boolean isPatientSpecific(FhirReference reference) {
        return reference.type().filter(ResourceSectionTable.r4()::supports).map(ResourceSectionTable.r4()::row).stream()
                        .anyMatch(row -> !row.paths().patient().alternatives().isEmpty())
                || reference.type().equals(Optional.of(PATIENT));
    }

    /**
     * Returns whether the reference points to directory data, such as a Practitioner or an Organization, which does not
     * need to be on the card.
     */
    public static boolean isDirectoryData(FhirReference reference) {
        return reference.type().isPresent()
                && !isPatientSpecific(reference)
                && reference
                        .type()
                        .map(type -> !ResourceSectionTable.r4().supports(type)
                                || ResourceSectionTable.r4().sectionOf(type) == Section.IDENTITY)
                        .orElse(false);
    }
}

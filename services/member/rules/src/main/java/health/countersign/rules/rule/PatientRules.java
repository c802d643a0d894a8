package health.countersign.rules.rule;

import static health.countersign.rules.ReviewRule.perEntry;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.fhir.identity.PatientIdentityComparator;
import health.countersign.fhir.identity.PatientUpdatePolicy;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.FieldPath;
import health.countersign.fhir.value.FoundReference;
import health.countersign.rules.CardEntry;
import health.countersign.rules.PatientReferenceChecker;
import health.countersign.rules.PatientReferenceChecker.Referent;
import health.countersign.rules.ProposedChange;
import health.countersign.rules.ReviewRule;
import health.countersign.rules.ReviewerCardView;
import health.countersign.rules.resource.DisclosedEntryFields;
import health.countersign.rules.resource.ResourceSectionTable;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Review rules that check that a card is about a single patient. In each resource, the subject reference must point to
 * that patient. {@code ResourceSectionTable} defines which element holds that reference. Other references may point to
 * other people, such as a mother, a donor or a policy holder.
 */
final class PatientRules {
    private static final String PATIENT = "Patient";

    private PatientRules() {}

    /**
     * Creates the rule that every resource in a change must be about the card's patient. If the change includes proof
     * of a billed treatment, that treatment must have been given to the same patient.
     */
    static ReviewRule samePatient() {
        return perEntry(
                "patient-foreign",
                "The entry is about someone other than the card's patient, or cites care that was given to"
                        + " someone else.",
                (entry, change, card) -> PatientReferenceChecker.of(change, card).stream()
                        .flatMap(person -> Stream.concat(
                                subjects(entry, change, card, person, Referent.ANOTHER),
                                foreignCitations(entry, change, person))));
    }

    /**
     * Creates the rule that reports an entry whose subject cannot be confirmed as the card's patient. For example, the
     * subject may be given only as text, or by an identifier that matches no Patient on the card.
     */
    static ReviewRule certainPatient() {
        return perEntry(
                "patient-uncertain",
                "The entry's subject cannot be confirmed to be the card's patient.",
                (entry, change, card) -> PatientReferenceChecker.of(change, card).stream()
                        .flatMap(person -> Stream.of(Referent.UNKNOWN, Referent.PROBABLY)
                                .flatMap(referent -> subjects(entry, change, card, person, referent))));
    }

    /**
     * Requires that a Patient that is added to a card clearly describes the same person as the card's existing Patient.
     * Likewise, an update must not change a Patient so that it describes a different person.
     */
    static ReviewRule onePatient() {
        return perEntry(
                "patient-second",
                "The card already has a patient, and this Patient is a different person or not a certain match.",
                (entry, change, card) -> entry.type().equals(PATIENT) && isOtherPerson(entry, change, card)
                        ? Stream.of("")
                        : Stream.empty());
    }

    private static boolean isOtherPerson(CardEntry entry, ProposedChange change, ReviewerCardView card) {
        List<CardEntry> known = Stream.concat(
                        card.entries(PATIENT),
                        change.entries().stream()
                                .takeWhile(earlier -> !earlier.name().equals(entry.name())))
                .filter(other -> other.type().equals(PATIENT))
                .toList();
        return known.stream().anyMatch(other -> !PatientIdentityComparator.isBlank(other.resource()))
                && known.stream().noneMatch(other -> vouchesFor(other, entry, known));
    }

    /**
     * Returns whether a proposed Patient is the same person as a Patient that is already on the card. If the existing
     * Patient is blank or unidentified, it would match anybody. The proposed Patient must then also be consistent with
     * every identified Patient on the card.
     *
     * @param witness the existing Patient
     * @param entry the proposed Patient
     */
    private static boolean vouchesFor(CardEntry witness, CardEntry entry, List<CardEntry> known) {
        JsonNode patient = entry.resource();
        boolean fits = witness.name().equals(entry.name())
                ? PatientUpdatePolicy.isNextVersion(witness.resource(), patient)
                : PatientIdentityComparator.compare(witness.resource(), patient).isSame();
        boolean anonymous = PatientIdentityComparator.isBlank(witness.resource())
                || PatientIdentityComparator.isUnidentified(witness.resource());
        return fits
                && (!anonymous
                        || known.stream()
                                .map(CardEntry::resource)
                                .filter(other -> !PatientIdentityComparator.isUnidentified(other))
                                .noneMatch(other -> PatientIdentityComparator.compare(other, patient)
                                        .contradicts()));
    }

    /**
     * Returns the JSON pointers of those subject references in a resource that have the given classification.
     *
     * @param referent the classification to look for; for example, {@code ANOTHER} selects references to someone other
     *     than the card's patient
     */
    private static Stream<String> subjects(
            CardEntry entry,
            ProposedChange change,
            ReviewerCardView card,
            PatientReferenceChecker person,
            Referent referent) {
        return ResourceSectionTable.r4()
                .row(entry.type())
                .paths()
                .patient()
                .locate(entry.resource())
                .filter(subject ->
                        classify(subject.node(), entry, change, card, person).equals(Optional.of(referent)))
                .map(FieldPath.LocatedNode::pointer);
    }

    /**
     * Determines whether a subject reference points to the card's patient. Returns empty if the subject is a group, a
     * location or a device.
     */
    private static Optional<Referent> classify(
            JsonNode subject,
            CardEntry entry,
            ProposedChange change,
            ReviewerCardView card,
            PatientReferenceChecker person) {
        FhirReference reference = FhirReference.of(subject.path("reference").asText(""));
        if (reference.kind() == FhirReference.Kind.FRAGMENT) {
            return FieldPath.contained(entry.resource(), reference.id()).flatMap(target -> classify(target, person));
        }
        String type = subject.path("type").asText("");
        Optional<String> known = reference
                .type()
                .or(() -> Optional.of(type).filter(text -> !text.isEmpty()))
                .or(() -> change.resolve(reference, card).map(CardEntry::type));
        return known.filter(other -> !other.equals(PATIENT)).isPresent()
                ? Optional.empty()
                : Optional.of(person.classify(subject));
    }

    private static Optional<Referent> classify(JsonNode contained, PatientReferenceChecker person) {
        return contained.path("resourceType").asText("").equals(PATIENT)
                ? Optional.of(person.classifyContained(contained))
                : Optional.empty();
    }

    private static Stream<String> foreignCitations(
            CardEntry entry, ProposedChange change, PatientReferenceChecker person) {
        if (change.citations().isEmpty()) {
            return Stream.empty();
        }
        Set<String> names = person.names();
        return entry.references()
                .filter(found -> found.reference().isLocal())
                .filter(found -> change.findCitation(found.reference())
                        .flatMap(DisclosedEntryFields::patient)
                        .filter(subject -> !names.contains(subject))
                        .isPresent())
                .map(FoundReference::pointer);
    }
}

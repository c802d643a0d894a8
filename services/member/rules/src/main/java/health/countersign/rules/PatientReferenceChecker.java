package health.countersign.rules;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.fhir.identity.PatientIdentityComparator;
import health.countersign.fhir.identity.PlaceholderDetector;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.FieldPath;
import health.countersign.fhir.value.Identifier;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides whether a reference points to the patient whom a card is about.
 *
 * @param patients the card's Patient resources; there is at least one, and each organization may have added its own
 */
public record PatientReferenceChecker(List<JsonNode> patients) {
    private static final String PATIENT = "Patient";
    private static final Pattern PATIENT_URL =
            Pattern.compile("(https?://.*/Patient/([A-Za-z0-9.-]{1,64}))(/_history/.*)?");
    private static final Pattern CRITERION = Pattern.compile("[?&](identifier|_id)=([^&]*)");

    /** The result of comparing a reference with the card's patient. */
    public enum Referent {
        THIS_PERSON,
        /**
         * The reference probably points to the card's patient. It is an absolute URL that contains the patient's id.
         * The match is uncertain because the card does not record which server assigned that id.
         */
        PROBABLY,
        ANOTHER,
        UNKNOWN
    }

    /**
     * Creates a checker from the Patient resources on the card and in the proposed change. If the card has no Patient
     * yet, only the change's Patients are used. Returns empty if there is no Patient in either place.
     */
    public static Optional<PatientReferenceChecker> of(ProposedChange change, ReviewerCardView card) {
        List<JsonNode> patients = Stream.concat(card.entries(PATIENT), change.entries(PATIENT).stream())
                .map(CardEntry::resource)
                .toList();
        return patients.isEmpty() ? Optional.empty() : Optional.of(new PatientReferenceChecker(patients));
    }

    public boolean isReferencedBy(JsonNode reference) {
        Referent referent = classify(reference);
        return referent == Referent.THIS_PERSON || referent == Referent.PROBABLY;
    }

    /**
     * Determines whether a reference points to the card's patient. {@code Reference.identifier} takes precedence over
     * {@code Reference.reference}, because two servers may assign one id to different people.
     */
    public Referent classify(JsonNode reference) {
        String text = reference.path("reference").asText("");
        Referent identified = reference.has("identifier") ? classifyIdentifier(reference) : Referent.UNKNOWN;
        if (identified != Referent.UNKNOWN) {
            return identified;
        }
        if (text.isEmpty()) {
            return Referent.UNKNOWN;
        }
        FhirReference target = FhirReference.of(text);
        if (target.kind() == FhirReference.Kind.EXTERNAL) {
            return classifyUrl(text);
        }
        return matches(text, target) ? Referent.THIS_PERSON : Referent.ANOTHER;
    }

    private Referent classifyIdentifier(JsonNode reference) {
        List<Identifier> identifiers = Identifier.at(reference, "identifier").stream()
                .filter(identifier ->
                        !PlaceholderDetector.isPlaceholderIdentifier(identifier.system(), identifier.value()))
                .toList();
        if (identifiers.stream().anyMatch(this::has)) {
            return Referent.THIS_PERSON;
        }
        return identifiers.stream().anyMatch(this::contradicts) ? Referent.ANOTHER : Referent.UNKNOWN;
    }

    /** Determines whether a Patient contained in an entry is the card's patient. */
    public Referent classifyContained(JsonNode contained) {
        if (patients.stream()
                .anyMatch(patient ->
                        PatientIdentityComparator.compare(patient, contained).isSame())) {
            return Referent.THIS_PERSON;
        }
        boolean other = patients.stream()
                .anyMatch(patient ->
                        PatientIdentityComparator.compare(patient, contained).contradicts());
        return other ? Referent.ANOTHER : Referent.UNKNOWN;
    }

    /**
     * Returns {@code Patient/id} for each Patient resource on the card, plus the targets of their {@code Patient.link}
     * elements.
     */
    public Set<String> names() {
        return Stream.concat(patients.stream().map(patient -> PATIENT + "/" + id(patient)), linkTargets())
                .collect(Collectors.toSet());
    }

    private boolean matches(String text, FhirReference reference) {
        return switch (reference.kind()) {
            case LOCAL ->
                reference.refersTo(PATIENT, id(patients.get(0)))
                        || names().contains(reference.type().orElse(PATIENT) + "/" + reference.id());
            case CONDITIONAL -> reference.type().equals(Optional.of(PATIENT)) && isFoundBy(text);
            default -> false;
        };
    }

    /**
     * Determines whether an absolute URL points to the card's patient. A matching id alone is no proof, because another
     * server may have assigned that id to a different person.
     */
    private Referent classifyUrl(String text) {
        Matcher address = PATIENT_URL.matcher(text);
        if (linkTargets().anyMatch(text::equals)) {
            return Referent.THIS_PERSON;
        }
        if (!address.matches()) {
            return Referent.ANOTHER;
        }
        String url = address.group(1);
        if (origins().anyMatch(url::equals)) {
            return Referent.THIS_PERSON;
        }
        String id = address.group(2);
        boolean ofAnotherServer = origins().anyMatch(origin -> origin.endsWith("/" + id));
        return !ofAnotherServer && names().contains(PATIENT + "/" + id) ? Referent.PROBABLY : Referent.ANOTHER;
    }

    /** Returns the URLs of the Patients on their source servers, if {@code meta.source} records them. */
    private Stream<String> origins() {
        return patients.stream()
                .map(patient ->
                        PATIENT_URL.matcher(patient.path("meta").path("source").asText("")))
                .filter(Matcher::matches)
                .map(address -> address.group(1));
    }

    /**
     * Returns whether a conditional reference selects the card's patient by id or identifier. Other search criteria are
     * ignored, because they may match many people.
     */
    private boolean isFoundBy(String search) {
        List<MatchResult> criteria = CRITERION.matcher(search).results().toList();
        return !criteria.isEmpty()
                && criteria.stream()
                        .allMatch(
                                criterion -> Stream.of(criterion.group(2), FhirReference.urlDecode(criterion.group(2)))
                                        .anyMatch(value -> criterion.group(1).equals("_id")
                                                ? names().contains(PATIENT + "/" + value)
                                                : has(Identifier.ofSearch(value))));
    }

    private boolean has(Identifier identifier) {
        return identifiers().anyMatch(identifier::matches);
    }

    private boolean contradicts(Identifier identifier) {
        return identifiers().anyMatch(identifier::contradicts);
    }

    private Stream<Identifier> identifiers() {
        return patients.stream().flatMap(patient -> Identifier.at(patient, "identifier").stream());
    }

    /**
     * Returns the references in the {@code Patient.link} elements of the card's Patients. Local references are
     * normalized to {@code Type/id}, and others are unchanged.
     */
    private Stream<String> linkTargets() {
        return patients.stream()
                .flatMap(patient -> FieldPath.of("link.other.reference").all(patient))
                .map(node -> node.asText())
                .map(text -> {
                    FhirReference reference = FhirReference.of(text);
                    return reference.isLocal() ? reference.type().orElse(PATIENT) + "/" + reference.id() : text;
                });
    }

    private static String id(JsonNode patient) {
        return patient.path("id").asText("");
    }
}

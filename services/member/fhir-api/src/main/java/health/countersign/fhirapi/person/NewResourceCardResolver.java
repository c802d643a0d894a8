package health.countersign.fhirapi.person;

import static health.countersign.fhir.value.FieldPath.each;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.FhirReference.Kind;
import health.countersign.fhir.value.FieldPath;
import health.countersign.fhir.value.FoundReference;
import health.countersign.fhir.value.LogicalReference;
import health.countersign.fhirapi.person.SubjectCardFinder.Candidate;
import health.countersign.platform.http.ProblemException;
import health.countersign.rules.rule.ReferenceRules;
import health.countersign.store.entry.ResourceRepository;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the card to which a new resource must be written, which is the card of the patient that the resource is about.
 * If that patient is unknown, no card is found.
 */
public final class NewResourceCardResolver {
    private static final List<String> SUBJECT_FIELDS = List.of("subject", "patient", "beneficiary", "for");
    private static final String PATIENT = "Patient";
    private static final int MAX_NAME_LENGTH = 200;

    private final Function<FhirReference, Optional<CardId>> known;

    private final SubjectCardFinder patientCandidates;
    private final BillingCardResolver cardResolver;

    /**
     * Creates a resolver that searches the Patients stored on this server, and any that are later passed to {@code
     * add}.
     *
     * @param resources the stored resources
     * @param known returns the card that holds a referenced entry
     */
    public NewResourceCardResolver(
            ResourceRepository resources, OrganizationId self, Function<FhirReference, Optional<CardId>> known) {
        this.known = known;
        this.patientCandidates = new SubjectCardFinder(resources, self);
        this.cardResolver = new BillingCardResolver(resources, this::find);
    }

    /** Returns whether the reference at this JSON pointer is the subject of its resource. */
    static boolean isSubjectPointer(String pointer) {
        return SUBJECT_FIELDS.contains(pointer.split("/", -1)[1]);
    }

    /** Returns whether a resource has a subject field. */
    public static boolean hasSubject(JsonNode resource) {
        return SUBJECT_FIELDS.stream().anyMatch(resource::has);
    }

    /** Adds a Patient from the current request, so that other resources of the request can be assigned to its card. */
    public void add(JsonNode patient, CardId card) {
        patientCandidates.add(new Candidate(patient, card, Optional.empty()));
    }

    /**
     * Checks that the given Patient could be the same person as one of the Patients in the current request. If not,
     * throws an "unknown patient" error.
     */
    public void requireCompatible(JsonNode patient) {
        if (!patientCandidates.isCompatible(patient)) {
            throw unknown(names(patient));
        }
    }

    /** Returns the existing card of a person, or empty for a new person. */
    public Optional<CardId> ofPatient(JsonNode patient) {
        List<Candidate> matches = patientCandidates.sharingIdentifier(patient);
        Optional<CardId> card = patientCandidates.selectCard(matches);
        if (card.isEmpty() && !matches.isEmpty()) {
            throw new ProblemException(
                    409,
                    "person-ambiguous",
                    "Ambiguous patient",
                    "The Patient's identifiers match several different existing patients."
                            + " Update the intended Patient by its id instead.");
        }
        return card;
    }

    /**
     * Returns the card of a resource's subject. If the resource names no subject, returns the card of another resource
     * that it references.
     */
    public CardId of(JsonNode resource) {
        return ofSubject(resource)
                .map(card -> cardResolver.card(resource, card))
                .or(() -> ofCare(resource))
                .or(() -> ofAny(resource, ReferenceRules::isDirectoryData))
                .orElseThrow(NewResourceCardResolver::noPatient);
    }

    /**
     * Chooses the card on which to store a billing resource. A patient can have several linked cards. This method
     * prefers the card that holds the referenced claim or treatment, and falls back to {@code card}.
     */
    public CardId ofBill(JsonNode resource, CardId card) {
        return cardResolver.card(resource, card);
    }

    /**
     * Finds the card for a resource by following the resource's references. For example, a resource that references an
     * Encounter gets the Encounter's card. References to shared resources, such as a Practitioner, are ignored.
     */
    public Optional<CardId> ofCare(JsonNode resource) {
        return cardResolver
                .claims(resource)
                .findFirst()
                .or(() -> ofAny(resource, reference -> !ReferenceRules.isDirectoryData(reference)));
    }

    /**
     * Returns the card of a resource's subject, or empty if the resource names no subject.
     *
     * @throws ProblemException if the subject is unknown
     */
    public Optional<CardId> ofSubject(JsonNode resource) {
        return SUBJECT_FIELDS.stream()
                .flatMap(field -> each(resource.path(field)))
                .filter(JsonNode::isObject)
                .map(subject -> resolveSubject(subject, resource))
                .flatMap(Optional::stream)
                .toList()
                .stream()
                .findFirst();
    }

    /**
     * Finds the card of a resource that has participants instead of a subject, such as an Appointment. Returns the card
     * of a participating Patient, or empty if no Patient participates.
     *
     * @throws ProblemException if all participating patients are unknown
     */
    public Optional<CardId> ofParticipant(JsonNode resource) {
        List<JsonNode> patients = Stream.of("reference", "type")
                .flatMap(field -> resource.findParents(field).stream())
                .distinct()
                .filter(NewResourceCardResolver::isPatient)
                .toList();
        List<ProblemException> unknown = new ArrayList<>();
        for (JsonNode patient : patients) {
            try {
                Optional<CardId> found = resolveSubject(patient, resource);
                if (found.isPresent()) {
                    return found;
                }
            } catch (ProblemException e) {
                unknown.add(e);
            }
        }
        if (!unknown.isEmpty()) {
            throw unknown.get(0);
        }
        return Optional.empty();
    }

    private static boolean isPatient(JsonNode reference) {
        return FhirReference.of(reference.path("reference").asText(""))
                .type()
                .orElse(reference.path("type").asText(""))
                .equals(PATIENT);
    }

    private Optional<CardId> resolveSubject(JsonNode subject, JsonNode resource) {
        FhirReference reference = FhirReference.of(subject.path("reference").asText(""));
        if (reference.kind() == Kind.FRAGMENT) {
            return contained(resource, reference.id());
        }
        if (isPerson(reference.type().orElse(subject.path("type").asText(PATIENT)))) {
            return person(subject, reference);
        }
        return ReferenceRules.isDirectoryData(reference) ? Optional.empty() : find(reference);
    }

    private Optional<CardId> person(JsonNode subject, FhirReference reference) {
        String text = subject.path("reference").asText("");
        String name = subject.path("display").asText("").strip();
        List<String> identifiers = Stream.concat(
                        SubjectCardFinder.identifiers(subject.path("identifier")),
                        LogicalReference.searchedToken(text).stream())
                .toList();
        Optional<CardId> referenced = find(reference);
        Optional<CardId> found = identifiers.stream()
                .flatMap(identifier -> patientCandidates.byIdentifier(identifier, referenced).stream())
                .findFirst()
                .or(() -> referenced);
        if (found.isPresent() || (text.isEmpty() && identifiers.isEmpty() && name.isEmpty())) {
            return found;
        }
        boolean onlyNamed = text.isEmpty() && identifiers.isEmpty();
        Optional<CardId> namesake = onlyNamed ? patientCandidates.byName(name) : Optional.empty();
        if (namesake.isEmpty()) {
            throw unknown(Stream.concat(Stream.of(name, identifiers.isEmpty() ? text : ""), identifiers.stream()));
        }
        return namesake;
    }

    /**
     * Returns whether the resource type is Patient or Group. If a resource's subject has one of these types, the
     * resource needs a matching patient and must not go to a default card. Otherwise, data about a whole Group could
     * end up on one patient's card.
     */
    private static boolean isPerson(String type) {
        return type.equals(PATIENT) || type.equals("Group");
    }

    /**
     * Finds the card for a resource whose subject is a FHIR contained resource. If the subject is a Patient, returns
     * the card of the matching known patient, and throws if there is no clear match. Returns empty if the subject is a
     * Device or Location.
     */
    private Optional<CardId> contained(JsonNode resource, String id) {
        JsonNode target = FieldPath.contained(resource, id).orElseThrow(() -> unknown(Stream.of("#" + id)));
        if (!isPerson(target.path("resourceType").asText(""))) {
            return Optional.empty();
        }
        Optional<CardId> found = patientCandidates.byContained(target);
        if (found.isEmpty()) {
            throw unknown(names(target));
        }
        return found;
    }

    private static Stream<String> names(JsonNode patient) {
        return Stream.concat(
                each(patient.path("name")).limit(1).map(NewResourceCardResolver::displayName),
                SubjectCardFinder.identifiers(patient.path("identifier")));
    }

    private static String displayName(JsonNode name) {
        return name.hasNonNull("text")
                ? name.path("text").asText()
                : Stream.concat(each(name.path("given")), each(name.path("family")))
                        .map(JsonNode::asText)
                        .collect(Collectors.joining(" "));
    }

    private Optional<CardId> ofAny(JsonNode resource, Predicate<FhirReference> wanted) {
        return FoundReference.in(resource)
                .map(FoundReference::reference)
                .filter(reference -> reference.type().isPresent())
                .filter(wanted)
                .flatMap(reference -> find(reference).stream())
                .findFirst();
    }

    private Optional<CardId> find(FhirReference reference) {
        return reference.isLocal()
                ? known.apply(new FhirReference(
                        reference.kind(), Optional.of(reference.type().orElse(PATIENT)), reference.id()))
                : Optional.empty();
    }

    /**
     * Returns the HTTP 422 error for an unknown patient. The patient's names appear only in the response to the sender,
     * never in a log.
     */
    private static ProblemException unknown(Stream<String> names) {
        String all = names.filter(name -> !name.isBlank()).collect(Collectors.joining(", "));
        String shown = all.isEmpty() ? "(no name or identifier given)" : all;
        return problem("The resource refers to an unknown patient: "
                + (shown.length() > MAX_NAME_LENGTH ? shown.substring(0, MAX_NAME_LENGTH) + "…" : shown)
                + ". Create the Patient first.");
    }

    public static ProblemException wrongCard(CardId card) {
        return problem("The resource refers to a different patient than the one on card " + card + ".");
    }

    static ProblemException noPatient() {
        return problem(
                "The resource does not refer to a patient. Add a reference, or send it in a Bundle with its Patient"
                        + " and no other patient. To add a provider to the directory, send it in a Bundle without"
                        + " patient data. A home never goes to the directory.");
    }

    private static ProblemException problem(String detail) {
        return new ProblemException(422, "patient-unknown", "Unknown patient", detail);
    }
}

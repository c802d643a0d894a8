package health.countersign.member.emergency;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.fhir.identity.MatchGrade;
import health.countersign.fhir.identity.MatchScoreFactor;
import health.countersign.fhir.identity.NormalizedPatientProfile;
import health.countersign.fhir.identity.PatientSimilarity;
import health.countersign.member.card.PeerDisclosurePolicy;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.Problems;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.PersonMatchFinder;
import health.countersign.store.entry.PersonMatchFinder.Person;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A search for a patient's card by demographics, in an emergency or for her treatment.
 *
 * @param patient the FHIR Patient to search for. Other members receive this resource, so it holds only the elements
 *     needed for matching.
 */
public record PatientQuery(JsonNode patient, String reason) {
    private static final int MAX_BODY_BYTES = 16_384;
    private static final Set<String> FIELDS = Set.of("patient", "reason");

    /**
     * Reads a request body.
     *
     * @throws ProblemException 400 or 413 if the body is invalid, 422 if the Patient has too few fields
     */
    public static PatientQuery parse(byte[] body) {
        if (body.length > MAX_BODY_BYTES) {
            throw Problems.tooLarge(
                    "A patient query is limited to %d bytes. Send only demographics.".formatted(MAX_BODY_BYTES));
        }
        JsonNode request = FhirJsonCodec.tryRead(body)
                .filter(json -> json.properties().stream().allMatch(field -> FIELDS.contains(field.getKey())))
                .filter(json ->
                        json.path("patient").isObject() && json.path("reason").isTextual())
                .orElseThrow(() -> Problems.malformed(
                        "The body must be a JSON object with two fields: 'patient', a FHIR Patient, and 'reason'."));
        String reason = request.path("reason").asText().strip();
        if (!EmergencyReason.isOneLine(reason)) {
            throw Problems.malformed(
                    "'reason' must be one line of 1 to %d characters.".formatted(EmergencyReason.MAX_LENGTH));
        }
        ObjectNode patient = ((ObjectNode) request.path("patient")).retain(NormalizedPatientProfile.ELEMENTS);
        if (!NormalizedPatientProfile.of(patient).hasFullNameAndBirthDate()) {
            throw new ProblemException(
                    422,
                    "too-few-fields",
                    "Too few fields",
                    "A patient query needs a given name, a family name and a full birth date."
                            + " Placeholders such as 'Unknown' do not count.");
        }
        return new PatientQuery(patient.put("resourceType", "Patient"), reason);
    }

    /** Returns the request body that {@link #parse} reads. */
    public ObjectNode tree() {
        return JsonNodeFactory.instance.objectNode().put("reason", reason).set("patient", patient);
    }

    /** Returns all people in this organization's read model who resemble the patient, best match first. */
    public List<Person> candidates(SqlSession session) {
        return new PersonMatchFinder(session).find(NormalizedPatientProfile.of(patient));
    }

    /**
     * Returns whether a requester may learn of a person. It may not if a restriction on one of the person's cards
     * applies to it, or if this organization's copy of the matching card is locked.
     */
    public static boolean isDisclosed(Person person, PeerDisclosurePolicy policy, OrganizationId requester) {
        return !policy.isLocked(person.patient().card())
                && cards(person).stream().noneMatch(card -> policy.isRestrictedFor(card, requester));
    }

    /**
     * The outcome of a search in this organization's read model.
     *
     * @param result the matches that the requester may learn of
     * @param matches the cards of all matching people, including the people who are withheld from the requester
     */
    public record LocalSearch(PatientQueryResult result, List<CardId> matches) {}

    /** Searches this organization's read model in an emergency. */
    public LocalSearch run(PeerDisclosurePolicy policy, OrganizationId requester) {
        List<Person> people = candidates(policy.session()).stream()
                .filter(person -> isClose(person.match()))
                .toList();
        PatientQueryResult result = PatientQueryResult.combine(people.stream()
                .filter(person -> isDisclosed(person, policy, requester))
                .map(person -> PatientQueryResult.match(cards(person)))
                .toList());
        return new LocalSearch(
                result,
                people.stream().flatMap(person -> cards(person).stream()).toList());
    }

    /**
     * Returns whether a Patient matches the query closely enough to be offered for emergency access. The match must be
     * strict, because the clinician sees the Patient's details only after access is granted and cannot spot a wrong
     * match before then. A name or birth date that is merely similar is not enough, because it could belong to a twin
     * or a namesake.
     */
    private static boolean isClose(PatientSimilarity match) {
        return match.grade() == MatchGrade.CERTAIN
                || (match.grade() == MatchGrade.PROBABLE
                        && match.evidence()
                                .containsAll(List.of(MatchScoreFactor.SAME_NAME, MatchScoreFactor.SAME_BIRTH_DATE)));
    }

    private static List<CardId> cards(Person person) {
        return Stream.concat(Stream.of(person.patient().card()), person.cards().stream())
                .distinct()
                .toList();
    }
}

package health.countersign.fhirapi.person;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.fhir.identity.PatientIdentityComparator;
import health.countersign.fhir.identity.PatientUpdatePolicy;
import health.countersign.fhir.identity.PlaceholderDetector;
import health.countersign.fhir.value.FieldPath;
import health.countersign.fhir.value.Identifier;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.ledger.SiteCardTable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds a patient's card, given an identifier, a name or a contained Patient resource. The search covers both the
 * Patients in the current request and the Patients stored on this server.
 */
public final class SubjectCardFinder {
    private static final String PATIENT = "Patient";

    private final ResourceRepository resources;
    private final OrganizationId self;
    private final List<Candidate> bundled = new ArrayList<>();
    private final Map<String, List<Candidate>> bundledByIdentifier = new HashMap<>();

    public SubjectCardFinder(ResourceRepository resources, OrganizationId self) {
        this.resources = resources;
        this.self = self;
    }

    /**
     * A Patient to consider in a search, together with the Patient's card.
     *
     * @param resource the stored resource; empty if the Patient comes from the current request
     */
    public record Candidate(JsonNode patient, CardId card, Optional<CurrentResourceVersion> resource) {}

    /** Adds a Patient from the current request to the Patients that are searched. */
    void add(Candidate candidate) {
        bundled.add(candidate);
        identifiers(candidate.patient().path("identifier"))
                .flatMap(identifier -> Stream.of(identifier, value(identifier)))
                .distinct()
                .forEach(identifier -> bundledByIdentifier
                        .computeIfAbsent(identifier, key -> new ArrayList<>())
                        .add(candidate));
    }

    /**
     * Returns the card of the patient who has the given identifier.
     *
     * @param identifier the identifier as {@code system|value} or {@code value}. If it has the form {@code |value},
     *     meaning that it has no system, only the Patients in the current request are searched
     * @param preferred the card to choose if it is among the matches
     */
    Optional<CardId> byIdentifier(String identifier, Optional<CardId> preferred) {
        List<Candidate> bundled =
                bundledByIdentifier.getOrDefault(identifier.contains("|") ? identifier : "|" + identifier, List.of());
        List<Candidate> found = bundled.isEmpty() && !identifier.startsWith("|") ? findStored(identifier) : bundled;
        return preferred
                .filter(card ->
                        found.stream().anyMatch(candidate -> candidate.card().equals(card)))
                .or(() -> selectCard(found));
    }

    /** Finds a Patient with the given name in the current request, and returns that patient's card. */
    Optional<CardId> byName(String name) {
        return selectCard(bundled(candidate -> PatientIdentityComparator.hasName(candidate.patient(), name)));
    }

    /** Returns the card of the person that a contained Patient describes. */
    Optional<CardId> byContained(JsonNode patient) {
        return selectCard(bundled(candidate -> PatientIdentityComparator.compare(candidate.patient(), patient)
                        .isSame()))
                .or(() -> selectCard(sharingIdentifier(patient)))
                .or(() -> patient.has("identifier")
                        ? Optional.empty()
                        : selectCard(bundled(
                                candidate -> PatientIdentityComparator.isNamesake(candidate.patient(), patient))));
    }

    /**
     * Returns whether the given Patient could be a person that the current request is about. One of the following must
     * be true:
     *
     * <ul>
     *   <li>The request has a Patient who could be the same person, allowing for updated details.
     *   <li>The request has no Patients.
     *   <li>The given Patient has no identifying data.
     * </ul>
     */
    boolean isCompatible(JsonNode patient) {
        return bundled.isEmpty()
                || PatientIdentityComparator.isBlank(patient)
                || bundled.stream()
                        .anyMatch(candidate -> PatientUpdatePolicy.isNextVersion(candidate.patient(), patient));
    }

    /**
     * Returns the stored Patients that have an identifier in common with the given Patient. A stored Patient is left
     * out if its demographics conflict with those of the given Patient.
     */
    public List<Candidate> sharingIdentifier(JsonNode patient) {
        return sharingIdentifier(patient, this::isSearched);
    }

    /** Works like {@link #sharingIdentifier(JsonNode)}, but reads only the cards that match the filter. */
    public List<Candidate> sharingIdentifier(JsonNode patient, Predicate<CardId> cards) {
        return identifiers(patient.path("identifier"))
                .filter(identifier -> !identifier.startsWith("|"))
                .flatMap(identifier -> findVersions(identifier, cards))
                .distinct()
                .map(this::candidate)
                .filter(candidate -> PatientIdentityComparator.compare(patient, candidate.patient())
                        .isSameByIdentifier())
                .toList();
    }

    private List<Candidate> bundled(Predicate<Candidate> wanted) {
        return bundled.stream().filter(wanted).toList();
    }

    /**
     * Chooses one card from the Patients that a search found. Returns empty if the Patients are different people.
     *
     * <p>One person can have two cards if two hospitals register that person at the same time. This method then picks
     * the card that was committed first, so that all organizations make the same choice until the cards are linked.
     */
    Optional<CardId> selectCard(List<Candidate> found) {
        List<CardId> cards = found.stream().map(Candidate::card).distinct().toList();
        return cards.size() <= 1 || areSamePerson(found) ? resources.oldest(cards) : Optional.empty();
    }

    /**
     * Returns whether all candidates are the same person. Candidates on the same card always are. Candidates on
     * different cards must be linked or share an identifier, and their data must not conflict.
     */
    static boolean areSamePerson(List<Candidate> people) {
        return people.stream()
                .allMatch(one -> people.stream()
                        .allMatch(other -> one.card().equals(other.card())
                                || PatientIdentityComparator.compare(one.patient(), other.patient())
                                        .isSameByIdentifier()));
    }

    private List<Candidate> findStored(String identifier) {
        return findVersions(identifier, this::isSearched).map(this::candidate).toList();
    }

    private boolean isSearched(CardId card) {
        return !new SiteCardTable(resources.session()).isHostedBy(self, card);
    }

    private Stream<CurrentResourceVersion> findVersions(String identifier, Predicate<CardId> cards) {
        if (isPlaceholder(identifier)) {
            return Stream.empty();
        }
        return resources.findByIdentifier(PATIENT, identifier).stream()
                .filter(patient -> cards.test(patient.card()) && !resources.isReadOnly(patient.card()));
    }

    private Candidate candidate(CurrentResourceVersion patient) {
        return new Candidate(tree(patient), patient.card(), Optional.of(patient));
    }

    /** Returns the JSON of a stored Patient, or a missing node if it cannot be parsed. */
    public JsonNode tree(CurrentResourceVersion patient) {
        return FhirJsonCodec.tryRead(resources.content(patient).body().array()).orElse(MissingNode.getInstance());
    }

    /**
     * Formats FHIR identifiers as {@code system|value}, as in a search. Without a system, the result is {@code |value}.
     */
    public static Stream<String> identifiers(JsonNode identifiers) {
        return FieldPath.each(identifiers)
                .filter(each -> !each.path("value").asText("").isEmpty())
                .map(each -> each.path("system").asText("") + "|"
                        + each.path("value").asText());
    }

    /**
     * Returns whether an identifier is a dummy value that was entered because the real one was unknown. The identifier
     * has the form {@code system|value}.
     */
    public static boolean isPlaceholder(String identifier) {
        Identifier parsed = Identifier.ofSearch(identifier);
        return PlaceholderDetector.isPlaceholderIdentifier(parsed.system(), parsed.value());
    }

    private static String value(String identifier) {
        return identifier.substring(identifier.indexOf('|'));
    }
}

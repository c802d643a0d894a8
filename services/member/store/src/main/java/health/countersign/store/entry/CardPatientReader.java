package health.countersign.store.entry;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.OrganizationId;
import health.countersign.fhir.value.FhirReference;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the Patient resources of one card: their demographics, their links to other cards, and users' decisions on
 * whether another card belongs to the same patient.
 */
public final class CardPatientReader {
    private static final String PATIENT = "Patient";
    private static final List<String> DEMOGRAPHICS = List.of("name", "birthDate", "gender", "multipleBirthInteger");

    /**
     * Identifies who wrote a current statement on this card about another card, and in which change. Such a statement
     * is either a link to the other card, or a user's decision on whether both cards belong to the same patient.
     *
     * @param author the organization that first wrote the statement
     * @param change the change that added the statement
     */
    record Statement(OrganizationId author, ChangeId change) {}

    private final ResourceRepository resources;
    private final CardId card;
    private final List<CurrentResourceVersion> patients;
    private final Map<CurrentResourceVersion.Version, JsonNode> trees = new HashMap<>();
    private final Map<String, Optional<CardId>> targets = new HashMap<>();

    public CardPatientReader(ResourceRepository resources, CardId card) {
        this.resources = resources;
        this.card = card;
        this.patients = resources.ofCard(card, PATIENT);
    }

    /**
     * Returns the card that holds the Patient to which a FHIR reference points. Returns empty if that Patient is on
     * this card or is not stored locally.
     */
    public Optional<CardId> target(String reference) {
        return targets.computeIfAbsent(
                reference,
                text -> sharedId(text)
                        .flatMap(id -> resources.find(PATIENT, id))
                        .map(CurrentResourceVersion::card)
                        .filter(other -> !other.equals(card)));
    }

    /** Returns the other cards that this card's Patient resources link to. */
    public SortedSet<CardId> linked() {
        return cards(linkReferences());
    }

    /**
     * Returns the other cards that this card's Patients link to, including links that exist only in older versions of
     * those Patients.
     */
    public SortedSet<CardId> everLinked() {
        return cards(patients.stream()
                .flatMap(patient -> resources.versions(patient).stream())
                .flatMap(version -> linkReferences(FhirIdAndSearchIndex.read(version.body()))));
    }

    /** Returns whether a Patient on this card links to another Patient that this organization does not have. */
    boolean hasUnresolvedLink() {
        return linkReferences()
                .flatMap(reference -> sharedId(reference).stream())
                .anyMatch(id -> resources.findByName(id).isEmpty()
                        && resources.onCard(card, Optional.empty(), id).isEmpty());
    }

    /** Returns the cards that a user has marked as belonging to a different person than this card. */
    SortedSet<CardId> differentPeople() {
        return cards(patients.stream().map(this::tree).flatMap(SamePatientDecision.DIFFERENT::references));
    }

    /**
     * Returns the origin of each link from this card to the given card: the organization that first wrote the link, and
     * the change that added it.
     */
    List<Statement> links(CardId other) {
        return statements(CardPatientReader::linkReferences, other);
    }

    /**
     * Finds the confirmations by users that this card and the given card belong to the same patient. Each result names
     * the organization that first wrote the confirmation, and the change that added it.
     */
    List<Statement> confirmations(CardId other) {
        return statements(SamePatientDecision.SAME::references, other);
    }

    /**
     * Returns the demographics of each Patient on the card. If an update has dropped a field, the field's last known
     * value is used. Updates often drop fields: for example, an HL7 merge message may leave only {@code Patient.link}.
     * Without the earlier values, a comparison could no longer detect that two linked cards describe different people.
     */
    List<JsonNode> descriptions() {
        return patients.stream().<JsonNode>map(this::description).toList();
    }

    /** Returns the demographic fields of a single Patient. {@link #descriptions} builds its result in the same way. */
    public ObjectNode description(CurrentResourceVersion patient) {
        ObjectNode description = JsonNodeFactory.instance.objectNode();
        for (ResourceRepository.Content version : resources.versions(patient)) {
            JsonNode tree = FhirIdAndSearchIndex.read(version.body());
            DEMOGRAPHICS.stream().filter(tree::has).forEach(field -> description.putIfAbsent(field, tree.get(field)));
        }
        return description;
    }

    /**
     * Finds out who added this card's references to the card {@code other}, and in which change. A reference either
     * links the two cards, or records a user's decision on whether they belong to the same patient. The result names
     * the original author, even if another organization has since updated the Patient that holds the reference.
     */
    private List<Statement> statements(Function<JsonNode, Stream<String>> references, CardId other) {
        Predicate<JsonNode> states = tree -> cards(references.apply(tree)).contains(other);
        return patients.stream()
                .filter(patient -> states.test(tree(patient)))
                .flatMap(patient -> resources.versions(patient).stream()
                        .takeWhile(version -> states.test(FhirIdAndSearchIndex.read(version.body())))
                        .reduce((newer, older) -> older)
                        .stream())
                .map(first -> new Statement(first.author(), first.change()))
                .toList();
    }

    private Stream<String> linkReferences() {
        return patients.stream().flatMap(patient -> patient.search().of("link").stream());
    }

    private static Stream<String> linkReferences(JsonNode patient) {
        return patient.path("link")
                .valueStream()
                .map(link -> link.at("/other/reference").asText());
    }

    private SortedSet<CardId> cards(Stream<String> references) {
        return references.flatMap(text -> target(text).stream()).collect(Collectors.toCollection(TreeSet::new));
    }

    private JsonNode tree(CurrentResourceVersion patient) {
        return trees.computeIfAbsent(
                patient.version(),
                version -> FhirIdAndSearchIndex.read(resources.content(patient).body()));
    }

    /**
     * Returns the Patient id in a FHIR reference, or empty if the id is not globally unique. References between cards
     * need globally unique ids, so that all organizations find the same Patient.
     */
    private static Optional<String> sharedId(String text) {
        return Optional.of(FhirReference.of(text))
                .filter(reference -> reference.isLocal() && FhirReference.isGloballyUnique(reference.id()))
                .filter(reference -> reference.type().map(PATIENT::equals).orElse(true))
                .map(FhirReference::id);
    }
}

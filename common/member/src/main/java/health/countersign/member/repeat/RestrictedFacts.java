package health.countersign.member.repeat;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.domain.Confidentiality;
import health.countersign.fhir.reading.FactMentionFinder;
import health.countersign.fhir.reading.ResourceReader;
import health.countersign.fhir.reading.StatedFact;
import health.countersign.rules.resource.SecurityLabels;
import health.countersign.store.entry.CurrentResourceVersion;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The confidential facts of one patient, on all linked cards. An instance serves one request.
 *
 * <p>A fact that a shared entry states too is not confidential: a restricted discharge letter must not hide the
 * hypertension that everyone knows of. That does not apply if an entry was labeled after it had been shared, because
 * someone then asked to protect exactly this fact. Only the removal of a label overrules such a request.
 */
final class RestrictedFacts {
    private static final List<String> MEDICATION_TYPES =
            List.of("MedicationRequest", "MedicationStatement", "MedicationDispense", "MedicationAdministration");

    private final FactReader reader;
    private final Set<CardId> cards;
    private final FactMentionFinder mentions = new FactMentionFinder();
    private final Map<String, List<Source>> sources = new HashMap<>();
    private final Map<String, Optional<Confidentiality>> levels = new HashMap<>();

    /** The shared entries by type and key. A type is read only when an entry repeats a restricted one. */
    private final Map<String, Map<String, List<CurrentResourceVersion>>> shared = new HashMap<>();

    private final Map<CurrentResourceVersion.Version, Boolean> released = new HashMap<>();

    /** One fact of one restricted entry. */
    private record Source(CardId card, JsonNode resource, StatedFact fact, Confidentiality level) {}

    RestrictedFacts(FactReader reader, Set<CardId> cards) {
        this.reader = reader;
        this.cards = cards;
    }

    /** Adds the facts of a resource if it is restricted. */
    void add(CardId card, JsonNode resource) {
        SecurityLabels.of(resource).ifPresent(level -> {
            for (StatedFact fact : reader.factsOf(card, resource)) {
                Source source = new Source(card, resource, fact, level);
                mentions.add(fact);
                fact.keys()
                        .forEach(key -> sources.computeIfAbsent(key, unknown -> new ArrayList<>())
                                .add(source));
            }
        });
    }

    Set<String> keysOf(CardId card, JsonNode resource, AttachmentTexts texts) {
        return reader.keysOf(card, resource, mentions, texts);
    }

    /** Returns the highest level of the confidential facts with the given keys. Add all resources first. */
    Optional<Confidentiality> level(Set<String> keys) {
        return keys.stream()
                .filter(sources::containsKey)
                .flatMap(key -> levels.computeIfAbsent(key, this::findLevel).stream())
                .max(Comparator.naturalOrder());
    }

    private Optional<Confidentiality> findLevel(String key) {
        return sources.get(key).stream()
                .sorted(Comparator.comparing(Source::level).reversed())
                .filter(source -> !isDisclosed(source, key))
                .map(Source::level)
                .findFirst();
    }

    private boolean isDisclosed(Source source, String key) {
        String type = source.resource().path("resourceType").asText();
        List<List<CurrentResourceVersion>> copies = Stream.concat(
                        type.startsWith("Medication") ? MEDICATION_TYPES.stream() : Stream.of(type),
                        Stream.of("Condition"))
                .map(each -> shared.computeIfAbsent(each, this::readShared))
                .flatMap(index -> Stream.concat(Stream.of(key), source.fact().mainKeys().stream())
                        .map(index::get))
                .filter(Objects::nonNull)
                .toList();
        return !copies.isEmpty()
                && (!wasLabeledLater(source)
                        || copies.stream().flatMap(List::stream).anyMatch(this::isReleased));
    }

    private boolean wasLabeledLater(Source source) {
        return source.fact().kind() != StatedFact.Kind.REASON
                && reader.wasLabeledLater(source.card(), source.resource());
    }

    private boolean isReleased(CurrentResourceVersion entry) {
        return released.computeIfAbsent(entry.version(), version -> reader.wasRestricted(entry));
    }

    private Map<String, List<CurrentResourceVersion>> readShared(String type) {
        Map<String, List<CurrentResourceVersion>> index = new HashMap<>();
        cards.stream()
                .flatMap(card -> reader.resources().ofCard(card, type).stream())
                .forEach(entry -> keysIfShared(entry)
                        .forEach(key -> index.computeIfAbsent(key, unknown -> new ArrayList<>())
                                .add(entry)));
        return index;
    }

    private Stream<String> keysIfShared(CurrentResourceVersion entry) {
        JsonNode resource = reader.resources().tree(entry);
        JsonNode next = reader.proposed(entry.card(), entry.type(), entry.id()).orElse(resource);
        return SecurityLabels.of(List.of(resource, next)).isPresent() || ResourceReader.isEnteredInError(resource)
                ? Stream.empty()
                : reader.factsOf(entry.card(), resource).stream().flatMap(fact -> fact.keys().stream());
    }
}

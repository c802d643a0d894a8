package health.countersign.member.repeat;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.chart.reading.FactMentionFinder;
import health.countersign.chart.reading.StatedFact;
import health.countersign.domain.CardId;
import health.countersign.domain.Confidentiality;
import health.countersign.fhir.value.FhirJson;
import health.countersign.fhir.value.OriginalLinks;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.ResourceRepository;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the stored entries that repeat the fact of an entry which someone has just labeled. Only the fact itself
 * counts: neither the earlier results of a labeled test, nor the diagnoses that a labeled visit gives as its reason.
 *
 * @param <T> the caller's type of a labeled entry
 */
public final class DuplicateFinder<T> {
    private final FactReader reader;
    private final AttachmentTexts texts;
    private final FactMentionFinder mentions = new FactMentionFinder();
    private final LinkedCardFinder linkedCards;

    /**
     * The labeled entries by key, for each card of their patient. A request can be about several patients. A key has
     * only the entry with the highest level, so that the work does not grow with the product of entries and duplicates.
     */
    private final Map<CardId, Map<String, Labeled<T>>> labeled = new HashMap<>();

    private record Labeled<T>(T entry, Confidentiality level) {}

    public DuplicateFinder(SqlSession session, AttachmentTexts texts) {
        this.reader = new FactReader(new ResourceRepository(session), List.of());
        this.texts = texts;
        this.linkedCards = new LinkedCardFinder(session);
    }

    /**
     * Returns whether a label in a new version is about that entry. A restricted document labels everything that it
     * repeats, and a restricted admission message labels the patient's allergies, although neither is confidential.
     */
    public static boolean isDeliberate(JsonNode before, JsonNode after) {
        String original = originalOf(after);
        return original.equals(originalOf(before))
                || !(original.startsWith("DocumentReference/")
                        || after.path("resourceType").asText().equals("AllergyIntolerance"));
    }

    /** Adds a labeled entry. */
    public void add(T entry, CardId card, JsonNode resource, Confidentiality level) {
        if (!labeled.containsKey(card)) {
            Map<String, Labeled<T>> ofPatient = new HashMap<>();
            linkedCards.of(card).forEach(linked -> labeled.put(linked, ofPatient));
        }
        Map<String, Labeled<T>> byKey = labeled.get(card);
        for (StatedFact fact : reader.factsOf(card, resource)) {
            if (fact.kind() != StatedFact.Kind.SERIES && fact.kind() != StatedFact.Kind.REASON) {
                mentions.add(fact);
                for (String key : fact.keys()) {
                    byKey.merge(
                            key,
                            new Labeled<>(entry, level),
                            (first, next) -> first.level().includes(level) ? first : next);
                }
            }
        }
    }

    public boolean isEmpty() {
        return labeled.isEmpty();
    }

    /** Returns the labeled entries whose fact a resource states, or mentions in a text or an attachment. */
    public Set<T> repeatedBy(CardId card, JsonNode resource) {
        return labeled.containsKey(card)
                ? withKeys(card, reader.keysOf(card, resource, mentions, texts).stream())
                : Set.of();
    }

    /** Returns the labeled entries whose fact a resource states. This method reads no files. */
    public Set<T> statedBy(CardId card, JsonNode resource) {
        return withKeys(card, reader.factsOf(card, resource).stream().flatMap(fact -> fact.keys().stream()));
    }

    private Set<T> withKeys(CardId card, Stream<String> keys) {
        Map<String, Labeled<T>> byKey = labeled.getOrDefault(card, Map.of());
        return keys.flatMap(key -> Stream.ofNullable(byKey.get(key)))
                .map(Labeled::entry)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private static String originalOf(JsonNode entry) {
        return FhirJson.extension(entry, OriginalLinks.SOURCE_DOCUMENT)
                .at("/valueReference/reference")
                .asText();
    }
}

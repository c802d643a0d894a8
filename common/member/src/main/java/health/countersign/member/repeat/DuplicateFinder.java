package health.countersign.member.repeat;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.fhir.reading.FactMentionFinder;
import health.countersign.fhir.reading.FhirJson;
import health.countersign.fhir.reading.StatedFact;
import health.countersign.fhir.value.OriginalLinks;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.ResourceRepository;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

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

    /** The labeled entries by key, for each card of their patient. A request can be about several patients. */
    private final Map<CardId, Map<String, List<T>>> labeled = new HashMap<>();

    public DuplicateFinder(SqlSession session, AttachmentTexts texts) {
        this.reader = new FactReader(new ResourceRepository(session), List.of());
        this.texts = texts;
        this.linkedCards = new LinkedCardFinder(session);
    }

    /**
     * Returns whether a label in a new version is about that entry. A restricted document labels everything that it
     * repeats, and a restricted admission message labels the patient's allergies, although neither is confidential.
     */
    static boolean isDeliberate(JsonNode before, JsonNode after) {
        String original = originalOf(after);
        return original.equals(originalOf(before))
                || !(original.startsWith("DocumentReference/")
                        || after.path("resourceType").asText().equals("AllergyIntolerance"));
    }

    /** Adds an entry whose new version has a higher label than the stored one. */
    public void add(T entry, CardId card, JsonNode before, JsonNode after) {
        if (!isDeliberate(before, after)) {
            return;
        }
        if (!labeled.containsKey(card)) {
            Map<String, List<T>> ofPatient = new HashMap<>();
            linkedCards.of(card).forEach(linked -> labeled.put(linked, ofPatient));
        }
        Map<String, List<T>> byKey = labeled.get(card);
        for (StatedFact fact : reader.factsOf(card, after)) {
            if (fact.kind() != StatedFact.Kind.SERIES && fact.kind() != StatedFact.Kind.REASON) {
                mentions.add(fact);
                fact.keys()
                        .forEach(key -> byKey.computeIfAbsent(key, unknown -> new ArrayList<>())
                                .add(entry));
            }
        }
    }

    public boolean isEmpty() {
        return labeled.isEmpty();
    }

    /** Returns the labeled entries whose fact a resource repeats. */
    public Set<T> repeatedBy(CardId card, JsonNode resource) {
        Map<String, List<T>> byKey = labeled.getOrDefault(card, Map.of());
        if (byKey.isEmpty()) {
            return Set.of();
        }
        return reader.keysOf(card, resource, mentions, texts).stream()
                .flatMap(key -> byKey.getOrDefault(key, List.of()).stream())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private static String originalOf(JsonNode entry) {
        return FhirJson.extension(entry, OriginalLinks.SOURCE_DOCUMENT)
                .at("/valueReference/reference")
                .asText();
    }
}

package health.countersign.clinical.term;

import health.countersign.chart.reading.CodedTerm;
import health.countersign.domain.CardId;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.CurrentResourceVersion.Version;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Counts the cards that use one term, and keeps some of its entries as examples. */
final class TermTally {
    private static final int MAX_EXAMPLES = 5;

    /** A prefilled unit is easily overlooked, so a test has none if a second unit is common. */
    private static final int USUAL_UNIT_PERCENT = 80;

    private final CodedTerm term;
    private final Set<CardId> cards = new HashSet<>();
    private final Map<String, Integer> cardsByUnit = new HashMap<>();
    private final Map<Version, Person> examples = new LinkedHashMap<>();

    /**
     * The patient of a card. Cards with the same birth date may be duplicates that nobody has linked yet.
     *
     * @param firstCard the first of the patient's linked cards
     */
    record Person(CardId firstCard, List<String> birthDates) {
        private boolean mayBe(Person other) {
            return firstCard.equals(other.firstCard) || !Collections.disjoint(birthDates, other.birthDates);
        }
    }

    TermTally(CodedTerm term) {
        this.term = term;
    }

    /** Counts an entry, unless its card has been counted. */
    void add(CurrentResourceVersion entry, String unit, Function<CardId, Person> persons) {
        if (!cards.add(entry.card())) {
            return;
        }
        cardsByUnit.merge(unit, 1, Integer::sum);
        if (examples.size() < MAX_EXAMPLES) {
            Person person = persons.apply(entry.card());
            if (examples.values().stream().noneMatch(person::mayBe)) {
                examples.put(entry.version(), person);
            }
        }
    }

    CodedTerm term() {
        return term;
    }

    int cardCount() {
        return cards.size();
    }

    boolean isShared() {
        return examples.size() >= TermIndex.MIN_PATIENTS;
    }

    TermIndex.IndexedTerm toIndexedTerm() {
        String unit = cardsByUnit.entrySet().stream()
                .filter(counted -> counted.getValue() * 100 >= cards.size() * USUAL_UNIT_PERCENT)
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse("");
        return new TermIndex.IndexedTerm(term, TermQuery.searchKey(term), unit, List.copyOf(examples.keySet()));
    }
}

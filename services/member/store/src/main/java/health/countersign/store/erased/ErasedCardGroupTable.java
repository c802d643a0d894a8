package health.countersign.store.erased;

import health.countersign.domain.CardId;
import health.countersign.store.engine.SqlSession;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Stores the group of linked cards to which an erased card belonged. The group must be saved, because the erasure
 * deletes the links between the cards.
 */
public record ErasedCardGroupTable(SqlSession session) {

    /**
     * The linked cards of one patient. An erasure must cover all of these cards.
     *
     * @param warnings codes that indicate why the list of cards may be incomplete, for example because the patient may
     *     have a duplicate card
     */
    public record Scope(List<CardId> cards, List<String> warnings) {}

    /**
     * Stores the set of a patient's linked cards. Each card gets its own copy of the set, so that the set can be looked
     * up by any of them. Replaces any set that was stored earlier for those cards.
     */
    public void put(Scope scope) {
        String ids = scope.cards().stream().map(CardId::value).collect(Collectors.joining(" "));
        for (CardId card : scope.cards()) {
            session.update(
                    "INSERT INTO erasure_scopes (card, cards, warnings) VALUES (?, ?, ?)"
                            + " ON CONFLICT (card) DO UPDATE SET cards = excluded.cards, warnings = excluded.warnings",
                    card.value(),
                    ids,
                    String.join(" ", scope.warnings()));
        }
    }

    /** Returns the linked cards that were last stored for erasure together with the given card. */
    public Optional<Scope> find(CardId card) {
        return session.one(
                "SELECT cards, warnings FROM erasure_scopes WHERE card = ?",
                row -> new Scope(
                        split(row.getString(1)).stream().map(CardId::new).toList(), split(row.getString(2))),
                card.value());
    }

    private static List<String> split(String list) {
        return list.isEmpty() ? List.of() : List.of(list.split(" ", -1));
    }
}

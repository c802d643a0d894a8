package health.countersign.member.erasure;

import health.countersign.domain.CardId;
import health.countersign.domain.Section;
import health.countersign.member.link.IdentityWarning;
import health.countersign.member.link.IdentityWarningFinder;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.erased.ErasedCardGroupTable;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The cards of one patient that must be erased together. The set includes only the cards that this organization knows.
 *
 * @param cards the card whose erasure was requested, and the cards that are linked to it as belonging to the same
 *     person. A linked card is left out if its patient details conflict.
 * @param warnings {@link IdentityWarning} codes, each of which warns that the patient may have other cards that are not
 *     in this set
 */
record ErasureCardSet(SortedSet<CardId> cards, List<String> warnings) {

    /**
     * Returns the cards that must be erased together with the given card.
     *
     * @param section the section to erase; {@link Section#IDENTITY} for the whole card
     */
    static ErasureCardSet of(SqlSession session, CardId card, Section section) {
        SortedSet<CardId> cards =
                new TreeSet<>(new LinkedCardFinder(session).person(card).undisputed());
        Optional<ErasureCardSet> earlier = section == Section.IDENTITY ? stored(session, card) : Optional.empty();
        earlier.ifPresent(scope -> cards.addAll(scope.cards));
        return new ErasureCardSet(
                cards, earlier.map(ErasureCardSet::warnings).orElseGet(() -> currentWarnings(session, card)));
    }

    private static List<String> currentWarnings(SqlSession session, CardId card) {
        return new IdentityWarningFinder(session)
                .of(List.of(card)).stream().map(IdentityWarning::code).toList();
    }

    /**
     * Saves this set of linked cards in the database, so that it can be looked up by any of its cards. Call this before
     * erasing one of the cards, because the erasure deletes the links.
     */
    void store(SqlSession session) {
        new ErasedCardGroupTable(session).put(new ErasedCardGroupTable.Scope(List.copyOf(cards), warnings));
    }

    private static Optional<ErasureCardSet> stored(SqlSession session, CardId card) {
        return new ErasedCardGroupTable(session)
                .find(card)
                .map(scope -> new ErasureCardSet(new TreeSet<>(scope.cards()), scope.warnings()));
    }
}

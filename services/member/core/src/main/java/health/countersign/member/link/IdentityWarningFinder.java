package health.countersign.member.link;

import health.countersign.domain.CardId;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CardLink;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.LinkedCardGroup;
import health.countersign.store.entry.RemoteMatchTable;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Set;

/**
 * Finds the warnings that every response about a patient must carry, such as a possible duplicate or an unavailable
 * linked card.
 */
public record IdentityWarningFinder(SqlSession session) {
    /** Returns the warnings for the patients of the given cards, taking each patient's linked cards into account. */
    public Set<IdentityWarning> of(Collection<CardId> cards) {
        Set<IdentityWarning> warnings = EnumSet.noneOf(IdentityWarning.class);
        Set<CardId> seen = new HashSet<>();
        for (CardId card : cards) {
            if (!seen.contains(card)) {
                LinkedCardGroup person = new LinkedCardFinder(session).person(card);
                seen.addAll(person.cards());
                collect(person, warnings);
            }
        }
        return warnings;
    }

    private void collect(LinkedCardGroup person, Set<IdentityWarning> warnings) {
        if (person.hasUnavailableCard()) {
            warnings.add(IdentityWarning.LINKED_CARD_UNAVAILABLE);
        }
        if (person.hasLink(CardLink.State.UNCONFIRMED)) {
            warnings.add(IdentityWarning.LINK_UNCONFIRMED);
        }
        if (person.hasLink(CardLink.State.CONTRADICTORY)) {
            warnings.add(IdentityWarning.LINK_CONTRADICTORY);
        }
        if (person.cards().stream()
                .flatMap(card -> new RemoteMatchTable(session).of(card).stream())
                .anyMatch(row -> row.state() != RemoteMatchTable.State.DIFFERENT
                        && !person.cards().contains(row.other())
                        && !person.isDifferentFrom(row.other()))) {
            warnings.add(IdentityWarning.RECORD_ELSEWHERE);
        }
        if (new PatientMatchReviewQueue(session).duplicates(person).findAny().isPresent()) {
            warnings.add(IdentityWarning.POSSIBLY_SAME_PERSON);
        }
    }
}

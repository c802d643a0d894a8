package health.countersign.store.entry;

import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import java.util.List;
import java.util.Set;

/**
 * A link that declares that two cards belong to the same patient. Each of the two cards refers to the other.
 *
 * @param card the card with the smaller id
 * @param authors the organizations that declared the link
 * @param conflicts the reasons against the link, as sentences without patient data
 */
public record CardLink(CardId card, CardId other, State state, Set<OrganizationId> authors, List<String> conflicts) {
    /** The effect of a link. */
    public enum State {
        /** The two cards are shown as one patient record. */
        EFFECTIVE,
        /**
         * The two cards are shown as one patient record although their demographics conflict. This applies only to
         * links from before link review was introduced.
         */
        CONTRADICTORY,
        /** The two cards are shown separately until a user at another party confirms the link. */
        UNCONFIRMED,
        /**
         * The two cards are shown separately for now. Their Patient entries cannot be compared until this organization
         * has received all of them.
         */
        INCOMPLETE
    }

    public CardLink {
        authors = Set.copyOf(authors);
        conflicts = List.copyOf(conflicts);
    }

    /** Returns whether one end of the link is among these cards. */
    public boolean touches(Set<CardId> cards) {
        return cards.contains(card) || cards.contains(other);
    }

    /** Returns whether the link is between these two cards, in either order. */
    public boolean connects(CardId one, CardId another) {
        return (card.equals(one) && other.equals(another)) || (card.equals(another) && other.equals(one));
    }
}

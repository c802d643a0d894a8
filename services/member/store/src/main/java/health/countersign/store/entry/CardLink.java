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
 * @param conflicts the reasons to suspect that the cards belong to different people. Each reason is a sentence that
 *     contains no patient data.
 */
public record CardLink(CardId card, CardId other, State state, Set<OrganizationId> authors, List<String> conflicts) {
    /** The state of a link between two cards, which determines whether the cards are shown as one patient record. */
    public enum State {
        /** The two cards are shown as one patient record. */
        EFFECTIVE,
        /**
         * The two cards are shown as one patient record although their demographics conflict. Only links from earlier
         * releases have this state, because those releases did not require users to confirm conflicting links.
         */
        CONTRADICTORY,
        /**
         * The two cards are shown separately until the link is confirmed by a user at another organization that shares
         * the card.
         */
        UNCONFIRMED,
        /**
         * The two cards are shown separately for now, because this organization has not received all of their Patient
         * entries yet. It needs those entries to compare the demographics.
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

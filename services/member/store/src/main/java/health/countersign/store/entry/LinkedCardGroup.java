package health.countersign.store.entry;

import health.countersign.domain.CardId;
import health.countersign.store.entry.CardLink.State;
import health.countersign.store.ledger.PartialCardTable;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A group of linked cards that are shown as one patient record. The group also holds every link to or from these cards.
 * All data comes from one database snapshot.
 */
public final class LinkedCardGroup {
    private final ResourceRepository resources;
    private final CardId start;
    private final EffectiveLinkResolver graph;
    private final SortedSet<CardId> cards;

    LinkedCardGroup(ResourceRepository resources, CardId card) {
        this.resources = resources;
        this.start = card;
        this.graph = new EffectiveLinkResolver(resources, card);
        this.cards = graph.person(card);
    }

    /** Returns the cards in the order of their ids. */
    public SortedSet<CardId> cards() {
        return cards;
    }

    /**
     * Returns the linked cards to which the patient's consents, handovers and erasures apply. Cards that are connected
     * only by a disputed link are left out. A link is disputed if an earlier release allowed it despite conflicting
     * demographics. The patient's record still displays all of {@link #cards}, including the disputed ones.
     */
    public SortedSet<CardId> undisputed() {
        SortedSet<CardId> reached = new TreeSet<>(Set.of(start));
        List<CardLink> effective =
                links().stream().filter(link -> link.state() == State.EFFECTIVE).toList();
        boolean grown = true;
        while (grown) {
            grown = reached.addAll(effective.stream()
                    .filter(link -> link.touches(reached))
                    .flatMap(link -> Stream.of(link.card(), link.other()))
                    .toList());
        }
        return reached;
    }

    /** Returns all links that start or end at these cards, including those that are not in effect. */
    public List<CardLink> links() {
        return graph.links().stream().filter(link -> link.touches(cards)).toList();
    }

    public boolean hasLink(State state) {
        return links().stream().anyMatch(link -> link.state() == state);
    }

    /**
     * Returns whether any of these cards links to a card that this organization cannot read. That card may be
     * unreadable permanently or only temporarily.
     */
    public boolean hasUnavailableCard() {
        return hasLink(State.INCOMPLETE)
                || cards.stream().map(graph::identity).anyMatch(CardPatientReader::hasUnresolvedLink)
                || cards.stream()
                        .flatMap(card -> graph.identity(card).linked().stream())
                        .filter(other -> !cards.contains(other) && !graph.areDifferent(cards, Set.of(other)))
                        .anyMatch(other -> graph.isIncomplete(other) || isOutdated(other));
    }

    /**
     * Returns whether this organization has stopped receiving the given card's changes. If so, the local copy of the
     * card may lack recent links to other cards.
     */
    private boolean isOutdated(CardId card) {
        return new PartialCardTable(resources.session())
                .of(card).stream()
                        .anyMatch(cause -> cause == PartialCardTable.Cause.NO_LONGER_PARTY
                                || cause == PartialCardTable.Cause.NO_LONGER_READER);
    }

    /**
     * Returns true if nobody has decided yet whether the given card belongs to this patient. The question is decided
     * once the card is linked, or once it is declared to belong to someone else.
     */
    public boolean isUndecidedAbout(CardId other) {
        if (cards.contains(other)) {
            return false;
        }
        Set<CardId> others = new LinkedCardGroup(resources, other).cards();
        return links().stream().noneMatch(link -> link.touches(others)) && !graph.areDifferent(cards, others);
    }

    /** Returns the cards that a user has marked, on one of these cards, as belonging to another patient. */
    public List<CardId> differentCards() {
        return cards.stream()
                .flatMap(card -> graph.identity(card).differentPeople().stream())
                .filter(this::isDifferentFrom)
                .toList();
    }

    /** Returns whether a user has decided that the given card belongs to another patient. */
    public boolean isDifferentFrom(CardId other) {
        return !cards.contains(other) && graph.areDifferent(cards, new LinkedCardGroup(resources, other).cards());
    }
}

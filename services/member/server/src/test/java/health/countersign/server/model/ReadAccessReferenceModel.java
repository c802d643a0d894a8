package health.countersign.server.model;

import health.countersign.domain.CardId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A reference model of which organization may read which Observation. It shares no logic with the production code. */
final class ReadAccessReferenceModel {
    final List<Card> cards = new ArrayList<>();
    final List<Link> links = new ArrayList<>();
    final List<Result> results = new ArrayList<>();

    /** A card with one Patient. */
    static final class Card {
        final String label;
        final String person;
        final CardId id = CardId.random();
        final String patientId = UUID.randomUUID().toString();
        final Set<String> parties = new TreeSet<>();
        final Set<String> consentReaders = new TreeSet<>();
        final Set<String> emergencyReaders = new TreeSet<>();
        final Set<String> excluded = new TreeSet<>();

        /** The organizations that the patient has named as readers of restricted entries. */
        final Set<String> named = new TreeSet<>();

        boolean optedOut;
        boolean guardianAllowed;
        boolean erased;

        Card(String label, String person) {
            this.label = label;
            this.person = person;
        }

        boolean restricts(String organization) {
            return optedOut || excluded.contains(organization);
        }

        @Override
        public String toString() {
            return label + parties;
        }
    }

    /** A link that organizations may create between two cards, to state that both belong to the same patient. */
    static final class Link {
        final Card one;
        final Card other;
        final Set<String> statedBy = new TreeSet<>();
        boolean wasEffective;

        Link(Card one, Card other) {
            this.one = one;
            this.other = other;
        }

        /**
         * Returns whether the link between the two cards is in effect. A link between cards of the same patient needs
         * to be declared by only one organization. A link between cards of different patients needs two. Erasing either
         * card ends the link.
         */
        boolean isEffective() {
            return !one.erased && !other.erased && statedBy.size() >= (one.person.equals(other.person) ? 1 : 2);
        }
    }

    /**
     * An Observation, with every organization that has ever been allowed to read it. Former readers are included,
     * because revoking access is not retroactive.
     */
    static final class Result {
        final String id = UUID.randomUUID().toString();
        final String label;
        final Card card;
        final String author;
        final Set<String> entitled = new HashSet<>();

        /** The organizations that have been allowed to read it for a reason other than an emergency. */
        final Set<String> lastinglyEntitled = new HashSet<>();

        /** The organizations that the patient has ever named for it. This matters only if it is restricted. */
        final Set<String> named = new HashSet<>();

        boolean restricted;
        boolean erased;

        Result(String label, Card card, String author) {
            this.label = label;
            this.card = card;
            this.author = author;
            entitle(card.parties);
        }

        void entitle(Collection<String> organizations) {
            entitled.addAll(organizations);
            lastinglyEntitled.addAll(organizations);
        }

        @Override
        public String toString() {
            return label + " on " + card.label;
        }
    }

    /** Returns the cards that currently form one record with this card. */
    Set<Card> linked(Card card) {
        return reachable(card, Link::isEffective);
    }

    /**
     * Returns the cards that are linked to this card now or were linked to it in the past. Past links matter because an
     * organization that missed the removal of a link may still treat both cards as one patient record.
     */
    Set<Card> everLinked(Card card) {
        return reachable(card, link -> link.wasEffective);
    }

    private Set<Card> reachable(Card start, Predicate<Link> follow) {
        Set<Card> reached = new HashSet<>(Set.of(start));
        boolean grown = true;
        while (grown) {
            grown = reached.addAll(links.stream()
                    .filter(follow)
                    .filter(link -> reached.contains(link.one) || reached.contains(link.other))
                    .flatMap(link -> Stream.of(link.one, link.other))
                    .toList());
        }
        return reached;
    }

    Card card(CardId id) {
        return cards.stream().filter(card -> card.id.equals(id)).findFirst().orElseThrow();
    }

    void handOver(Card card, List<String> parties, boolean history) {
        card.parties.clear();
        card.parties.addAll(parties);
        // A party's copy is never locked, so a new party reads again what it once received in an emergency.
        results(Set.of(card))
                .forEach(result ->
                        parties.stream().filter(result.entitled::contains).forEach(result.lastinglyEntitled::add));
        if (history) {
            results(Set.of(card)).forEach(result -> result.entitle(parties));
        }
    }

    /** Returns the Observations that are on these cards and have not been erased. */
    Set<Result> results(Set<Card> of) {
        return results.stream()
                .filter(result -> !result.erased && of.contains(result.card))
                .collect(Collectors.toSet());
    }

    /**
     * Updates the model's read permissions. Call this method after each test step. If an organization may read one card
     * through consent or emergency access, it may also read the Observations on all cards that are linked to that card.
     * The exception is a card from which the patient has excluded the organization.
     */
    void settle() {
        links.forEach(link -> link.wasEffective |= link.isEffective());
        for (Card card : cards) {
            if (!card.erased) {
                results(linked(card)).forEach(result -> {
                    result.entitle(unrestricted(card.consentReaders, result.card));
                    result.entitle(unrestricted(card.named, result.card));
                    result.named.addAll(unrestricted(card.named, result.card));
                    result.entitled.addAll(unrestricted(card.emergencyReaders, result.card));
                });
            }
        }
    }

    private static List<String> unrestricted(Set<String> organizations, Card card) {
        return organizations.stream()
                .filter(organization -> !card.restricts(organization))
                .toList();
    }
}

package health.countersign.member.link;

import health.countersign.domain.CardId;
import health.countersign.member.access.FilteredPager;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CardLink;
import health.countersign.store.entry.DuplicateCandidateTable;
import health.countersign.store.entry.DuplicateCandidateTable.Pair;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.LinkedCardGroup;
import health.countersign.store.entry.RemoteMatchTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists card pairs that need manual review: linked cards whose Patients conflict, and possible duplicates. The
 * second card of a possible duplicate can be a {@link RemoteMatch}, which this organization does not hold.
 */
public record PatientMatchReviewQueue(SqlSession session) {
    /**
     * The maximum number of visible cards or card pairs to examine while building one page. The page ends at this
     * limit, so it can be empty if none of the examined cards needs review.
     */
    private static final int MAX_EXAMINED = 2_000;

    private static final String LINKS = "links.";
    private static final String DUPLICATES = "duplicates.";

    /**
     * A pair of cards that a user should review, because they may or may not belong to the same patient.
     *
     * @param link the link between the cards; empty if they are not linked and are only a possible duplicate
     */
    public record Item(CardId card, CardId other, Optional<CardLink> link) {
        private static Item of(CardLink link) {
            return new Item(link.card(), link.other(), Optional.of(link));
        }

        private static Item of(Pair pair) {
            return new Item(pair.card(), pair.other(), Optional.empty());
        }
    }

    /**
     * A page of the review queue. A page can be empty even if it is not the last one.
     *
     * @param next the position of the following page; empty on the last page
     */
    public record Page(List<Item> items, Optional<Position> next) {}

    /**
     * A paging position in the queue of card pairs that need manual review. Linked cards whose Patients conflict come
     * first, because they are more urgent than possible duplicates.
     *
     * @param cards the last item of the previous page: one card for a conflicting link, or two cards for a possible
     *     duplicate
     */
    public record Position(boolean inLinks, List<CardId> cards) {
        /** The paging position that selects the first page of the queue. */
        public static final Position START = new Position(true, List.of());

        /**
         * Parses a paging position from the string that {@link #text} produces.
         *
         * @throws IllegalArgumentException if the string is not a valid position
         */
        public static Position parse(String text) {
            String[] parts = text.split("\\.", -1);
            boolean inLinks = text.startsWith(LINKS);
            if (!(inLinks || text.startsWith(DUPLICATES)) || parts.length != (inLinks ? 2 : 3)) {
                throw new IllegalArgumentException(
                        "invalid paging position in the list of possible duplicate patients");
            }
            return new Position(
                    inLinks, Stream.of(parts).skip(1).map(CardId::new).toList());
        }

        public String text() {
            return (inLinks ? LINKS : DUPLICATES)
                    + cards.stream().map(CardId::value).collect(Collectors.joining("."));
        }
    }

    /**
     * Returns the card pairs that await manual review for the patient of the given card. These are linked cards whose
     * Patients conflict, and possible duplicates.
     */
    public List<Item> of(CardId card) {
        LinkedCardGroup person = new LinkedCardFinder(session).person(card);
        Stream<Item> remote = person.cards().stream()
                .flatMap(own -> new RemoteMatchTable(session).of(own).stream())
                .filter(row -> row.state() == RemoteMatchTable.State.UNDECIDED)
                .map(row -> new Pair(row.card(), row.other(), row.match().score()))
                .filter(pair -> !isListedLocally(pair) && person.isUndecidedAbout(pair.other()))
                .map(Item::of);
        return Stream.of(disputed(person).map(Item::of), duplicates(person).map(Item::of), remote)
                .flatMap(items -> items)
                .toList();
    }

    /**
     * Returns a page of about {@code limit} items. The number is approximate because all links of one card are always
     * kept on the same page.
     *
     * @param visible selects the cards that the caller may see. No item or position names any other card.
     */
    public Page page(Position from, int limit, Predicate<CardId> visible) {
        List<Item> items = new ArrayList<>();
        Optional<Position> next = from.inLinks() ? addLinks(from, limit, visible, items) : Optional.empty();
        if (next.isEmpty()) {
            next = addDuplicates(from.inLinks() ? List.of() : from.cards(), limit, visible, items);
        }
        return new Page(items, next);
    }

    private Optional<Position> addLinks(Position from, int limit, Predicate<CardId> visible, List<Item> items) {
        LinkedCardFinder joined = new LinkedCardFinder(session);
        List<CardId> cards = FilteredPager.fill(
                last -> joined.withLinks(last, MAX_EXAMINED),
                visible,
                from.cards().stream().findFirst(),
                MAX_EXAMINED);
        for (int i = 0; i < cards.size(); i++) {
            CardId card = cards.get(i);
            disputed(joined.person(card))
                    .filter(link -> link.card().equals(card) && visible.test(link.other()))
                    .map(Item::of)
                    .forEach(items::add);
            if (items.size() >= limit || i == MAX_EXAMINED - 1) {
                return Optional.of(new Position(true, List.of(card)));
            }
        }
        return Optional.empty();
    }

    private Optional<Position> addDuplicates(
            List<CardId> after, int limit, Predicate<CardId> visible, List<Item> items) {
        Optional<Pair> last = after.isEmpty() ? Optional.empty() : Optional.of(new Pair(after.get(0), after.get(1), 0));
        List<Pair> pairs = FilteredPager.fill(
                this::pairsAfter, pair -> visible.test(pair.card()) && visible.test(pair.other()), last, MAX_EXAMINED);
        for (int i = 0; i < pairs.size(); i++) {
            Pair pair = pairs.get(i);
            if (new LinkedCardFinder(session).person(pair.card()).isUndecidedAbout(pair.other())) {
                items.add(Item.of(pair));
            }
            if (items.size() >= limit || i == MAX_EXAMINED - 1) {
                return Optional.of(new Position(false, List.of(pair.card(), pair.other())));
            }
        }
        return Optional.empty();
    }

    private List<Pair> pairsAfter(Optional<Pair> previous) {
        return Stream.concat(
                        new DuplicateCandidateTable(session).page(previous, MAX_EXAMINED).stream(),
                        new RemoteMatchTable(session)
                                .undecided(previous, MAX_EXAMINED).stream().filter(pair -> !isListedLocally(pair)))
                .sorted(Comparator.comparing(Pair::card).thenComparing(Pair::other))
                .limit(MAX_EXAMINED)
                .toList();
    }

    /** A former party or a reader by consent holds the other card, and finds the pair itself. */
    private boolean isListedLocally(Pair remote) {
        return new DuplicateCandidateTable(session)
                .of(remote.card()).stream().anyMatch(local -> local.other().equals(remote.other()));
    }

    private static Stream<CardLink> disputed(LinkedCardGroup person) {
        return person.links().stream().filter(link -> !link.conflicts().isEmpty());
    }

    /** Returns the possible duplicates of a patient's cards that no user has reviewed yet. */
    Stream<Pair> duplicates(LinkedCardGroup person) {
        return person.cards().stream()
                .flatMap(card -> new DuplicateCandidateTable(session).of(card).stream())
                .filter(pair -> person.isUndecidedAbout(pair.other()));
    }
}

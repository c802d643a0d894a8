package health.countersign.member.card;

import static health.countersign.member.InMemoryConsortium.change;
import static health.countersign.member.InMemoryConsortium.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.fhir.value.FhirReference;
import health.countersign.member.InMemoryConsortiumTestBase;
import health.countersign.rules.CardEntry;
import health.countersign.store.content.Content;
import health.countersign.store.entry.EntryTable;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests how a reviewer finds a card's entries by their lookup keys. */
class StoredCardViewTest extends InMemoryConsortiumTestBase {
    private final ParsedEntryCache cache = new ParsedEntryCache();
    private CardId card;

    @BeforeEach
    void commitEntries() {
        card = consortium.openCard();
        consortium.proposeAndCommit(
                "hospital-a", change(card, flag("f1", "Aa"), flag("f2", "BB"), flag("f3", "other")));
    }

    @Test
    void findsEntriesByIdReferenceAndIdentifier() {
        assertThat(find("f2")).containsExactly("f2");
        assertThat(find("p1")).containsExactly("f1", "f2", "f3");
        assertThat(find("other", "f1")).containsExactly("f1", "f3");
        assertThat(find("unknown")).isEmpty();
    }

    @Test
    void keysWithTheSameHashCodeAreNotConfused() {
        assertThat(find("Aa")).containsExactly("f1");
    }

    @Test
    void pendingVersionReplacesTheKeysOfTheCommittedOne() {
        assertThat(find("other")).containsExactly("f3");

        consortium.propose("hospital-a", change(card, flag("f3", "corrected")));

        assertThat(find("other")).isEmpty();
        assertThat(find("corrected")).containsExactly("f3");
    }

    /** Reading all claims of a card for each new claim once made the review of a long record quadratic. */
    @Test
    void laterReviewsReadOnlyTheEntriesThatTheyFind() {
        assertThat(find("unknown")).isEmpty();

        hospital.run(session -> session.update("DELETE FROM entries WHERE id IN ('f1', 'f2')"));

        assertThat(find("other")).containsExactly("f3");
    }

    /** Reading all undecided entries for each review once kept an organization that was behind from catching up. */
    @Test
    void resolvingAReferenceReadsNoOtherUndecidedEntries() {
        ChangeId pending = consortium
                .propose("hospital-a", change(card, flag("f3", "corrected"), flag("f4", "new")))
                .proposal()
                .id();
        // The value starts like a compressed body, so reading it fails.
        byte[] unreadable = {1, 0, 0, 0, 0, 0, 0, 0, 0};
        hospital.run(session -> session.update("UPDATE entries SET body = ? WHERE id = 'f4'", (Object) unreadable));

        assertThatThrownBy(() -> resolve("Flag/f4")).isInstanceOf(RuntimeException.class);
        assertThat(resolve("Flag/f3")).contains(pending);
        assertThat(resolve("Flag/f1")).isPresent().isNotEqualTo(Optional.of(pending));
    }

    /** On a large card, the first lookups of a review use the stored index, and later ones an index in memory. */
    @Test
    void storedIndexFindsTheSameClaimsInTheSameOrderAsAScan() {
        ChangeId committed = consortium
                .proposeAndCommit(
                        "hospital-a",
                        change(
                                card,
                                IntStream.range(0, 40)
                                        .mapToObj(number -> claim("c" + number, "n" + number % 4))
                                        .toArray(Content.Entry[]::new)))
                .proposal()
                .id();
        consortium.proposeAndCommit("hospital-a", change(card, claim("c5", "Aa"), claim("c6", "BB")));
        ChangeId pending = consortium
                .propose("hospital-a", change(card, claim("a-new", "n1"), claim("c2", "n1"), claim("c9", "n3")))
                .proposal()
                .id();
        consortium.propose("hospital-a", change(card, claim("a-new", "n2"), claim("c13", "n1")));
        // An earlier release stores no keys.
        hospital.run(session -> {
            session.update("UPDATE resources SET edition = 1 WHERE id = 'c17'");
            session.update("DELETE FROM resource_keys WHERE (ord, place) IN"
                    + " (SELECT ord, place FROM resources WHERE id = 'c17')");
        });

        for (Set<ChangeId> needs : List.of(Set.<ChangeId>of(), Set.of(pending), Set.of(committed))) {
            for (String key : List.of("n1", "n2", "n3", "Aa", "c2", "c17", "p1")) {
                Set<String> keys = Set.of(key, "c30");
                assertThat(claims(needs, view -> view.entries("Claim", keys)))
                        .as(key)
                        .hasSizeGreaterThan(1)
                        .isEqualTo(claims(needs, view -> view.entries("Claim").filter(entry -> entry.hasAnyKey(keys))));
            }
        }
    }

    private List<CardEntry> claims(Set<ChangeId> needs, Function<StoredCardView, Stream<CardEntry>> lookup) {
        return hospital.write(
                session -> lookup.apply(StoredCardView.underReview(hospital.self(), session, cache, card, needs))
                        .toList());
    }

    private static Content.Entry claim(String id, String identifier) {
        return entry("Claim", id, """
                "patient":{"reference":"Patient/p1"},"identifier":[{"value":"%s"}],"insurer":{"display":"Insurer"}
                """.formatted(identifier));
    }

    private Optional<ChangeId> resolve(String reference) {
        return hospital.write(session -> StoredCardView.underReview(hospital.self(), session, cache, card, Set.of())
                .stored(FhirReference.of(reference))
                .map(EntryTable.EntryVersion::change));
    }

    private List<String> find(String... keys) {
        return hospital.write(session -> StoredCardView.underReview(hospital.self(), session, cache, card, Set.of())
                .entries("Flag", Set.of(keys))
                .map(CardEntry::id)
                .toList());
    }

    private static Content.Entry flag(String id, String identifier) {
        return entry("Flag", id, """
                "status":"active","code":{"text":"x"},"subject":{"reference":"Patient/p1"},"identifier":[{"value":"%s"}]
                """.formatted(identifier));
    }
}

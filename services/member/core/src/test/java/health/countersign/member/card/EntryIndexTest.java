package health.countersign.member.card;

import static health.countersign.member.InMemoryConsortium.change;
import static health.countersign.member.InMemoryConsortium.entry;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.CardId;
import health.countersign.member.InMemoryConsortiumTestBase;
import health.countersign.store.entry.EntryIdFinder;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.FhirIdAndSearchIndex;
import health.countersign.store.entry.LookupKeyIndex;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the queries that find a few of a card's entries without reading the others. */
class EntryIndexTest extends InMemoryConsortiumTestBase {
    private static final String PATIENT = "\"patient\":{\"reference\":\"Patient/p1\"}";

    private CardId card;

    @BeforeEach
    void commitClaims() {
        card = consortium.openCard();
        String fields = PATIENT + ",\"insurer\":{\"display\":\"Insurer\"}";
        consortium.proposeAndCommit(
                "hospital-a", change(card, entry("Claim", "c1", fields), entry("Claim", "c2-0123456789ab", fields)));
    }

    @Test
    void entriesOfAnEarlierReleaseMatchEveryKeyUntilTheyAreIndexed() {
        hospital.run(session -> {
            session.update("UPDATE resources SET edition = 1");
            session.update("DELETE FROM resource_keys");
        });
        assertThat(find("c1")).containsExactly("c1", "c2-0123456789ab");

        hospital.run(session -> {
            LookupKeyIndex.requestMissingKeys(session);
            new FhirIdAndSearchIndex(session, hospital.self().id()).upgradeRows();
        });

        assertThat(find("c1")).containsExactly("c1");
    }

    @Test
    void findsAnIdWithOrWithoutItsSuffix() {
        assertThat(Stream.of("c", "c1", "c2", "c2-0", "c3")
                        .filter(id -> hospital.read(
                                session -> new EntryIdFinder(session, card, "Claim").hasIdOrSuffixedId(id, 13))))
                .containsExactly("c1", "c2");
    }

    private List<String> find(String key) {
        return hospital.read(session -> new LookupKeyIndex(session, card)
                .find("Claim", Set.of(key)).stream()
                        .map(EntryTable.EntryVersion::id)
                        .toList());
    }
}

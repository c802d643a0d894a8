package health.countersign.member.erasure;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.CardId;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.Section;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.InMemoryConsortium.MemberNode;
import health.countersign.member.InMemoryConsortiumTestBase;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MatchIndexErasureTest extends InMemoryConsortiumTestBase {
    private static final String INES = """
            "name": [{"family": "Okafor", "given": ["Ines"]}], "birthDate": "1968-04-23",
            "telecom": [{"system": "phone", "value": "207-555-0177"}]""";

    @Test
    void erasureRemovesMatchKeysAndPairsFromEveryReadModel() {
        CardId first = consortium.openCard("hospital-a", InMemoryConsortium.entry("Patient", "a", INES));
        List<Long> keysOfOneCard = count("match_keys");
        CardId second = consortium.openCard("hospital-b", InMemoryConsortium.entry("Patient", "b", INES));
        assertThat(count("duplicate_candidates")).containsOnly(1L);

        erase(second);
        assertThat(count("duplicate_candidates")).containsOnly(0L);
        assertThat(count("match_keys")).isEqualTo(keysOfOneCard).doesNotContain(0L);

        erase(first);
        assertThat(count("match_keys")).containsOnly(0L);
    }

    private void erase(CardId card) {
        ProposalSubmitted erasure = MemberNode.decode(
                hospital.write(session -> new ErasureProposalAndResponseSigner(hospital.self(), session)
                        .propose(card, Section.IDENTITY, InMemoryConsortium.NOW)));
        consortium.deliver(erasure);
        consortium.commit(erasure);
    }

    private List<Long> count(String table) {
        return Stream.of("hospital-a", "hospital-b", "clinic", "billing-office", "insurer")
                .map(member -> consortium
                        .member(member)
                        .write(session -> session.one("SELECT count(*) FROM " + table, row -> row.getLong(1)))
                        .orElseThrow())
                .toList();
    }
}

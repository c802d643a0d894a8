package health.countersign.member.identity;

import static health.countersign.member.LargeChangeFixture.largeChange;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.member.InMemoryConsortiumTestBase;
import health.countersign.member.submit.Submission;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("campaign")
class SearchIndexCacheTest extends InMemoryConsortiumTestBase {
    @Test
    void preparedEntriesGiveTheSameIndexAsThoseComputedAtTheCommit() {
        CardId card = consortium.openCard();
        Submission submission = largeChange(card, "o");
        ProposalSubmitted change = consortium.propose("hospital-a", submission);
        SearchIndexCache cache = consortium.member("clinic").self().searchIndexCache();
        cache.prepare(card, change.proposal().id(), submission.resources());

        consortium.commit(change);

        assertThat(index("clinic")).hasSizeGreaterThan(100).isEqualTo(index("hospital-b"));
        assertThat(cache.take(change.proposal().id())).isEmpty();
    }

    @Test
    void evictsTheOldestChangesWhenItIsFull() {
        CardId card = CardId.random();
        List<JsonNode> resources = largeChange(card, "o").resources();
        SearchIndexCache cache = new SearchIndexCache();
        // Each of the 100 entries of a change has more than 100 characters.
        int changes = SearchIndexCache.MAX_LENGTH / 10_000;

        for (int i = 0; i <= changes; i++) {
            cache.prepare(card, changeId(i), resources);
        }

        assertThat(cache.take(changeId(0))).isEmpty();
        assertThat(cache.take(changeId(changes - 100))).isPresent();
    }

    private static ChangeId changeId(int number) {
        return new ChangeId("%064x".formatted(number));
    }

    private List<String> index(String organization) {
        return consortium
                .member(organization)
                .read(session -> session.list(
                        "SELECT r.id || r.name || r.everywhere || r.search || k.key FROM resources r"
                                + " JOIN resource_keys k ON k.ord = r.ord AND k.place = r.place ORDER BY 1",
                        row -> row.getString(1)));
    }
}

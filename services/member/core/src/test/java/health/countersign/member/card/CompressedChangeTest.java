package health.countersign.member.card;

import static health.countersign.member.LargeChangeFixture.largeChange;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.ProtocolFeature;
import health.countersign.domain.ReviewResponse;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.InMemoryConsortiumTestBase;
import health.countersign.member.submit.Submission;
import health.countersign.store.content.Content;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.ResourceRepository;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the protocol feature {@code compression} at authors and readers. */
class CompressedChangeTest extends InMemoryConsortiumTestBase {
    private static final String AUTHOR = "hospital-a";
    private static final String READER = "clinic";

    @Test
    void onlyLargeChangesAreCompressed() {
        CardId card = consortium.openCard();
        Submission small = InMemoryConsortium.change(card, InMemoryConsortium.observation("o", "final"));
        ProposalSubmitted plain = consortium.proposeAndCommit(AUTHOR, small);
        Submission large = largeChange(card, "large");
        ProposalSubmitted compressed = consortium.proposeAndCommit(AUTHOR, large);

        assertThat(compressed.ciphertext().length())
                .isLessThan(bodies(large).stream().mapToInt(Bytes::length).sum() / 5);
        for (String organization : List.of(AUTHOR, READER)) {
            assertThat(column(organization, plain)).isEqualTo(bodies(small));
            assertThat(column(organization, compressed)).doesNotContainAnyElementsOf(bodies(large));
            assertThat(consortium
                            .member(organization)
                            .<List<EntryTable.EntryVersion>>read(session -> new EntryTable(session)
                                    .of(compressed.proposal().id())))
                    .extracting(EntryTable.EntryVersion::body)
                    .isEqualTo(bodies(large));
        }
    }

    @Test
    void reviewersRefuseCompressedContentWithoutTheFeature() {
        consortium.disableFeatures(ProtocolFeature.COMPRESSION);
        consortium.signRegardless();
        ProposalSubmitted compressed = consortium.member(AUTHOR).sign(largeChange(consortium.openCard(), "o"));

        Optional<ReviewResponse> response = consortium.member(READER).receive(compressed);

        assertThat(((ReviewResponse.Refusal) response.orElseThrow()).reasons())
                .containsExactly(MandatoryRefusalReason.CONTENT_UNREADABLE.finding());
    }

    @Test
    void readerThatSeesTheCommitFirstStoresAndIndexesTheEntries() {
        CardId card = consortium.openCard();
        Submission submission = largeChange(card, "o");
        ProposalSubmitted change = consortium.member(AUTHOR).sign(submission);

        consortium.commit(change);
        consortium.deliver(change);

        List<Bytes> stored = consortium.member(READER).read(session -> {
            ResourceRepository resources = new ResourceRepository(session);
            return resources.ofCard(card, "Observation").stream()
                    .map(resource -> resources.content(resource).body())
                    .toList();
        });
        assertThat(stored).containsExactlyInAnyOrderElementsOf(bodies(submission));
    }

    private static List<Bytes> bodies(Submission submission) {
        return submission.entries().stream().map(Content.Entry::body).toList();
    }

    private List<Bytes> column(String organization, ProposalSubmitted change) {
        return consortium
                .member(organization)
                .read(session -> session.list(
                        "SELECT e.body FROM entries e JOIN proposals p ON p.ord = e.ord"
                                + " WHERE p.change_id = ? ORDER BY e.place",
                        row -> Bytes.of(row.getBytes(1)),
                        change.proposal().id().hex()));
    }
}

package health.countersign.member.card;

import static health.countersign.member.InMemoryConsortium.largeChange;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.ContentReference;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.Header;
import health.countersign.domain.ReviewResponse;
import health.countersign.member.InMemoryConsortium.MemberNode;
import health.countersign.member.InMemoryConsortiumTestBase;
import health.countersign.member.submit.Submission;
import health.countersign.store.content.CompressedContentCodec;
import health.countersign.store.content.Content;
import health.countersign.store.content.SectionKeyContentCipher;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.ResourceRepository;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the protocol feature {@code compression} at authors and readers. */
class CompressedChangeTest extends InMemoryConsortiumTestBase {
    private static final String AUTHOR = "hospital-a";
    private static final String READER = "clinic";

    @Test
    void nothingIsCompressedUntilTheFeatureIsEnabled() {
        CardId card = consortium.openCard();
        Submission before = largeChange(card, "before");
        ProposalSubmitted plain = consortium.proposeAndCommit(AUTHOR, before);
        consortium.amend(members -> members);
        Submission after = largeChange(card, "after");
        ProposalSubmitted compressed = consortium.proposeAndCommit(AUTHOR, after);

        assertThat(compressed.ciphertext().length())
                .isLessThan(plain.ciphertext().length() / 5);
        for (String organization : List.of(AUTHOR, READER)) {
            assertThat(column(organization, plain)).isEqualTo(bodies(before));
            assertThat(column(organization, compressed)).doesNotContainAnyElementsOf(bodies(after));
            assertThat(consortium
                            .member(organization)
                            .<List<EntryTable.EntryVersion>>read(session -> new EntryTable(session)
                                    .of(compressed.proposal().id())))
                    .extracting(EntryTable.EntryVersion::body)
                    .isEqualTo(bodies(after));
        }
    }

    @Test
    void reviewersRefuseCompressedContentWithoutTheFeature() {
        MemberNode author = consortium.member(AUTHOR);
        ProposalSubmitted honest = author.sign(largeChange(consortium.openCard(), "o"));
        Header header = honest.proposal().header();
        ContentDecryptionResult.Opened opened =
                author.write(session -> new ChangeContentDecryptor(author.self(), session)
                        .read(header, Optional.of(honest.ciphertext()))
                        .opened()
                        .orElseThrow());
        Bytes ciphertext = SectionKeyContentCipher.encrypt(
                opened.keys().contentKey(Optional.empty()),
                header,
                CompressedContentCodec.STANDARD.encode(opened.content()).orElseThrow());
        Map<String, Object> fields = header.withContent(new ContentReference(
                        ciphertext.digest(), header.content().key()))
                .tree();

        Optional<ReviewResponse> response = consortium
                .member(READER)
                .receive(author.resign(new ProposalSubmitted(honest.proposal(), ciphertext, honest.wraps()), fields));

        assertThat(((ReviewResponse.Refusal) response.orElseThrow()).reasons())
                .containsExactly(MandatoryRefusalReason.CONTENT_UNREADABLE.finding());
    }

    @Test
    void readerThatSeesTheCommitFirstStoresAndIndexesTheEntries() {
        consortium.amend(members -> members);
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

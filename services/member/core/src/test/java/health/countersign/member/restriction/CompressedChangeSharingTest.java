package health.countersign.member.restriction;

import static health.countersign.member.InMemoryConsortium.change;
import static health.countersign.member.InMemoryConsortium.consent;
import static health.countersign.member.LargeChangeFixture.largeChange;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.Bytes;
import health.countersign.member.submit.Submission;
import health.countersign.store.content.Content;
import health.countersign.store.entry.EntryTable;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that a compressed change reaches organizations that become readers later. */
class CompressedChangeSharingTest extends RestrictionTestBase {
    private List<Bytes> written;

    @BeforeEach
    void writeCompressedChange() {
        open(A, B, INSURER);
        Submission large = largeChange(card, "o");
        written = large.entries().stream().map(Content.Entry::body).toList();
        assertThat(write(A, large).ciphertext().length())
                .isLessThan(written.stream().mapToInt(Bytes::length).sum());
        assertThat(observations(CLINIC)).isEmpty();
    }

    @Test
    void newPartyReceivesTheExactEntriesAfterAHandover() {
        write(A, handover(A, true, A, CLINIC, INSURER));
        exchangeKeys();

        assertThat(observations(CLINIC)).containsExactlyInAnyOrderElementsOf(written);
    }

    @Test
    void readerByConsentReceivesTheExactEntries() {
        write(A, change(card, consent("active", CLINIC)));
        exchangeKeys();

        assertThat(observations(CLINIC)).containsExactlyInAnyOrderElementsOf(written);
    }

    private List<Bytes> observations(String organization) {
        return member(organization)
                .read(session -> new EntryTable(session)
                        .current(card, "Observation").stream()
                                .map(EntryTable.EntryVersion::body)
                                .toList());
    }
}

package health.countersign.member.report;

import static health.countersign.member.InMemoryConsortium.change;
import static health.countersign.member.InMemoryConsortium.observation;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.ReviewFinding;
import health.countersign.domain.ReviewResponse.Approval;
import health.countersign.domain.ReviewScope;
import health.countersign.domain.Signature;
import health.countersign.member.InMemoryConsortiumTestBase;
import health.countersign.store.proposal.ReviewResponseTable;
import health.countersign.store.proposal.ReviewResponseTable.ReceivedResponse;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that a card shows the reviewers' remarks on its entries. */
class CardRemarksTest extends InMemoryConsortiumTestBase {
    private static final ReviewFinding ENTRY_REMARK =
            new ReviewFinding("outside-visit", "/entries/1/effectiveDateTime");
    private static final ReviewFinding CHANGE_REMARK = ReviewFinding.of("claim-period-differs");

    private CardId card;
    private ProposalSubmitted submitted;

    @BeforeEach
    void submit() throws Exception {

        card = consortium.openCard();
        submitted =
                consortium.propose("hospital-a", change(card, observation("o1", "final"), observation("o2", "final")));
    }

    @Test
    void unconfirmedEntryShowsOnlyItsOwnRemarks() {
        receive(approval("clinic", List.of(ENTRY_REMARK)));

        assertThat(remarks("unconfirmed", "o1")).isEmpty();
        assertThat(remarks("unconfirmed", "o2"))
                .containsExactly("clinic outside-visit /effectiveDateTime: It began at another time.");
    }

    @Test
    void committedEntryShowsRemarksFromLedgerAndLaterApprovals() {
        Approval onLedger = approval("clinic", List.of(ENTRY_REMARK, CHANGE_REMARK));
        receive(onLedger);
        receive(approval("hospital-b", List.of(CHANGE_REMARK)));
        consortium.commit(submitted, Set.of("hospital-a"), List.of(onLedger));

        assertThat(remarks("entries", "o1"))
                .containsExactly("clinic claim-period-differs : ", "hospital-b claim-period-differs : ");
        assertThat(remarks("entries", "o2")).hasSize(3);
    }

    @Test
    void remarkWithInvalidSignatureIsHidden() {
        Approval signed = approval("clinic", List.of(ENTRY_REMARK));
        receive(new Approval(
                signed.change(),
                signed.organization(),
                signed.basis(),
                List.of(ENTRY_REMARK),
                Signature.of(new byte[64])));

        assertThat(remarks("unconfirmed", "o2")).isEmpty();
    }

    private Approval approval(String organization, List<ReviewFinding> remarks) {
        var self = consortium.member(organization).self();
        var change = submitted.proposal().id();
        byte[] signed =
                Approval.signedBytes(self.document().version(), change, self.id(), ReviewScope.CONTENT, remarks);
        return new Approval(
                change,
                self.id(),
                ReviewScope.CONTENT,
                remarks,
                consortium.member(organization).keys().approval().sign(signed));
    }

    private void receive(Approval approval) {
        hospital.run(session ->
                new ReviewResponseTable(session).addAll(List.of(new ReceivedResponse(approval, Instant.EPOCH))));
    }

    private List<String> remarks(String list, String id) {
        FindingCatalog catalog = new FindingCatalog(Map.of("outside-visit", "It began at another time."));
        CardJsonRenderer report = new CardJsonRenderer(
                hospital.self(), new ProposalStatusRenderer(hospital.self(), catalog), EntryFieldSource.NONE);
        JsonNode body =
                hospital.write(session -> CardDocumentParser.read(report::card, hospital.staffAccess(session), card));
        for (JsonNode entry : body.path("sections").path("medical").path(list)) {
            if (entry.path("id").textValue().equals(id)) {
                return entry.path("remarks").findParents("code").stream()
                        .map(CardRemarksTest::line)
                        .toList();
            }
        }
        throw new AssertionError(id + " is not among " + list);
    }

    private static String line(JsonNode remark) {
        return "%s %s %s: %s"
                .formatted(
                        remark.path("organization").textValue(),
                        remark.path("code").textValue(),
                        remark.path("pointer").textValue(),
                        remark.path("sentence").textValue());
    }
}

package health.countersign.member.erasure;

import static health.countersign.member.InMemoryConsortium.NOW;
import static health.countersign.member.InMemoryConsortium.change;
import static health.countersign.member.InMemoryConsortium.observation;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.CardId;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.Proposal;
import health.countersign.domain.ReviewFinding;
import health.countersign.domain.ReviewResponse;
import health.countersign.member.InMemoryConsortium.MemberNode;
import health.countersign.member.InMemoryConsortiumTestBase;
import health.countersign.store.audit.AuditLogTable;
import health.countersign.store.audit.AuditLogTable.AccessEvent;
import health.countersign.store.backup.PendingRestore;
import health.countersign.store.proposal.ReviewResponseTable;
import health.countersign.store.proposal.ReviewResponseTable.ReceivedResponse;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RestoreCompletionTest extends InMemoryConsortiumTestBase {

    private MemberNode clinic;
    private CardId card;

    @BeforeEach
    void openCard() {
        clinic = consortium.member("clinic");
        card = consortium.openCard();
        clinic.run(session -> new PendingRestore(session).begin(NOW, List.of(card)));
    }

    @Test
    void responseFromAfterTheBackupIsRepeatedInsteadOfContradicted() {
        ProposalSubmitted proposal = hospital.sign(change(card, observation("o1", "final")));
        ReviewResponse refusal = refusalSignedBy(clinic, proposal);

        assertThat(clinic.receive(proposal)).isEmpty();
        clinic.run(session -> new ReviewResponseTable(session).addAll(List.of(new ReceivedResponse(refusal, NOW))));
        assertThat(resumeReviews()).isEmpty();
        complete();

        assertThat(resumeReviews()).containsExactly(refusal);
    }

    @Test
    void responseThatAnotherMemberForgedIsIgnored() {
        ProposalSubmitted proposal = hospital.sign(change(card, observation("o1", "final")));
        clinic.receive(proposal);
        clinic.run(session -> new ReviewResponseTable(session)
                .addAll(List.of(new ReceivedResponse(refusalSignedBy(hospital, proposal), NOW))));

        complete();

        assertThat(resumeReviews()).singleElement().isInstanceOf(ReviewResponse.Approval.class);
    }

    @Test
    void restoreIsAuditedOnceAndDoesNotEraseTheCopyOfAParty() {
        complete();
        complete();

        List<AccessEvent> audited = clinic.read(session -> new AuditLogTable(session).of(AuditLogTable.NO_PATIENT));
        assertThat(audited).extracting(AccessEvent::what).containsExactly("restore of the backup of " + NOW);
        assertThat(clinic.names(card)).contains("Patient/p1");
    }

    private ReviewResponse refusalSignedBy(MemberNode signer, ProposalSubmitted submitted) {
        Proposal proposal = submitted.proposal();
        return clinic.self()
                .refuse(
                        signer.keys(),
                        proposal.header().consortium(),
                        proposal.id(),
                        List.of(ReviewFinding.of("stricter-rule")));
    }

    private void complete() {
        clinic.run(new RestoreCompletion(clinic.self(), InstantSource.fixed(NOW))::run);
    }

    private List<ReviewResponse> resumeReviews() {
        return clinic.write(clinic.reviewer()::resumeDeferred);
    }
}

package health.countersign.claims.check;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.ReviewFinding;
import health.countersign.domain.ReviewResponse;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.InMemoryConsortium.MemberNode;
import health.countersign.member.restriction.RestrictionFixtures;
import health.countersign.member.submit.Submission;
import health.countersign.store.check.AssignmentEntry;
import health.countersign.store.check.AssignmentTarget;
import health.countersign.store.check.CheckLineTable;
import health.countersign.store.check.CheckTaskQueue;
import health.countersign.store.check.CheckTaskQueue.TaskKind;
import health.countersign.store.check.StoredAssignment;
import health.countersign.store.content.Content;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.proposal.ReviewResponseTable;
import health.countersign.store.proposal.ReviewResponseTable.ReceivedResponse;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that an assignment is posted once, and is undone if the amount must not stay on the claim. */
@Tag("campaign")
class AssignmentPosterTest extends CheckTestBase {
    private static final String RESPONSE = "0e0a1f6c-2f43-4a0e-9c0f-8f3f6f0a7b11";

    private MemberNode office;
    private CardId card;
    private CardId check;

    @BeforeEach
    void assignLine() {
        office = consortium.member(OFFICE);
        card = bill(OFFICE, "Doe", "C100");
        String line = "{'kind':'claim','amount':10,'charge':20,'response':'" + RESPONSE + "'}";
        check = store(request("", line), A, OFFICE).card();
        Content.Entry entry = new AssignmentEntry(Optional.of(FILE), false).encode(check, 1);
        ProposalSubmitted assigned =
                consortium.proposeAndCommit(OFFICE, change(OFFICE, check, 1, entry, Optional.empty()));
        AssignmentTarget target = new AssignmentTarget(Optional.of(card), "c1", "");
        index(Optional.of(
                new StoredAssignment(assigned.proposal().id(), office.self().id(), 0, false, target)));
    }

    @Test
    void undoesTheAssignmentIfItsPostingIsRefused() {
        ProposalSubmitted posting = step().orElseThrow();
        assertThat(posting.proposal().header().card()).isEqualTo(card);
        assertThat(step()).as("while the posting is undecided").isEmpty();

        MemberNode payer = consortium.member(PAYER);
        ReviewResponse refusal = payer.self()
                .refuse(
                        payer.keys(),
                        posting.proposal().header().consortium(),
                        posting.proposal().id(),
                        List.of(ReviewFinding.of("posting-invalid")));
        office.run(session -> new ReviewResponseTable(session)
                .addAll(List.of(new ReceivedResponse(refusal, InMemoryConsortium.NOW))));
        consortium.reject(posting, List.of(payer.self().id()));

        assertUndoes(step().orElseThrow());
    }

    @Test
    void cancelsThePostingIfTheResponseArrivesForAnotherPatient() {
        consortium.commit(step().orElseThrow());
        respondOn(bill(OFFICE, "Roe", "C200"));

        ProposalSubmitted undo = step().orElseThrow();
        assertUndoes(undo);
        consortium.commit(undo);
        index(Optional.empty());
        consortium.commit(step().orElseThrow());

        assertFinished("cancelled");
    }

    @Test
    void keepsThePostingIfTheResponseArrivesForTheSamePatient() {
        consortium.commit(step().orElseThrow());
        respondOn(card);

        assertFinished("active");
    }

    @Test
    void postsAndCancelsOnAPausedCard() {
        consortium.write(A, InMemoryConsortium.change(card, RestrictionFixtures.optOut("active")));
        office.run(session -> new PostingGuard(office.self(), session, InMemoryConsortium.NOW)
                .require(office.self().id(), new AssignmentTarget(Optional.of(card), "c1", ""), ""));

        consortium.commit(step().orElseThrow());
        office.run(session -> {
            CheckLineTable lines = new CheckLineTable(session);
            lines.update(lines.find(check, 1).orElseThrow().withAssignment(Optional.empty()));
        });
        consortium.commit(step().orElseThrow());

        assertFinished("cancelled");
    }

    @Test
    void postingOfAnAdjustmentStatesItsReason() {
        CardId offset = store(request("", adjustment("OLD77")), A, OFFICE).card();

        Submission posting = office.read(session -> new LinePostings(
                        session, new CheckLineTable(session).find(offset, 1).orElseThrow())
                .post(
                        "k1",
                        new ResourceRepository(session).ofCard(card, "Claim").get(0),
                        ""));

        assertThat(posting.resources().get(0).at("/detail/0/type").findValuesAsText("code"))
                .containsExactly("check-line", "WO");
    }

    private void respondOn(CardId patient) {
        consortium.write(
                PAYER,
                InMemoryConsortium.change(
                        patient,
                        resource(
                                "ClaimResponse",
                                RESPONSE,
                                "'patient':{'reference':'Patient/p1'},'request':{'reference':'Claim/c1'}")));
    }

    /** Does the work of {@link CheckIndexer}, which needs file storage. */
    private void index(Optional<StoredAssignment> assignment) {
        office.run(session -> {
            CheckLineTable lines = new CheckLineTable(session);
            lines.update(lines.find(check, 1).orElseThrow().withAssignment(assignment));
            CheckTaskQueue tasks = new CheckTaskQueue(session);
            tasks.remove(tasks.find(check, 1, TaskKind.INDEX).orElseThrow());
            tasks.schedule(check, 1, TaskKind.POST);
        });
    }

    /** Runs the task once, and delivers the change that it signs. */
    private Optional<ProposalSubmitted> step() {
        Optional<ProposalSubmitted> signed = office.write(session -> new AssignmentPoster(
                                dependencies(OFFICE),
                                session,
                                new CheckTaskQueue(session)
                                        .find(check, 1, TaskKind.POST)
                                        .orElseThrow())
                        .run())
                .map(MemberNode::decode);
        signed.ifPresent(consortium::deliver);
        return signed;
    }

    private void assertUndoes(ProposalSubmitted change) {
        assertThat(change.proposal().header().card()).isEqualTo(check);
        Bytes body = office.write(
                        session -> new EntryTable(session).at(change.proposal().id(), 0))
                .orElseThrow()
                .body();
        assertThat(AssignmentEntry.parse(body)).isEqualTo(new AssignmentEntry(Optional.empty(), true));
    }

    private void assertFinished(String statusOfPosting) {
        assertThat(step()).isEmpty();
        office.run(session -> {
            ResourceRepository resources = new ResourceRepository(session);
            assertThat(resources.ofCard(card, "PaymentReconciliation"))
                    .extracting(
                            posting -> resources.tree(posting).path("status").asText())
                    .containsExactly(statusOfPosting);
            assertThat(new CheckTaskQueue(session).find(check, 1, TaskKind.POST))
                    .isEmpty();
        });
    }
}

package health.countersign.member.submit;

import static health.countersign.member.InMemoryConsortium.change;
import static health.countersign.member.InMemoryConsortium.observation;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeRef;
import health.countersign.domain.Event;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Proposal;
import health.countersign.domain.Rejection;
import health.countersign.domain.ReviewResponse;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.InMemoryConsortiumTestBase;
import health.countersign.store.proposal.AutoResubmissionTable;
import health.countersign.store.proposal.ProposalTable;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests how an author handles a group of changes that commit together. */
class ChangeGroupTest extends InMemoryConsortiumTestBase {

    private final CardId card = CardId.random();

    private List<ProposalSubmitted> group;

    @BeforeEach
    void signAPatientWithAnObservation() throws Exception {
        group = hospital.signGroup(InMemoryConsortium.opening(card), change(card, observation("o1", "final")));
    }

    @Test
    void eachHeaderListsGroupAndRequiresPreviousChange() {
        Header last = group.get(1).proposal().header();

        assertThat(last.group())
                .containsExactly(group.get(0).proposal().header().commitment(), last.commitment());
        assertThat(last.requires()).contains(group.get(0).proposal().id());
        assertThat(group)
                .allSatisfy(change -> assertThat(consortium.deliver(change).values())
                        .hasSize(4)
                        .allMatch(ReviewResponse.Approval.class::isInstance));
    }

    @Test
    void groupIsResubmittedWholeOnceAllChangesHaveEnded() {
        group.forEach(consortium::deliver);
        Proposal last = group.get(1).proposal();
        hospital.run(session -> new AutoResubmissionTable(session).add(last.id(), Duration.ofHours(1)));

        assertThat(end(new Event.ProposalExpired(ChangeRef.of(last), InMemoryConsortium.NOW)))
                .isEmpty();
        List<ProposalSubmitted> again = end(rejected(0, new Rejection.RequirementRejected(last.id())));

        assertThat(again)
                .extracting(change -> change.proposal().header().indexInGroup())
                .containsExactly(0, 1);
        assertThat(again)
                .allSatisfy(change -> assertThat(consortium.deliver(change).values())
                        .hasSize(4)
                        .allMatch(ReviewResponse.Approval.class::isInstance));
    }

    @Test
    void groupIsNotResubmittedIfOneChangeWasRefused() {
        group.forEach(consortium::deliver);

        assertThat(end(rejected(0, new Rejection.Refused(List.of(new OrganizationId("clinic"))))))
                .isEmpty();
        assertThat(end(rejected(
                        1,
                        new Rejection.RequirementRejected(
                                group.get(0).proposal().id()))))
                .isEmpty();
    }

    private Event rejected(int index, Rejection rejection) {
        return new Event.ProposalRejected(ChangeRef.of(group.get(index).proposal()), rejection);
    }

    /**
     * Records a proposal's outcome at every organization. Returns the proposals that the author resubmits in response.
     */
    private List<ProposalSubmitted> end(Event outcome) {
        Stream.of("hospital-b", "clinic", "billing-office", "insurer")
                .forEach(other ->
                        consortium.member(other).write(session -> new ProposalTable(session).recordOutcome(outcome)));
        return hospital.resubmit(outcome);
    }
}

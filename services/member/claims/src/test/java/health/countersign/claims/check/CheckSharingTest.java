package health.countersign.claims.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.Handover;
import health.countersign.domain.MalformedException;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.ReviewResponse;
import health.countersign.domain.Role;
import health.countersign.domain.Section;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.keyrecovery.KeyExchangeFixture;
import health.countersign.member.link.SamePatientDecisionPlanner;
import health.countersign.member.submit.CardHandoverRequestParser;
import health.countersign.platform.http.ProblemException;
import health.countersign.store.check.AssignmentEntry;
import health.countersign.store.check.AssignmentTarget;
import health.countersign.store.check.CheckCommitHandler;
import health.countersign.store.check.CheckFields;
import health.countersign.store.check.CheckLineTable;
import health.countersign.store.check.CheckTaskQueue;
import health.countersign.store.check.StoredAssignment;
import health.countersign.store.check.StoredLine;
import health.countersign.store.content.Content;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.SamePatientDecision;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests checks together with handovers, Consents and links of the patients' cards. */
@Tag("campaign")
class CheckSharingTest extends CheckTestBase {
    private static final String CLINIC = "clinic";
    private static final String RESPONSE = "0e0a1f6c-2f43-4a0e-9c0f-8f3f6f0a7b11";

    private CardId check;

    @BeforeEach
    void storeCheck() {
        consortium.amendPolicy(Section.INSURANCE, "any(role:medical)");
        check = store(request("", "{'kind':'claim','amount':10,'charge':20,'response':'" + RESPONSE + "'}"), A, OFFICE)
                .card();
    }

    @Test
    void lineIsMatchedWhenItsResponseArrivesWithTheHistory() {
        CardId card = openWithClaim(A, B, PAYER);
        respondOn(card);
        handOver(card, false, A, B, OFFICE, PAYER);
        assertThat(line(A).status()).isEqualTo(StoredLine.LineStatus.MATCHED);
        assertThat(line(OFFICE).status()).isEqualTo(StoredLine.LineStatus.UNMATCHED);

        handOver(card, false, A, B, PAYER);
        handOver(card, true, A, B, OFFICE, PAYER);

        StoredLine line = line(OFFICE);
        assertThat(line.matchedCard()).contains(card);
        assertThat(consortium
                        .member(OFFICE)
                        .<StoredLine>read(session -> new CheckCommitHandler(session).match(check, line.line())))
                .as("the line in a rebuilt read model")
                .isEqualTo(line);
    }

    @Test
    void readerByConsentAndNewPartyGetNoCheck() {
        CardId card = openWithClaim(A, B, OFFICE, PAYER);
        respondOn(card);

        consortium.write(A, InMemoryConsortium.change(card, InMemoryConsortium.consent("active", CLINIC)));
        exchangeKeys();
        assertThat(consortium.member(CLINIC).names(card)).containsExactlyInAnyOrder("Patient/p1", "Consent/c1");
        assertThat(consortium.member(CLINIC).names(check)).isEmpty();

        handOver(card, true, A, B, CLINIC, OFFICE, PAYER);
        assertThat(consortium.member(CLINIC).names(check)).isEmpty();
    }

    @Test
    void refusesAResponseIdThatMeansAnotherResourceAtThePayee() {
        assertThatThrownBy(() -> request("", "{'kind':'claim','amount':10,'charge':20,'response':'r1'}"))
                .isInstanceOf(MalformedException.class)
                .hasMessageContaining("UUID");
    }

    @Test
    void payeeUndoesTheAssignmentIfItsOfficeCannotReadTheOtherPatientsResponse() {
        assignTo(openWithClaim(A, B, OFFICE, PAYER));

        respondOn(openWithClaim(A, B, PAYER));

        assertThat(step(OFFICE)).isEmpty();
        assertThat(step(PAYER)).isEmpty();
        assertUndoes(step(A).orElseThrow());
    }

    @Test
    void assignmentIsUndoneWhenTheCardOfTheResponseIsUnlinked() {
        CardId assigned = openWithClaim(A, B, OFFICE, PAYER);
        CardId other = openWithClaim(A, B, OFFICE, PAYER);
        decide(assigned, other, SamePatientDecision.SAME);
        assignTo(assigned);
        respondOn(other);
        assertThat(step(OFFICE)).isEmpty();
        assertThat(step(A)).isEmpty();

        decide(assigned, other, SamePatientDecision.DIFFERENT);

        assertUndoes(step(OFFICE).orElseThrow());
    }

    @Test
    void lineCannotBePostedToAnUnaddressedClaimOfThePreviousInsurer() throws Exception {
        Organization keys = consortium.newcomer("previous");
        Organization previous = new Organization(keys.id(), "previous", Set.of(Role.INSURANCE), keys.keys());
        consortium.amend(members -> Stream.concat(members, Stream.of(previous)));
        CardId card = openWithClaim(A, B, OFFICE, "previous");
        handOver(card, true, A, B, OFFICE, PAYER);
        InMemoryConsortium.MemberNode payee = consortium.member(A);
        StoredLine line = line(A);
        CheckFields request = CheckFields.parse("{\"claim\":\"Claim/c1\"}".getBytes(StandardCharsets.UTF_8));

        assertThatThrownBy(() -> payee.read(session ->
                        new AssignmentValidator(payee.self(), payee.staffAccess(session), line).target(request)))
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        refusal -> assertThat(refusal.problem().code()).isEqualTo("claim-unfit"));
    }

    /** Opens a card with a claim whose coverage has the name of the last party. */
    private CardId openWithClaim(String... parties) {
        CardId card = CardId.random();
        consortium.write(A, InMemoryConsortium.opening(card, Parties.of(ids(parties)), InMemoryConsortium.patient()));
        String fields = "'patient':{'reference':'Patient/p1'},'insurance':[{'coverage':{'display':'%s'}}]"
                .formatted(parties[parties.length - 1]);
        consortium.write(A, InMemoryConsortium.change(card, resource("Claim", "c1", fields)));
        return card;
    }

    private static List<OrganizationId> ids(String... members) {
        return Stream.of(members).map(OrganizationId::new).sorted().toList();
    }

    private void respondOn(CardId card) {
        String fields = "'patient':{'reference':'Patient/p1'},'request':{'reference':'Claim/c1'}";
        consortium.write(PAYER, InMemoryConsortium.change(card, resource("ClaimResponse", RESPONSE, fields)));
    }

    private void handOver(CardId card, boolean history, String... parties) {
        consortium.write(
                A,
                CardHandoverRequestParser.submission(
                        consortium.member(A).self(), card, "", new Handover(ids(parties), history)));
        exchangeKeys();
    }

    private void exchangeKeys() {
        KeyExchangeFixture.exchange(
                Stream.of(A, B, CLINIC, OFFICE, PAYER).map(consortium::member).toList());
    }

    private void decide(CardId one, CardId other, SamePatientDecision decision) {
        InMemoryConsortium.MemberNode node = consortium.member(B);
        node.read(session -> new SamePatientDecisionPlanner(node.self(), session).decide(one, other, decision))
                .forEach(change -> consortium.write(B, change));
    }

    /** Lets the office assign the line and post it. This includes the work of the indexer, which needs files. */
    private void assignTo(CardId card) {
        Content.Entry entry = new AssignmentEntry(Optional.of(FILE), false).encode(check, 1);
        ProposalSubmitted assigned =
                consortium.proposeAndCommit(OFFICE, change(OFFICE, check, 1, entry, Optional.empty()));
        StoredAssignment assignment = new StoredAssignment(
                assigned.proposal().id(),
                new OrganizationId(OFFICE),
                0,
                false,
                new AssignmentTarget(Optional.of(card), "c1", ""));
        for (String party : List.of(PAYER, A, OFFICE)) {
            StoredLine line = line(party).withAssignment(Optional.of(assignment));
            consortium.member(party).run(session -> {
                new CheckLineTable(session).update(line);
                CheckTaskQueue tasks = new CheckTaskQueue(session);
                tasks.remove(tasks.find(check, 1, CheckTaskQueue.TaskKind.INDEX).orElseThrow());
                tasks.schedule(check, 1, CheckTaskQueue.TaskKind.POST);
            });
        }
        ProposalSubmitted posting = step(OFFICE).orElseThrow();
        consortium.deliver(posting);
        consortium.commit(posting);
        assertThat(List.of(PAYER, A, OFFICE)).allMatch(party -> step(party).isEmpty());
    }

    /** Runs a party's task for the line, if it has one, and returns the change that it signs. */
    private Optional<ProposalSubmitted> step(String party) {
        return consortium
                .member(party)
                .write(session -> new CheckTaskQueue(session)
                        .find(check, 1, CheckTaskQueue.TaskKind.POST)
                        .flatMap(task -> new AssignmentPoster(dependencies(party), session, task).run()))
                .map(InMemoryConsortium.MemberNode::decode);
    }

    private void assertUndoes(ProposalSubmitted change) {
        assertThat(change.proposal().header().card()).isEqualTo(check);
        assertThat(consortium.deliver(change).get(PAYER)).isInstanceOf(ReviewResponse.Approval.class);
        Bytes body = consortium
                .member(PAYER)
                .read(session -> new EntryTable(session).at(change.proposal().id(), 0))
                .orElseThrow()
                .body();
        assertThat(AssignmentEntry.parse(body).file()).isEmpty();
    }

    private StoredLine line(String party) {
        return consortium
                .member(party)
                .read(session -> new CheckLineTable(session).find(check, 1))
                .orElseThrow();
    }
}

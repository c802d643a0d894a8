package health.countersign.member.answer;

import static health.countersign.member.Village.change;
import static health.countersign.member.Village.observation;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.Answer;
import health.countersign.domain.BatchCheck;
import health.countersign.domain.BatchCondition;
import health.countersign.domain.CardId;
import health.countersign.domain.Event.ProposalRejected;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.Header;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Rejection;
import health.countersign.domain.Subject;
import health.countersign.member.Village;
import health.countersign.member.Village.House;
import health.countersign.member.store.proposal.Outbox.OutboxRecord;
import health.countersign.member.store.proposal.Proposals;
import health.countersign.member.submit.HandoverReader;
import health.countersign.member.submit.Resubmitter;
import health.countersign.platform.log.EventCodec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What becomes of proposals and answers that an epoch or a handover finds open. */
class OpenAtAnEpochTest {
    @TempDir
    private Path directory;

    private Village village;
    private House author;
    private CardId card;

    @BeforeEach
    void found() throws Exception {
        village = new Village(directory);
        village.amend(members -> members);
        author = village.house("hospital-a");
        card = village.openCard();
        village.write("hospital-a", change(card, observation("first", "final")));
    }

    @AfterEach
    void close() {
        village.close();
    }

    @Test
    void anAnswerIsGivenAgainWithTheNewKeyAndStaysWhatItWas() throws IOException {
        ProposalSubmitted open = propose();
        House clinic = village.house("clinic");
        Answer before = clinic.take(open).orElseThrow();

        renew("clinic");
        Answer again = clinic.write(session -> clinic.reviewer().renew(session, before.change()))
                .orElseThrow();

        BatchCheck check = clinic.self().epochs().latest().check();
        Header header = open.proposal().header();
        assertThat(check.valid(before, header)).isFalse();
        assertThat(check.valid(again, header)).isTrue();
        assertThat(again.signedBytes(header.consortium())).isEqualTo(before.signedBytes(header.consortium()));
        assertThat(clinic.take(open)).contains(again);
    }

    @Test
    void whatIsSignedWithAReplacedKeyGetsNoAnswerAndIsProposedAgain() throws IOException {
        ProposalSubmitted open = propose();
        renew("hospital-a");

        assertThat(new ProposalIntegrity(village.house("clinic").self())
                        .violation(open, author.self().lane(card)))
                .isEmpty();
        assertThat(village.deliver(open)).isEmpty();
        ProposalSubmitted again =
                reject(open, new Rejection.ConsortiumChanged(3)).orElseThrow();

        assertThat(author.self().epochs().latest().check().authored(again.proposal()))
                .isTrue();
        assertThat(village.deliver(again).values()).hasSize(4).allMatch(Answer.Approval.class::isInstance);
    }

    @Test
    void whatWasRefusedIsNotProposedAgainBecauseOfAnEpoch() throws IOException {
        ProposalSubmitted open = propose();
        renew("hospital-a");

        assertThat(reject(open, new Rejection.Refused(List.of(new OrganizationId("clinic")))))
                .isEmpty();
    }

    @Test
    void whatAHandoverOvertakesGetsNoAnswerAndIsProposedToTheNewParties() {
        ProposalSubmitted open = propose();
        byte[] body = "{\"parties\":[\"clinic\",\"hospital-a\"],\"history\":true}".getBytes(StandardCharsets.UTF_8);
        village.write("clinic", HandoverReader.read(village.house("clinic").self(), card, body));

        assertThat(village.deliver(open)).isEmpty();
        ProposalSubmitted again = reject(open, new Rejection.Unsealable(BatchCondition.PARTIES, List.of()))
                .orElseThrow();

        assertThat(village.deliver(again)).containsOnlyKeys("clinic");
    }

    @Test
    void ofTwoNewKeysAtOnceTheLaterOneIsProposedAgainUnderTheFirst() throws IOException {
        renew("hospital-b");
        ProposalSubmitted loser = propose();
        ProposalSubmitted winner = village.house("clinic").sign(change(card, observation("other", "final")));
        village.deliver(winner);
        village.commit(winner);

        ProposalSubmitted again =
                reject(loser, new Rejection.Stale(winner.proposal().id())).orElseThrow();

        assertThat(again.proposal().header().content().key())
                .isEqualTo(winner.proposal().header().content().key());
        assertThat(village.deliver(again).values()).allMatch(Answer.Approval.class::isInstance);
    }

    private ProposalSubmitted propose() {
        return author.sign(change(card, observation("open", "final")));
    }

    private void renew(String organization) throws IOException {
        Organization renewed = village.renewed(organization);
        village.amend(members -> Stream.concat(members, Stream.of(renewed)));
    }

    /** What its author makes of it. */
    private Optional<ProposalSubmitted> reject(ProposalSubmitted open, Rejection rejection) {
        Resubmitter resubmitter = new Resubmitter(author.self(), author.author(), InstantSource.fixed(Village.NOW));
        Optional<OutboxRecord> again = author
                .write(session -> resubmitter.resubmit(
                        session,
                        new Proposals(session).ended(new ProposalRejected(Subject.of(open.proposal()), rejection))))
                .stream()
                .findFirst();
        return again.map(parcel ->
                (ProposalSubmitted) EventCodec.decode(parcel.record().array()).get(0));
    }
}

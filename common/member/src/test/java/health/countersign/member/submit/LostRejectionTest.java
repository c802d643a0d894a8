package health.countersign.member.submit;

import static health.countersign.member.Village.change;
import static health.countersign.member.Village.observation;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.Event.ProposalRejected;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.Rejection;
import health.countersign.domain.Subject;
import health.countersign.member.Village;
import health.countersign.member.Village.House;
import health.countersign.member.store.proposal.Outbox;
import health.countersign.member.store.proposal.Proposals;
import health.countersign.member.store.proposal.Signed;
import health.countersign.platform.log.Topic;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The author has heard how a change ended, and then the log loses that: nobody else would ever hear of it. */
class LostRejectionTest {
    @TempDir
    Path directory;

    @Test
    void itsAuthorHasTheProposalThatMakesTheValidatorSayItAgain() throws Exception {
        try (Village village = new Village(directory)) {
            House author = village.house("hospital-a");
            ProposalSubmitted change = author.sign(change(village.openCard(), observation("o1", "final")));
            village.deliver(change);
            author.write(session -> new Proposals(session)
                    .ended(new ProposalRejected(Subject.of(change.proposal()), new Rejection.ConsortiumChanged(2))));

            assertThat(words(author, change)).singleElement().satisfies(word -> {
                assertThat(word.topic()).isEqualTo(Topic.PROPOSALS);
                assertThat(word.settled()).as("it is only said after a loss").isTrue();
            });
        }
    }

    @Test
    void aLogThatBeganLaterIsNotToldOfItButOfWhatIsOpen() throws Exception {
        try (Village village = new Village(directory)) {
            House author = village.house("hospital-a");
            var card = village.openCard();
            ProposalSubmitted failed = author.sign(change(card, observation("o1", "final")));
            ProposalSubmitted open = author.sign(change(card, observation("o2", "final")));
            village.deliver(failed);
            village.deliver(open);
            author.write(session -> new Proposals(session)
                    .ended(new ProposalRejected(Subject.of(failed.proposal()), new Rejection.ConsortiumChanged(2))));
            Instant taken = author.write(session -> new Proposals(session).times(card))
                    .get(failed.proposal().id());

            assertThat(holdsFailedInLogSince(author, failed, taken)).isTrue();
            assertThat(holdsFailedInLogSince(author, failed, taken.plusSeconds(3_600)))
                    .isFalse();

            assertThat(words(author, failed)).isEmpty();
            assertThat(words(author, open)).isNotEmpty();
        }
    }

    private static boolean holdsFailedInLogSince(House house, ProposalSubmitted change, Instant begun) {
        return house.write(session -> {
            Outbox outbox = new Outbox(session);
            outbox.removeFailed(
                    outbox.find(change.proposal().id()).orElseThrow().lane(), begun);
            return outbox.holdsFailed();
        });
    }

    @Test
    void whatItWithdrewIsNotProposedAgain() throws Exception {
        try (Village village = new Village(directory)) {
            House author = village.house("hospital-a");
            ProposalSubmitted change = author.sign(change(village.openCard(), observation("o1", "final")));
            village.deliver(change);
            author.write(session ->
                    author.author().withdraw(session, change.proposal().id()));
            author.write(session -> new Proposals(session)
                    .ended(new ProposalRejected(
                            Subject.of(change.proposal()),
                            new Rejection.Refused(List.of(author.self().id())))));

            assertThat(words(author, change)).isEmpty();
        }
    }

    private static List<Signed.Word> words(House house, ProposalSubmitted change) {
        return house.write(session -> new Signed(session).all(card -> 0)).stream()
                .filter(word -> word.id().equals(change.proposal().id().hex()))
                .toList();
    }
}

package health.countersign.member.answer;

import static health.countersign.member.Village.change;
import static health.countersign.member.Village.observation;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.Additions;
import health.countersign.domain.Answer;
import health.countersign.domain.Answer.Refusal;
import health.countersign.domain.CardId;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.Finding;
import health.countersign.domain.Header;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.Proposal;
import health.countersign.member.Village;
import health.countersign.member.Village.House;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a reviewer makes of the parties that a header names. */
class PartiesReviewTest {
    @TempDir
    Path directory;

    private Village village;
    private House author;

    @BeforeEach
    void found() throws Exception {
        village = new Village(directory);
        author = village.house("hospital-a");
    }

    @AfterEach
    void close() {
        village.close();
    }

    @Test
    void otherPartiesThanTheCardsAreRefused() {
        Parties listed = Parties.of(author.self().document().organizations().stream()
                .map(Organization::id)
                .toList());
        ProposalSubmitted other = author.sign(change(village.openCard(), observation("o1", "final")));

        assertThat(codes(village.house("insurer").take(among(listed, other)))).contains("parties-differ");
    }

    @Test
    void partiesThatCannotEndorseAreRefusedByEachOfThem() {
        Parties two = Parties.of(List.of(author.self().id(), new OrganizationId("insurer")));
        ProposalSubmitted lonely = among(two, author.sign(Village.opening(CardId.random())));

        assertThat(codes(village.house("insurer").take(lonely))).containsExactly("policy-unsatisfiable");
        assertThat(village.house("clinic").take(lonely)).isEmpty();
    }

    private ProposalSubmitted among(Parties parties, ProposalSubmitted submitted) {
        Header signed = submitted.proposal().header();
        Header header = new Header(
                signed.consortium(),
                signed.card(),
                signed.section(),
                signed.author(),
                parties,
                signed.touches(),
                signed.requires(),
                signed.commitment(),
                signed.content(),
                signed.policy(),
                signed.deadline(),
                signed.nonce(),
                Additions.NONE);
        Proposal proposal = new Proposal(header, author.keys().approval().sign(Proposal.signedBytes(header)));
        return new ProposalSubmitted(proposal, submitted.ciphertext(), submitted.wraps());
    }

    private static List<String> codes(Optional<Answer> answer) {
        return ((Refusal) answer.orElseThrow())
                .reasons().stream().map(Finding::code).toList();
    }
}

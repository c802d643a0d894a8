package health.countersign.member.restriction;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.Bytes;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.Header;
import health.countersign.domain.Proposal;
import health.countersign.domain.Section;
import health.countersign.member.InMemoryConsortium;
import health.countersign.store.ChangeContentEraser;
import health.countersign.store.content.Content;
import health.countersign.store.ledger.RestrictedChangeTable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests who reads and writes claims in a consortium that has two insurers, but no relationships yet. */
@Tag("campaign")
class ClaimAccessTest extends ClaimTestBase {
    private static final String DRAFT = "'status':'draft'";

    @BeforeEach
    void disableRelationships() {
        consortium.useRelationships(false);
    }

    @Test
    void neitherInsurerReadsTheOthersClaimsResponsesOrPayments() {
        open(A, B, OFFICE, INSURER, SECOND);
        write(SECOND, entry("Coverage", "plan", "'status':'active'"));
        List<ProposalSubmitted> first = List.of(
                write(OFFICE, claim("c1", INSURER)),
                write(INSURER, aboutClaim("ClaimResponse")),
                write(OFFICE, aboutClaim("PaymentNotice")));
        ProposalSubmitted second =
                write(OFFICE, entry("Claim", "c2", "'insurance':[{'coverage':{'reference':'Coverage/plan'}}]"));

        assertThat(first)
                .noneMatch(change -> canDecrypt(SECOND, change))
                .allMatch(change -> canDecrypt(INSURER, change) && canDecrypt(B, change));
        assertThat(canDecrypt(INSURER, second)).isFalse();
        assertThat(canDecrypt(SECOND, second)).isTrue();
        assertThat(member(INSURER).names(card)).contains("Coverage/plan");
    }

    @Test
    void handoverSharesEarlierClaimsWithAProviderButNotWithAnInsurer() {
        open(A, B, OFFICE, INSURER);
        ProposalSubmitted claim = write(OFFICE, entry("Claim", "c1", "'insurer':{'display':'Medicare'}"));
        write(A, handover(A, true, A, B, CLINIC, OFFICE, INSURER, SECOND));
        exchangeKeys();
        ProposalSubmitted voided = write(OFFICE, entry("Claim", "c1", "'status':'cancelled'"));

        assertThat(List.of(claim, voided))
                .noneMatch(change -> canDecrypt(SECOND, change))
                .allMatch(change -> canDecrypt(CLINIC, change) && canDecrypt(INSURER, change));
    }

    @Test
    void erasingOneSectionKeepsTheRestrictedKeysOfAnother() {
        open(A, B, OFFICE, INSURER, SECOND);
        ProposalSubmitted claim = write(OFFICE, claim("c1", INSURER));
        erase(claim, Section.MEDICAL);
        assertThat(canDecrypt(A, claim)).isTrue();
        erase(claim, Section.BILLING);
        Optional<Bytes> key = member(A)
                .read(session ->
                        new RestrictedChangeTable(session).key(claim.proposal().id()));
        assertThat(key).isEmpty();
    }

    @Test
    void claimHasAtMostOnePayer() {
        open(A, B, OFFICE, INSURER, SECOND);
        assertThat(readers(write(OFFICE, entry("Claim", "c0", "'status':'active'"))))
                .doesNotContain(INSURER, SECOND);
        assertRejected(
                OFFICE, InMemoryConsortium.change(card, claim("c1", INSURER), claim("c2", SECOND)), "payers-mixed");
        open(A, B, OFFICE, INSURER);
        assertRejected(OFFICE, update(OFFICE, claim("c1", SECOND)), "payer-unknown");
    }

    @Test
    void reviewerRefusesAClaimThatIsWithheldFromProviders() {
        open(A, B, OFFICE, INSURER, SECOND);
        ProposalSubmitted honest = member(OFFICE).sign(update(OFFICE, claim("c1", INSURER)));

        assertThat(refusal(B, withAudience(OFFICE, honest, OFFICE, INSURER))).containsExactly("audience-unfit");
    }

    @Test
    void hospitalBillsAndInsurerRecordsOnlyItsPayment() {
        open(A, B, OFFICE, INSURER);
        write(A, claim("c1", INSURER));
        write(INSURER, aboutClaim("PaymentNotice"));

        assertThat(member(B).names(card)).contains("Claim/c1", "PaymentNotice/r1");
        assertRejected(INSURER, update(INSURER, claim("c2", INSURER)), "forbidden");
        assertRejected(B, update(B, claim("c1", INSURER)), "forbidden");
        assertRejected(A, update(A, aboutClaim("ClaimResponse")), "forbidden");
    }

    @Test
    void onlyAnInsurerConfirmsAPresentedCard() {
        open(A, B, OFFICE, INSURER);
        Content.Entry confirmed = entry("Coverage", "plan", "'status':'active'");
        write(A, entry("Coverage", "plan", DRAFT));
        assertRejected(A, update(A, confirmed), "forbidden");
        write(INSURER, confirmed);
        assertRejected(A, update(A, entry("Coverage", "plan", DRAFT)), "forbidden");
    }

    @Test
    void reviewerRefusesEntriesBeyondTheAuthorsRole() {
        open(A, B, OFFICE, INSURER);
        write(OFFICE, claim("c1", INSURER));
        write(INSURER, entry("Coverage", "plan", "'status':'active'"));

        ProposalSubmitted claim = member(OFFICE).sign(update(OFFICE, claim("c2", INSURER)));
        ProposalSubmitted confirmed =
                member(INSURER).sign(update(INSURER, entry("Coverage", "b", "'status':'active'")));
        ProposalSubmitted foreign = member(INSURER).sign(update(INSURER, entry("Coverage", "plan", DRAFT)));

        assertThat(refusal(B, asAuthor(INSURER, claim))).containsExactly("role-exceeded");
        assertThat(refusal(B, asAuthor(A, confirmed))).containsExactly("role-exceeded");
        assertThat(refusal(B, asAuthor(A, foreign))).containsExactly("role-exceeded");
    }

    /** Returns a change as an author that skips its own checks would sign it. */
    private ProposalSubmitted asAuthor(String author, ProposalSubmitted honest) {
        Header header = honest.proposal().header();
        member(author).receive(honest);
        Map<String, Object> tree = header.tree();
        tree.put("author", author);
        Optional<Bytes> key = member(author)
                .read(session ->
                        new RestrictedChangeTable(session).key(honest.proposal().id()));
        return forge(author, honest, Header.of(tree), key);
    }

    private void erase(ProposalSubmitted template, Section section) {
        Map<String, Object> tree = template.proposal().header().tree();
        tree.remove("audience");
        tree.putAll(Map.of("v", 2L, "section", section.wire(), "erasure", Map.of("card", false, "others", List.of())));
        Proposal erasure = new Proposal(Header.of(tree), template.proposal().signature());
        member(A).run(session -> new ChangeContentEraser(session).erase(erasure));
    }
}

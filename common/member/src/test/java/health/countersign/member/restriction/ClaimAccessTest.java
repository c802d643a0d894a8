package health.countersign.member.restriction;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.Bytes;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.Header;
import health.countersign.domain.Organization;
import health.countersign.domain.Proposal;
import health.countersign.domain.RestrictedAudience;
import health.countersign.domain.Role;
import health.countersign.domain.Section;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.keyrecovery.KeyExchangeFixture;
import health.countersign.rules.resource.MemberReferenceResolver;
import health.countersign.store.ChangeContentEraser;
import health.countersign.store.content.Content;
import health.countersign.store.ledger.RestrictedChangeTable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests who reads and writes claims in a consortium with two insurers. */
class ClaimAccessTest extends RestrictionTestBase {
    private static final String OFFICE = "billing-office";
    private static final String SECOND = "second-insurer";
    private static final String DRAFT = "'status':'draft'";

    @BeforeEach
    void addSecondInsurer() throws Exception {
        Organization keys = consortium.newcomer(SECOND);
        Organization second = new Organization(keys.id(), SECOND, Set.of(Role.INSURANCE), keys.keys());
        consortium.amend(members -> Stream.concat(members, Stream.of(second)));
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
        ProposalSubmitted claim = write(OFFICE, entry("Claim", "c1", "'status':'active'"));
        write(A, handover(A, true, A, B, CLINIC, OFFICE, INSURER, SECOND));
        KeyExchangeFixture.exchange(Stream.of(A, B, CLINIC, OFFICE, INSURER, SECOND)
                .map(this::member)
                .toList());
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
    void claimNeedsExactlyOnePayer() {
        open(A, B, OFFICE, INSURER, SECOND);
        assertRejected(OFFICE, update(OFFICE, entry("Claim", "c1", "'status':'active'")), "payer-unknown");
        assertRejected(
                OFFICE, InMemoryConsortium.change(card, claim("c1", INSURER), claim("c2", SECOND)), "payers-mixed");
        open(A, B, OFFICE, INSURER);
        assertRejected(OFFICE, update(OFFICE, claim("c1", SECOND)), "payer-unknown");
    }

    @Test
    void reviewerRefusesAClaimThatIsWithheldFromProviders() {
        open(A, B, OFFICE, INSURER, SECOND);
        ProposalSubmitted honest = member(OFFICE).sign(update(OFFICE, claim("c1", INSURER)));
        RestrictedAudience audience = honest.proposal().header().audience().orElseThrow();
        Map<String, Object> narrow = Map.of(
                "level",
                "N",
                "members",
                List.of(OFFICE, INSURER),
                "key",
                audience.key().hex(),
                "index",
                audience.index().hex());

        assertThat(refusal(B, member(OFFICE).resign(honest, Map.of("audience", narrow))))
                .containsExactly("audience-unfit");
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

    private void erase(ProposalSubmitted template, Section section) {
        Map<String, Object> tree = template.proposal().header().tree();
        tree.remove("audience");
        tree.putAll(Map.of("v", 2L, "section", section.wire(), "erasure", Map.of("card", false, "others", List.of())));
        Proposal erasure = new Proposal(Header.of(tree), template.proposal().signature());
        member(A).run(session -> new ChangeContentEraser(session).erase(erasure));
    }

    private static Content.Entry claim(String id, String payer) {
        return entry(
                "Claim",
                id,
                "'insurer':{'identifier':{'system':'%s','value':'%s'}}"
                        .formatted(MemberReferenceResolver.SYSTEM, payer));
    }

    private static Content.Entry aboutClaim(String type) {
        return entry(type, "r1", "'request':{'reference':'Claim/c1'}");
    }

    private static Content.Entry entry(String type, String id, String fields) {
        String subject = type.equals("Coverage") ? "beneficiary" : "patient";
        return InMemoryConsortium.entry(
                type, id, (fields + ",'" + subject + "':{'reference':'Patient/p1'}").replace('\'', '"'));
    }
}

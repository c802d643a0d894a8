package health.countersign.claims.authorization;

import static health.countersign.member.InMemoryConsortium.NOW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.accounts.authorization.PasExtension;
import health.countersign.domain.ChangeRef;
import health.countersign.domain.Event;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.ProtocolFeature;
import health.countersign.domain.ReviewFinding;
import health.countersign.domain.ReviewResponse;
import health.countersign.member.billing.SignedVersion;
import health.countersign.member.reviewer.ProposalDelivery;
import health.countersign.rules.EntryOrigin;
import health.countersign.store.content.Content;
import health.countersign.store.proposal.ProposalTable;
import health.countersign.store.proposal.ReviewResponseTable;
import health.countersign.store.proposal.ReviewResponseTable.ReceivedResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the review rules for prior authorizations with stored times, authors and linked cards. */
@Tag("campaign")
class AuthorizationReviewTest extends EvidenceTestBase {
    private static final String[] MEMBERS = {A, B, OFFICE, INSURER, SECOND};
    private static final String UPDATES_REQUEST =
            "'related':[{'claim':{'reference':'Claim/q'},'relationship':{'coding':[{'code':'prior'}]}}]";

    @Test
    void payerDecidesSeveralTimesInOrderWithoutRemarks() {
        openAndRequest();
        ProposalSubmitted pended = sign(INSURER, decision("d1", "A4", NOW));
        ProposalSubmitted approved = sign(INSURER, decision("d2", "A1", NOW));

        assertThat(remarks(pended, NOW)).isEmpty();
        assertThat(remarks(approved, NOW)).isEmpty();
        assertThat(approved.proposal().header().dependencies())
                .contains(pended.proposal().id());
        assertThat(origin(A, "ClaimResponse", "d2").timeConfirmedBy()).containsExactly(A);
        EntryOrigin origin = origin(A, "ClaimResponse", "d1");
        assertThat(origin.toEntry(decision("d1", "A4", NOW).resource(), B).confirmed())
                .isFalse();
    }

    @Test
    void backdatedDecisionIsUnconfirmedAndLate() {
        openAndRequest();

        assertThat(remarks(sign(INSURER, decision("d", "A1", NOW)), NOW.plus(Duration.ofDays(8))))
                .containsExactly("time-unconfirmed", "decision-late");
        assertThat(origin(A, "ClaimResponse", "d").timeConfirmedBy()).isEmpty();
    }

    @Test
    void slowReviewerUsesTheFirstAppendTime() {
        openAndRequest();
        Instant sent = NOW.minus(Duration.ofHours(1));
        ProposalSubmitted decision = sign(INSURER, decision("d", "A1", sent));
        assertThat(remarks(decision, sent)).isEmpty();

        member(A).receive(decision);
        member(A).receive(decision);
        assertThat(origin(A, "ClaimResponse", "d").arrival()).isEqualTo(sent);
    }

    @ParameterizedTest
    @CsvSource({"A1,30,false", "A2,30,true", "A1,90,true"})
    void onlyAPromptIdenticalResubmissionKeepsItsTime(String action, int minutesAfterExpiry, boolean unconfirmed) {
        openAndRequest();
        write(INSURER, decision("pended", "A4", NOW));
        ProposalSubmitted first = sign(INSURER, decision("d", "A1", NOW));
        Instant deadline = first.proposal().header().deadline();
        Event expiry = new Event.ProposalExpired(ChangeRef.of(first.proposal()), deadline);
        Stream.of(A, INSURER)
                .forEach(each -> member(each).run(session -> new ProposalTable(session).recordOutcome(expiry)));
        assertThat(member(A).receive(first)).isEmpty();

        List<String> remarks = remarks(
                sign(INSURER, decision("d", action, NOW)), deadline.plus(Duration.ofMinutes(minutesAfterExpiry)));

        assertThat(remarks.contains("time-unconfirmed")).isEqualTo(unconfirmed);
    }

    @Test
    void refusesRewritesAndForeignAuthors() {
        consortium.useRelationships(false);
        openAndRequest();
        write(INSURER, decision("d", "A1", NOW));

        assertThat(refusal(A, sign(INSURER, entry("ClaimResponse", "d", "'status':'entered-in-error'"))))
                .containsExactly("authorization-rewritten");
        assertThat(refusal(A, sign(SECOND, decision("other", "A3", NOW)))).containsExactly("decision-foreign");
        List<ProposalSubmitted> update = signRequest(B, request("q2", UPDATES_REQUEST));
        member(INSURER).receive(update.get(0));
        assertThat(refusal(INSURER, update.get(1))).containsExactly("request-foreign");
        assertThat(refusal(INSURER, sign(A, claim("q", INSURER)))).containsExactly("authorization-rewritten");
    }

    @Test
    void relationshipKeepsForeignAuthorsOutAndItsReviewersRefuseRewrites() {
        openAndRequest();
        write(INSURER, decision("d", "A1", NOW));

        ProposalSubmitted ofRequest = sign(A, claim("q", INSURER));
        ProposalSubmitted ofDecision = sign(INSURER, entry("ClaimResponse", "d", "'status':'entered-in-error'"));

        assertThat(refusal(INSURER, ofRequest)).containsExactly("authorization-rewritten");
        assertThat(refusal(A, ofDecision)).containsExactly("authorization-rewritten");
        assertThatThrownBy(() -> sign(SECOND, decision("other", "A3", NOW))).hasMessageContaining("provider-unknown");
    }

    @Test
    void payerDoesNotIssueOneNumberToTwoProviders() {
        openAndRequest();
        submitRequest(B, request("q2"));
        sign(INSURER, decision("q"));

        assertRejected(INSURER, update(INSURER, decision("q2")), "authorization-number-reused");
    }

    @Test
    void followsAnAuthorizationToALinkedCard() {
        openAndRequest();
        submitRequest(A, request("q2", UPDATES_REQUEST));
        write(INSURER, decision("q2"));
        openLinked(MEMBERS);
        write(
                OFFICE,
                entry("Claim", "b", BY_HOSPITAL, insurer(INSURER), itemWithNumber("PA7"), "'total':{'value':900}"));
        Content.Entry denial = entry("ClaimResponse", "r", """
                'status':'active','outcome':'complete','request':{'reference':'Claim/b'},'adjudication':[{
                'category':{'coding':[{'code':'CO'}]},'reason':{'coding':[{'code':'197'}]},'amount':{'value':900}}]
                """);

        assertThat(remarks(sign(INSURER, denial), NOW)).containsExactly("authorization-ignored");
        assertThat(remarks(sign(INSURER, decision("d", "A3", NOW)), NOW))
                .containsExactly("denial-unexplained", "approval-revoked");
    }

    @Test
    void rulesNeedTheProtocolFeature() {
        openAndRequest();
        consortium.disableFeatures(ProtocolFeature.AUTHORIZATION);
        consortium.signRegardless();

        assertThat(remarks(sign(INSURER, decision("d", "A3", Instant.EPOCH)), NOW))
                .isEmpty();
        assertThat(origin(A, "ClaimResponse", "d").timeConfirmedBy()).isEmpty();
    }

    private void openAndRequest() {
        open(MEMBERS);
        submitRequest(A, request("q"));
    }

    private ProposalSubmitted sign(String author, Content.Entry entry) {
        return member(author).signUnresolved(update(author, entry));
    }

    /** Returns the remarks in the requester's approval of a change that Kafka appended at the given time. */
    private List<String> remarks(ProposalSubmitted change, Instant appended) {
        ReviewResponse response = member(A)
                .write(session -> ProposalDelivery.deliver(member(A).reviewer(), session, change, appended))
                .orElseThrow();
        assertThat(response).isInstanceOf(ReviewResponse.Approval.class);
        member(A)
                .run(session ->
                        new ReviewResponseTable(session).addAll(List.of(new ReceivedResponse(response, appended))));
        return ((ReviewResponse.Approval) response)
                .remarks().stream().map(ReviewFinding::code).toList();
    }

    private EntryOrigin origin(String at, String type, String id) {
        return member(at)
                .read(session -> SignedVersion.load(member(at).self(), session, card, type, id))
                .origin();
    }

    private static Content.Entry decision(String id, String action, Instant created) {
        return entry("ClaimResponse", id, """
                'status':'active','use':'preauthorization','outcome':'complete','created':'%s',
                'request':{'reference':'Claim/q'},'adjudication':[{'extension':[{'url':'%s',
                'extension':[{'url':'%s','valueCodeableConcept':{'coding':[{'code':'%s'}]}}]}]}]
                """.formatted(
                        created, PasExtension.REVIEW_ACTION.url(), PasExtension.REVIEW_ACTION_CODE.url(), action));
    }
}

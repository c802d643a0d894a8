package health.countersign.claims.authorization;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.accounts.authorization.PasExtension;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.ReviewResponse;
import health.countersign.domain.Section;
import health.countersign.member.erasure.ErasureFixture;
import health.countersign.member.restriction.RestrictionFixtures;
import health.countersign.store.proposal.ReviewResponseTable;
import health.countersign.store.proposal.ReviewResponseTable.ReceivedResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests how a patient's authorizations are derived from the stored entries and their approvals. */
@Tag("campaign")
class AuthorizationTimelineTest extends AuthorizationReportTestBase {

    @BeforeEach
    void requestAuthorization() {
        open(A, B, OFFICE, INSURER, SECOND);
        requestMri(A, "q1", -60);
    }

    @Test
    void ignoredApprovalIsOnTheTimelineAndTheAccountAndPostsNoMoney() {
        decide("q1", "A1", 30);
        requestMri(A, "q2", 0, "'identifier':[{'value':'c1'}],'total':{'value':900}");
        billMri("c1", "2026-03-02");
        denyAsUnauthorized("c1");

        JsonNode row = timelines(OFFICE).get(0);
        assertThat(row.path("timeline").findValuesAsText("kind"))
                .containsExactly("request", "decision", "bill", "denial");
        assertThat(row.path("timeline").findValuesAsText("author")).containsExactly(A, INSURER, OFFICE, INSURER);
        assertThat(row.at("/timeline/0/approvers").toString()).contains(INSURER);
        assertThat(row.at("/items/0/approved")).hasToString("[{\"code\":\"72148\",\"quantity\":1}]");
        assertThat(values(row, "elapsedSeconds", "timesConfirmed", "incomplete"))
                .isEqualTo("90 true false");
        JsonNode accounts = query(OFFICE, report -> accountsOf(report, card));
        assertThat(accounts).hasSize(1);
        assertThat(accounts.at("/0/postings").findValuesAsText("kind")).containsOnly("charge", "payer");
        assertThat(accounts.at("/0/findings/0").asText()).isEqualTo("authorization-ignored");
        assertThat(accounts.at("/0/claims/0/flags")).isEqualTo(row.path("flags"));
        assertThat(claimStates(OFFICE)).containsExactly("c1 denied");
        assertThat(timelines(SECOND)).isEmpty();

        ErasureFixture.erase(consortium, INSURER, card, Section.INSURANCE);
        assertThat(values(timelines(OFFICE).get(0), "outcome", "incomplete")).isEqualTo("open true");
    }

    @Test
    void payerSeesWhichBillsItHasAuthorizedBeforeItDecides() {
        decide("q1", "A1", 30);
        billMri("c1", "2026-03-02");
        billMri("beyond", "2026-03-03");

        JsonNode accounts = query(INSURER, report -> accountsOf(report, card));
        assertThat(accounts.findValues("approvals"))
                .map(approvals -> values(approvals.path(0), "item", "cause", "number"))
                .containsExactlyInAnyOrder("1 approved PA7", "- - -");
    }

    @Test
    void justifiedDenialIsOnTheTimelineToo() {
        decide("q1", "A1", 30);
        billMri("c1", "2026-03-02");
        billMri("c2", "2026-03-03");
        denyAsUnauthorized("c2");

        JsonNode row = timelines(INSURER).get(0);

        assertThat(row.path("flags").findValuesAsText("cause")).containsExactly("quantity");
        assertThat(row.path("timeline").findValuesAsText("kind")).endsWith("bill", "bill", "denial");
    }

    @Test
    void onlyTheRequestersApprovalConfirmsADecisionEvenAfterTheCommit() {
        ProposalSubmitted decision = signDecision("q1", "A1", 30);
        Map<String, ReviewResponse> responses = consortium.deliver(decision);
        consortium.commit(decision, Set.of(OFFICE), List.of());
        assertThat(values(timelines(OFFICE).get(0), "elapsedSeconds", "timesConfirmed"))
                .isEqualTo("60 false");

        member(OFFICE)
                .run(session ->
                        new ReviewResponseTable(session).addAll(List.of(new ReceivedResponse(responses.get(A), now))));

        assertThat(values(timelines(OFFICE).get(0), "elapsedSeconds", "timesConfirmed"))
                .isEqualTo("90 true");
    }

    @Test
    void confidentialRewriteChangesNoTimeAndConfirmsNoBackdatedDecision() {
        decide("q1", "A1", -3_600);
        JsonNode before = timelines(INSURER).get(0);
        assertThat(before.at("/timeline/1/remarks").toString()).contains("time-unconfirmed");

        write(A, RestrictionFixtures.labeled("R", bill("c1", INSURER, itemWithNumber("PA7"))));
        for (String author : List.of(INSURER, A)) {
            plan(author)
                    .forEach(version ->
                            commitWithApprovals(List.of(member(author).sign(version))));
        }

        JsonNode after = timelines(INSURER).get(0);
        assertThat(after.path("timeline")).containsAll(before.path("timeline"));
        assertThat(values(after, "elapsedSeconds", "timesConfirmed", "confidential", "incomplete"))
                .isEqualTo("60 false true false");
        assertThat(timelines(B)).isEmpty();

        // A later reader receives only the confidential version.
        member(OFFICE)
                .run(session -> session.update(
                        "DELETE FROM entries WHERE ord = (SELECT ord FROM proposals WHERE change_id = ?)",
                        before.at("/timeline/1/change").asText()));
        assertThat(values(timelines(OFFICE).get(0), "timesConfirmed", "incomplete"))
                .isEqualTo("false true");
    }

    @Test
    void bothSidesKeepTheirAuthorizationsOnAPausedCardWhereAnOpenOneCannotBeDecided() {
        decide("q1", "A1", 30);
        requestMri(A, "q2", 0);

        write(A, RestrictionFixtures.optOut("active"));

        assertThat(List.of(A, INSURER))
                .allSatisfy(member -> assertThat(timelines(member))
                        .extracting(row -> values(row, "outcome", "incomplete"))
                        .containsExactly("approved false", "open true"));
        assertThat(timelines(B)).isEmpty();
    }

    @Test
    void figuresSeparateUrgentRequestsAndLeaveOpenOnesOutOfTheTimes() {
        List<Integer> seconds = List.of(500, 10, 21, 30);
        for (int taken : seconds) {
            requestMri(A, "s" + taken, 0);
            decide("s" + taken, taken == 10 ? "A3" : "A1", taken);
        }
        requestMri(A, "urgent", 0, URGENT);
        now = now.plus(Duration.ofDays(4));
        AuthorizationStatistics statistics = new AuthorizationStatistics();

        timelines(INSURER).forEach(statistics::add);

        String[] figures = {"requested", "approved", "denied", "open", "late", "meanSeconds", "medianSeconds"};
        assertThat(values(statistics.toJson().at("/0/standard"), figures)).isEqualTo("5 3 1 1 0 140 26");
        assertThat(values(statistics.toJson().at("/0/urgent"), figures)).isEqualTo("1 0 0 1 1 - -");
    }

    @Test
    void payerSeesTheWholeRangeOfRequestedCodesAndTheDetails() {
        String range = """
                'item':[{'sequence':1,'productOrService':{'coding':[{'code':'72141'}]},
                 'detail':[{'sequence':1,'productOrService':{'coding':[{'code':'A9579'}]}}],
                 'extension':[{'url':'%s','valueCodeableConcept':{'coding':[{'code':'72158'}]}}]}]
                """.formatted(PasExtension.CODE_RANGE_END.url());
        commitWithApprovals(signRequest(A, edit(request("q2"), "'item':[{'sequence':1}]", range)));

        JsonNode row = timelines(INSURER).get(1);

        assertThat(List.of(row.at("/services/0"), row.at("/items/0/code")))
                .map(JsonNode::asText)
                .containsOnly("72141-72158");
        assertThat(row.at("/services/1").asText()).isEqualTo("A9579");
    }

    private JsonNode timelines(String organization) {
        return report(organization, report -> report.timelines(card));
    }

    private static String values(JsonNode row, String... fields) {
        return Stream.of(fields).map(field -> row.path(field).asText("-")).collect(Collectors.joining(" "));
    }
}

package health.countersign.accounts.authorization;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the states, deadlines and defects of authorizations. */
class AuthorizationBookTest extends AuthorizationTestBase {
    private static final String STAT = "priority:{coding:[{code:'stat'}]}";

    @ParameterizedTest
    @CsvSource({
        "A1,A1,APPROVED",
        "A1,A3,MODIFIED",
        "A2,A6,MODIFIED",
        "A3,A3,DENIED",
        "A1,A4,PENDED",
        "CT,NA,ANSWERED",
        "A1,C,APPROVED",
        "C,C,CANCELED"
    })
    void combinesTheActionsOfTheClaimAndOfAnItem(String ofClaim, String ofItem, AuthorizationState expected) {
        request("q", items(item(1, MRI, 1), item(2, "70551", 1)));
        decide("q", action(ofClaim), items(decided(2, action(ofItem))));

        assertThat(authorization().state()).isEqualTo(expected);
    }

    @Test
    void earlierApprovalLastsUntilItIsReplacedRevokedOrCanceled() {
        request("q");
        String first = decide("q", action("A1"));
        assertThat(earlierApproval()).isEmpty();

        request("q2", prior("q"), items(item(1, MRI, 2)));
        assertThat(earlierApproval()).contains(first);
        decide("q2", action("A3"));
        assertThat(earlierApproval()).contains(first);
        assertThat(authorization().state()).isEqualTo(AuthorizationState.MODIFIED);

        decide("q", action("A3"));
        assertThat(authorization().state()).isEqualTo(AuthorizationState.DENIED);
        String second = decide("q2", action("A1"));
        assertThat(earlierApproval()).isEmpty();

        request("q3", prior("q2"), items(item(1, MRI, 3)));
        assertThat(earlierApproval()).contains(second);
        request("q4", prior("q3"), CANCELED);
        assertThat(authorization().state()).isEqualTo(AuthorizationState.CANCELED);
    }

    @Test
    void changedDetailNeedsANewDecision() {
        request("q");
        decide("q", action("A1"));
        request("q2", prior("q"), items(item(1, MRI, 1, "detail:[{productOrService:" + concept(CPT, "A9579") + "}]")));

        assertThat(states()).containsExactly("requested");
    }

    private Optional<String> earlierApproval() {
        return authorization()
                .items()
                .get(0)
                .earlierApproval()
                .map(approval -> approval.entry().id());
    }

    @Test
    void undecidedItemKeepsTheRequestOpen() {
        request("q", items(item(1, MRI, 1), item(2, "70551", 1)));
        decide("q", items(decided(1, action("A1"))));

        assertThat(states()).containsExactly("approved", "requested");
        assertThat(authorization().isOverdue(day(7))).isFalse();
        assertThat(authorization().isOverdue(day(7).plusSeconds(1))).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                STAT,
                "extension:[{url:'~extension-levelOfServiceCode',valueCodeableConcept:{coding:[{code:'U'}]}}]"
            })
    void urgentRequestIsDueInThreeDays(String urgency) {
        request("q", urgency);
        now = day(4);
        decide("q", action("A1"));

        assertThat(authorization().deadline()).isEqualTo(new Deadline(START, day(3), Optional.of(day(4))));
        assertThat(authorization().isLate()).isTrue();
    }

    @Test
    void updateWithTheSameItemsCanOnlyShortenTheDeadline() {
        request("q");
        now = day(2);
        request("q2", prior("q"));
        assertThat(authorization().deadline().due()).isEqualTo(day(7));

        request("q3", prior("q2"), STAT);
        assertThat(authorization().deadline().due()).isEqualTo(day(5));
    }

    @ParameterizedTest
    @CsvSource({"A4,1,14,notes,21", "A4,1,15,notes,7", "A4,1,14,' ',7", "A4,8,14,notes,7", "A1,1,14,notes,7"})
    void extendsOnlyInTimeWithAReason(String action, int onDay, int days, String reason, int due) {
        request("q");
        now = day(onDay);
        String decision = decide("q", action(action), extension(days, reason));

        assertThat(authorization().deadline().due()).isEqualTo(day(due));
        assertThat(authorization().defectsOf(decision).contains(DecisionDefect.EXTENSION_INVALID))
                .isEqualTo(due == 7);
    }

    @Test
    void changedItemKeepsItsExtendedDeadline() {
        request("q", items(item(1, MRI, 1)));
        decide("q", action("A4"), extension(14, "notes"));
        now = day(2);
        request("q2", prior("q"), items(item(1, MRI, 2)));
        assertThat(authorization().deadline().due()).isEqualTo(day(21));

        now = day(20);
        request("q3", prior("q2"), items(item(1, MRI, 3)));
        assertThat(authorization().deadline().due()).isEqualTo(day(27));
    }

    @Test
    void extendsOnlyOnce() {
        request("q");
        decide("q", action("A4"), extension(2, "notes"));
        decide("q", action("A4"), extension(5, "more notes"));

        assertThat(authorization().deadline().due()).isEqualTo(day(9));
    }

    @Test
    void updateReopensOnlyItsChangedItems() {
        request("q", items(item(1, MRI, 1), item(2, "70551", 1), item(3, "97110", 6)));
        now = day(5);
        request("q2", prior("q"), items(item(1, MRI, 1), item(2, "70551", 1, CANCELED), item(3, "97110", 12)));
        decide("q", action("A1"));
        assertThat(states()).containsExactly("approved", "canceled", "requested");
        assertThat(authorization().deadline().due()).isEqualTo(day(12));

        request("q3", prior("q2"), CANCELED, items());
        assertThat(states()).containsOnly("canceled");
        assertThat(authorization().isOverdue(day(99))).isFalse();
    }

    @Test
    void correctionReopensARejectedRequestButAnErrorRevokesNothing() {
        request("q");
        decide("q", "outcome:'error'");
        assertThat(states()).containsExactly("rejected");

        request("q2", prior("q"));
        assertThat(states()).containsExactly("requested");

        decide("q2", action("A1"));
        decide("q2", "outcome:'error'");
        assertThat(states()).containsExactly("approved");
    }

    @Test
    void errorDoesNotCloseAPendedRequest() {
        request("q");
        decide("q", action("A4"));
        decide("q", "outcome:'error'");

        assertThat(authorization().state().isOpen()).isTrue();
    }

    @Test
    void shorterPeriodRevokesButARepetitionDoesNot() {
        request("q");
        decide("q", action("A1"), "preAuthPeriod:{end:'2026-06-30'}");
        now = day(20);
        String longer = decide("q", action("A1"), "preAuthPeriod:{end:'2026-07-31'}");
        String shorter = decide("q", action("A1"), "preAuthPeriod:{end:'2026-04-30'}");

        assertThat(authorization().defectsOf(longer)).isEmpty();
        assertThat(authorization().defectsOf(shorter)).containsExactly(DecisionDefect.APPROVAL_REVOKED);
        assertThat(authorization().deadline().elapsed()).contains(Duration.ZERO);
    }

    @Test
    void ignoresOtherAuthorsAndUnmarkedClaims() {
        request("q");
        request("unmarked", "supportingInfo:[]");
        decide("q", action("A1"));
        request("foreign", prior("q"), CANCELED);
        entries.subList(2, 4).replaceAll(each -> AuthorizationEntry.of(each.resource(), "other", now, true));

        assertThat(states()).containsExactly("requested");
        assertThat(book().find("unmarked")).isEmpty();
    }

    @Test
    void unconfirmedTimeIsReplacedByTheArrival() {
        request("q");
        decide("q", action("A1"));
        entries.set(1, AuthorizationEntry.of(entries.get(1).resource(), PAYER, day(9), false));

        assertThat(authorization().deadline().decided()).contains(day(9));
    }

    @Test
    void circularChainIsOneIncompleteAuthorization() {
        request("q", prior("q2"), "item:7");
        request("q2", prior("q"), "item:[null]");

        assertThat(book().authorizations()).singleElement().matches(Authorization::isIncomplete);
    }

    private Authorization authorization() {
        return book().find("q").orElseThrow();
    }

    private List<String> states() {
        return authorization().items().stream().map(item -> item.state().wire()).toList();
    }

    private static String extension(int days, String reason) {
        return "extension:[{url:'%s',extension:[{url:'days',valuePositiveInt:%d},{url:'reason',valueString:'%s'}]}]"
                .formatted(DeadlineExtension.URL, days, reason);
    }
}

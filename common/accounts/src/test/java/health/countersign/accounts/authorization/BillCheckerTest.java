package health.countersign.accounts.authorization;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.accounts.claim.ClaimIndex;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the findings for bills and denials. A finding is written as "bill/item cause". */
class BillCheckerTest extends AuthorizationTestBase {
    private static final String TWO_ITEMS = items(item(1, MRI, 1), item(2, "99213", 1));

    @ParameterizedTest
    @CsvSource({"197,true", "198,true", "50,true", "16,false", "29,false"})
    void flagsOnlyDenialsThatContradictTheApproval(String reason, boolean flagged) {
        approve();
        bill("b", 10);
        respond("b", 0, adjustment(reason, 100));

        assertThat(findings()).isEqualTo(flagged ? List.of("b/1 approved") : List.of());
    }

    @ParameterizedTest
    @CsvSource({
        "72148,1,10,approved",
        "72148,1,20,approved",
        "72148,1,21,date",
        "72148,2,10,quantity",
        "70551,1,10,code"
    })
    void billBeyondTheApprovalIsNotIgnored(String code, int quantity, int day, String cause) {
        approve();
        bill("b", day, items(item(1, code, quantity)));
        deny("b");

        assertThat(findings()).containsExactly("b/1 " + cause);
    }

    @ParameterizedTest
    @CsvSource({"72141,approved", "72158,approved", "72159,code", "7215F,code"})
    void matchesARangeInAnotherSpellingOfTheSystem(String code, String cause) {
        String system = "urn:oid:2.16.840.1.113883.6.12";
        approve(item(
                1,
                "",
                1,
                "productOrService:" + concept(system, "72141"),
                "extension:[{url:'~extension-productOrServiceCodeEnd',valueCodeableConcept:" + concept(system, "72158")
                        + "}]"));
        bill("b", 10, items(item(1, code, 1)));
        deny("b");

        assertThat(findings()).containsExactly("b/1 " + cause);
    }

    @Test
    void quantityCountsEachValidServiceOnce() {
        approve(item(1, MRI, 2));
        bill("voided", 2, "status:'cancelled'");
        bill("rejected", 3);
        respond("rejected", 0, "outcome:'error'");
        bill("replaced", 4);
        bill("other-payer", 5, "insurer:{identifier:{value:'other'}}");
        deny("other-payer");
        bill("second", 6);
        bill("resubmitted", 6);
        bill("facility", 6, "type:" + concept("", "institutional"));
        bill("third", 7);
        bill("correction", 8, prior("replaced"));

        assertThat(findings()).containsExactly("third/1 quantity");
    }

    @Test
    void visitCanHaveSeveralUnits() {
        approve(item(1, "97110", 0, "quantity:{value:2,unit:'visits'}"));
        IntStream.of(3, 4, 5).forEach(day -> bill("b" + day, day, items(item(1, "97110", 4))));

        assertThat(findings()).containsExactly("b5/1 quantity");
    }

    @Test
    void otherSideOfTheBodyIsAnotherService() {
        approve(item(1, "73721", 1, "modifier:[" + concept(CPT, "LT") + "]"));
        bill("b", 10, items(item(1, "73721", 1, "modifier:[" + concept(CPT, "RT") + "]")));

        assertThat(findings()).containsExactly("b/1 code");
    }

    @Test
    void additionalLineIsFlaggedOnlyIfItStatesTheNumber() {
        approve();
        bill(
                "b",
                10,
                items(
                        item(1, MRI, 1),
                        item(2, "99213", 1),
                        item(3, "70551", 1, "extension:[{url:'~extension-authorizationNumber',valueString:' a-1'}]")));
        respond("b", 200, items(decided(2, adjustment("197", 100))));

        assertThat(findings()).containsExactly("b/3 code");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ClaimResponse", "ExplanationOfBenefit"})
    void findsADeniedLineInAPaidClaim(String type) {
        approve();
        bill("b", 10, TWO_ITEMS);
        respond("b", 100, "resourceType:'" + type + "'", items(decided(1, adjustment("197", 100))));

        assertThat(findings()).containsExactly("b/1 approved");
    }

    @Test
    void partialDenialOfAnUnnamedLineIsNotAttributed() {
        approve();
        bill("b", 10, TWO_ITEMS);
        respond("b", 100, adjustment("197", 100));

        assertThat(findings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0,-100", "100,0"})
    void reversalOrPaymentEndsTheFinding(int paid, int adjusted) {
        approve();
        bill("b", 10);
        deny("b");
        respond("b", paid, adjustment("197", adjusted));

        assertThat(findings()).isEmpty();
    }

    @Test
    void revocationAppliesOnlyToLaterCare() {
        approve(item(1, MRI, 2));
        now = day(10);
        decide("q", action("A3"));
        bill("before", 10);
        deny("before");
        bill("after", 12);
        deny("after");

        assertThat(findings()).containsExactly("before/1 approved", "after/1 ended");
    }

    @ParameterizedTest
    @CsvSource({"A3,b4", "A1,b5"})
    void updateRestatesTheTotalAndItsDenialKeepsTheApproval(String action, String firstExcess) {
        approve();
        request("q2", prior("q"), items(item(1, MRI, 2)));
        decide("q2", action(action));
        IntStream.of(3, 4, 5).forEach(day -> bill("b" + day, day));

        assertThat(findings()).startsWith(firstExcess + "/1 quantity");
    }

    @Test
    void cancellationEndsTheApproval() {
        approve();
        request("q2", prior("q"), CANCELED);
        bill("b", 1);

        assertThat(findings()).containsExactly("b/1 ended");
    }

    @Test
    void addedItemReplacesAModifiedOne() {
        request("q");
        decide(
                "q",
                items(decided(1, action("A6"))),
                "addItem:[" + item(0, "72131", 1, "itemSequence:[1]", action("A1")) + "]");
        bill("b", 10, items(item(1, MRI, 1), item(2, "72131", 1)));
        respond("b", 0, adjustment("197", 200));

        assertThat(findings()).containsExactly("b/1 not-approved", "b/2 approved");
    }

    @Test
    void authorizedDetailLowersTheQuantity() {
        request("q", items(item(1, MRI, 6)));
        decide(
                "q",
                items(decided(
                        1,
                        action("A2"),
                        "extension:[{url:'~extension-itemAuthorizedDetail',"
                                + "extension:[{url:'quantity',valueQuantity:{value:2}}]}]")));
        bill("b", 10, items(item(1, MRI, 3)));

        assertThat(findings()).containsExactly("b/1 quantity");
    }

    @Test
    void referralHasNoCodeToExceed() {
        approve(item(1, "", 1, "productOrService:" + concept("https://codesystem.x12.org/005010/1365", "3")));
        bill("b", 10);
        deny("b");

        assertThat(findings()).containsExactly("b/1 approved-in-general");
    }

    @Test
    void billWithoutANumberMatchesOnlyItsProvidersApproval() {
        approve();
        bill("other-provider", 8, "insurance:[]", "provider:{identifier:{value:'9'}}");
        bill("other-number", 9, "insurance:[{preAuthRef:['BY-PHONE']}]");
        bill("b", 10, "insurance:[]");
        Stream.of("other-provider", "other-number", "b").forEach(this::deny);

        assertThat(findings()).containsExactly("b/1 number-omitted");
    }

    @Test
    void billWithoutANumberUsesTheApprovedQuantity() {
        approve();
        bill("earlier", 8, "insurance:[]");
        bill("b", 10);

        assertThat(findings()).containsExactly("b/1 quantity");
    }

    @ParameterizedTest
    @CsvSource({"true,active,'',", "true,cancelled,'',", "true,active,A-1,approved", "false,active,'',number-omitted"})
    void secondaryPlanIsNotBoundByThePrimaryPlansApproval(
            boolean sameMember, String status, String number, String cause) {
        String primary = sameMember ? PAYER : "other";
        approve();
        bill("primary", 10, "insurer:{identifier:{value:'%s'}}".formatted(primary), "status:'%s'".formatted(status));
        bill(
                "b",
                10,
                "insurance:[{sequence:2,focal:true,preAuthRef:['%s']},{sequence:1,coverage:{display:'%s'}}]"
                        .formatted(number, primary));
        deny("b");

        assertThat(findings()).isEqualTo(cause == null ? List.of() : List.of("b/1 " + cause));
    }

    @Test
    void denialCannotIgnoreALaterApproval() {
        bill("b", 10);
        deny("b");
        approve();

        assertThat(findings()).isEmpty();
    }

    private void approve() {
        approve(item(1, MRI, 1));
    }

    private void approve(String item) {
        request("q", items(item));
        decide("q", action("A1"), "preAuthPeriod:{start:'2026-03-01',end:'2026-03-20'}");
    }

    private void bill(String id, int dayOfMarch, String... fields) {
        String defaults = "insurer:{identifier:{value:'%s'}},insurance:[{focal:true,preAuthRef:['A-1']}],"
                + "billablePeriod:{start:'%s'},%s";
        add(
                "office",
                "Claim",
                id,
                defaults.formatted(PAYER, LocalDate.of(2026, 3, dayOfMarch), items(item(1, MRI, 1))),
                fields);
    }

    private void deny(String bill) {
        respond(bill, 0, adjustment("197", 100));
    }

    private void respond(String bill, int paid, String... fields) {
        add(
                PAYER,
                "ClaimResponse",
                "r" + entries.size(),
                "outcome:'complete',request:{reference:'Claim/%s'},payment:{amount:{value:%d}}".formatted(bill, paid),
                fields);
    }

    private static String adjustment(String reason, int amount) {
        return "adjudication:[{category:%s,reason:%s,amount:{value:%d}}]"
                .formatted(concept("", "CO"), concept("", reason), amount);
    }

    private List<String> findings() {
        List<JsonNode> resources =
                entries.stream().map(AuthorizationEntry::resource).toList();
        return book()
                .check(
                        new ClaimIndex(resources, Set.of("replaced")),
                        bill -> Optional.of(AuthorizationResources.payer(bill)),
                        (denial, approval) -> resources.indexOf(denial) < resources.indexOf(approval))
                .findings()
                .stream()
                .map(each -> each.bill().path("id").asText() + "/" + each.item() + " "
                        + each.cause().wire())
                .toList();
    }
}

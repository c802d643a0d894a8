package health.countersign.rules;

import static health.countersign.rules.BillingFixture.claim;
import static health.countersign.rules.BillingFixture.correction;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how reviewers recognize duplicates among claims that refer to no care on the card. */
class ClaimWithoutVisitReviewTest {

    private final BillingFixture card = new BillingFixture(claim("c1", 48));

    @Test
    void refusesTheSameServiceUnderAnotherNumberAndCharge() {
        assertThat(card.refusals(claim("c2", 48))).containsExactly("billed-twice");
        assertThat(card.refusals(claim("c2", 50, 20))).containsExactly("billed-twice");
    }

    @ParameterizedTest
    @CsvSource({
        "/item/0, servicedDate, 2026-04-03",
        "/item/0/productOrService/coding/0, code, 99999",
        "/item/0/modifier/0/coding/0, code, LT",
        "/item/0/bodySite/coding/0, code, 21",
        "/insurer/identifier, value, 70002",
        "/provider/identifier, value, 1999999984",
        "'', use, preauthorization",
        "'', status, draft"
    })
    void acceptsAClaimThatDiffers(String element, String field, String value) {
        ObjectNode other = claim("c2", 48);
        (element.isEmpty() ? other : other.withObject(element)).put(field, value);
        assertThat(card.refusals(other)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"76, false", "77, false", "91, false", "59, false", "XU, false", "LT, true"})
    void onlyRepeatModifiersMayRecur(String modifier, boolean refused) {
        ObjectNode second = claim("c2", 48);
        ObjectNode third = claim("c3", 48);
        Stream.of(second, third)
                .forEach(each -> each.withObject("/item/0/modifier/0/coding/0").put("code", modifier));
        assertThat(card.store(second).refusals(third).contains("billed-twice")).isEqualTo(refused);
    }

    @Test
    void acceptsReplacementsAndAClaimAfterACancellationOrACreditNote() {
        assertThat(card.refusals(correction("c2", "2026-04-11", 40))).isEmpty();
        assertThat(new BillingFixture(claim("c1", 48), claim("credit", -48)).refusals(claim("c2", 48)))
                .isEmpty();
        assertThat(card.store(claim("c1", 48).put("status", "cancelled")).refusals(claim("c2", 48)))
                .isEmpty();
    }

    @Test
    void refusesOnlyTheLaterClaimsOfOneChange() {
        assertThat(new BillingFixture().refusedAt(claim("c1", 48), claim("c2", 48), claim("c3", 48)))
                .containsExactly("/entries/1", "/entries/2");
        assertThat(card.refusedAt(claim("c2", 48), claim("c1", 50))).containsExactly("/entries/0");
    }

    @Test
    void duplicatesThatAnOlderReleaseAcceptedCanStillBeEdited() {
        assertThat(card.store(claim("c2", 48)).refusals(claim("c2", 50))).isEmpty();
    }

    @Test
    void aServiceOfABilledVisitCannotBeBilledAgainWithoutTheVisit() {
        ObjectNode ofVisit = claim("c1", 48);
        ofVisit.withObject("/item/0/encounter/0").put("reference", "Encounter/e1");
        assertThat(card.store(ofVisit).refusals(claim("c2", 48))).containsExactly("billed-twice");
    }

    @Test
    void claimsForOtherDaysShareNoServiceKey() {
        Set<String> keys = new HashSet<>();
        for (int day = 0; day < 1_500; day++) {
            ObjectNode claim = claim("c" + day, 48);
            claim.withObject("/item/0")
                    .put("servicedDate", LocalDate.ofEpochDay(day).toString());
            keys.addAll(LookupKeys.ofServices(claim));
        }
        assertThat(keys).hasSize(1_500);
    }

    @ParameterizedTest
    @CsvSource({"/prescription/identifier, value", "/prescription, reference", "/item/0/encounter/0/identifier, value"})
    void acceptsTheSameServiceForAnotherPrescriptionOrVisit(String element, String field) {
        ObjectNode first = claim("c1", 48);
        ObjectNode second = claim("c2", 48);
        first.withObject(element).put(field, "https://pharmacy.example.org/1");
        second.withObject(element).put(field, "https://pharmacy.example.org/2");
        assertThat(card.store(first).refusals(second)).doesNotContain("billed-twice");

        second.withObject(element).put(field, "https://pharmacy.example.org/1");
        assertThat(card.refusals(second)).contains("billed-twice");
    }

    @Test
    void eachLaboratoryOrderOfADayCanHaveAVenipuncture() {
        card.store(order("c1", "36415", "80053"));
        assertThat(card.refusals(order("c2", "36415", "85025"))).isEmpty();
        assertThat(card.refusals(order("c2", "36415", "80053"))).containsExactly("billed-twice");
        assertThat(card.store(order("c1", "36415")).refusals(order("c2", "36415")))
                .containsExactly("billed-twice");
    }

    private static ObjectNode order(String id, String... codes) {
        ObjectNode claim = claim(id, Stream.of(codes).mapToInt(code -> 10).toArray());
        for (int index = 0; index < codes.length; index++) {
            claim.withObject("/item/" + index + "/productOrService/coding/0").put("code", codes[index]);
        }
        return claim;
    }
}

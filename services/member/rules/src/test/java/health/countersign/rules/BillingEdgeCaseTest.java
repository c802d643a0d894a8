package health.countersign.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.accounts.claim.X12Extension;
import health.countersign.domain.ReviewFinding;
import health.countersign.rules.billing.UniquenessKeyBuilder;
import health.countersign.rules.resource.DisclosedEntryFields;
import health.countersign.rules.rule.SharedRuleCatalog;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the billing cases that the examples for the individual rules do not cover. These are legitimate changes that
 * look like fraud, and reviews by organizations that cannot read every section.
 */
class BillingEdgeCaseTest {
    private static final RuleSettings SETTINGS = RuleSettings.defaults();
    private static final RuleSet RULES = RuleSet.of(SETTINGS, SharedRuleCatalog.all(SETTINGS));

    @Test
    void reviewerWithoutMedicalAccessRefusesUncitedCare() {
        ReviewScenario scenario =
                ReviewScenario.withoutMedical(SyntheaPatientFixture.claim()).uncited();

        assertThat(refusals(scenario)).containsOnly("care-uncited");
    }

    @Test
    void reviewerWithoutMedicalAccessComparesClaimWithCitations() {
        ReviewScenario scenario = ReviewScenario.withoutMedical(SyntheaPatientFixture.claim())
                .set("/procedure/0/procedureReference/reference", "urn:uuid:f0000000-0000-4000-8000-000000000001")
                .citing(new DisclosedEntryFields(
                        SyntheaPatientFixture.changeId("x"),
                        "Procedure",
                        "f0000000-0000-4000-8000-000000000001",
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of("Encounter/another"),
                        Optional.of("Patient/another")));

        ReviewVerdict verdict = scenario.review(RULES);

        assertThat(verdict.refusals()).extracting(ReviewFinding::code).containsExactly("patient-foreign");
        assertThat(verdict.remarks()).extracting(ReviewFinding::code).containsExactly("care-of-another-visit");
    }

    @Test
    void detectsDoubleBillingAcrossReferenceFormats() {
        String visit = SyntheaPatientFixture.claim()
                .at("/item/0/encounter/0/reference")
                .asText();
        ReviewScenario scenario = ReviewScenario.withoutMedical(SyntheaPatientFixture.claim())
                .set("/id", "again")
                .set("/item/0/encounter/0/reference", visit.replace("urn:uuid:", "Encounter/"))
                .onCard(SyntheaPatientFixture.claim());

        assertThat(refusals(scenario)).containsExactly("billed-twice");
    }

    @Test
    void allowsRebillingAfterCanceledClaim() {
        ReviewScenario scenario = ReviewScenario.of(SyntheaPatientFixture.claim())
                .set("/id", "again")
                .onCard(SyntheaPatientFixture.claim().put("status", "cancelled"));

        assertThat(refusals(scenario)).isEmpty();
    }

    @Test
    void correctedClaimReplacesItsPrior() {
        ReviewScenario byId =
                ReviewScenario.of(BillingRuleExamples.correctedClaim()).onCard(SyntheaPatientFixture.claim());
        ReviewScenario byIdentifier = ReviewScenario.of(withIdentifier(BillingRuleExamples.correctedClaim()))
                .onCard(withIdentifier(SyntheaPatientFixture.claim()))
                .edit(claim -> ((ObjectNode) claim.at("/related/0"))
                        .putObject("claim")
                        .putObject("identifier")
                        .put("system", "urn:claims")
                        .put("value", "7"));
        ReviewScenario thirdOne = ReviewScenario.of(BillingRuleExamples.correctedClaim())
                .set("/id", "third")
                .set("/related/0/claim/reference", "Claim/corrected")
                .onCard(BillingRuleExamples.correctedClaim())
                .onCard(SyntheaPatientFixture.claim());
        ReviewScenario priorAgain =
                ReviewScenario.of(SyntheaPatientFixture.claim()).onCard(BillingRuleExamples.correctedClaim());

        assertThat(refusals(byId)).isEmpty();
        assertThat(refusals(byIdentifier)).isEmpty();
        assertThat(refusals(thirdOne)).isEmpty();
        assertThat(refusals(priorAgain)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "'reference', 'Organization/1', 'reference', 'Organization/2'",
        "'reference', 'Organization?identifier=urn:npi|1', 'reference', 'Organization?identifier=urn:npi|2'",
        "'display', 'Practice A', 'display', 'Practice B'",
        "'reference', 'Organization/1', 'display', 'Practice B'"
    })
    void otherProviderCanBillButCannotReplaceClaim(String field, String name, String other, String another) {
        ObjectNode earlier = SyntheaPatientFixture.claim();
        earlier.putObject("provider").put(field, name);
        ObjectNode later = BillingRuleExamples.correctedClaim();
        later.putObject("provider").put(other, another);

        assertThat(refusals(ReviewScenario.of(later.deepCopy()).onCard(earlier)))
                .contains("replaces-foreign-claim");
        if (field.equals(other)) {
            later.remove("related");
            assertThat(refusals(ReviewScenario.of(later).onCard(earlier))).isEmpty();
        }
    }

    @Test
    void claimWithoutPriorDuplicatesReplacementClaim() {
        ReviewScenario scenario = ReviewScenario.of(SyntheaPatientFixture.claim())
                .set("/id", "again")
                .onCard(BillingRuleExamples.correctedClaim());

        assertThat(refusals(scenario)).containsExactly("billed-twice");
    }

    @Test
    void replacedClaimIsValidAgainIfReplacementWasEnteredInError() {
        ReviewScenario payment = ReviewScenario.of(SyntheaPatientFixture.payment())
                .onCard(BillingRuleExamples.correctedClaim().put("status", "entered-in-error"));

        assertThat(refusals(payment)).isEmpty();
    }

    @Test
    void voidingAReplacementRevivesNothingAndAllowsANewClaim() {
        ObjectNode voided = BillingRuleExamples.correctedClaim().put("status", "cancelled");

        assertThat(refusals(ReviewScenario.of(SyntheaPatientFixture.payment()).onCard(voided)))
                .containsExactly("claim-replaced");
        assertThat(refusals(ReviewScenario.of(SyntheaPatientFixture.claim().put("id", "new"))
                        .onCard(voided)))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "1, cardiology, M1, 0111, 84, true",
        "2, nephrology, M1, 0111, 200, false",
        "2, cardiology, M1, 0111, 200, true",
        "1, cardiology, M2, 0111, 200, false",
        "1, cardiology, M1, 0115, 84, false",
        "1, cardiology, M1, 0115, 200, true"
    })
    void anotherSpecialistOrPolicyOrALateChargeIsNotBilledTwice(
            String doctor, String specialty, String member, String billType, int total, boolean duplicate) {
        ReviewScenario scenario = ReviewScenario.of(
                        visitClaim(doctor, specialty, member, billType, total).put("id", "second"))
                .onCard(visitClaim("1", "cardiology", "M1", "0111", 200));

        assertThat(refusals(scenario).contains("billed-twice")).isEqualTo(duplicate);
    }

    private static ObjectNode visitClaim(String doctor, String specialty, String member, String billType, int total) {
        ObjectNode claim = SyntheaPatientFixture.claim().without(List.of("procedure", "supportingInfo"));
        claim.withObject("/type/coding/0").put("code", "professional");
        claim.withObject("/careTeam/0/role").put("text", "Rendering provider");
        claim.withObject("/careTeam/0/provider/identifier").put("value", doctor);
        claim.withObject("/careTeam/0/qualification/coding/0").put("code", specialty);
        claim.withObject("/insurance/0/coverage/identifier").put("value", member);
        claim.withObject("/supportingInfo/0/code/coding/0")
                .put("system", "https://www.nubc.org/CodeSystem/TypeOfBill")
                .put("code", billType);
        claim.withObject("/total").put("value", total);
        return claim;
    }

    @Test
    void denialCanBeReversedByNegatingItsAdjustments() {
        ObjectNode reversal =
                SyntheaPatientFixture.explanation().put("id", "reversal").without(List.of("item", "total", "payment"));
        reversal.withObject("/adjudication/0/amount").put("value", -200);

        assertThat(refusals(ReviewScenario.of(reversal))).isEmpty();
        assertThat(refusals(
                        ReviewScenario.of(SyntheaPatientFixture.explanation().put("id", "appeal"))
                                .onCard(reversal)))
                .isEmpty();
    }

    @Test
    void acceptsOnlyPaymentsMadeBeforeClaimWasReplaced() {
        ObjectNode corrected = BillingRuleExamples.correctedClaim().put("created", "2030-01-02");
        ReviewScenario before = ReviewScenario.of(
                        SyntheaPatientFixture.payment().put("paymentDate", "2030-01-01"))
                .onCard(corrected);
        ReviewScenario after = ReviewScenario.of(SyntheaPatientFixture.payment().put("paymentDate", "2030-01-02"))
                .onCard(corrected);
        ReviewScenario answer = ReviewScenario.of(
                        SyntheaPatientFixture.explanation().put("created", "2030-01-03T10:00:00Z"))
                .onCard(corrected);

        assertThat(refusals(before)).isEmpty();
        assertThat(refusals(after)).containsExactly("claim-replaced");
        assertThat(refusals(answer)).containsExactly("claim-replaced");
    }

    @Test
    void allowsSeparateClaimToSecondInsurer() {
        ReviewScenario byInsurer = ReviewScenario.of(SyntheaPatientFixture.claim())
                .set("/id", "again")
                .onCard(insuredBy("insurer", "Second plan"));
        ReviewScenario byCoverage = ReviewScenario.of(insuredBy("coverage", "First plan"))
                .set("/id", "again")
                .onCard(insuredBy("coverage", "Second plan"));

        assertThat(refusals(byInsurer.edit(claim -> claim.putObject("insurer").put("display", "First plan"))))
                .isEmpty();
        assertThat(refusals(byCoverage)).isEmpty();
    }

    private static ObjectNode insuredBy(String field, String name) {
        ObjectNode claim = SyntheaPatientFixture.claim();
        if (field.equals("insurer")) {
            claim.putObject(field).put("display", name);
        } else {
            claim.putArray("insurance")
                    .addObject()
                    .put("focal", true)
                    .putObject(field)
                    .put("display", name);
        }
        return claim;
    }

    @Test
    void allowsLaterClaimForAnotherServiceOfSameVisit() {
        ObjectNode later = SyntheaPatientFixture.claim().put("id", "later");
        later.remove(java.util.List.of("procedure", "supportingInfo"));
        ObjectNode item = (ObjectNode) later.path("item").path(0);
        item.remove(java.util.List.of("procedureSequence", "informationSequence"));
        item.putObject("productOrService").put("text", "Interpreter");
        later.putArray("item").add(item);

        assertThat(refusals(ReviewScenario.of(later))).isEmpty();
        assertThat(refusals(ReviewScenario.of(later)
                        .edit(claim -> ((ObjectNode) claim.at("/item/0"))
                                .set(
                                        "productOrService",
                                        SyntheaPatientFixture.claim().at("/item/0/productOrService")))))
                .containsExactly("billed-twice");
    }

    private static ObjectNode withIdentifier(ObjectNode claim) {
        claim.putArray("identifier").addObject().put("system", "urn:claims").put("value", "7");
        return claim;
    }

    @Test
    void newVersionOfClaimIsNotDuplicate() {
        ReviewScenario scenario =
                ReviewScenario.of(SyntheaPatientFixture.claim()).onCard(SyntheaPatientFixture.claim());
        scenario.touching(scenario.name(), Optional.of(SyntheaPatientFixture.changeId(scenario.name())));

        assertThat(refusals(scenario)).isEmpty();
    }

    @Test
    void acceptsPartialPaymentsUpToTotal() {
        BigDecimal total = SyntheaPatientFixture.claim().at("/total/value").decimalValue();
        ObjectNode first =
                SyntheaPatientFixture.payment().put("id", "payment-0").put("paymentDate", "2023-05-01");
        ((ObjectNode) first.path("amount")).put("value", new BigDecimal("10.00"));

        ReviewScenario rest = ReviewScenario.of(SyntheaPatientFixture.payment())
                .onCard(first)
                .set("/amount/value", total.subtract(new BigDecimal("10.00")));
        ReviewScenario all = ReviewScenario.of(SyntheaPatientFixture.payment()).onCard(first);

        assertThat(refusals(rest)).isEmpty();
        assertThat(refusals(all)).containsExactly("payment-exceeds-claim");
    }

    @Test
    void acceptsClaimWhoseItemsAddUpToTotal() {
        ReviewScenario scenario = ReviewScenario.of(SyntheaPatientFixture.claim())
                .edit(claim -> {
                    claim.path("item")
                            .forEach(
                                    item -> ((ObjectNode) item).putObject("net").put("value", 1.5));
                    ((ObjectNode) claim.path("total"))
                            .put("value", 1.5 * claim.path("item").size());
                });

        assertThat(refusals(scenario)).isEmpty();
    }

    @Test
    void remarksOnCoverageOnlyIfItEndedBeforeCare() {
        ReviewScenario ended = ReviewScenario.of(SyntheaPatientFixture.explanation())
                .edit(answer -> setCoveragePeriod(answer, "2001-01-01", "2002-01-01"));
        ReviewScenario openEnded = ReviewScenario.of(SyntheaPatientFixture.explanation())
                .edit(answer -> setCoveragePeriod(answer, "2001-01-01", null));

        assertThat(refusals(ended)).isEmpty();
        assertThat(ended.review(RULES).remarks())
                .extracting(ReviewFinding::code)
                .contains("coverage-not-in-force");
        assertThat(openEnded.review(RULES).remarks())
                .extracting(ReviewFinding::code)
                .doesNotContain("coverage-not-in-force");
    }

    @Test
    void aPrescriptionAndItsVisitAreBilledByTwoClaims() {
        Set<String> visit = facts(SyntheaPatientFixture.claim());
        Set<String> pharmacy = facts(SyntheaPatientFixture.pharmacyClaim());

        assertThat(visit).anyMatch(fact -> fact.startsWith("billed|Encounter/"));
        assertThat(visit).anyMatch(fact -> fact.startsWith("billed|Procedure/"));
        assertThat(visit).anyMatch(fact -> fact.startsWith("billed|Immunization/"));
        assertThat(pharmacy).hasSize(1).allMatch(fact -> fact.startsWith("billed|MedicationRequest/"));
    }

    @Test
    void paymentFromAnX12RemittanceMayCrossAReplacement() {
        ObjectNode corrected = BillingRuleExamples.correctedClaim().put("created", "2030-01-02");
        ObjectNode remitted = claimResponse(1);
        X12Extension.SEGMENT.addTo(remitted).put("valueString", "TRN*1*CHECK-1*1391000001");

        assertThat(refusals(ReviewScenario.of(claimResponse(1)).onCard(corrected)))
                .containsExactly("claim-replaced");
        assertThat(refusals(ReviewScenario.of(remitted).onCard(corrected))).isEmpty();
        assertThat(remarks(ReviewScenario.of(remitted).onCard(corrected))).contains("claim-voided");
    }

    @Test
    void itemsOfAClaimResponseAreComparedBySequence() {
        assertThat(remarks(ReviewScenario.of(claimResponse(1)))).doesNotContain("answer-items-differ");
        assertThat(remarks(ReviewScenario.of(claimResponse(99)))).contains("answer-items-differ");
    }

    @Test
    void responsesAndPaymentsTouchFactOfTheirClaim() {
        String claim = "Claim/" + SyntheaPatientFixture.claim().path("id").asText();

        assertThat(facts(SyntheaPatientFixture.explanation())).containsExactly("answer|" + claim);
        assertThat(facts(SyntheaPatientFixture.payment())).containsExactly("paid|" + claim);
        assertThat(facts(SyntheaPatientFixture.first("Observation", observation -> true)))
                .isEmpty();
    }

    @Test
    void aHostileFieldNameCannotBreakAFinding() {
        ReviewScenario scenario = ReviewScenario.of(SyntheaPatientFixture.first("Observation", observation -> true))
                .edit(observation ->
                        observation.putObject("Brady998 Weissnat378 was here").put("reference", "urn:uuid:nowhere"));

        assertThat(scenario.review(RULES).remarks())
                .containsExactly(new ReviewFinding("reference-unresolved", "/entries/0"));
    }

    @Test
    void limitsFindingsPerRule() {
        ReviewScenario scenario = ReviewScenario.of(SyntheaPatientFixture.first("Observation", observation -> true))
                .edit(observation -> {
                    for (int i = 0; i < 100; i++) {
                        observation.withArray("/derivedFrom").addObject().put("reference", "Observation/none-" + i);
                    }
                });

        assertThat(scenario.review(RULES).remarks()).hasSize(ReviewVerdict.MAX_PER_RULE);
    }

    private static Set<String> facts(JsonNode resource) {
        return UniquenessKeyBuilder.of(
                resource,
                reference -> SyntheaPatientFixture.resources().stream()
                        .filter(other -> reference.refersTo(
                                other.path("resourceType").asText(),
                                other.path("id").asText()))
                        .map(other -> other.path("resourceType").asText())
                        .findFirst());
    }

    private static void setCoveragePeriod(ObjectNode answer, String start, String end) {
        answer.path("contained").forEach(contained -> {
            if (contained.path("resourceType").asText().equals("Coverage")) {
                ((ObjectNode) contained).putObject("period").put("start", start).put("end", end);
            }
        });
    }

    /** Returns a ClaimResponse that pays for one item of the sample claim. */
    private static ObjectNode claimResponse(int itemSequence) {
        ObjectNode explanation = SyntheaPatientFixture.explanation();
        ObjectNode response = explanation.deepCopy().retain("id", "status", "type", "use", "patient", "insurer");
        response.put("resourceType", "ClaimResponse")
                .put("created", "2030-01-03")
                .set("request", explanation.get("claim"));
        response.withObject("/payment/amount").put("value", 1).put("currency", "USD");
        response.putArray("item").addObject().put("itemSequence", itemSequence);
        return response;
    }

    private static List<String> remarks(ReviewScenario scenario) {
        return scenario.review(RULES).remarks().stream()
                .map(ReviewFinding::code)
                .toList();
    }

    private static List<String> refusals(ReviewScenario scenario) {
        return scenario.review(RULES).refusals().stream()
                .map(ReviewFinding::code)
                .toList();
    }
}

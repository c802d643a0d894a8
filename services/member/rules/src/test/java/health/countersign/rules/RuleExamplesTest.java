package health.countersign.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.ReviewFinding;
import health.countersign.domain.Section;
import health.countersign.rules.resource.EmergencyConsent;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.rules.rule.SharedRuleCatalog;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests each shared rule with a realistic example that passes, and with a variant that has one defect. */
class RuleExamplesTest {
    /** An id that no entry of the patient has. */
    static final String UNKNOWN_ID = "urn:uuid:0e1764a6-0000-4000-8000-82db60700002";

    private static final RuleSettings SETTINGS = RuleSettings.defaults();
    private static final Map<String, ReviewRule> RULES = Stream.concat(
                    PrerequisiteReviewRules.all().stream(),
                    SharedRuleCatalog.all(SETTINGS).stream().map(RuleSet.RatedRule::rule))
            .collect(Collectors.toMap(ReviewRule::code, rule -> rule, (one, two) -> one, LinkedHashMap::new));

    record Example(String code, Supplier<ReviewScenario> valid, Consumer<ReviewScenario> defect) {
        @Override
        public String toString() {
            return code;
        }
    }

    /**
     * Creates a test example for a rule, which consists of a valid scenario and an invalid variant of it. The variant
     * is made by setting the given value at the JSON pointer.
     */
    static Example withBadValue(String code, Supplier<ReviewScenario> valid, String pointer, Object value) {
        return new Example(code, valid, scenario -> scenario.set(pointer, value));
    }

    static Stream<Example> examples() {
        return Stream.of(
                        entries(),
                        references(),
                        corrections(),
                        BillingRuleExamples.all(),
                        AuthorizationRuleExamples.all())
                .flatMap(examples -> examples);
    }

    @ParameterizedTest
    @MethodSource("examples")
    void validExamplePasses(Example example) {
        List<ReviewFinding> findings = example.valid().get().review(RULES.get(example.code()));

        assertThat(findings).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("examples")
    void invalidExampleIsReported(Example example) {
        ReviewScenario scenario = example.valid().get();
        example.defect().accept(scenario);

        List<ReviewFinding> findings = scenario.review(RULES.get(example.code()));

        assertThat(findings).isNotEmpty().allMatch(finding -> finding.code().equals(example.code()));
    }

    @Test
    void everySharedRuleHasItsExamples() {
        assertThat(examples().map(Example::code)).containsExactlyInAnyOrderElementsOf(RULES.keySet());
    }

    @Test
    void everyRealEntryPassesEveryRule() {
        RuleSet ruleSet = RuleSet.of(SETTINGS, SharedRuleCatalog.all(SETTINGS));

        for (ObjectNode resource : SyntheaPatientFixture.resources()) {
            assertThat(ReviewScenario.of(resource).review(ruleSet).refusals()).isEmpty();
            assertThat(ReviewScenario.withoutMedical(resource).review(ruleSet).refusals())
                    .isEmpty();
        }
    }

    @Test
    void patientCanBeCorrectedButNotReplacedByAnotherPerson() {
        ReviewScenario address = patient()
                .onCard(SyntheaPatientFixture.first("Patient", p -> true))
                .set("/address/0/city", "Basel");
        ReviewScenario otherPerson = patient()
                .onCard(SyntheaPatientFixture.first("Patient", p -> true))
                .edit(patient -> patient.putArray("name").addObject().put("text", "Theo Beispiel"))
                .set("/birthDate", "1931-07-08")
                .without("identifier");

        assertThat(address.review(RULES.get("patient-second"))).isEmpty();
        assertThat(otherPerson.review(RULES.get("patient-second"))).hasSize(1);
    }

    private static Stream<Example> entries() {
        return Stream.of(
                withBadValue("entry-malformed", RuleExamplesTest::observation, "/id", "no id"),
                withBadValue("type-unsupported", RuleExamplesTest::observation, "/resourceType", "Basic"),
                new Example(
                        "section-wrong",
                        RuleExamplesTest::observation,
                        scenario -> scenario.inSection(Section.BILLING)),
                new Example(
                        "entry-twice", RuleExamplesTest::observation, scenario -> scenario.edit(scenario::withEntry)));
    }

    private static Stream<Example> references() {
        return Stream.of(
                withBadValue("reference-unresolved", RuleExamplesTest::observation, "/encounter/reference", UNKNOWN_ID),
                withBadValue(
                        "reference-outside",
                        RuleExamplesTest::report,
                        "/encounter/reference",
                        "Encounter?identifier=urn:oid:1.2.3|77"),
                withBadValue(
                        "reference-form-unknown",
                        RuleExamplesTest::report,
                        "/performer/0/reference",
                        "the laboratory next door"),
                withBadValue("patient-foreign", RuleExamplesTest::observation, "/subject/reference", UNKNOWN_ID),
                new Example(
                        "patient-uncertain",
                        RuleExamplesTest::observation,
                        scenario -> scenario.edit(
                                observation -> observation.putObject("subject").put("display", "the man in bed 3"))),
                new Example(
                        "patient-second",
                        RuleExamplesTest::patient,
                        scenario -> scenario.onCard(SyntheaPatientFixture.first("Patient", p -> true))
                                .set("/id", "somebody-else")
                                .set("/birthDate", "1931-07-08")));
    }

    private static Stream<Example> corrections() {
        return Stream.of(
                new Example(
                        "correction-without-version",
                        RuleExamplesTest::correction,
                        scenario -> scenario.touching(scenario.name(), Optional.empty())),
                new Example(
                        "correction-of-nothing",
                        RuleExamplesTest::correction,
                        scenario -> scenario.set("/id", "another")
                                .touching(scenario.name(), Optional.of(SyntheaPatientFixture.changeId("unseen")))),
                withBadValue("emergency-rewritten", RuleExamplesTest::endOfEmergency, "/status", "entered-in-error"),
                new Example(
                        "fact-untouched",
                        BillingRuleExamples::claim,
                        scenario -> scenario.notTouching("billed|Encounter")),
                new Example(
                        "touch-unfounded",
                        RuleExamplesTest::observation,
                        scenario -> scenario.touching("billed|Encounter/77", Optional.empty())));
    }

    private static ReviewScenario observation() {
        return ReviewScenario.of(SyntheaPatientFixture.first("Observation", observation -> true));
    }

    private static ReviewScenario report() {
        return ReviewScenario.of(SyntheaPatientFixture.first("DiagnosticReport", report -> report.has("performer")));
    }

    private static ReviewScenario patient() {
        return ReviewScenario.of(SyntheaPatientFixture.first("Patient", patient -> true));
    }

    /** Returns a scenario that updates a Condition and correctly names the version that it replaces. */
    private static ReviewScenario endOfEmergency() {
        ObjectNode consent = (ObjectNode)
                FhirJsonCodec.read("""
                {"resourceType": "Consent", "id": "c1", "status": "active", "policyRule": {"text": "%s"},
                 "provision": {"purpose": [{"code": "ETREAT"}],
                  "actor": [{"reference": {"identifier": {"value": "clinic"}}}],
                  "period": {"start": "2026-03-01T12:00:00Z", "end": "2026-03-02T12:00:00Z"}}}
                """.formatted(EmergencyConsent.POLICY).getBytes(StandardCharsets.UTF_8));
        return ReviewScenario.of(consent).onCard(consent.deepCopy()).set("/status", "inactive");
    }

    private static ReviewScenario correction() {
        ObjectNode condition = SyntheaPatientFixture.first("Condition", any -> true);
        ReviewScenario scenario = ReviewScenario.of(condition).onCard(condition.deepCopy());
        return scenario.touching(scenario.name(), Optional.of(SyntheaPatientFixture.changeId(scenario.name())));
    }
}

package health.countersign.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.domain.ReviewFinding;
import health.countersign.rules.rule.SharedRuleCatalog;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class RuleSetTest {
    private static final Pattern SENTENCE = Pattern.compile("[A-Z].*\\.");

    @Test
    void aSettingTurnsARefusalIntoARemark() {
        RuleSettings settings = RuleSettings.of(Map.of("severity.care-uncited", "remark"));
        RuleSet rules = RuleSet.of(settings, SharedRuleCatalog.all(settings));

        ReviewVerdict verdict =
                ReviewScenario.of(SyntheaPatientFixture.claim()).uncited().review(rules);

        assertThat(verdict.approves()).isTrue();
        assertThat(verdict.remarks()).extracting(ReviewFinding::code).contains("care-uncited");
    }

    @Test
    void aSeverityForAnUnknownRuleIsAnError() {
        RuleSettings settings = RuleSettings.of(Map.of("severity.no-such-rule", "refuse"));

        assertThatThrownBy(() -> RuleSet.of(settings, SharedRuleCatalog.all(settings)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("no-such-rule");
    }

    @Test
    void reportsAllInvalidSettingsTogether() {
        Map<String, String> values =
                Map.of("cents", "few", "within.Starship", "P1D", "color", "red", "encounter-slack", "P1D");

        assertThatThrownBy(() -> RuleSettings.of(values))
                .hasMessageContaining("cents, color, within.Starship")
                .hasMessageNotContaining("encounter-slack");
    }

    @Test
    void thresholdsAreConfigurable() {
        RuleSettings settings =
                RuleSettings.of(Map.of("cents", "0.5", "encounter-slack", "PT1H", "within.Observation", "P9D"));

        assertThat(settings.cents()).isEqualTo(new BigDecimal("0.5"));
        assertThat(settings.encounterSlack()).isEqualTo(Duration.ofHours(1));
        assertThat(settings.within("Observation")).contains(Duration.ofDays(9));
        assertThat(settings.within("Procedure")).contains(Duration.ofDays(2));
        assertThat(settings.within("Condition")).isEmpty();
    }

    @Test
    void catalogDescribesEveryCode() {
        RuleSet rules = RuleSet.of(RuleSettings.defaults(), SharedRuleCatalog.all(RuleSettings.defaults()));

        assertThat(rules.catalog()).containsKeys("entry-malformed", "billed-twice");
        assertThat(rules.catalog().values())
                .allMatch(sentence -> SENTENCE.matcher(sentence).matches());
        assertThat(rules.catalog().keySet())
                .allSatisfy(code -> assertThat(ReviewFinding.of(code).code()).isEqualTo(code));
    }

    @Test
    void skipsOtherRulesAfterStructuralRefusal() {
        RuleSet rules = RuleSet.of(RuleSettings.defaults(), SharedRuleCatalog.all(RuleSettings.defaults()));
        ReviewScenario scenario = ReviewScenario.of(SyntheaPatientFixture.first("Observation", observation -> true))
                .set("/resourceType", "Basic")
                .set("/subject/reference", "urn:uuid:nobody");

        assertThat(scenario.review(rules).refusals())
                .extracting(ReviewFinding::code)
                .containsExactly("type-unsupported");
    }
}

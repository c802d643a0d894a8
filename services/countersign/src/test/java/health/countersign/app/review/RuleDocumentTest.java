package health.countersign.app.review;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.billing.BillingRules;
import health.countersign.insurance.InsuranceRules;
import health.countersign.medical.MedicalRules;
import health.countersign.processes.RepositoryFiles;
import health.countersign.rules.RuleSet;
import health.countersign.rules.RuleSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Checks that the table in docs/review/reference.md matches the rule sets. */
class RuleDocumentTest {
    @Test
    void documentMatchesRuleSets() throws IOException {
        RuleSettings settings = RuleSettings.defaults();
        Map<String, RuleSet> ruleSets = new LinkedHashMap<>();
        ruleSets.put("medical", MedicalRules.ruleSet(settings));
        ruleSets.put("billing", BillingRules.ruleSet(settings));
        ruleSets.put("insurance", InsuranceRules.ruleSet(settings));
        RuleSet all = ruleSets.get("medical");

        String table = all.catalog().entrySet().stream()
                .map(rule -> "| `%s` | %s | %s | %s |"
                        .formatted(
                                rule.getKey(),
                                rule.getValue(),
                                all.severity(rule.getKey()).name().toLowerCase(Locale.ROOT),
                                appliedBy(rule.getKey(), ruleSets)))
                .collect(Collectors.joining("\n"));

        assertThat(Files.readString(RepositoryFiles.resolve("docs/review/reference.md")))
                .contains(table);
        ruleSets.values().forEach(ruleSet -> assertThat(all.catalog()).containsAllEntriesOf(ruleSet.catalog()));
    }

    private static String appliedBy(String code, Map<String, RuleSet> ruleSets) {
        long applying = ruleSets.values().stream()
                .filter(ruleSet -> ruleSet.catalog().containsKey(code))
                .count();
        return applying == ruleSets.size() ? "all" : "medical";
    }
}

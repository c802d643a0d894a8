package health.countersign.app.consortium;

import health.countersign.billing.BillingRules;
import health.countersign.domain.CanonicalJson;
import health.countersign.insurance.InsuranceRules;
import health.countersign.medical.MedicalRules;
import health.countersign.member.report.FindingCatalog;
import health.countersign.rules.RuleSet;
import health.countersign.rules.RuleSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Writes the public catalog of finding codes and their messages. A finding is a problem that a review rule reports in a
 * change.
 */
final class FindingCatalogWriter {
    private FindingCatalogWriter() {}

    /**
     * Writes the catalog that maps the codes of review findings to their messages, and returns the path of its file.
     * The file is rewritten at each start.
     */
    static Path write(Path file) throws IOException {
        RuleSettings settings = RuleSettings.of(Map.of());
        Map<String, Object> messages = new TreeMap<>();
        Stream.of(MedicalRules.ruleSet(settings), BillingRules.ruleSet(settings), InsuranceRules.ruleSet(settings))
                .map(RuleSet::catalog)
                .forEach(rules -> messages.putAll(new FindingCatalog(rules).all()));
        Files.createDirectories(file.getParent());
        Files.write(file, CanonicalJson.bytes(messages));
        return file;
    }
}

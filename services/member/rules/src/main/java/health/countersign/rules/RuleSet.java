package health.countersign.rules;

import health.countersign.accounts.authorization.DeadlinePolicy;
import health.countersign.domain.ReviewFinding;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The rules of one organization in evaluation order, each with its severity. */
public final class RuleSet {
    private static final List<ReviewRule> STRUCTURAL_RULES = PrerequisiteReviewRules.all();

    private final List<RatedRule> rules;
    private final DeadlinePolicy deadlines;

    private RuleSet(List<RatedRule> rules, DeadlinePolicy deadlines) {
        this.deadlines = deadlines;
        this.rules = List.copyOf(rules);
    }

    /** Combines groups of rules in the given order. Severities in the settings override the rules' defaults. */
    @SafeVarargs
    public static RuleSet of(RuleSettings settings, List<RatedRule>... groups) {
        List<RatedRule> rules = new ArrayList<>();
        for (List<RatedRule> group : groups) {
            rules.addAll(group);
        }
        settings.requireKnown(rules.stream().map(rated -> rated.rule().code()).toList());
        return new RuleSet(rules.stream().map(settings::applySeverity).toList(), settings.deadlines());
    }

    /** Returns the deadlines for prior authorizations, which the work lists share with the rules. */
    public DeadlinePolicy deadlines() {
        return deadlines;
    }

    /**
     * Runs all review rules on a change, so that the author can fix every defect at once. The structural checks run
     * first. If the change fails one of them, for example because of an unsupported resource type, the remaining rules
     * are skipped.
     *
     * @throws RuleFailedException if a rule throws
     */
    public ReviewVerdict review(ProposedChange change, ReviewerCardView card) {
        List<ReviewFinding> refusals = new ArrayList<>();
        STRUCTURAL_RULES.forEach(rule -> refusals.addAll(check(rule, change, card)));
        if (!refusals.isEmpty()) {
            return new ReviewVerdict(refusals, List.of());
        }
        List<ReviewFinding> remarks = new ArrayList<>();
        for (RatedRule rated : rules) {
            List<ReviewFinding> target = rated.severity() == Severity.REFUSE ? refusals : remarks;
            target.addAll(check(rated.rule(), change, card));
        }
        return new ReviewVerdict(refusals, remarks);
    }

    private static List<ReviewFinding> check(ReviewRule rule, ProposedChange change, ReviewerCardView card) {
        try {
            return rule.check(change, card).limit(ReviewVerdict.MAX_PER_RULE).toList();
        } catch (RuntimeException e) {
            throw new RuleFailedException(rule.code(), e);
        }
    }

    /**
     * Returns the descriptions of all rules, in evaluation order. The key is a rule's code, and the value is its
     * explanation.
     */
    public Map<String, String> catalog() {
        Map<String, String> catalog = new LinkedHashMap<>();
        STRUCTURAL_RULES.forEach(rule -> catalog.put(rule.code(), rule.sentence()));
        rules.forEach(rated -> catalog.put(rated.rule().code(), rated.rule().sentence()));
        return catalog;
    }

    /** Returns the severity of the rule with this code. */
    public Severity severity(String code) {
        return rules.stream()
                .filter(rated -> rated.rule().code().equals(code))
                .map(RatedRule::severity)
                .findFirst()
                .orElse(Severity.REFUSE);
    }

    /** A review rule and its severity, which decides whether a violation blocks the change or is only reported. */
    public record RatedRule(ReviewRule rule, Severity severity) {
        public static RatedRule refuse(ReviewRule rule) {
            return new RatedRule(rule, Severity.REFUSE);
        }

        public static RatedRule remark(ReviewRule rule) {
            return new RatedRule(rule, Severity.REMARK);
        }
    }
}

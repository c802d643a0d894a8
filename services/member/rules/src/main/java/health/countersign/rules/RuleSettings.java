package health.countersign.rules;

import health.countersign.accounts.authorization.DeadlinePolicy;
import health.countersign.rules.resource.ResourceSectionTable;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * An organization's configuration of its review rules.
 *
 * @param cents the rounding tolerance for monetary totals. Despite the name, it is given in the currency's main unit,
 *     such as dollars.
 * @param encounterSlack how long before or after its encounter a resource may begin. A resource that exceeds this limit
 *     is reported as outside its encounter.
 * @param within for each FHIR type, how long before or after its encounter a resource may begin until it is reported as
 *     far outside the encounter. These limits override the defaults in {@code ResourceSectionTable}.
 * @param severities a map from rule code to severity; overrides the rule set's defaults
 * @param deadlines the time that a payer has to decide a request for prior authorization
 */
public record RuleSettings(
        BigDecimal cents,
        Duration encounterSlack,
        Map<String, Duration> within,
        Map<String, Severity> severities,
        DeadlinePolicy deadlines) {
    private static final String CENTS = "cents";
    private static final String SLACK = "encounter-slack";
    private static final String DEADLINE = "authorization-deadline";
    private static final String URGENT_DEADLINE = "urgent-authorization-deadline";
    private static final String WITHIN = "within.";
    private static final String SEVERITY = "severity.";

    public RuleSettings {
        within = Map.copyOf(within);
        severities = Map.copyOf(severities);
        if (cents.signum() < 0) {
            throw new IllegalArgumentException("the rule setting 'cents' must not be negative");
        }
        if (encounterSlack.isNegative()) {
            throw new IllegalArgumentException("the rule setting 'encounter-slack' must not be negative");
        }
    }

    public static RuleSettings defaults() {
        return new RuleSettings(new BigDecimal("0.01"), Duration.ZERO, Map.of(), Map.of(), DeadlinePolicy.DEFAULT);
    }

    /**
     * Parses the rule settings from key-value pairs. The supported keys are:
     *
     * <ul>
     *   <li>{@code cents}: a decimal number
     *   <li>{@code encounter-slack}, {@code authorization-deadline}, {@code urgent-authorization-deadline} and
     *       {@code within.<Type>}: an ISO 8601 duration
     *   <li>{@code severity.<code>}: {@code refuse} or {@code remark}
     * </ul>
     *
     * @throws IllegalArgumentException naming every invalid entry
     */
    public static RuleSettings of(Map<String, String> texts) {
        List<String> problems = new ArrayList<>();
        RuleSettings settings = defaults();
        for (Map.Entry<String, String> text : new TreeMap<>(texts).entrySet()) {
            try {
                settings = settings.with(text.getKey(), text.getValue());
            } catch (IllegalArgumentException | DateTimeException e) {
                problems.add(text.getKey());
            }
        }
        if (!problems.isEmpty()) {
            throw new IllegalArgumentException("these review rule settings have an unknown name or an invalid value: "
                    + String.join(", ", problems));
        }
        return settings;
    }

    /**
     * Returns how long before or after its encounter a resource of this type is allowed to begin. Returns empty if the
     * type has no such limit.
     */
    public Optional<Duration> within(String type) {
        Optional<Duration> set = Optional.ofNullable(within.get(type));
        return set.or(() -> ResourceSectionTable.r4().row(type).within());
    }

    /** Returns a copy with a different severity for one rule. */
    public RuleSettings withSeverity(String code, Severity severity) {
        return new RuleSettings(cents, encounterSlack, within, plus(severities, code, severity), deadlines);
    }

    RuleSet.RatedRule applySeverity(RuleSet.RatedRule rule) {
        Severity severity = severities.getOrDefault(rule.rule().code(), rule.severity());
        return new RuleSet.RatedRule(rule.rule(), severity);
    }

    void requireKnown(Collection<String> codes) {
        List<String> unknown = severities.keySet().stream()
                .filter(code -> !codes.contains(code))
                .sorted()
                .toList();
        if (!unknown.isEmpty()) {
            throw new IllegalArgumentException(
                    "severities are configured for review rules that do not exist: " + String.join(", ", unknown));
        }
    }

    private RuleSettings with(String name, String value) {
        if (name.equals(CENTS)) {
            return new RuleSettings(new BigDecimal(value), encounterSlack, within, severities, deadlines);
        }
        if (name.equals(SLACK)) {
            return new RuleSettings(cents, Duration.parse(value), within, severities, deadlines);
        }
        if (name.equals(DEADLINE) || name.equals(URGENT_DEADLINE)) {
            DeadlinePolicy changed = name.equals(DEADLINE)
                    ? new DeadlinePolicy(Duration.parse(value), deadlines.urgent())
                    : new DeadlinePolicy(deadlines.standard(), Duration.parse(value));
            return new RuleSettings(cents, encounterSlack, within, severities, changed);
        }
        if (name.startsWith(WITHIN) && ResourceSectionTable.r4().supports(name.substring(WITHIN.length()))) {
            Map<String, Duration> extended = plus(within, name.substring(WITHIN.length()), Duration.parse(value));
            return new RuleSettings(cents, encounterSlack, extended, severities, deadlines);
        }
        if (name.startsWith(SEVERITY)) {
            return withSeverity(name.substring(SEVERITY.length()), severity(value));
        }
        throw new IllegalArgumentException(name);
    }

    private static Severity severity(String value) {
        return EnumSet.allOf(Severity.class).stream()
                .filter(severity -> severity.name().toLowerCase(Locale.ROOT).equals(value))
                .findFirst()
                .orElseThrow(IllegalArgumentException::new);
    }

    private static <V> Map<String, V> plus(Map<String, V> map, String key, V value) {
        Map<String, V> extended = new TreeMap<>(map);
        extended.put(key, value);
        return extended;
    }
}

package health.countersign.medical;

import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.TimeRange;
import health.countersign.rules.CardEntry;
import health.countersign.rules.ProposedChange;
import health.countersign.rules.ReviewRule;
import health.countersign.rules.ReviewerCardView;
import health.countersign.rules.RuleSettings;
import health.countersign.rules.resource.CitableEntryFields;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Review rules that check whether a clinical resource's start time falls within its Encounter. These rules only warn
 * and do not block a change, because in real data one resource in ten fails the check. Results and orders can follow a
 * visit by hours or weeks (see infra/synthea/data.md).
 */
final class ClinicalDateRules {
    /**
     * The types that refer to a visit, but are dated by their creation or by a billing period. Neither date has to fall
     * within the visit. The rule {@code claim-period-differs} checks that a claim's period includes the visit.
     */
    private static final Set<String> BILLING_TYPES = Set.of("Claim", "ExplanationOfBenefit");

    private ClinicalDateRules() {}

    /**
     * Returns the rule that flags a resource whose start time is shortly before or after the visit that it references.
     * If the gap exceeds a limit, {@link #farFromVisit} flags the resource instead. That limit is configured per
     * resource type.
     */
    static ReviewRule outsideVisit(RuleSettings settings) {
        return ReviewRule.perEntry(
                "outside-visit",
                "The entry's start time is outside the visit that it references.",
                (entry, change, card) -> findingIf(distance(entry, change, card)
                        .filter(gap -> !BILLING_TYPES.contains(entry.type()))
                        .filter(gap -> gap.compareTo(settings.encounterSlack()) > 0)
                        .filter(gap -> !tooFar(entry, gap, settings))
                        .isPresent()));
    }

    /**
     * Returns the rule that flags a resource whose start time lies far outside the period of its Encounter. Such a
     * resource cannot belong to that Encounter.
     */
    static ReviewRule farFromVisit(RuleSettings settings) {
        return ReviewRule.perEntry(
                "far-from-visit",
                "The entry's start time is too long before or after the visit that it references.",
                (entry, change, card) -> findingIf(distance(entry, change, card)
                        .filter(gap -> tooFar(entry, gap, settings))
                        .isPresent()));
    }

    /** Returns the rule that flags an unparsable date, which would otherwise bypass every timing rule. */
    static ReviewRule unreadableDate() {
        return ReviewRule.perEntry(
                "date-unreadable", "The entry's date is not in a valid format.", (entry, change, card) -> {
                    String period = entry.fields().period();
                    return findingIf(!period.isEmpty()
                            && !period.startsWith("/")
                            && TimeRange.startOfSummary(period).isEmpty());
                });
    }

    /** Returns the rule that flags a period that ends before it begins. */
    static ReviewRule endsBeforeStart() {
        return ReviewRule.perEntry(
                "ends-before-it-begins",
                "The entry's period ends before it begins.",
                (entry, change, card) ->
                        findingIf(TimeRange.ofSummary(entry.fields().period())
                                .filter(span -> span.latest().isBefore(span.earliest()))
                                .isPresent()));
    }

    private static boolean tooFar(CardEntry entry, Duration gap, RuleSettings settings) {
        return settings.within(entry.type())
                .filter(within -> gap.compareTo(within) > 0)
                .isPresent();
    }

    private static Optional<Duration> distance(CardEntry entry, ProposedChange change, ReviewerCardView card) {
        CitableEntryFields index = entry.fields();
        Optional<TimeRange> began = TimeRange.startOfSummary(index.period());
        Optional<TimeRange> visit = Optional.of(index.encounter())
                .filter(name -> !name.isEmpty())
                .flatMap(name -> change.resolve(FhirReference.of(name), card))
                .flatMap(encounter -> visitRange(encounter.fields().period()));
        return began.flatMap(begin -> visit.map(begin::distance));
    }

    /** Returns the time range of a visit. A visit without an end is still in progress, so its range is open-ended. */
    private static Optional<TimeRange> visitRange(String period) {
        return period.endsWith("/")
                ? TimeRange.startOfSummary(period).map(begin -> new TimeRange(begin.earliest(), Instant.MAX))
                : TimeRange.ofSummary(period);
    }

    private static Stream<String> findingIf(boolean violated) {
        return violated ? Stream.of("") : Stream.empty();
    }
}

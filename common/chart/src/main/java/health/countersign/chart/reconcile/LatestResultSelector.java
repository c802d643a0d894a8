package health.countersign.chart.reconcile;

import static health.countersign.fhir.value.FhirJson.text;

import health.countersign.chart.reading.ReadingContext;
import health.countersign.chart.reading.RecordedTime;
import health.countersign.chart.reading.TestIdentity;
import health.countersign.fhir.value.ResourceStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Selects the latest results of one test. Only a correction or a clearly later result displaces a result. */
final class LatestResultSelector<T> {
    /** A result is compared with the newest result of this many kinds. Each set of components is a kind. */
    private static final int MAX_KINDS = 16;

    private enum Stage {
        PRELIMINARY,
        FINAL,
        CORRECTED
    }

    private final Set<Measurement<T>> corrected;
    private final List<Measurement<T>> newest;
    private final List<Measurement<T>> latest;

    /** Selects among at least one result. The results must be ordered newest first. */
    LatestResultSelector(List<Measurement<T>> results) {
        this.corrected = findCorrected(results);
        List<Measurement<T>> valid =
                results.stream().filter(each -> !corrected.contains(each)).toList();
        List<Measurement<T>> usable = valid.stream()
                .filter(each -> TestIdentity.hasUsableValue(each.resource()))
                .toList();
        this.newest = findNewestOfEachKind(usable, valid.getFirst().entry().context());
        List<Measurement<T>> undisplaced = usable.stream()
                .filter(result -> newest.stream().noneMatch(later -> displaces(later, result)))
                .toList();
        this.latest = undisplaced.isEmpty() ? List.of(valid.getFirst()) : undisplaced;
    }

    /** Returns the results for which a correction or a final result of the same time exists. */
    Set<Measurement<T>> corrected() {
        return corrected;
    }

    /** Returns the results that nothing displaces. There are several if their order is unknown. */
    List<Measurement<T>> latest() {
        return latest;
    }

    /** Returns whether one of the latest results keeps a further result from being among them. */
    boolean outdates(Measurement<T> result) {
        return TestIdentity.hasUsableValue(result.resource())
                ? newest.stream().anyMatch(later -> displaces(later, result) && latest.contains(later))
                : latest.stream()
                        .anyMatch(later -> TestIdentity.hasUsableValue(later.resource())
                                || later.time().isAfter(result.time()));
    }

    /** The results of a culture are exempt from corrections, because each can name another organism. */
    private static <T> Set<Measurement<T>> findCorrected(List<Measurement<T>> results) {
        return Groups.by(results.stream().filter(each -> each.time().isKnown()).toList(), Measurement::slot).stream()
                .filter(all -> all.size() > 1)
                .flatMap(all -> findCorrectedInSlot(all.stream()
                        .filter(each -> TestIdentity.hasUsableValue(each.resource())
                                && !TestIdentity.isCulture(each.resource()))
                        .toList()))
                .collect(Collectors.toSet());
    }

    /** Returns the results that can displace others. A result that is dated in the future displaces none. */
    private static <T> List<Measurement<T>> findNewestOfEachKind(List<Measurement<T>> usable, ReadingContext context) {
        Instant tomorrow = context.now().plus(Duration.ofDays(1));
        return Groups.by(usable, LatestResultSelector::kindOf).stream()
                .limit(MAX_KINDS)
                .flatMap(kind -> kind.stream()
                        .filter(each -> each.time().isKnown()
                                && !each.time().beginsAfter(tomorrow, context.zone())
                                && TestIdentity.isConclusive(each.resource()))
                        .findFirst()
                        .stream())
                .toList();
    }

    private static List<?> kindOf(Measurement<?> result) {
        return List.of(
                result.time().instant().isEmpty(),
                hasCollectionTime(result),
                TestIdentity.isNumeric(result.resource()),
                TestIdentity.componentKeys(result.resource()));
    }

    /** A text does not replace a number, and a panel does not replace one with other components. */
    private static boolean covers(Measurement<?> later, Measurement<?> result) {
        return (TestIdentity.isNumeric(later.resource()) || !TestIdentity.isNumeric(result.resource()))
                && TestIdentity.componentKeys(later.resource())
                        .containsAll(TestIdentity.componentKeys(result.resource()));
    }

    private static <T> Stream<Measurement<T>> findCorrectedInSlot(List<Measurement<T>> results) {
        return results.stream()
                .filter(each -> stageOf(each) != Stage.PRELIMINARY
                        && ResourceStatus.of(each.resource()) != ResourceStatus.UNKNOWN
                        && TestIdentity.isConclusive(each.resource()))
                .reduce((found, each) ->
                        corrects(each, found) || stageOf(each).compareTo(stageOf(found)) > 0 ? each : found)
                .stream()
                .flatMap(best -> results.stream().filter(each -> corrects(best, each)));
    }

    /** Without a time of day, two final results can be from two specimens of that day. */
    private static boolean corrects(Measurement<?> correction, Measurement<?> result) {
        Stage stage = stageOf(correction);
        if (issued(result).isAfter(issued(correction)) || !covers(correction, result)) {
            return false;
        }
        return result.time().instant().isEmpty()
                ? stage == Stage.CORRECTED && stageOf(result) == Stage.PRELIMINARY
                : stage.compareTo(stageOf(result)) > 0
                        || (stage == Stage.CORRECTED && issued(correction).isAfter(issued(result)));
    }

    /** Cultures are drawn in sets, of which one can stay sterile. */
    private static boolean displaces(Measurement<?> later, Measurement<?> result) {
        RecordedTime end = result.entry().time(text(result.resource(), "effectivePeriod", "end"));
        return later.time().isAfter(result.time())
                && (!TestIdentity.isCulture(result.resource()) || later.time().daysAfter(result.time()) > 1)
                && later.time().isAfter(end.orElse(result.time()))
                && (hasCollectionTime(later) || !hasCollectionTime(result))
                && covers(later, result);
    }

    /** A result that has only the time of its report may have been collected much earlier. */
    private static boolean hasCollectionTime(Measurement<?> result) {
        return Stream.of("effectiveDateTime", "effectivePeriod", "effectiveInstant", "effectiveTiming")
                .anyMatch(result.resource()::has);
    }

    private static RecordedTime issued(Measurement<?> result) {
        return result.entry().time(text(result.resource(), "issued"));
    }

    private static Stage stageOf(Measurement<?> result) {
        return result.entries().stream()
                .map(entry -> switch (ResourceStatus.of(entry.resource())) {
                    case CORRECTED, AMENDED -> Stage.CORRECTED;
                    case PRELIMINARY, REGISTERED -> Stage.PRELIMINARY;
                    default -> Stage.FINAL;
                })
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }
}

package health.countersign.chart.reconcile;

import health.countersign.chart.reading.Assertion;
import health.countersign.chart.reading.RecordedTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Separates earlier episodes, such as last year's infection, from the statements that apply or contradict today. */
final class EpisodeSplitter {
    private EpisodeSplitter() {}

    static <T> List<List<Statement<T>>> split(List<Statement<T>> statements) {
        List<Statement<T>> ordered = statements.stream()
                .sorted(Comparator.comparing(each -> each.assertion().start(), RecordedTime.OLDEST_FIRST))
                .toList();
        Optional<Statement<T>> firstOpen = ordered.stream()
                .filter(each -> !each.is(Assertion.Stance.ENDED))
                .findFirst();
        Map<Boolean, List<Statement<T>>> isEarlier = ordered.stream()
                .collect(Collectors.partitioningBy(each -> each.is(Assertion.Stance.ENDED)
                        && firstOpen
                                .map(open -> isOverBefore(each.assertion(), open.assertion()))
                                .orElse(true)));
        return Stream.concat(Stream.of(isEarlier.get(false)), groupOverlapping(isEarlier.get(true)).stream())
                .filter(episode -> !episode.isEmpty())
                .toList();
    }

    private static <T> List<List<Statement<T>>> groupOverlapping(List<Statement<T>> ended) {
        List<List<Statement<T>>> episodes = new ArrayList<>();
        Assertion last = null;
        for (Statement<T> statement : ended) {
            Assertion next = statement.assertion();
            if (last == null || isOverBefore(last, next)) {
                episodes.add(new ArrayList<>());
                last = next;
            } else if (!last.end().isKnown() || next.end().isAfter(last.end())) {
                last = next;
            }
            episodes.get(episodes.size() - 1).add(statement);
        }
        return episodes;
    }

    /** One course can end on the day on which the next begins. */
    private static boolean isOverBefore(Assertion ended, Assertion next) {
        return next.start().isAfter(ended.end())
                || (ended.end().isKnown()
                        && !ended.end().isAfter(next.start())
                        && next.start().isAfter(ended.start()));
    }
}

package health.countersign.chart.reconcile;

import health.countersign.chart.reading.Severity;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * The results of one test, in any unit.
 *
 * @param <T> the caller's type of entry, which holds an Observation
 */
public final class ResultSeries<T> {
    private final List<Measurement<T>> results;
    private final Function<Measurement<T>, Line<T>> toLine;
    private final Set<Measurement<T>> latestResults;
    private final List<Line<T>> latest;

    /** Creates the series of at least one result, which must be ordered newest first. */
    ResultSeries(List<Measurement<T>> results, SourceFinder<T> sources, Decisions decisions) {
        LatestResultSelector<T> selector = new LatestResultSelector<>(results);
        this.results = results;
        this.toLine = result -> result.toLine(selector.corrected().contains(result), sources, decisions);
        this.latestResults = new LinkedHashSet<>(selector.latest());
        this.latest = latestResults.stream()
                .map(toLine)
                .sorted(Comparator.comparing(line -> line.reading().severity()))
                .toList();
    }

    /** Returns the results that nothing displaces, most severe first. There are several if their order is unknown. */
    public List<Line<T>> latest() {
        return latest;
    }

    /** Reads the other results, newest first. A newer result that was canceled or has no value is among them. */
    public List<Line<T>> others() {
        return results.stream()
                .filter(each -> !latestResults.contains(each))
                .map(toLine)
                .toList();
    }

    /** Returns the severity of the most severe latest result. */
    public Severity severity() {
        return latest.get(0).reading().severity();
    }
}

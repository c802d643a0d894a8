package health.countersign.chart.reconcile;

import java.time.Instant;
import java.util.stream.Stream;

/**
 * The results that the reader may see of one {@linkplain health.countersign.fhir.search.ObservationSeriesKey series}.
 * They are loaded only when a stream reaches them.
 *
 * @param <T> the caller's type of entry
 */
public interface ResultHistory<T> {
    Stream<RecordEntry<T>> newestFirst();

    /** Returns the results from one time through another. A day without a time counts as its start in UTC. */
    Stream<RecordEntry<T>> between(Instant first, Instant last);
}

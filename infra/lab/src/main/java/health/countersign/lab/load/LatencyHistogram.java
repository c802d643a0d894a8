package health.countersign.lab.load;

import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/** Histogram of latencies, with a precision of three significant digits. */
public final class LatencyHistogram {
    private static final double MILLION = 1e6;
    private static final int DIGITS = 3;

    private final Histogram nanos = new Histogram(TimeUnit.HOURS.toNanos(1), DIGITS);

    public void add(long delay) {
        nanos.recordValue(Math.max(0, Math.min(delay, nanos.getHighestTrackableValue())));
    }

    /** Returns a histogram with the values of both this one and the other. */
    LatencyHistogram plus(LatencyHistogram other) {
        LatencyHistogram both = new LatencyHistogram();
        both.nanos.add(nanos);
        both.nanos.add(other.nanos);
        return both;
    }

    /** Returns the latency at a percentile, in milliseconds. */
    double percentile(double percent) {
        return nanos.getValueAtPercentile(percent) / MILLION;
    }

    long count() {
        return nanos.getTotalCount();
    }

    @Override
    public String toString() {
        return "p50 %,.0f ms, p99 %,.0f ms, p99.9 %,.0f ms".formatted(percentile(50), percentile(99), percentile(99.9));
    }
}

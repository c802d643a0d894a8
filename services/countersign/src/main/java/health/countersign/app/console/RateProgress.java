package health.countersign.app.console;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.LongSupplier;

/** Adds the rate and the estimated remaining time to a progress report. Both are based on the last five minutes. */
final class RateProgress implements ProgressReporter {
    private static final long SAMPLE_NANOS = Duration.ofSeconds(1).toNanos();
    private static final long WINDOW_NANOS = Duration.ofMinutes(5).toNanos();

    /** The first units include the task's startup time, so an estimate from fewer can be a thousand times too high. */
    private static final long MIN_UNITS_FOR_ESTIMATE = 1_000;

    private final ProgressReporter report;
    private final String unit;
    private final long total;
    private final LongSupplier nanoTime;
    private final Deque<Sample> samples = new ArrayDeque<>();
    private long done;
    private String estimate = "";
    private String remark = "";

    private record Sample(long nanos, long done) {}

    /**
     * Creates a reporter and starts timing the task.
     *
     * @param unit the plural name of the counted units
     * @param total the number of units, or 0 if it is unknown
     */
    RateProgress(ProgressReporter report, String unit, long total, LongSupplier nanoTime) {
        this.report = report;
        this.unit = unit;
        this.total = total;
        this.nanoTime = nanoTime;
        samples.add(new Sample(nanoTime.getAsLong(), 0));
    }

    @Override
    public synchronized void stepTo(long done) {
        this.done = done;
        if (nanoTime.getAsLong() - samples.getLast().nanos() >= SAMPLE_NANOS) {
            updateEstimate();
        }
        report.stepTo(done);
    }

    @Override
    public synchronized void step() {
        stepTo(done + 1);
    }

    @Override
    public synchronized void remark(String text) {
        remark = text.isEmpty() ? "" : ", " + text;
        report.remark(estimate.isEmpty() ? text : estimate + remark);
    }

    @Override
    public synchronized void close() {
        updateEstimate();
        report.close();
    }

    private void updateEstimate() {
        long now = nanoTime.getAsLong();
        while (samples.size() > 1 && now - samples.getFirst().nanos() > WINDOW_NANOS) {
            samples.removeFirst();
        }
        Sample first = samples.getFirst();
        samples.add(new Sample(now, done));
        double rate = (done - first.done()) * 1e9 / Math.max(1, now - first.nanos());
        estimate = "%,.0f %s/s".formatted(rate, unit);
        if (rate > 0 && done >= MIN_UNITS_FOR_ESTIMATE && done < total) {
            estimate += ", about " + format(Duration.ofSeconds((long) Math.ceil((total - done) / rate))) + " left";
        }
        report.remark(estimate + remark);
    }

    private static String format(Duration time) {
        if (time.toHours() > 0) {
            return "%d h %d min".formatted(time.toHours(), time.toMinutesPart());
        }
        return time.toMinutes() > 0
                ? "%d min %d s".formatted(time.toMinutes(), time.toSecondsPart())
                : time.toSeconds() + " s";
    }
}

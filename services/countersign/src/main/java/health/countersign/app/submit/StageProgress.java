package health.countersign.app.submit;

import health.countersign.app.console.ProgressReporter;
import java.util.Optional;
import java.util.function.BiFunction;

/** Reports the progress of the stages that prepare an import. Small imports take no time, and get no report. */
public final class StageProgress implements AutoCloseable {
    private static final int MIN_REPORTED_ENTRIES = 10_000;

    private final Optional<BiFunction<String, Long, ProgressReporter>> reporters;
    private Optional<ProgressReporter> current = Optional.empty();
    private String stage = "";
    private long total;

    private StageProgress(Optional<BiFunction<String, Long, ProgressReporter>> reporters) {
        this.reporters = reporters;
    }

    /**
     * Returns an instance that reports each stage separately.
     *
     * @param reporters starts a report, given the name of a stage and its number of entries
     */
    public static StageProgress of(BiFunction<String, Long, ProgressReporter> reporters) {
        return new StageProgress(Optional.of(reporters));
    }

    static StageProgress silent() {
        return new StageProgress(Optional.empty());
    }

    /** Ends the current stage and starts another. A total of 0 means that the number of entries is unknown. */
    void start(String name, long entries) {
        close();
        stage = name;
        total = entries;
    }

    void stepTo(long done) {
        if (current.isEmpty() && Math.max(done, total) >= MIN_REPORTED_ENTRIES) {
            current = reporters.map(factory -> factory.apply(stage, total));
        }
        current.ifPresent(progress -> progress.stepTo(done));
    }

    /** Ends the current stage. */
    @Override
    public void close() {
        current.ifPresent(ProgressReporter::close);
        current = Optional.empty();
    }
}

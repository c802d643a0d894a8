package health.countersign.lab.command;

import health.countersign.app.console.Console;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.lab.local.LocalConsortium;
import health.countersign.lab.local.LocalConsortiumSettings;
import java.util.function.BiConsumer;

/** Starts a local consortium and reports the progress on the console. */
final class LocalConsortiumStarter {
    private LocalConsortiumStarter() {}

    static LocalConsortium start(Console console, LocalConsortiumSettings settings) {
        long startNanos = System.nanoTime();
        LocalConsortium consortium = LocalConsortium.start(settings, timings(console));
        console.line(upLine(startNanos, settings.files()));
        return consortium;
    }

    /** Returns a listener that prints one line with the startup time of each component. */
    static BiConsumer<String, Long> timings(Console console) {
        return (component, milliseconds) -> console.note("started %-22s %,6d ms".formatted(component, milliseconds));
    }

    /** Returns the line that scripts wait for. They recognize it by its first two words. */
    static String upLine(long startNanos, ConsortiumDirectoryLayout files) {
        return "up after %.1f s, data and logs in %s"
                .formatted((System.nanoTime() - startNanos) / 1e9, files.directory());
    }
}

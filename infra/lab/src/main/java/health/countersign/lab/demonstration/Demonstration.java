package health.countersign.lab.demonstration;

import java.io.IOException;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** One demonstration of the start page. Several threads can run it at once. */
interface Demonstration {
    /**
     * Runs the demonstration, and blocks until it ends.
     *
     * @param steps receives each step when it happens
     * @throws IOException if a request or a file operation fails
     * @throws TimeoutException if a service does not respond in time
     */
    DemonstrationResult run(Consumer<DemonstrationStep> steps) throws IOException, TimeoutException;
}

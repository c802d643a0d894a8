package health.countersign.lab.local;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tracks running components in the order in which they were started, and stops them in reverse order. */
final class LifecycleStack {
    private static final Logger LOG = LoggerFactory.getLogger(LifecycleStack.class);

    /** Stops a component. */
    interface StopAction<T> {
        void stop(T component) throws Exception;
    }

    private record Component(String name, Callable<Void> stop) {}

    private final Deque<Component> running = new ArrayDeque<>();
    private final BiConsumer<String, Long> onStarted;

    /**
     * Creates an empty stack of components.
     *
     * @param onStarted receives each component's name and startup time in milliseconds
     */
    LifecycleStack(BiConsumer<String, Long> onStarted) {
        this.onStarted = onStarted;
    }

    /** Starts a component and registers its stop action. */
    <T> T start(String name, Callable<T> start, StopAction<T> stop) throws Exception {
        long startNanos = System.nanoTime();
        T component = start.call();
        running.push(new Component(name, () -> {
            stop.stop(component);
            return null;
        }));
        onStarted.accept(name, (System.nanoTime() - startNanos) / 1_000_000);
        return component;
    }

    /** Starts a component on a separate thread. Callers that need the component wait for the returned future. */
    <T> CompletableFuture<T> startAsync(String name, Callable<T> start, StopAction<T> stop) {
        long startNanos = System.nanoTime();
        CompletableFuture<T> starting = new CompletableFuture<>();
        Thread thread = new Thread(() -> complete(starting, start), "start " + name);
        thread.start();
        running.push(new Component(name, () -> {
            if (!starting.handle((component, failure) -> failure != null).get()) {
                stop.stop(starting.get());
            }
            return null;
        }));
        return starting.whenComplete((component, failure) -> {
            if (failure == null) {
                onStarted.accept(name, (System.nanoTime() - startNanos) / 1_000_000);
            }
        });
    }

    private static <T> void complete(CompletableFuture<T> starting, Callable<T> start) {
        try {
            starting.complete(start.call());
        } catch (Exception e) { // Pass the exception to the caller through the future.
            starting.completeExceptionally(e);
        }
    }

    /** Stops all components. A component that fails to stop does not prevent the others from stopping. */
    void stop() {
        while (!running.isEmpty()) {
            Component component = running.pop();
            try {
                component.stop().call();
            } catch (Exception e) { // catch every kind of exception and only log it, because the program is exiting
                LOG.atWarn()
                        .addKeyValue("part", component.name())
                        .setCause(e)
                        .log("a component failed to shut down cleanly");
            }
        }
    }
}

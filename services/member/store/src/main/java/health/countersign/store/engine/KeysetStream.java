package health.countersign.store.engine;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reads a long query result in batches, so that only one batch is in memory at a time. */
public final class KeysetStream {
    private KeysetStream() {}

    /**
     * Returns the rows as a lazy stream, which must be consumed within the session's transaction.
     *
     * @param batchAfter returns up to {@code batchSize} rows that follow the given row, or the first rows
     */
    public static <T> Stream<T> of(int batchSize, Function<Optional<T>, List<T>> batchAfter) {
        return Stream.iterate(
                        batchAfter.apply(Optional.empty()),
                        batch -> !batch.isEmpty(),
                        batch -> batch.size() < batchSize ? List.of() : batchAfter.apply(Optional.of(batch.getLast())))
                .flatMap(List::stream);
    }
}

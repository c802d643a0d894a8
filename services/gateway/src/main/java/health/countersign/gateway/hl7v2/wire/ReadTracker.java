package health.countersign.gateway.hl7v2.wire;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Records which values of one segment have been read or deliberately ignored. Not thread-safe. */
final class ReadTracker {
    private final Set<Position> read = new HashSet<>();
    private final Set<Position> partlyRead = new HashSet<>();
    private final Set<Position> ignored = new HashSet<>();

    void markRead(Position position) {
        if (read.add(position)) {
            partlyRead.addAll(position.withAncestors());
        }
    }

    void markIgnored(Position position) {
        ignored.add(position);
    }

    boolean isIgnored(Position position) {
        return position.withAncestors().stream().anyMatch(ignored::contains);
    }

    /** Returns the largest unread parts of a non-empty value, given the value's parts. */
    Stream<Position> unread(Position position, Supplier<List<Value>> parts) {
        if (read.contains(position) || ignored.contains(position)) {
            return Stream.empty();
        }
        return partlyRead.contains(position)
                ? parts.get().stream()
                        .filter(part -> !part.isEmpty())
                        .flatMap(part -> unread(part.position(), part::parts))
                : Stream.of(position);
    }
}

package health.countersign.gateway.delivery;

import health.countersign.gateway.journal.State;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * What became of a try to deliver a message.
 *
 * @param state delivered, waiting or refused
 * @param reason a sentence for whoever works through the list; it may name the patient, and is never logged
 * @param entries the versions that were written or found written, as {@code Type/id/_history/change}
 */
public record Outcome(State state, String reason, List<String> entries) {
    public Outcome {
        entries = List.copyOf(entries);
    }

    public static Outcome delivered(List<String> entries) {
        return new Outcome(State.DELIVERED, "", entries);
    }

    /** It may succeed later as it is: it is tried again, less and less often. */
    public static Outcome waits(String reason) {
        return new Outcome(State.WAITING, reason, List.of());
    }

    /** Somebody has to correct it. */
    public static Outcome refused(String reason) {
        return new Outcome(State.REFUSED, reason, List.of());
    }

    /** Takes the next step if this one was delivered; the entries of both count. */
    public Future<Outcome> then(Supplier<Future<Outcome>> next) {
        if (state != State.DELIVERED) {
            return Future.succeededFuture(this);
        }
        return next.get()
                .map(later -> new Outcome(
                        later.state,
                        later.reason,
                        Stream.concat(entries.stream(), later.entries.stream()).toList()));
    }
}

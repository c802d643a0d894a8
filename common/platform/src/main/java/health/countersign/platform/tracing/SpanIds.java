package health.countersign.platform.tracing;

import health.countersign.domain.ChangeId;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The ids that place a span in a trace. The ids of a change's root span are derived from the change id, so that
 * programs need not exchange or store a trace context.
 *
 * <p>A context in Kafka headers would not work, because one record concerns many changes and a ledger transaction has
 * no headers. It would also let other organizations see a caller's trace id and control our sampling. The cost is a
 * flat trace: every span is a child of the root, and links connect requests and resubmissions.
 *
 * @param traceId 32 hex digits
 * @param spanId 16 hex digits
 * @param parentId the id of the parent span in the same trace; empty for a root span
 */
public record SpanIds(String traceId, String spanId, Optional<String> parentId) {
    private static final int TRACE_ID_DIGITS = 32;
    private static final int SPAN_ID_DIGITS = 16;

    /** Returns the ids of the root span of a change's trace: the first 32 digits of its id, and the next 16. */
    public static SpanIds rootOf(ChangeId change) {
        return new SpanIds(
                change.hex().substring(0, TRACE_ID_DIGITS),
                change.hex().substring(TRACE_ID_DIGITS, TRACE_ID_DIGITS + SPAN_ID_DIGITS),
                Optional.empty());
    }

    /** Returns the ids of a new span in the given trace. */
    public static SpanIds create(String traceId, Optional<String> parentId) {
        return new SpanIds(traceId, randomSpanId(), parentId);
    }

    /** Returns the id of a new trace. */
    public static String randomTraceId() {
        return randomSpanId() + randomSpanId();
    }

    private static String randomSpanId() {
        return HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong());
    }

    /** Returns the ids of a new child of this span. */
    public SpanIds child() {
        return create(traceId, Optional.of(spanId));
    }
}

package health.countersign.fhirapi.write;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.fhirapi.plan.ChangePartitioner;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.http.Problem;
import io.vertx.core.Future;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;

/**
 * Writes the entries of one planned Bundle, which is either a FHIR transaction or a FHIR batch. Confined to one event
 * loop.
 */
public final class BundleExecutor {
    private final PlannedBundle bundle;
    private final FhirWriter writer;
    private final InstantSource clock;
    private final IdempotentSubmitter submitter;
    private final EntryResponseCollector results;

    /** The result of writing a Bundle: either it is done, or it must be planned again. */
    public enum Completion {
        /** Every planned entry has its response. */
        DONE,
        /**
         * A concurrent request changed the data on which the Bundle's write plan was based. Nothing was written, and
         * the Bundle must be planned again.
         */
        PLAN_OBSOLETE
    }

    /**
     * Creates an executor for a planned Bundle.
     *
     * @param planStored true if the write plan was loaded from an earlier attempt to write the same Bundle, false if it
     *     is new
     */
    public BundleExecutor(
            PlannedBundle bundle, FhirWriter writer, StoreExecutor store, InstantSource clock, boolean planStored) {
        this.bundle = bundle;
        this.writer = writer;
        this.clock = clock;
        this.submitter = new IdempotentSubmitter(bundle, writer, clock, planStored);
        this.results = new EntryResponseCollector(bundle, store);
    }

    /**
     * Returns the error for a request that conflicted with a concurrent request. The client should send its request
     * again.
     */
    public static Problem inProgress() {
        return Problem.of(
                        409,
                        "under-way",
                        "Request in progress",
                        "A concurrent request has just created this resource. Try again.")
                .asRetryable();
    }

    /** Writes all entries. */
    public Future<Completion> write() {
        List<List<Integer>> groups = ChangePartitioner.of(
                bundle.plan().writes(), writer.audienceKey(), !bundle.request().isTransaction());
        return bundle.request().isTransaction()
                ? new TransactionBundleWriter(bundle, submitter, writer, results).write(groups)
                : new BatchBundleWriter(bundle, submitter, writer, results, clock).write(groups);
    }

    /** Returns the response of each written or refused entry, by entry index. */
    public Map<Integer, ObjectNode> responses() {
        return results.byIndex();
    }

    /**
     * Returns whether any entry has no final result yet. This is the case if the entry's change is still pending, or if
     * the entry failed with a retryable error.
     */
    public boolean isUndecided() {
        return results.isUndecided();
    }

    /**
     * Releases the Bundle's idempotency keys after the client has received its response. If the client then sends the
     * same Bundle again, it is treated as a new request.
     *
     * <p>Does nothing if any entry has no final result yet. A retry must then wait for the existing changes instead of
     * creating new ones.
     */
    public void releaseKeys() {
        if (!isUndecided()) {
            submitter.releaseKeys();
        }
    }
}

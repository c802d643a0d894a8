package health.countersign.fhirapi.write;

import health.countersign.domain.ChangeId;
import health.countersign.platform.http.Problem;
import health.countersign.platform.http.Problems;
import health.countersign.store.entry.StoredResource;

/** The result of submitting Bundle entries, before other organizations have reviewed them. */
sealed interface SubmitResult {
    /** The entries are in a change, which this request or an identical earlier one created. */
    record Submitted(ChangeId change) implements SubmitResult {}

    /** Nothing was signed, because of a problem that the client is told about. */
    record Refused(Throwable cause) implements SubmitResult {
        Problem problem() {
            return Problems.of(cause, 500);
        }
    }

    /** The resource of a conditional write was created after the Bundle was planned. */
    record ResourceExists(StoredResource resource) implements SubmitResult {}

    /** Another request's pending change is about to create the resource that a conditional write searches for. */
    record ResourcePending(ChangeId change) implements SubmitResult {}

    /**
     * A concurrent request changed the data that the Bundle's write plan relied on. Nothing was submitted, and the
     * Bundle must be planned again.
     */
    record PlanObsolete() implements SubmitResult {}
}

package health.countersign.fhirapi.write;

import health.countersign.domain.ChangeId;
import health.countersign.platform.http.Problem;
import health.countersign.platform.http.Problems;
import health.countersign.store.entry.CurrentResourceVersion;

/** The result of submitting Bundle entries, before other organizations have reviewed them. */
sealed interface SubmitResult {
    /** The entries were submitted as a change, either by this request or by an identical earlier request. */
    record Submitted(ChangeId change) implements SubmitResult {}

    /** The submission was refused before any change was signed. The cause is reported to the client. */
    record Refused(Throwable cause) implements SubmitResult {
        Problem problem() {
            return Problems.of(cause, 500);
        }
    }

    /**
     * A conditional write was not submitted, because a resource that matches its search was created while the Bundle
     * was being processed.
     */
    record ResourceExists(CurrentResourceVersion resource) implements SubmitResult {}

    /**
     * A conditional write has to wait, because another request is about to create a resource that matches the write's
     * search criteria. {@code change} is the other request's pending change.
     */
    record ResourcePending(ChangeId change) implements SubmitResult {}

    /**
     * The result when a concurrent request has changed the data that was used to plan the Bundle's writes. Nothing was
     * submitted, and the Bundle must be planned again.
     */
    record PlanObsolete() implements SubmitResult {}
}

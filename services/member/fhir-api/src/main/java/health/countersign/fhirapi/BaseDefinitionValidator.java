package health.countersign.fhirapi;

import health.countersign.fhir.ValidationIssue;
import health.countersign.fhirapi.response.OperationOutcomeIssue;
import health.countersign.hapi.BaseProfileValidator;
import health.countersign.platform.http.Problem;
import health.countersign.platform.http.Problems;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;

/**
 * Validates resources against the complete FHIR base definitions, if the settings enable this validation. An instance
 * must be used from only one event loop.
 */
final class BaseDefinitionValidator {
    private static final int THREADS = 2;
    private static final int QUEUE = 1_000;

    private Optional<BaseProfileValidator> validation = Optional.empty();

    /** Loads HAPI's FHIR validator if the configured validation mode needs it. */
    Future<Void> start(Vertx vertx, ResourceValidationLevel mode) {
        return mode == ResourceValidationLevel.STRUCTURE
                ? Future.succeededFuture()
                : BaseProfileValidator.start(vertx, THREADS, QUEUE)
                        .onSuccess(started -> validation = Optional.of(started))
                        .mapEmpty();
    }

    Future<Void> stop() {
        return validation.map(BaseProfileValidator::close).orElseGet(Future::succeededFuture);
    }

    /** Validates a resource. Returns its errors as a problem, or empty if it is valid. */
    Future<Optional<Problem>> check(byte[] resource) {
        return validation
                .map(base -> base.check(resource)
                        .map(BaseDefinitionValidator::problem)
                        .recover(failure -> failure instanceof RejectedExecutionException
                                ? Future.succeededFuture(Optional.of(Problems.unavailable(
                                                "Too many resources are waiting for validation. Try again later.")
                                        .problem()))
                                : Future.failedFuture(failure)))
                .orElseGet(() -> Future.succeededFuture(Optional.empty()));
    }

    private static Optional<Problem> problem(List<ValidationIssue> issues) {
        List<OperationOutcomeIssue> errors = issues.stream()
                .filter(ValidationIssue::isError)
                .map(OperationOutcomeIssue::of)
                .toList();
        return errors.isEmpty() ? Optional.empty() : Optional.of(OperationOutcomeIssue.invalid(errors));
    }
}

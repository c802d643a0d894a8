package health.countersign.restapi;

import health.countersign.member.link.DuplicatePatientWarningPolicy;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.member.submit.Submission;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.http.ApiResponse;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.function.Supplier;

/**
 * Adds a duplicate-patient warning to the response to {@code POST /v1/cards} if a similar Patient already has a card.
 * {@link DuplicatePatientWarningPolicy} decides when the warning applies.
 */
record DuplicateCardWarningDecorator(StoreExecutor store, Caller caller) {
    /**
     * Submits a change. If the change creates a card and a similar Patient already exists, adds a warning to the
     * response. The search for similar Patients runs before the submission, for two reasons:
     *
     * <ul>
     *   <li>The new Patient cannot match itself.
     *   <li>A failed search cannot cause an error response for a change that was already accepted.
     * </ul>
     */
    Future<ApiResponse> around(Submission submission, Supplier<Future<ApiResponse>> submit) {
        if (submission.opens().isEmpty() || !DuplicatePatientWarningPolicy.isVisibleTo(caller)) {
            return submit.get();
        }
        return store.read(session -> new DuplicatePatientWarningPolicy(session).appliesTo(submission))
                .compose(duplicate -> submit.get().map(response -> duplicate ? withWarning(response) : response));
    }

    private static ApiResponse withWarning(ApiResponse response) {
        JsonObject warning = JsonObject.of(
                "code", DuplicatePatientWarningPolicy.CODE, "message", DuplicatePatientWarningPolicy.MESSAGE);
        JsonObject body = response.body().toJsonObject().put("warnings", JsonArray.of(warning));
        return new ApiResponse(response.status(), response.headers(), body.toBuffer())
                .with("warning", DuplicatePatientWarningPolicy.HEADER);
    }
}

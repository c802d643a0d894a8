package health.countersign.restapi;

import health.countersign.domain.Confidentiality;
import health.countersign.domain.Section;
import health.countersign.member.api.ApiScopes;
import health.countersign.member.attachment.AttachmentFileService;
import health.countersign.member.repeat.AttachmentTexts;
import health.countersign.member.repeat.LabelInheritance;
import health.countersign.member.repeat.ProposedEntry;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.member.submit.Submission;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.http.ApiResponse;
import health.countersign.rules.resource.SecurityLabels;
import health.countersign.store.engine.SqlSession;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Restricts a {@code /v1} change if one of its entries repeats a restricted fact. All entries of a change have the same
 * readers, so all of them get the label.
 */
record InheritedLabelApplier(StoreExecutor store, AttachmentFileService files, Caller caller) {
    /**
     * A submission after the check.
     *
     * @param warning the inherited level, if there is one and the caller may learn it
     */
    record LabeledSubmission(Submission submission, Optional<Confidentiality> warning) {
        ApiResponse addWarning(ApiResponse response) {
            return warning.map(level -> {
                        JsonObject body = response.body().toJsonObject();
                        JsonObject entry = JsonObject.of(
                                "code",
                                LabelInheritance.CODE,
                                "message",
                                "An entry repeats a restricted fact of this patient, so all entries of the change got"
                                        + " the label " + level.code() + " and are withheld from the other"
                                        + " organizations.");
                        body.put(
                                "warnings",
                                body.getJsonArray("warnings", new JsonArray()).add(entry));
                        return new ApiResponse(response.status(), response.headers(), body.toBuffer());
                    })
                    .orElse(response);
        }
    }

    Future<LabeledSubmission> apply(Submission submission) {
        if (submission.section() != Section.MEDICAL) {
            return Future.succeededFuture(new LabeledSubmission(submission, Optional.empty()));
        }
        return AttachmentTexts.search(files, texts -> store.read(session -> apply(session, submission, texts)));
    }

    private LabeledSubmission apply(SqlSession session, Submission submission, AttachmentTexts texts) {
        Map<Integer, ProposedEntry> proposed = new HashMap<>();
        for (int index = 0; index < submission.entries().size(); index++) {
            boolean namesVersion = submission
                    .bases()
                    .containsKey(submission.entries().get(index).name());
            proposed.put(
                    index,
                    new ProposedEntry(submission.card(), submission.resources().get(index), namesVersion));
        }
        Optional<Confidentiality> sent = SecurityLabels.of(submission.resources());
        Optional<Confidentiality> inherited = new LabelInheritance(session, caller, texts)
                .find(proposed).values().stream()
                        .max(Comparator.naturalOrder())
                        .filter(level -> sent.filter(own -> own.includes(level)).isEmpty());
        return new LabeledSubmission(
                inherited
                        .map(level -> submission.withEntries(submission.entries().stream()
                                .map(entry -> LabelInheritance.label(entry, level))
                                .toList()))
                        .orElse(submission),
                inherited.filter(level -> caller.hasScope(ApiScopes.READ)));
    }
}

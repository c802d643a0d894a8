package health.countersign.restapi;

import health.countersign.domain.Confidentiality;
import health.countersign.domain.Section;
import health.countersign.member.attachment.AttachmentFileService;
import health.countersign.member.repeat.AttachmentTexts;
import health.countersign.member.repeat.LabelInheritance;
import health.countersign.member.repeat.ProposedEntry;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.member.submit.Submission;
import health.countersign.platform.auth.Caller;
import health.countersign.rules.resource.SecurityLabels;
import health.countersign.store.content.Content;
import health.countersign.store.engine.SqlSession;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Labels the entries of a {@code /v1} change that repeat a restricted fact. */
record InheritedLabelApplier(StoreExecutor store, AttachmentFileService files, Caller caller) {
    /**
     * A submission after the check.
     *
     * @param levels the inherited levels, by the index of the entry
     * @param maySplit whether the service may split the change by level. It may not if the sender has mixed labels.
     */
    record LabeledSubmission(Submission submission, Map<Integer, Confidentiality> levels, boolean maySplit) {}

    Future<LabeledSubmission> apply(Submission submission) {
        if (submission.section() != Section.MEDICAL) {
            return Future.succeededFuture(new LabeledSubmission(submission, Map.of(), false));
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
        Map<Integer, Confidentiality> levels = new LabelInheritance(session, caller, texts).find(proposed);
        List<Content.Entry> entries = new ArrayList<>(submission.entries());
        levels.forEach((index, level) -> entries.set(index, LabelInheritance.label(entries.get(index), level)));
        boolean maySplit = submission.resources().stream()
                        .map(SecurityLabels::of)
                        .distinct()
                        .count()
                == 1;
        return new LabeledSubmission(levels.isEmpty() ? submission : submission.withEntries(entries), levels, maySplit);
    }
}

package health.countersign.member.attachment;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.ReviewResponse;
import health.countersign.member.reviewer.Reviewer;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.member.submit.Submitter;
import health.countersign.store.engine.SqlSession;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.Predicate;

/** Resumes the review of a change that was waiting for attachment files. */
record ReviewResumer(StoreExecutor store, Reviewer reviewer, Submitter submitter) {

    /**
     * Stores the result of a download, and sends the approval or refusal that was waiting for it. A failure
     * to send is ignored, because the response is resent later.
     *
     * @param update stores the result, and returns whether the review can continue
     */
    Future<Void> resumeAfter(ChangeId change, CardId card, Predicate<SqlSession> update) {
        return store.write(session -> update.test(session)
                        ? reviewer.resumeAfterDownload(session, change)
                        : Optional.<ReviewResponse>empty())
                .compose(response -> response.map(
                                created -> submitter.send(created, card).otherwiseEmpty())
                        .orElseGet(Future::succeededFuture));
    }
}

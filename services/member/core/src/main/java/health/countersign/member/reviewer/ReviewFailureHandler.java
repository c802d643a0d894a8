package health.countersign.member.reviewer;

import health.countersign.domain.Proposal;
import health.countersign.member.card.MandatoryRefusalReason;
import health.countersign.rules.ReviewVerdict;
import health.countersign.store.engine.StoreException;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns an exception during a review into a refusal. */
final class ReviewFailureHandler {
    private static final int LOGGED_FRAMES = 10;
    private static final Logger LOG = LoggerFactory.getLogger(Reviewer.class);

    private ReviewFailureHandler() {}

    /**
     * Logs an internal error during a review, and returns a refusal. The log has the stack trace but not the exception
     * message, which may quote patient data.
     */
    static ReviewVerdict refuse(Proposal proposal, String rule, Throwable failure) {
        if (failure instanceof StoreException storeFailure) {
            // A database failure is not the change's fault, so do not refuse the change. The review is retried.
            throw storeFailure;
        }
        LOG.atError()
                .addKeyValue("change", proposal.id())
                .addKeyValue("rule", rule)
                .addKeyValue("failure", failure.getClass().getName())
                .addKeyValue(
                        "at",
                        Stream.of(failure.getStackTrace()).limit(LOGGED_FRAMES).toList())
                .log("a review failed with an internal error; the change is refused");
        return new ReviewVerdict(List.of(MandatoryRefusalReason.REVIEW_FAILED.finding()), List.of());
    }
}

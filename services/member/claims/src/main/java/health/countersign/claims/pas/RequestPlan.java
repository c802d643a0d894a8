package health.countersign.claims.pas;

import health.countersign.claims.authorization.RequestEvidence;
import health.countersign.member.submit.Submission;
import health.countersign.store.engine.SqlSession;
import java.util.Optional;
import java.util.function.Predicate;

/** The action that {@code $submit} takes for a Bundle. */
sealed interface RequestPlan {
    /**
     * The request's identifier is already in use.
     *
     * @param toCompare the evidence of the earlier request, unless it is known to have the same bytes
     */
    record Repeat(OwnRequest earlier, Optional<RequestEvidence> toCompare) implements RequestPlan {}

    /**
     * The request is new.
     *
     * @param isObsolete tests whether a competing request has been signed since this plan was made
     */
    record Create(Submission submission, Predicate<SqlSession> isObsolete) implements RequestPlan {}
}

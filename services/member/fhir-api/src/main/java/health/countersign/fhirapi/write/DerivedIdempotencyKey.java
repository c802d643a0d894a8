package health.countersign.fhirapi.write;

import health.countersign.domain.ChangeId;
import health.countersign.domain.Digest;
import health.countersign.fhirapi.plan.BundleRequest;
import health.countersign.fhirapi.plan.ConditionalWriteQuery;
import health.countersign.platform.auth.Caller;
import health.countersign.store.ProposalGroupFinder;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.CommittedChangeTable;
import health.countersign.store.proposal.IdempotencyKeyTable;
import health.countersign.store.proposal.ProposalTable;
import health.countersign.store.proposal.StoredProposal;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;

/**
 * An idempotency key that the server computes from a FHIR write request. A retry gets the same key, so the server
 * reuses the original request's change instead of creating a second one. The key expires once the client has received a
 * response.
 *
 * @param validity the outcomes of the change after which the key no longer applies
 */
public record DerivedIdempotencyKey(IdempotencyKeyTable.Key key, Validity validity) {

    /** The lifetime of a key whose response the client does not receive. */
    public enum Validity {
        /** The key applies only while its change is pending. */
        UNDECIDED,

        /** The key applies until the card changes after a refusal, whose cause may then be gone. */
        UNTIL_REFUSAL_IS_OUTDATED,

        /** The key applies whatever the outcome. */
        ALWAYS
    }

    /**
     * Returns the idempotency key of a whole request. A batch keeps its key after a refusal, because its other entries
     * may have been written.
     */
    public static DerivedIdempotencyKey request(BundleRequest request) {
        boolean isAtomic = request.isTransaction() || request.kind() == BundleRequest.Kind.SINGLE;
        return request(
                request.sender().caller(),
                request.fingerprint(),
                isAtomic ? Validity.UNTIL_REFUSAL_IS_OUTDATED : Validity.ALWAYS);
    }

    /** Returns an idempotency key that is derived from the caller and a description of the request. */
    static DerivedIdempotencyKey request(Caller caller, String text, Validity validity) {
        return new DerivedIdempotencyKey(key(caller.organization().value(), caller.subject(), text), validity);
    }

    /**
     * Returns the idempotency key for a conditional create. All callers in one organization or site get the same key if
     * they send the same {@code If-None-Exist} search.
     */
    static DerivedIdempotencyKey condition(ConditionalWriteQuery condition) {
        String participant = condition.caller().participant().value();
        return new DerivedIdempotencyKey(key(participant, "", "unless " + condition.search()), Validity.UNDECIDED);
    }

    /**
     * Builds the key that is stored in the idempotency key table. The key contains a space, which is not allowed in the
     * Idempotency-Key header, so it cannot collide with a key that a client chose.
     */
    private static IdempotencyKeyTable.Key key(String organization, String subject, String text) {
        return new IdempotencyKeyTable.Key(
                organization,
                subject,
                "fhir " + Digest.of(text.getBytes(StandardCharsets.UTF_8)).hex());
    }

    /**
     * Reserves this idempotency key for a change. Runs on the database's writer thread.
     *
     * @param answered the changes for which the client has already received a response; their keys can be reused
     * @throws IdempotencyKeyTable.DuplicateRequestException if another change holds the key
     */
    void acquire(SqlSession session, IdempotencyKeyTable.StoredResult storedResult, Set<ChangeId> answered, long now) {
        new IdempotencyKeyTable(session)
                .put(key, storedResult, before -> appliesTo(session, before.change(), answered), now);
    }

    boolean appliesTo(SqlSession session, ChangeId change, Set<ChangeId> answered) {
        return !answered.contains(change)
                && switch (validity) {
                    case UNDECIDED -> isUndecided(session, change);
                    case UNTIL_REFUSAL_IS_OUTDATED -> !hasOutdatedRefusal(session, change);
                    case ALWAYS -> true;
                };
    }

    /** Returns whether the key applies only while its change is pending. */
    boolean undecidedOnly() {
        return validity == Validity.UNDECIDED;
    }

    /** A change that its author has withdrawn must not come back with a late retry. */
    private static boolean hasOutdatedRefusal(SqlSession session, ChangeId change) {
        Optional<StoredProposal> proposal = new ProposalTable(session).find(change);
        CommittedChangeTable committed = new CommittedChangeTable(session);
        return proposal.flatMap(StoredProposal::replacedBy)
                .map(next -> hasOutdatedRefusal(session, next))
                .orElseGet(() -> proposal.filter(stored -> !committed.isCommitted(change))
                        .flatMap(new ProposalGroupFinder(session)::endCause)
                        .filter(cause -> cause.isRefused() && !cause.isWithdrawn())
                        .filter(cause ->
                                committed.hasCommittedAfter(cause.header().card(), cause.ord()))
                        .isPresent());
    }

    private static boolean isUndecided(SqlSession session, ChangeId change) {
        return !new CommittedChangeTable(session).isCommitted(change)
                && new ProposalTable(session)
                        .find(change)
                        .filter(proposal -> !proposal.state().isFinal()
                                || proposal.replacedBy()
                                        .filter(next -> isUndecided(session, next))
                                        .isPresent())
                        .isPresent();
    }
}

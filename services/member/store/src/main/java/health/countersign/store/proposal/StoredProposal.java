package health.countersign.store.proposal;

import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Event;
import health.countersign.domain.Event.ProposalRejected;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Proposal;
import health.countersign.domain.Rejection;
import health.countersign.domain.Rejection.Refused;
import health.countersign.domain.Rejection.RequirementRejected;
import health.countersign.domain.Section;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A proposal and its current state.
 *
 * @param ord the proposal's sequence number, in order of arrival at this store
 * @param appended the proposal's Kafka append time; empty until it has appeared in Kafka
 * @param ciphertext the encrypted content; present only if this organization is allowed to read the section
 * @param outcome the event that reported the proposal's rejection or expiry
 * @param replacedBy the change that resubmits this proposal
 */
public record StoredProposal(
        Proposal proposal,
        long ord,
        ProposalState state,
        ContentState content,
        Optional<Instant> appended,
        Optional<Bytes> ciphertext,
        Optional<Event> outcome,
        Optional<ChangeId> replacedBy) {
    public ChangeId change() {
        return proposal.id();
    }

    public Header header() {
        return proposal.header();
    }

    /** Returns whether the proposal was rejected because its author withdrew it. */
    public boolean isWithdrawn() {
        return rejection()
                .filter(new Refused(List.of(header().author()))::equals)
                .isPresent();
    }

    /**
     * Returns whether the proposal failed although no reviewer refused it. This happens if the proposal expired, or if
     * it depends on a change that was rejected.
     */
    public boolean endedUnopposed() {
        return state == ProposalState.EXPIRED
                || rejection().filter(RequirementRejected.class::isInstance).isPresent();
    }

    /**
     * Returns the other change whose rejection caused this proposal to be rejected, if any. A proposal is rejected
     * along with any change that it depends on, or that must be committed atomically with it.
     */
    public Optional<ChangeId> rejectedRequirement() {
        return rejection()
                .filter(RequirementRejected.class::isInstance)
                .map(required -> ((RequirementRejected) required).requirement());
    }

    /** Returns whether the proposal was rejected because an organization refused it. */
    public boolean isRefused() {
        return rejection().filter(Refused.class::isInstance).isPresent();
    }

    private Optional<Rejection> rejection() {
        return outcome.filter(ProposalRejected.class::isInstance).map(event -> ((ProposalRejected) event).rejection());
    }

    /**
     * A short summary of a proposal, without its header.
     *
     * @param appended the proposal's Kafka append time; empty until it has appeared in Kafka
     */
    public record Summary(
            ChangeId change,
            CardId card,
            Section section,
            OrganizationId author,
            ProposalState state,
            Optional<Instant> appended) {}

    /** Returns whether the stored ciphertext is not the signed one, because it holds {@link RedactedContent}. */
    public boolean isRedacted() {
        return ciphertext
                .filter(stored -> !stored.digest().equals(header().content().ciphertext()))
                .isPresent();
    }

    /** Returns whether the proposal will never be committed. */
    public boolean hasFailed() {
        return state == ProposalState.REJECTED || state == ProposalState.EXPIRED;
    }
}

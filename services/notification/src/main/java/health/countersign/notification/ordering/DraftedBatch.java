package health.countersign.notification.ordering;

import health.countersign.domain.BatchDraftId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Epoch;
import health.countersign.domain.OrganizationId;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** A batch that the validator has proposed, with the organizations that have signed it so far. */
final class DraftedBatch {
    private final BatchDraftId position;
    private final Epoch epoch;
    private final Set<OrganizationId> signers = new TreeSet<>();
    private List<ChangeId> changes;

    DraftedBatch(BatchDraftId position, Epoch epoch, List<ChangeId> changes) {
        this.position = position;
        this.epoch = epoch;
        this.changes = changes;
    }

    BatchDraftId position() {
        return position;
    }

    /**
     * Returns the changes in the batch. Empty once subscribers have been notified that the batch has enough signatures.
     */
    List<ChangeId> changes() {
        return changes;
    }

    Set<OrganizationId> signers() {
        return signers;
    }

    /** Returns whether the seals satisfy the policy of the consortium version that the batch names. */
    boolean isSealed() {
        return epoch.document().resolvedSealPolicy().satisfiedBy(signers);
    }

    void markNotified() {
        changes = List.of();
    }
}

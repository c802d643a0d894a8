package health.countersign.notification.ordering;

import health.countersign.domain.BatchDraftId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Epoch;
import health.countersign.domain.OrganizationId;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** A batch that the validator has proposed, with the organizations that have signed it so far. */
final class BatchSealProgress {
    private final BatchDraftId position;
    private final Epoch epoch;
    private final Set<OrganizationId> signers = new TreeSet<>();
    private List<ChangeId> changes;

    BatchSealProgress(BatchDraftId position, Epoch epoch, List<ChangeId> changes) {
        this.position = position;
        this.epoch = epoch;
        this.changes = changes;
    }

    BatchDraftId position() {
        return position;
    }

    /**
     * Returns the changes in the batch. The list is cleared after subscribers have been notified that the batch has
     * enough signatures.
     */
    List<ChangeId> changes() {
        return changes;
    }

    Set<OrganizationId> signers() {
        return signers;
    }

    /**
     * Returns whether enough organizations have sealed the batch, according to the policy of the consortium version
     * that the batch belongs to.
     */
    boolean isSealed() {
        return epoch.document().resolvedSealPolicy().satisfiedBy(signers);
    }

    void markNotified() {
        changes = List.of();
    }
}

package health.countersign.faults.harness;

import health.countersign.domain.OrganizationId;
import java.time.Duration;
import java.util.Set;

/** Sends changes to every card, for losses that need changes in flight. The methods block. */
public interface Traffic {
    /** Returns the author of the changes. */
    OrganizationId author();

    /** Sends a change with the given deadline for its quorum to each card, and returns the change ids. */
    Set<String> sendChanges(Duration deadline);

    /** Waits until all changes sent so far have an outcome. */
    void awaitOutcomes();
}

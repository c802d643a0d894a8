package health.countersign.app.submit;

import health.countersign.app.records.SourceEntry;
import health.countersign.domain.OrganizationId;
import java.util.IdentityHashMap;
import java.util.Map;

/**
 * The outcome of sending the resources of one {@link ImportPart}.
 *
 * @param lastChanges the last committed change of each submitting organization
 * @param serviceFailed whether an entry was not stored because a service was unavailable, did not decide in time, or
 *     did not accept the access token
 */
record PartOutcome(
        IdentityHashMap<SourceEntry, EntryOutcome> entries,
        Map<OrganizationId, String> lastChanges,
        boolean serviceFailed) {}

package health.countersign.rules.resource;

import health.countersign.domain.ChangeId;
import java.util.Optional;

/**
 * Selected fields of a committed resource, disclosed to a reviewer. The reviewer does not need read access to the
 * resource's section. A Merkle proof has shown that each field comes from a committed change of the card under review.
 * A field that was not disclosed is empty.
 *
 * @param change the committed change that created the resource
 * @param code the {@code system|code} of the resource's first coding
 * @param period the resource's time as {@code start/end}; either part can be missing, as in {@code start/}
 * @param encounter the resource's encounter, as {@code Encounter/<id>}
 * @param patient the resource's patient, as {@code Patient/<id>}
 */
public record DisclosedEntryFields(
        ChangeId change,
        String type,
        String id,
        Optional<String> code,
        Optional<String> period,
        Optional<String> encounter,
        Optional<String> patient) {}

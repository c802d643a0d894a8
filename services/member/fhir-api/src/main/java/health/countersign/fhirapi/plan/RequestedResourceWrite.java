package health.countersign.fhirapi.plan;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Parties;
import health.countersign.member.billing.BilledCare;
import health.countersign.member.submit.Submission;
import health.countersign.rules.resource.ResourceSectionTable;
import health.countersign.store.content.Content;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A resource that a client asked to write to a card.
 *
 * @param opens whether writing this resource also creates the card
 * @param resource the parsed resource
 * @param base the stored version that this write replaces; empty for a new resource
 */
public record RequestedResourceWrite(
        CardId card, boolean opens, Content.Entry entry, JsonNode resource, Optional<ChangeId> base) {
    /**
     * The time that other members have to approve or refuse a change. If they do not respond in time, the change is
     * resubmitted.
     */
    public static final Duration DEADLINE = Duration.ofDays(1);

    /** Returns one submission with all these entries, which must belong to the same card and section. */
    public static Submission submission(List<RequestedResourceWrite> writes, String reason) {
        RequestedResourceWrite first = writes.get(0);
        Map<String, Optional<ChangeId>> bases = writes.stream()
                .filter(write -> write.base().isPresent())
                .collect(Collectors.toMap(write -> write.entry().name(), RequestedResourceWrite::base));
        return new Submission(
                first.card(),
                writes.stream().anyMatch(RequestedResourceWrite::opens) ? Optional.of(Parties.ALL) : Optional.empty(),
                ResourceSectionTable.r4().sectionOf(first.card(), first.entry().type()),
                reason,
                writes.stream().map(RequestedResourceWrite::entry).toList(),
                writes.stream().map(RequestedResourceWrite::resource).toList(),
                Set.of(),
                BilledCare.NONE,
                bases,
                Set.of(),
                DEADLINE,
                Optional.empty());
    }
}

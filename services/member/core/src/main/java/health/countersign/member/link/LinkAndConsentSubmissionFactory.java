package health.countersign.member.link;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.member.billing.BilledCare;
import health.countersign.member.submit.Submission;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.rules.resource.ResourceSectionTable;
import health.countersign.store.content.Content;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Builds the submissions that are needed when a patient may have several cards. A submission either copies a Consent to
 * another card, or records a user's decision on whether two cards belong to the same patient.
 */
final class LinkAndConsentSubmissionFactory {
    private static final Duration DEADLINE = Duration.ofDays(1);

    private LinkAndConsentSubmissionFactory() {}

    /**
     * Builds a submission that writes resources to one section of a card.
     *
     * @param bases the versions that the change replaces; the key is {@code Type/id}, and the value is the change that
     *     wrote the version
     */
    static Submission of(CardId card, String reason, List<ObjectNode> resources, Map<String, ChangeId> bases) {
        List<Content.Entry> entries = resources.stream()
                .map(resource -> new Content.Entry(
                        resource.path("resourceType").asText(),
                        resource.path("id").asText(),
                        Bytes.of(FhirJsonCodec.bytes(resource))))
                .toList();
        Map<String, Optional<ChangeId>> seen = new HashMap<>();
        bases.forEach((name, version) -> seen.put(name, Optional.of(version)));
        return new Submission(
                card,
                Optional.empty(),
                ResourceSectionTable.r4().sectionOf(entries.get(0).type()),
                reason,
                entries,
                List.copyOf(resources),
                Set.of(),
                BilledCare.NONE,
                seen,
                Set.of(),
                DEADLINE,
                Optional.empty());
    }
}

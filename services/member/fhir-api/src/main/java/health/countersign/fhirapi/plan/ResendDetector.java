package health.countersign.fhirapi.plan;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.chart.merge.SourceOrder;
import health.countersign.domain.Participant;
import health.countersign.member.merge.EntryVersions;
import health.countersign.member.merge.ServerAssignedFieldRemover;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.entry.ResourceRepository.Content;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Recognizes unchanged and outdated versions of the entries that are replaced as a whole, such as claims and the
 * providers of a directory. Source systems send them again every night.
 */
record ResendDetector(EntryVersions stored, Participant self) {

    /** Returns whether a resource repeats this organization's last version, or is older than one of its versions. */
    boolean isResend(JsonNode resource) {
        return own().stream().limit(1).anyMatch(last -> stored.hasContentOf(last, resource))
                || own().stream().anyMatch(version -> isAfter(version.tree(), resource));
    }

    /**
     * Returns whether one of our versions already has all elements of a resource, and the resource does not claim to be
     * newer. A patient's document often names a doctor briefly, or as the doctor was listed years ago.
     */
    boolean onlyRepeatsKnownElements(JsonNode resource) {
        JsonNode sent =
                ServerAssignedFieldRemover.onCard(stored.card(), resource).without(List.of("meta", "text"));
        return own().stream()
                .limit(isAfter(resource, stored.latest().tree()) ? 1 : Long.MAX_VALUE)
                .map(version -> ServerAssignedFieldRemover.onCard(stored.card(), FhirJsonCodec.read(version.body())))
                .anyMatch(known -> isPartOf(sent, known));
    }

    private List<Content> own() {
        return stored.versions().stream()
                .filter(version -> version.writtenBy().equals(self))
                .toList();
    }

    private static boolean isAfter(JsonNode one, JsonNode other) {
        Optional<Instant> earlier = SourceOrder.of(other).time();
        return SourceOrder.of(one)
                .time()
                .flatMap(time -> earlier.filter(time::isAfter))
                .isPresent();
    }

    private static boolean isPartOf(JsonNode sent, JsonNode known) {
        if (sent.isArray()) {
            return sent.valueStream().allMatch(item -> known.valueStream().anyMatch(other -> isPartOf(item, other)));
        }
        return sent.isObject()
                ? sent.properties().stream().allMatch(field -> isPartOf(field.getValue(), known.path(field.getKey())))
                : sent.equals(known);
    }
}

package health.countersign.gateway.cda;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.write.EntryOwnership;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The stored entries that a replaced document stated last, and that the new version does not repeat.
 *
 * @param retractable the entries that the new version retracts
 * @param corrected the entries that stay because someone else wrote their current version
 * @param uncertain the entries that stay because the new version may have them in a form that could not be mapped
 */
record OmittedEntries(List<ObjectNode> retractable, List<ObjectNode> corrected, List<ObjectNode> uncertain) {
    /** Sorts the omitted entries. The ownership rule is the one that also applies to HL7 v2 results. */
    static OmittedEntries of(
            List<ObjectNode> omitted,
            List<BodyMapper.LeftOutEntry> leftOut,
            EntryOwnership ownership,
            String organization) {
        Set<String> uncertain = findUncertain(omitted, leftOut);
        OmittedEntries entries = new OmittedEntries(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        for (ObjectNode entry : omitted) {
            if (!ownership.belongsTo(entry, organization) || EntryUpdates.isCorrected(entry)) {
                entries.corrected.add(entry);
            } else if (uncertain.contains(EntryUpdates.path(entry))
                    || entry.path("result").findValuesAsText("reference").stream()
                            .anyMatch(uncertain::contains)) {
                entries.uncertain.add(entry);
            } else {
                entries.retractable.add(entry);
            }
        }
        return entries;
    }

    /** Senders omit and regenerate ids, so an unmapped entry without a known id may be any entry of its kind. */
    private static Set<String> findUncertain(List<ObjectNode> omitted, List<BodyMapper.LeftOutEntry> leftOut) {
        Set<JsonNode> known = omitted.stream()
                .flatMap(entry -> entry.path("identifier").valueStream())
                .collect(Collectors.toSet());
        Set<JsonNode> identifiers =
                leftOut.stream().flatMap(entry -> entry.identifiers().stream()).collect(Collectors.toSet());
        Set<String> types = leftOut.stream()
                .filter(entry -> entry.identifiers().stream().noneMatch(known::contains))
                .flatMap(entry -> entry.resourceTypes().stream())
                .collect(Collectors.toSet());
        return omitted.stream()
                .filter(entry -> types.contains(entry.path("resourceType").asText())
                        || entry.path("identifier").valueStream().anyMatch(identifiers::contains))
                .map(EntryUpdates::path)
                .collect(Collectors.toSet());
    }
}

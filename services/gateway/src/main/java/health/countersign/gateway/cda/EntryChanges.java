package health.countersign.gateway.cda;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.journal.MessageWarning;
import health.countersign.gateway.write.EndedEntryReopener;
import health.countersign.gateway.write.FhirJsonBuilder;
import health.countersign.gateway.write.ListedEntryStatus;
import health.countersign.gateway.write.ResourceUpdate;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reports the stored entries that a document withdraws or reopens, or that it may not change. */
final class EntryChanges {
    static final String CORRECTED = "because someone else has changed them since they were imported";

    private final Map<String, ObjectNode> before = new HashMap<>();
    private final Map<String, ObjectNode> corrected = new LinkedHashMap<>();
    private final Map<String, ObjectNode> reopened = new LinkedHashMap<>();
    private final Map<String, ObjectNode> withdrawn = new LinkedHashMap<>();

    /** Creates the report for a document that may update the given entries. */
    EntryChanges(List<ObjectNode> stored) {
        stored.forEach(entry -> before.put(EntryUpdates.path(entry), entry));
    }

    /** Records the effect of an update when it is applied. */
    void observe(ResourceUpdate update) {
        update.edit(entry -> {
            String path = EntryUpdates.path(entry);
            if (EndedEntryReopener.isDisputed(entry)
                    && !EndedEntryReopener.isDisputed(before.getOrDefault(path, FhirJsonBuilder.object()))) {
                reopened.put(path, entry);
            } else if (EntryUpdates.isCorrected(entry)) {
                corrected.put(path, entry);
            } else if (before.containsKey(path) && isWithdrawn(entry) && !isWithdrawn(before.get(path))) {
                withdrawn.put(path, entry);
            }
        });
    }

    List<MessageWarning> warnings() {
        return Stream.of(
                        warning("not updated, " + CORRECTED, corrected.values()),
                        warning("made current again, because this document has new facts", reopened.values()),
                        warning("retracted or ended, because this document says so", withdrawn.values()))
                .flatMap(Optional::stream)
                .toList();
    }

    /** Returns a warning that names stored entries and what happened to them, unless there are none. */
    static Optional<MessageWarning> warning(String outcome, Collection<ObjectNode> entries) {
        List<String> names = entries.stream()
                .map(entry -> EntryNames.of(entry) + " (" + EntryUpdates.path(entry) + ")")
                .toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(MessageWarning.attention("Stored entries were %s (%d in total): %s"
                        .formatted(outcome, names.size(), EntryNames.join(names))));
    }

    /** Medications and problems end every day. The end of an allergy is rare enough to be worth a look. */
    private static boolean isWithdrawn(ObjectNode entry) {
        return ListedEntryStatus.isEnteredInError(entry)
                || entry.at("/verificationStatus/coding/0/code").asText().equals("refuted")
                || (entry.path("resourceType").asText().equals("AllergyIntolerance")
                        && !StoredEntryMatcher.isCurrent(entry));
    }
}

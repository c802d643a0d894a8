package health.countersign.clinical.cds;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.chart.reconcile.RecordEntry;
import health.countersign.clinical.warning.RecordChecker;
import health.countersign.store.entry.CurrentResourceVersion;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Finds the stored order or Medication that an id in a hook call names. The ids in a call are the client's own, so only
 * the entries that the client's organization first recorded count. An equal id in another organization's entry is a
 * coincidence.
 */
final class OwnEntryFinder {
    private static final List<String> TYPES = List.of("Medication", "MedicationRequest", "ServiceRequest");

    private final RecordChecker checker;
    private final Map<String, Map<String, List<RecordEntry<CurrentResourceVersion>>>> byType = new HashMap<>();

    OwnEntryFinder(RecordChecker checker) {
        this.checker = checker;
    }

    /** Returns the entry for a relative reference, unless another organization has an entry of that name. */
    Optional<JsonNode> find(String reference) {
        String organization = checker.record().access().caller().organization().value();
        return TYPES.stream()
                .filter(type -> reference.startsWith(type + "/"))
                .findFirst()
                .map(type -> byType.computeIfAbsent(type, this::index).get(reference))
                .filter(entries ->
                        entries.stream().allMatch(entry -> entry.firstAuthor().equals(organization)))
                .map(entries -> entries.get(0).resource());
    }

    private Map<String, List<RecordEntry<CurrentResourceVersion>>> index(String type) {
        return checker.entriesOf(type).stream()
                .collect(Collectors.groupingBy(entry -> HookRequest.nameOf(entry.resource())));
    }
}

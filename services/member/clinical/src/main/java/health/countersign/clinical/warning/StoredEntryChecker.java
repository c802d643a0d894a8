package health.countersign.clinical.warning;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.chart.warning.ClinicalWarning;
import health.countersign.clinical.warning.rules.WarningEvaluator;
import health.countersign.domain.CardId;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.Problems;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.ResourceRepository;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Checks stored orders and measurements again, against the records that one caller may read now. */
record StoredEntryChecker(WarningService warnings, ResourceAccessPolicy access, boolean isBehind) {
    /** The maximum number of orders and measurements that one request checks. */
    private static final int MAX_CHECKED = 1_000;

    private record StoredEntry(String reference, CardId card, JsonNode resource) {}

    /**
     * The result of a check.
     *
     * @param byEntry the warnings of each entry that has any, by the requested reference
     * @param cards the cards on which the read must be audited
     */
    record Result(Map<String, List<ClinicalWarning<CurrentResourceVersion>>> byEntry, Set<CardId> cards) {}

    /**
     * Checks the current versions of entries. An entry that is missing, hidden or of another type has no warnings.
     *
     * @param references the entries as {@code Type/id}, with the ids of the FHIR API
     * @throws ProblemException if there are too many entries or cards to check
     */
    Result check(List<String> references) {
        List<StoredEntry> entries = references.stream()
                .distinct()
                .flatMap(reference -> find(reference).stream())
                .limit(MAX_CHECKED + 1L)
                .toList();
        Map<CardId, List<StoredEntry>> byCard = entries.stream()
                .collect(Collectors.groupingBy(StoredEntry::card, LinkedHashMap::new, Collectors.toList()));
        if (entries.size() > MAX_CHECKED || byCard.size() > WriteWarningChecker.MAX_CARDS) {
            throw Problems.malformed("'entries' names more than %d orders and vital signs, or more than %d patients."
                            .formatted(MAX_CHECKED, WriteWarningChecker.MAX_CARDS)
                    + " Request the warnings of each card instead.");
        }
        Result result = new Result(new LinkedHashMap<>(), new HashSet<>());
        byCard.forEach((card, own) -> collect(result, warnings.open(access, card, isBehind), own));
        return result;
    }

    private static void collect(Result result, RecordChecker checker, List<StoredEntry> entries) {
        List<List<ClinicalWarning<CurrentResourceVersion>>> found =
                checker.check(entries.stream().map(StoredEntry::resource).toList());
        for (int index = 0; index < entries.size(); index++) {
            if (!found.get(index).isEmpty()) {
                result.byEntry().put(entries.get(index).reference(), found.get(index));
            }
        }
        result.cards().addAll(checker.cards());
    }

    private Optional<StoredEntry> find(String reference) {
        String[] parts = reference.split("/", 2);
        if (parts.length < 2 || !WrittenDraftFinder.CHECKED_TYPES.contains(parts[0])) {
            return Optional.empty();
        }
        ResourceRepository resources = new ResourceRepository(access.session());
        return resources
                .find(parts[0], parts[1])
                .filter(access::allows)
                .map(entry -> new StoredEntry(reference, entry.card(), resources.tree(entry)))
                .filter(entry -> WarningEvaluator.isChecked(entry.resource()));
    }
}

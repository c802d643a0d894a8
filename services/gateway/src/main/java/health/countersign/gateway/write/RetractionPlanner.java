package health.countersign.gateway.write;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.write.ResourceUpdate.Extent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Retracts the entries that a sender wrote earlier, and that are missing from the report, allergy list or diagnosis
 * list that it sends now. It retracts nothing that another sender or organization wrote, and nothing newer than the
 * message.
 */
final class RetractionPlanner {
    private static final String TYPE = "resourceType";
    private static final String STATUS = "status";
    private static final String RESULT = "result";
    private static final String REFERENCE = "reference";
    private static final String ISSUED = "issued";
    private static final String ERROR = "entered-in-error";
    private static final String CANCELLED = "cancelled";
    private static final String ALLERGY = "AllergyIntolerance";

    private final String patient;
    private final Map<String, ObjectNode> stored;
    private final Map<String, ObjectNode> current;
    private final Consumer<ObjectNode> writer;
    private final EntryOwnership ownership;
    private final List<Item> items = new ArrayList<>();
    private final Map<String, Item> itemsByPath = new HashMap<>();

    /**
     * An entry of the message.
     *
     * @param sent the resource as the message alone describes it
     * @param outdated whether the stored version is newer, so that the update was not applied
     */
    record Item(String path, ResourceUpdate update, ObjectNode sent, boolean outdated) {
        SenderListing listing() {
            return update.listing().orElseThrow();
        }
    }

    /**
     * Creates a planner for one patient's part of a message.
     *
     * @param stored the resources before the message, keyed by {@code Type/id}, with the Provenance of their versions
     * @param current a live view of the resources, with the updates that have been applied so far
     * @param writer receives each changed resource
     */
    RetractionPlanner(
            String patient,
            Map<String, ObjectNode> stored,
            Map<String, ObjectNode> current,
            Consumer<ObjectNode> writer) {
        this.patient = patient;
        this.stored = stored;
        this.current = current;
        this.writer = writer;
        this.ownership = new EntryOwnership(stored);
    }

    void add(Item item) {
        items.add(item);
        itemsByPath.put(item.path(), item);
    }

    /** Returns a copy of an allergy or diagnosis in which another organization that wrote it also lists it. */
    ObjectNode withAuthor(ObjectNode resource, SenderListing listing) {
        ObjectNode copy = resource.deepCopy();
        if (Set.of(ALLERGY, "Condition").contains(resource.path(TYPE).asText())) {
            ownership
                    .author(resource)
                    .filter(author -> !author.equals(listing.organization()))
                    .ifPresent(author -> SenderListing.addAuthor(copy, author));
        }
        return copy;
    }

    /** Writes the retractions. Call it once, after all entries of the message have been added. */
    void retract() {
        ofType("DiagnosticReport")
                .filter(report -> stored.containsKey(report.path()))
                .forEach(report -> {
                    if (report.outdated()) {
                        addLateResults(report);
                    } else if (report.update().extent() != Extent.PART) {
                        retractResults(report);
                    }
                });
        Stream.of(ALLERGY, "Condition")
                .flatMap(type -> ofType(type).limit(1))
                .filter(first -> first.update().extent() == Extent.WHOLE)
                .forEach(this::withdrawOmitted);
        ofType(ALLERGY).findFirst().ifPresent(this::withdrawContradictedDenials);
    }

    private Stream<Item> ofType(String type) {
        return items.stream().filter(item -> item.update().type().equals(type));
    }

    /** Returns the patient's entries of the same type and visit as the given entry. */
    private List<Map.Entry<String, ObjectNode>> siblings(Item item) {
        return current.entrySet().stream()
                .filter(entry -> Stream.of(TYPE, "encounter")
                        .allMatch(name ->
                                entry.getValue().path(name).equals(item.sent().path(name))))
                .filter(entry -> Stream.of("/patient/reference", "/subject/reference")
                        .anyMatch(
                                subject -> entry.getValue().at(subject).asText().equals("Patient/" + patient)))
                .map(entry -> Map.entry(entry.getKey(), entry.getValue()))
                .toList();
    }

    private void withdrawOmitted(Item first) {
        SenderListing listing = first.listing();
        List<Map.Entry<String, ObjectNode>> siblings = siblings(first);
        if (siblings.stream().noneMatch(entry -> listing.isOlderThan(entry.getValue()))) {
            siblings.stream()
                    .filter(entry -> !itemsByPath.containsKey(entry.getKey()) && listing.lists(entry.getValue()))
                    .forEach(entry -> withdraw(entry.getValue(), listing));
        }
    }

    /** Withdraws a statement such as "No known allergies" if the same sender lists an allergy that it denies. */
    private void withdrawContradictedDenials(Item first) {
        Map<Boolean, List<ObjectNode>> byDenial = siblings(first).stream()
                .map(Map.Entry::getValue)
                .filter(first.listing()::lists)
                .collect(Collectors.partitioningBy(
                        entry -> ListedEntryStatus.deniedCategory(entry).isPresent()));
        for (ObjectNode denial : byDenial.get(true)) {
            String category = ListedEntryStatus.deniedCategory(denial).orElseThrow();
            if (byDenial.get(false).stream().anyMatch(allergy -> ListedEntryStatus.mayBelongTo(allergy, category))) {
                withdraw(denial, first.listing());
            }
        }
    }

    private void withdraw(ObjectNode entry, SenderListing listing) {
        ObjectNode next = withAuthor(entry, listing);
        ListedEntryStatus.withdraw(next, listing, false);
        writer.accept(next);
    }

    private void retractResults(Item report) {
        List<Item> sent = results(report.sent()).stream().map(itemsByPath::get).toList();
        Extent extent = report.update().extent();
        if (extent != Extent.CANCELLATION && sent.stream().anyMatch(Item::outdated)) {
            return;
        }
        // Results at other times are other measurements of a series, which the message does not repeat.
        Set<String> times = sent.stream()
                .flatMap(item -> Stream.of(item.sent(), stored.getOrDefault(item.path(), item.sent())))
                .map(ObservationTime::of)
                .collect(Collectors.toSet());
        Set<String> texts = completeTexts(report);
        // A final message that repeats no stored result completes the report instead of replacing it.
        boolean repeats = report.sent().path(STATUS).asText().equals("corrected")
                || sent.stream().anyMatch(item -> stored.containsKey(item.path()));
        Set<String> removed = new HashSet<>();
        for (String path : results(stored.get(report.path()))) {
            ObjectNode result = current.get(path);
            if (result == null || itemsByPath.containsKey(path) || !isRetractable(result, report)) {
                continue;
            }
            boolean replaced =
                    (extent == Extent.WHOLE && repeats) || (result.has("valueString") && texts.contains(code(result)));
            if (extent == Extent.CANCELLATION) {
                retractResult(result, CANCELLED, report);
            } else if (replaced && times.contains(ObservationTime.of(result))) {
                retractResult(result, ERROR, report);
                removed.add(path);
            }
        }
        setResults(report.path(), results(current.get(report.path())).stream().filter(path -> !removed.contains(path)));
    }

    /** Returns the codes of the text results that the message has from their first line on. */
    private Set<String> completeTexts(Item report) {
        return results(report.sent()).stream()
                .map(itemsByPath::get)
                .filter(item -> item.update().extent() == Extent.TEXT && isValid(item.sent()))
                .map(item -> code(item.sent()))
                .collect(Collectors.toSet());
    }

    /** Returns whether a result is valid, was last written by this organization, and is not newer than the report. */
    private boolean isRetractable(ObjectNode result, Item report) {
        return isValid(result)
                && ownership.belongsTo(result, report.listing().organization())
                && (report.listing().lists(result) || !SenderListing.isListed(result))
                && !isOlder(report.update(), report.sent(), result);
    }

    private void retractResult(ObjectNode result, String status, Item report) {
        ObjectNode next = result.deepCopy().put(STATUS, status);
        if (report.sent().has(ISSUED)) {
            next.set(ISSUED, report.sent().get(ISSUED));
        }
        report.listing().write(next, false);
        writer.accept(next);
    }

    /**
     * Adds the unknown results of a message that arrived out of order to the stored report. They are stored as
     * retracted if the newer message canceled the report, or if they are lines of a text that the newer message
     * replaced.
     */
    private void addLateResults(Item report) {
        ObjectNode newer = current.get(report.path());
        Set<String> texts = completeTexts(report);
        Set<List<String>> replaced = results(stored.get(report.path())).stream()
                .filter(path -> stored.containsKey(path) && report.listing().isOlderThan(stored.get(path)))
                .map(path -> List.of(code(stored.get(path)), ObservationTime.of(stored.get(path))))
                .collect(Collectors.toSet());
        List<String> added = new ArrayList<>();
        for (String path : results(report.sent())) {
            ObjectNode result = current.get(path);
            if (stored.containsKey(path)) {
                continue;
            }
            if (texts.contains(code(result)) && replaced.contains(List.of(code(result), ObservationTime.of(result)))) {
                retractResult(result, ERROR, report);
            } else {
                added.add(path);
                if (newer.path(STATUS).asText().equals(CANCELLED)) {
                    retractResult(result, CANCELLED, report);
                }
            }
        }
        setResults(report.path(), Stream.concat(results(newer).stream(), added.stream()));
    }

    private void setResults(String reportPath, Stream<String> paths) {
        Set<String> before = Set.copyOf(results(current.get(reportPath)));
        List<String> wanted = paths.distinct().toList();
        Set<String> after = Set.copyOf(wanted);
        if (!after.equals(before)) {
            ObjectNode next = current.get(reportPath).deepCopy();
            List<JsonNode> kept = next.path(RESULT)
                    .valueStream()
                    .filter(item -> !item.has(REFERENCE)
                            || after.contains(item.get(REFERENCE).asText()))
                    .toList();
            next.putArray(RESULT).addAll(kept);
            wanted.stream()
                    .filter(path -> !before.contains(path))
                    .forEach(path -> next.withArrayProperty(RESULT).addObject().put(REFERENCE, path));
            writer.accept(next);
        }
    }

    /** Compares an update with a stored result by the report time (OBR-22), and then by the message time (MSH-7). */
    static boolean isOlder(ResourceUpdate entry, JsonNode incoming, JsonNode stored) {
        int order = compareIssued(incoming, stored);
        return order < 0
                || (order == 0
                        && entry.listing()
                                .filter(listing -> listing.isOlderThan(stored))
                                .isPresent());
    }

    static int compareIssued(JsonNode one, JsonNode other) {
        return SenderListing.compare(
                one.path(ISSUED).asText(), other.path(ISSUED).asText());
    }

    /** Returns the paths of a report's results. */
    static List<String> results(JsonNode report) {
        return report.path(RESULT).findValuesAsText(REFERENCE);
    }

    private static boolean isValid(JsonNode result) {
        return !Set.of(ERROR, CANCELLED).contains(result.path(STATUS).asText());
    }

    private static String code(JsonNode result) {
        return result.at("/code/coding/0/code").asText(result.at("/code/text").asText());
    }
}

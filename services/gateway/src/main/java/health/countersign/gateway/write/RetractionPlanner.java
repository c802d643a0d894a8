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
 * Applies a repeated report or list to the entries that its sender wrote earlier. Only a cancellation or a new version
 * of a text retracts an entry that the message does not repeat. Any other omitted entry stays valid, and is marked as
 * uncertain. The planner changes nothing that another sender or organization wrote, and nothing newer than the message.
 */
final class RetractionPlanner {
    private static final String STATUS = "status";
    private static final String RESULT = "result";
    private static final String REFERENCE = "reference";
    private static final String ISSUED = "issued";
    private static final String ERROR = "entered-in-error";
    private static final String CANCELLED = "cancelled";
    private static final String OMITTED = "A later version of the report omits it, but does not delete it.";

    private final Map<String, ObjectNode> stored;
    private final Map<String, ObjectNode> current;
    private final Consumer<ObjectNode> writer;
    private final EntryOwnership ownership;
    private final ListOmissionPlanner lists;
    private final Set<String> retracted = new HashSet<>();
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
        this.stored = stored;
        this.current = current;
        this.writer = writer;
        this.ownership = new EntryOwnership(stored);
        this.lists = new ListOmissionPlanner(patient, current, writer, ownership);
    }

    void add(Item item) {
        items.add(item);
        itemsByPath.put(item.path(), item);
    }

    /** Returns a copy of an allergy or diagnosis in which another organization that wrote it also lists it. */
    ObjectNode withAuthor(ObjectNode resource, SenderListing listing) {
        return lists.withAuthor(resource, listing);
    }

    /** Returns whether the planner has retracted or canceled the result with the given path. */
    boolean isRetracted(String path) {
        return retracted.contains(path);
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
        Stream.of("AllergyIntolerance", "Condition")
                .map(type -> ofType(type).toList())
                .filter(list -> !list.isEmpty())
                .forEach(lists::plan);
    }

    private Stream<Item> ofType(String type) {
        return items.stream().filter(item -> item.update().type().equals(type));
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
        Map<String, JsonNode> texts = completeTexts(report);
        // A final message that repeats no stored result completes the report instead of replacing it.
        boolean repeats = report.sent().path(STATUS).asText().equals("corrected")
                || sent.stream().anyMatch(item -> stored.containsKey(item.path()));
        Set<String> removed = new HashSet<>();
        for (String path : results(stored.get(report.path()))) {
            ObjectNode result = current.get(path);
            if (result == null || itemsByPath.containsKey(path) || !isRetractable(result, report)) {
                continue;
            }
            boolean isLine = result.has("valueString") && texts.containsKey(code(result));
            boolean omitted =
                    (isLine || (extent == Extent.WHOLE && repeats)) && times.contains(ObservationTime.of(result));
            if (extent == Extent.CANCELLATION) {
                retractResult(result, CANCELLED, report);
            } else if (omitted && isLine && replacesLine(report.sent(), texts.get(code(result)), result)) {
                retractResult(result, ERROR, report);
                removed.add(path);
            } else if (omitted) {
                markOmitted(result);
            }
        }
        setResults(report.path(), results(current.get(report.path())).stream().filter(path -> !removed.contains(path)));
    }

    /** Returns whether a new version of a text explicitly takes the place of a line that it no longer has. */
    private static boolean replacesLine(JsonNode report, JsonNode firstLine, JsonNode line) {
        return !ResultStatus.isCritical(line)
                && (ResultStatus.isCorrection(report)
                        || ResultStatus.isCorrection(firstLine)
                        || (ResultStatus.isPreliminary(line) && ResultStatus.isConcluded(firstLine)));
    }

    private void markOmitted(ObjectNode result) {
        ObjectNode next = result.deepCopy();
        Uncertainty.mark(next, OMITTED);
        writer.accept(next);
    }

    /** Returns the first line of each text that the message has from its first line on, by its code. */
    private Map<String, JsonNode> completeTexts(Item report) {
        return results(report.sent()).stream()
                .map(itemsByPath::get)
                .filter(item -> item.update().extent() == Extent.TEXT && ResultStatus.isValid(item.sent()))
                .collect(Collectors.toMap(item -> code(item.sent()), Item::sent, (first, later) -> first));
    }

    /** Returns whether a result is valid, was last written by this organization, and is not newer than the report. */
    private boolean isRetractable(ObjectNode result, Item report) {
        return ResultStatus.isValid(result)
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
        Uncertainty.clear(next);
        retracted.add(UpdateBundleBuilder.path(next));
        writer.accept(next);
    }

    /**
     * Adds the unknown results of a message that arrived out of order to the stored report. They are stored as
     * retracted if the newer message canceled the report, or if they are lines of a text that the newer message
     * replaced.
     */
    private void addLateResults(Item report) {
        ObjectNode newer = current.get(report.path());
        Set<String> texts = completeTexts(report).keySet();
        Map<List<String>, JsonNode> newerLines = results(stored.get(report.path())).stream()
                .map(stored::get)
                .filter(result -> result != null && report.listing().isOlderThan(result))
                .collect(Collectors.toMap(RetractionPlanner::codeAndTime, result -> result, (first, later) -> first));
        List<String> added = new ArrayList<>();
        for (String path : results(report.sent())) {
            ObjectNode result = current.get(path);
            if (stored.containsKey(path)) {
                continue;
            }
            JsonNode firstLine = texts.contains(code(result)) ? newerLines.get(codeAndTime(result)) : null;
            if (firstLine != null && replacesLine(newer, firstLine, result)) {
                retractResult(result, ERROR, report);
                continue;
            }
            added.add(path);
            if (newer.path(STATUS).asText().equals(CANCELLED)) {
                retractResult(result, CANCELLED, report);
            } else if (firstLine != null) {
                markOmitted(result);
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

    private static List<String> codeAndTime(JsonNode result) {
        return List.of(code(result), ObservationTime.of(result));
    }

    private static String code(JsonNode result) {
        return result.at("/code/coding/0/code").asText(result.at("/code/text").asText());
    }
}

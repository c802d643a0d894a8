package health.countersign.app.chart;

import static health.countersign.chart.reading.Texts.enclosed;
import static health.countersign.chart.reading.Texts.firstOf;
import static health.countersign.chart.reading.Texts.join;
import static health.countersign.fhir.value.FhirJson.text;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.chart.reading.ElementFormatter;
import health.countersign.store.entry.SamePatientDecision;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Formats all changes of a record, oldest first, with the entries that each change added or modified. */
public final class HistoryFormatter {
    /** Fields that are omitted from comparisons, because they carry no information about the patient. */
    private static final Set<String> IGNORED_FIELDS =
            Set.of("resourceType", "id", "meta", "text", "extension", "implicitRules", "language");

    private static final Map<String, String> OUTCOMES = Map.of(
            "refused", "refused",
            "stale", "another change modified the entry first",
            "expired", "not enough organizations responded in time",
            "consortium-changed", "the consortium was amended in the meantime",
            "requirement-rejected", "a change that it depends on was not accepted",
            "unsealable", "it breaks a rule of the ledger",
            "withdrawn", "withdrawn by its author");

    private static final String IDENTITY_LABEL = "Patient identity";

    private final PatientChart chart;
    private final TwoColumnLayout layout;
    private final Map<String, JsonNode> latest = new HashMap<>();

    public HistoryFormatter(PatientChart chart, TwoColumnLayout layout) {
        this.chart = chart;
        this.layout = layout;
    }

    /** Writes the change history of a card and of the same patient's other cards. */
    public void write() {
        new ChartWarningFormatter(chart).writeTo(layout);
        chart.fetchForEachCard("history")
                .flatMap(history -> withSortTimes(history.path("changes")))
                .sorted(Map.Entry.comparingByKey())
                .map(Map.Entry::getValue)
                .forEach(this::write);
        writeUncommitted(change -> true);
    }

    /**
     * Pairs each change of a card with a time that preserves the ledger's order. A change may have no time, and
     * release 0.5.0 dated a recovered one by its recovery, so no change may sort after its successor.
     */
    private static Stream<Map.Entry<Long, JsonNode>> withSortTimes(JsonNode changes) {
        Deque<Map.Entry<Long, JsonNode>> timed = new ArrayDeque<>();
        long time = Long.MAX_VALUE;
        for (int i = changes.size() - 1; i >= 0; i--) {
            time = Math.min(time, changes.get(i).path("at").asLong(time));
            timed.addFirst(Map.entry(time, changes.get(i)));
        }
        return timed.stream();
    }

    /** Writes the changes that were rejected or have expired. */
    void writeUnaccepted() {
        writeUncommitted(HistoryFormatter::isUnaccepted);
    }

    /**
     * Writes the uncommitted changes that pass the filter. If a change was resubmitted under a new id, the original is
     * skipped, so that the change does not appear twice.
     */
    private void writeUncommitted(Predicate<JsonNode> filter) {
        chart.fetchForEachCard("proposals")
                .flatMap(response -> response.path("proposals").valueStream())
                .filter(report -> !report.has("replacedBy") && filter.test(report))
                .forEach(this::writeUncommitted);
    }

    private static boolean isUnaccepted(JsonNode report) {
        return List.of("rejected", "expired").contains(text(report, "state"));
    }

    /**
     * Writes the state of an uncommitted change, the reason why the change is in that state, and the change's entries.
     */
    private void writeUncommitted(JsonNode report) {
        JsonNode outcome = report.path("outcome");
        String why = OUTCOMES.getOrDefault(text(outcome, "code"), text(outcome, "sentence"));
        String state = isUnaccepted(report)
                ? "NOT ACCEPTED: " + join(", ", why, text(outcome, "why"))
                : "PENDING: " + chart.pendingStatus(report);
        layout.heading("%s (%s)".formatted(state, chart.authorAndTime(report)));
        for (JsonNode node : report.path("entries")) {
            ChartEntry entry = chart.read(text(report, "card"), node);
            String link = describeLink(entry, Optional.ofNullable(latest.get(entry.key())));
            layout.row(link.isEmpty() ? entry.title() : IDENTITY_LABEL, firstOf(link, entry.summary()));
        }
        noteIfHidden(report);
        chart.findings(report.path("refusals")).forEach(layout::remark);
    }

    private void noteIfHidden(JsonNode change) {
        if (change.path("entries").isEmpty()) {
            layout.remark(
                    switch (text(change, "content")) {
                        case "unavailable", "waiting" -> "The content of this change, or its key, is missing here.";
                        case "damaged" -> "The content of this change is damaged.";
                        case "erased" -> "The content of this change was erased.";
                        default -> "This organization is not allowed to read the content of this change.";
                    });
        }
    }

    private void write(JsonNode change) {
        layout.heading("%s (%s)".formatted(chart.authorAndTime(change), text(change, "section")));
        Map<String, List<String>> added = new TreeMap<>();
        for (JsonNode node : change.path("entries")) {
            ChartEntry entry = chart.read(text(change, "card"), node);
            JsonNode before = latest.put(entry.key(), entry.resource());
            String link = describeLink(entry, Optional.ofNullable(before));
            if (change.has("handover") && entry.type().equals("Organization")) {
                continue; // This entry only names the author.
            }
            if (!link.isEmpty()) {
                layout.row(IDENTITY_LABEL, link);
            } else if (before == null) {
                added.computeIfAbsent(entry.typeName(), kind -> new ArrayList<>())
                        .add(join(" ", entry.title(), enclosed("(", entry.qualifiers(), ")")));
            } else {
                layout.row(
                        entry.title(),
                        firstOf(
                                differences(before, entry.resource()),
                                "modified, but only in fields that this view does not show"));
            }
        }
        added.forEach((kind, titles) -> layout.row("New: " + kind, joinWithCounts(titles)));
        change.path("handover")
                .propertyStream()
                .filter(parties -> !parties.getValue().isEmpty())
                .forEach(parties -> layout.row("Parties " + parties.getKey(), chart.names(parties.getValue())));
        noteIfHidden(change);
        layout.row("Countersigned by", chart.names(change.path("approvals")));
        chart.findings(change.path("refusals")).forEach(refusal -> layout.row("Refused by", refusal));
        layout.row("Batch signed by", chart.names(change.path("sealedBy")));
        JsonNode receipt = change.path("receipt");
        layout.unwrapped("change " + text(change, "change"));
        layout.unwrapped("lane %s, transaction %s, %s"
                .formatted(text(receipt, "lane"), text(receipt, "seq"), text(receipt, "transaction")));
    }

    /**
     * Describes a Patient entry that only relates two cards, and returns an empty string for any other entry. The first
     * link of such an entry names the Patient of its own card.
     */
    private static String describeLink(ChartEntry entry, Optional<JsonNode> before) {
        JsonNode resource = entry.resource();
        if (!entry.type().equals("Patient")
                || !onlyRelatesCards(resource)
                || !onlyRelatesCards(before.orElse(resource))) {
            return "";
        }
        if (marksDifferentPerson(resource)) {
            return "marked another record as belonging to a different person";
        }
        int links = resource.path("link").size();
        if (before.filter(earlier -> earlier.path("link").size() > links).isPresent()) {
            return "removed the link to another record";
        }
        if (links > 1) {
            return "added a link to another record";
        }
        return before.filter(HistoryFormatter::marksDifferentPerson).isPresent()
                ? "withdrew the decision that another record belongs to a different person"
                : "";
    }

    /** Returns whether a Patient has links and no other field that the history would show. */
    private static boolean onlyRelatesCards(JsonNode patient) {
        return patient.has("link")
                && patient.propertyStream()
                        .map(Map.Entry::getKey)
                        .allMatch(field -> field.equals("link") || IGNORED_FIELDS.contains(field));
    }

    private static boolean marksDifferentPerson(JsonNode patient) {
        return patient.path("extension").findValuesAsText("url").contains(SamePatientDecision.DIFFERENT.url());
    }

    /** Joins titles into one string. A repeated title appears once, with a count, as in "Check-up × 2; Fracture". */
    private static String joinWithCounts(List<String> titles) {
        Map<String, Integer> counts = new TreeMap<>();
        titles.forEach(title -> counts.merge(title, 1, Integer::sum));
        List<String> texts = new ArrayList<>();
        counts.forEach((title, count) -> texts.add(title + (count == 1 ? "" : " × " + count)));
        return join("; ", texts);
    }

    /** Describes the fields that differ between two versions of a resource, such as "dosage: 5 mg → 10 mg". */
    private String differences(JsonNode before, JsonNode after) {
        ElementFormatter elements = new ElementFormatter(chart.context());
        Set<String> fields = new TreeSet<>();
        before.fieldNames().forEachRemaining(fields::add);
        after.fieldNames().forEachRemaining(fields::add);
        fields.removeAll(IGNORED_FIELDS);
        List<String> differences = new ArrayList<>();
        for (String field : fields) {
            String oldValue = firstOf(elements.format(before, field), "nothing");
            String newValue = firstOf(elements.format(after, field), "nothing");
            if (!field.startsWith("_") && !oldValue.equals(newValue)) {

                differences.add("%s: %s → %s".formatted(ElementFormatter.nameOf(field), oldValue, newValue));
            }
        }
        return join("; ", differences);
    }
}

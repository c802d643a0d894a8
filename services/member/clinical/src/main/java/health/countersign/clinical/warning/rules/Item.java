package health.countersign.clinical.warning.rules;

import static health.countersign.chart.reading.Texts.concat;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.chart.reading.Group;
import health.countersign.chart.reading.Reading;
import health.countersign.chart.reading.ReadingContext;
import health.countersign.chart.reading.RecordedTime;
import health.countersign.chart.reading.ResourceReader;
import health.countersign.chart.reconcile.Line;
import health.countersign.chart.reconcile.RecordEntry;
import health.countersign.chart.warning.ClinicalWarning;
import java.util.List;
import java.util.Optional;

/**
 * A stored entry or a draft, with its reading.
 *
 * @param author the id of the member that signed the entry, or would sign the draft
 * @param stored is empty for a draft
 */
record Item<T>(
        JsonNode resource, ReadingContext context, Reading reading, String author, Optional<RecordEntry<T>> stored) {
    static <T> Item<T> of(Draft draft) {
        return new Item<>(
                draft.resource(),
                draft.context(),
                ResourceReader.read(draft.resource(), draft.context()),
                draft.author(),
                Optional.empty());
    }

    static <T> Item<T> of(RecordEntry<T> entry) {
        return of(entry, ResourceReader.read(entry.resource(), entry.context()));
    }

    static <T> Item<T> of(RecordEntry<T> entry, Reading reading) {
        return new Item<>(entry.resource(), entry.context(), reading, entry.author(), Optional.of(entry));
    }

    /** Returns the members of a line that still count and are not past, each with the conflicts of the line. */
    static <T> List<Item<T>> currentOf(Line<T> line) {
        List<String> conflicts = line.reading().labels().stream()
                .filter(label -> label.startsWith("conflict:"))
                .toList();
        return line.current().stream()
                .filter(member -> isInForce(member.reading().group()))
                .map(member -> of(member.entry(), inLine(member.reading(), line.reading(), conflicts)))
                .toList();
    }

    static boolean isInForce(Group group) {
        return group == Group.CURRENT || group == Group.UNCERTAIN;
    }

    private static Reading inLine(Reading own, Reading line, List<String> conflicts) {
        return new Reading(
                own.title(),
                line.group() == Group.UNCERTAIN ? Group.UNCERTAIN : own.group(),
                own.severity(),
                concat(conflicts, own.labels()),
                own.details(),
                own.notes());
    }

    String type() {
        return resource.path("resourceType").asText();
    }

    String title() {
        return reading.title();
    }

    /** Returns the title at a length that leaves room for the rest of a summary. */
    String shortTitle() {
        return ClinicalWarning.shorten(title(), 45);
    }

    RecordedTime time(String date) {
        return RecordedTime.of(date, context.zone());
    }
}

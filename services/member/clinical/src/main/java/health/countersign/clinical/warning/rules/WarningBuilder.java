package health.countersign.clinical.warning.rules;

import static health.countersign.chart.reading.Texts.enclosed;
import static health.countersign.chart.reading.Texts.firstOf;
import static health.countersign.chart.reading.Texts.join;
import static health.countersign.chart.reading.Texts.prefixed;
import static health.countersign.chart.reading.Texts.when;
import static health.countersign.fhir.value.FhirJson.text;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.chart.reading.ClinicalTime;
import health.countersign.chart.reading.Reading;
import health.countersign.chart.reconcile.Attribution;
import health.countersign.chart.reconcile.Reconciler;
import health.countersign.chart.reconcile.RecordEntry;
import health.countersign.chart.reconcile.Source;
import health.countersign.chart.warning.ClinicalWarning;
import health.countersign.chart.warning.Evidence;
import health.countersign.chart.warning.Level;
import health.countersign.chart.warning.WarningKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Builds warnings whose detail names each piece of evidence with its organization and date. */
record WarningBuilder<T>(Reconciler<T> record, UnaryOperator<String> memberName) {
    static final int MAX_EVIDENCE = 10;

    /**
     * The statement of a warning.
     *
     * @param explanation complete sentences, which the evidence follows
     */
    record Finding(WarningKind kind, Level level, String reason, String summary, String explanation) {
        static Finding notChecked(Level level, String reason, String summary, String explanation) {
            return new Finding(WarningKind.NOT_CHECKED, level, reason, summary, explanation);
        }
    }

    /**
     * Builds a warning.
     *
     * @param items the entries and the other drafts on which it rests, most important first
     */
    ClinicalWarning<T> build(Finding finding, List<Item<T>> items) {
        List<Evidence<T>> evidence = new ArrayList<>();
        List<String> sentences = new ArrayList<>(List.of(finding.explanation()));
        for (Item<T> item : items.subList(0, Math.min(items.size(), MAX_EVIDENCE))) {
            Optional<Evidence<T>> stored = item.stored().map(entry -> evidenceOf(entry, item.reading()));
            stored.ifPresent(evidence::add);
            String origin = stored.map(WarningBuilder::describeOrigin).orElse("in the same request");
            sentences.add(item.title() + enclosed(" (", item.reading().summary(), ")") + ", " + origin + ".");
        }
        sentences.add(when(items.size() > MAX_EVIDENCE, "Further entries are not listed."));
        return new ClinicalWarning<>(
                finding.kind(), finding.level(), finding.reason(), finding.summary(), join(" ", sentences), evidence);
    }

    /** Builds a warning about an item's own content. A stored item is its evidence. */
    ClinicalWarning<T> buildAbout(Finding finding, Item<T> item) {
        return build(finding, item.stored().isPresent() ? List.of(item) : List.of());
    }

    /** Returns the organization and the date for a summary, such as "Hospital A, Dec 26, 2026". */
    String originOf(Item<T> item) {
        return item.stored()
                .map(entry -> join(
                        ", ",
                        memberName.apply(entry.firstAuthor()),
                        ClinicalTime.formatDay(dateOf(entry, record.sourceOf(entry))),
                        when(
                                !entry.firstAuthor().equals(entry.author()),
                                "changed by " + memberName.apply(entry.author()))))
                .orElse("same request");
    }

    private Evidence<T> evidenceOf(RecordEntry<T> entry, Reading reading) {
        Attribution attribution = record.attributionOf(entry, memberName);
        return new Evidence<>(
                entry,
                reading.title(),
                reading.summary(),
                entry.firstAuthor(),
                attribution.recordedBy(),
                attribution.changedBy(),
                dateOf(entry, record.sourceOf(entry)));
    }

    private static String dateOf(RecordEntry<?> entry, Source source) {
        JsonNode resource = entry.resource();
        return firstOf(
                text(resource, "recordedDate"),
                text(resource, "dateAsserted"),
                ClinicalTime.dateOf(resource),
                source.time().day());
    }

    private static String describeOrigin(Evidence<?> evidence) {
        return "recorded by " + evidence.source() + ", "
                + firstOf(ClinicalTime.formatDay(evidence.date()), "date not recorded")
                + prefixed(", changed by ", evidence.changedBy());
    }
}

package health.countersign.app.chart;

import static health.countersign.chart.reading.Texts.distinct;
import static health.countersign.chart.reading.Texts.enclosed;
import static health.countersign.chart.reading.Texts.firstOf;
import static health.countersign.chart.reading.Texts.join;
import static health.countersign.chart.reading.Texts.texts;

import health.countersign.chart.reading.ClinicalTime;
import health.countersign.chart.reading.Group;
import health.countersign.chart.reading.RecentActivity;
import health.countersign.chart.reconcile.Reconciler;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Formats a patient's record for a clinician or a claims clerk.
 *
 * @param showAll whether older entries and long texts are printed instead of only counted
 */
public record CardFormatter(PatientChart chart, TwoColumnLayout layout, boolean showAll) {
    private static final int MAX_PAST = 5;
    private static final int MAX_NEW = 12;
    private static final int MAX_PENDING = 12;
    /** The resource types that either have a section of their own or are meaningless when shown alone. */
    private static final Pattern NOT_IN_OTHER_ENTRIES = Pattern.compile(
            "Patient|AllergyIntolerance|Observation|Claim|ExplanationOfBenefit|ClaimResponse|PaymentNotice|Condition"
                    + "|DiagnosticReport|DocumentReference|Provenance|Medication(Request|Statement)?"
                    + "|Practitioner(Role)?|Organization|Location");

    public void write() {
        SectionWriter sections = new SectionWriter(chart, layout, showAll);
        new BannerFormatter(chart, layout, sections).write();
        if (chart.canRead("medical")) {
            writeMedicationsAndProblems(sections);
            writeRecentActivity(sections);
            new ResultsFormatter(chart, sections).write();
            writeRemainingWarnings(sections);
            new DocumentsFormatter(chart, sections).write();
        } else {
            layout.heading("Medical entries are not shown to this organization.");
        }
        if (chart.canRead("billing")) {
            new ClaimsFormatter(chart, sections).write();
        } else {
            layout.heading("Claims are not shown to this organization.");
        }
        sections.writeIfAny("Awaiting countersignature", chart.unconfirmed(), MAX_PENDING);
        new HistoryFormatter(chart, layout).writeUnaccepted();
        writeOtherEntries(sections);
    }

    /** Writes the entries whose warnings would otherwise be missed, because they are only counted. */
    private void writeRemainingWarnings(SectionWriter sections) {
        List<ChartEntry> warned = chart.entries().stream()
                .filter(entry -> !(showAll && entry.type().equals("ServiceRequest")))
                .filter(chart.warnings()::isUnwritten)
                .toList();
        sections.writeIfAny("Other entries with clinical warnings", warned, SectionWriter.NO_LIMIT);
    }

    private void writeMedicationsAndProblems(SectionWriter sections) {
        List<ChartEntry> medications = chart.lines(Reconciler.FactList.MEDICATIONS);
        List<ChartEntry> current = inGroups(medications, Group.CURRENT, Group.ABSENT);
        List<ChartEntry> uncertain = inGroups(medications, Group.UNCERTAIN);
        if (current.isEmpty() && !uncertain.isEmpty()) {
            layout.heading("Current medications: none confirmed (see the next section)");
        } else {
            sections.write("Current medications", current, SectionWriter.NO_LIMIT);
        }
        chart.warnings().writeNotices(layout);
        sections.writeIfAny("Paused, planned or uncertain medications", uncertain, SectionWriter.NO_LIMIT);
        sections.writeIfAny("Past medications", inGroups(medications, Group.PAST), MAX_PAST);
        List<ChartEntry> problems = chart.lines(Reconciler.FactList.PROBLEMS);
        sections.write("Problems", inGroups(problems, Group.CURRENT, Group.ABSENT), SectionWriter.NO_LIMIT);
        sections.writeIfAny("Resolved or ruled-out problems", inGroups(problems, Group.PAST), MAX_PAST);
    }

    private static List<ChartEntry> inGroups(List<ChartEntry> entries, Group... groups) {
        return Stream.of(groups)
                .flatMap(group -> entries.stream().filter(entry -> entry.isIn(group)))
                .toList();
    }

    private void writeRecentActivity(SectionWriter sections) {
        RecentActivity<ChartEntry> activity = RecentActivity.of(chart.entries(), ChartEntry::resource, chart.context());
        if (activity.lastVisit().isEmpty() && activity.nextVisit().isEmpty()) {
            return;
        }
        layout.heading("Visits");
        activity.lastVisit().ifPresent(visit -> layout.row("Last visit", join(" · ", visit.title(), visit.summary())));
        activity.nextVisit().ifPresent(visit -> layout.row("Next visit", join(" · ", visit.title(), visit.summary())));
        if (!activity.since().isEmpty()) {
            List<ChartEntry> shown = sections.select(activity.news(), MAX_NEW, ChartEntry::isCritical);
            String titles = join(
                    "; ", distinct(texts(shown, entry -> entry.title() + enclosed(" (", entry.qualifiers(), ")"))));
            layout.row("New since " + ClinicalTime.formatDay(activity.since()), firstOf(titles, "nothing recorded"));
            sections.countOmitted(activity.news().size() - shown.size());
        }
    }

    /** Writes the entries that no earlier section lists, grouped by type. By default, they are only counted. */
    private void writeOtherEntries(SectionWriter sections) {
        Map<String, List<ChartEntry>> kinds = chart.entries().stream()
                .filter(entry -> !NOT_IN_OTHER_ENTRIES.matcher(entry.type()).matches() && !chart.isAlert(entry))
                .collect(Collectors.groupingBy(ChartEntry::typeName, TreeMap::new, Collectors.toList()));
        kinds.replaceAll((kind, entries) -> entries.get(0).type().equals("Immunization")
                ? chart.lines(Reconciler.FactList.IMMUNIZATIONS)
                : entries);
        if (!chart.enteredInError().isEmpty()) {
            kinds.put("Entered in error", chart.enteredInError());
        }
        if (showAll) {
            kinds.forEach((kind, entries) -> sections.write(kind, entries, SectionWriter.NO_LIMIT));
        } else if (!kinds.isEmpty()) {
            layout.heading("Other entries (--all): "
                    + join(
                            " · ",
                            texts(
                                    List.copyOf(kinds.keySet()),
                                    kind -> kind + " " + kinds.get(kind).size())));
        }
    }
}

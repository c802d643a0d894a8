package health.countersign.app.chart;

import static health.countersign.app.chart.FhirValueFormatter.day;
import static health.countersign.app.chart.FhirValueFormatter.each;
import static health.countersign.app.chart.FhirValueFormatter.first;
import static health.countersign.app.chart.FhirValueFormatter.format;
import static health.countersign.app.chart.FhirValueFormatter.join;
import static health.countersign.app.chart.FhirValueFormatter.money;
import static health.countersign.app.chart.FhirValueFormatter.prefixed;
import static health.countersign.app.chart.FhirValueFormatter.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Formats a patient's record for a clinician or a claims clerk.
 *
 * @param showAll whether inactive and older entries are listed instead of only counted
 */
public record CardFormatter(PatientChart chart, TwoColumnLayout layout, boolean showAll) {
    private static final int MAX_ENTRIES = 12;
    private static final String UUID = "[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}";
    /**
     * The resource types that are left out of "Everything else", the final part of the printed record. Each of these
     * types either has its own heading or is meaningless when shown alone.
     */
    private static final String EXCLUDED_FROM_SUMMARY =
            "Patient|AllergyIntolerance|Observation|Claim|ExplanationOfBenefit|ClaimResponse|PaymentNotice|Condition"
                    + "|Provenance|Medication(Request|Statement)?|Practitioner(Role)?|Organization|Location";

    public void write() {
        writeDemographics();
        if (chart.canRead("medical")) {
            Set<String> newer =
                    chart.unconfirmed().stream().map(ChartEntry::key).collect(Collectors.toSet());
            Stream<ChartEntry> confirmed = chart.of("AllergyIntolerance").stream()
                    .filter(each -> !newer.contains(each.key()))
                    .sorted(Comparator.comparing(each -> !each.isCurrent()));
            Stream<ChartEntry> waiting =
                    chart.unconfirmed().stream().filter(each -> each.type().equals("AllergyIntolerance"));
            writeAllergies(Stream.concat(waiting, confirmed).toList());
            writeCurrent("Medicines today", "Earlier medicines", chart.of("MedicationRequest", "MedicationStatement"));
            writeCurrent("Problems", "Earlier problems", chart.of("Condition"));
            Set<String> seen = new HashSet<>();
            Stream<ChartEntry> latest = chart.of("Observation").stream().filter(each -> seen.add(each.testKey()));
            writeGroup(
                    "Latest results",
                    latest.sorted(Comparator.comparing(each ->
                                    ChartEntry.abnormalFlag(each.resource()).isEmpty()))
                            .toList(),
                    this::detail);
        } else {
            layout.heading("Medical entries are not shown to this organization.");
        }
        if (chart.canRead("billing")) {
            writeClaims();
        } else {
            layout.heading("Claims are not shown to this organization.");
        }
        if (!chart.unconfirmed().isEmpty()) {
            writeGroup("Waits for others", chart.unconfirmed(), this::detail);
        }
        new HistoryFormatter(chart, layout).writeUnaccepted();
        writeOtherEntries();
    }

    /**
     * Writes the allergy list. If the patient's record might be incomplete, a warning is added even when the list has
     * entries. Without the warning, an entry such as "no known allergies" could mislead the reader.
     */
    private void writeAllergies(List<ChartEntry> entries) {
        writeGroup("Allergies", entries, this::detail);
        if (!entries.isEmpty() && !new ChartWarningFormatter(chart).isEmpty()) {
            layout.remark("The patient may have other allergies: see the warnings above.");
        }
    }

    private String noEntries() {
        return new ChartWarningFormatter(chart).isEmpty() ? ": none recorded" : ": NOT KNOWN (see the warnings above)";
    }

    private void writeDemographics() {
        List<JsonNode> patients = Stream.concat(chart.of("Patient").stream(), chart.unconfirmed().stream())
                .filter(entry -> entry.type().equals("Patient"))
                .map(ChartEntry::resource)
                .sorted(Comparator.comparing(patient -> -patient.size()))
                .toList();
        JsonNode patient = patients.isEmpty() ? MissingNode.getInstance() : patients.get(0);
        layout.heading(first(FhirValueFormatter.patientName(patient), "No name"));
        row("Born", day(text(patient, "birthDate")));
        row("Died", patient.path("deceasedBoolean").asBoolean() ? "yes" : day(text(patient, "deceasedDateTime")));
        row("Gender", text(patient, "gender"));
        row("Phone and email", format(patient.path("telecom")));
        row("Address", format(patient.path("address")));
        Stream<JsonNode> identifiers =
                patients.stream().flatMap(each -> each.path("identifier").valueStream());
        row(
                "Numbers",
                join(
                        "; ",
                        identifiers
                                .map(CardFormatter::formatIdentifier)
                                .distinct()
                                .toList()));
        for (ChartEntry visit : chart.of("Encounter").stream().limit(1).toList()) {
            row("Last visit", join(", ", visit.title(), day(visit.date())));
        }
        row("Shared by", chart.names(chart.all("parties")));
        new ChartWarningFormatter(chart).writeTo(layout);
    }

    private void row(String name, String value) {
        if (!value.isEmpty()) {
            layout.row(name, value);
        }
    }

    /** Formats an identifier. Returns an empty string for a UUID, because people do not identify patients by UUID. */
    private static String formatIdentifier(JsonNode identifier) {
        String value = text(identifier, "value");
        return value.matches(UUID) ? "" : join(" ", FhirValueFormatter.name(identifier.path("type")), value);
    }

    /**
     * Writes the entries that are currently active. If {@code showAll} is set, the inactive entries are listed after
     * the active ones. Otherwise, only the number of inactive entries is shown.
     */
    private void writeCurrent(String title, String earlier, List<ChartEntry> all) {
        writeGroup(title, all.stream().filter(ChartEntry::isCurrent).toList(), ChartEntry::detail);
        List<ChartEntry> past = all.stream().filter(each -> !each.isCurrent()).toList();
        if (showAll) {
            writeGroup(earlier, past, ChartEntry::detail);
        } else if (!past.isEmpty()) {
            layout.remark("%s: %d (--all)".formatted(earlier, past.size()));
        }
    }

    private String detail(ChartEntry entry) {
        return join(" · ", entry.detail(), entry.node().has("awaiting") ? chart.pendingStatus(entry.node()) : "");
    }

    /**
     * Writes each claim together with the responses to it. Then writes the responses and payments that refer to a claim
     * that is not on the card.
     */
    private void writeClaims() {
        Map<String, ChartEntry> rows = new LinkedHashMap<>();
        chart.of("Claim").forEach(claim -> rows.put(claim.key(), claim));
        Map<String, List<ChartEntry>> responses = new HashMap<>();
        for (ChartEntry each : chart.of("ExplanationOfBenefit", "ClaimResponse", "PaymentNotice")) {
            ChartEntry row =
                    rows.getOrDefault(each.target(each.resource().has("claim") ? "claim" : "request", "Claim"), each);
            rows.put(row.key(), row);
            responses.computeIfAbsent(row.key(), name -> new ArrayList<>()).add(each);
        }
        writeGroup(
                "Claims",
                List.copyOf(rows.values()),
                row -> formatClaim(row, responses.getOrDefault(row.key(), List.of())));
    }

    /** Formats the billed amount, the insurer's response and the paid amount of a claim. */
    private String formatClaim(ChartEntry claim, List<ChartEntry> responses) {
        List<JsonNode> all = responses.stream()
                .map(ChartEntry::resource)
                .filter(response -> !text(response, "status").equals("cancelled"))
                .toList();
        Function<Function<JsonNode, String>, String> collect =
                extractor -> join("; ", all.stream().map(extractor).distinct().toList());
        String open = chart.canRead("insurance") && all.isEmpty() ? "not answered yet" : "";
        String state = first(
                claim.caveat(),
                text(claim.node(), "claimState")
                        .replace("submitted", "not answered yet")
                        .replace('-', ' '),
                collect.apply(response -> FhirValueFormatter.code(text(response, "outcome"))),
                open);
        return join(
                " · ",
                day(text(claim.resource(), "created")),
                prefixed("billed ", money(claim.resource().path("total"))),
                prefixed(
                        "paid ",
                        collect.apply(response ->
                                first(money(response.at("/payment/amount")), money(response.path("amount"))))),
                claim.node().has("replacedBy") ? "replaced by a newer claim" : state,
                collect.apply(response -> text(response, "disposition")),
                collect.apply(response -> join(" ", each(response.path("processNote"), note -> text(note, "text")))));
    }

    /**
     * Writes the entries that do not belong under any earlier heading of the printed record, grouped by resource type.
     * Unless {@code showAll} is set, only the number of entries is shown.
     */
    private void writeOtherEntries() {
        Map<String, List<ChartEntry>> kinds = chart.of().stream()
                .filter(entry -> !entry.type().matches(EXCLUDED_FROM_SUMMARY))
                .collect(Collectors.groupingBy(ChartEntry::kind, TreeMap::new, Collectors.toList()));
        if (showAll) {
            kinds.forEach((kind, entries) -> writeGroup(kind, entries, ChartEntry::detail));
        } else if (!kinds.isEmpty()) {
            Stream<String> counts = kinds.entrySet().stream()
                    .map(kind -> kind.getKey() + " " + kind.getValue().size());
            layout.heading("Everything else (--all): " + join(" · ", counts.toList()));
        }
    }

    /**
     * Writes a heading and its entries. Each entry shows which organization recorded it and on which date. If the
     * organization and date are the same for all entries, they are shown once, in the heading.
     */
    private void writeGroup(String title, List<ChartEntry> entries, Function<ChartEntry, String> describe) {
        List<ChartEntry> shown =
                entries.stream().limit(showAll ? entries.size() : MAX_ENTRIES).toList();
        Set<String> sources = shown.stream().map(chart::source).collect(Collectors.toSet());
        String source = sources.size() == 1 ? sources.iterator().next() : "";
        layout.heading(title + (entries.isEmpty() ? noEntries() : prefixed(", ", source)));
        for (ChartEntry entry : shown) {
            layout.row(
                    chart.title(entry),
                    join(" · ", describe.apply(entry), source.isEmpty() ? chart.source(entry) : ""));
            chart.findings(entry.node().path("remarks")).forEach(remark -> layout.row("", "Remark of " + remark));
        }
        if (entries.size() > shown.size()) {
            layout.remark("… and %d more (--all)".formatted(entries.size() - shown.size()));
        }
    }
}

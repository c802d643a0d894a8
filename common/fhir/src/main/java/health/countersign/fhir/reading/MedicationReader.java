package health.countersign.fhir.reading;

import static health.countersign.fhir.reading.DataTypeFormatter.formatConcepts;
import static health.countersign.fhir.reading.DataTypeFormatter.formatPeriod;
import static health.countersign.fhir.reading.FhirDate.formatDate;
import static health.countersign.fhir.reading.FhirJson.at;
import static health.countersign.fhir.reading.FhirJson.has;
import static health.countersign.fhir.reading.FhirJson.isTrue;
import static health.countersign.fhir.reading.FhirJson.many;
import static health.countersign.fhir.reading.FhirJson.text;
import static health.countersign.fhir.reading.Texts.firstOf;
import static health.countersign.fhir.reading.Texts.join;
import static health.countersign.fhir.reading.Texts.prefixed;
import static health.countersign.fhir.reading.Texts.texts;
import static health.countersign.fhir.reading.Texts.when;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads a MedicationRequest or a MedicationStatement, and decides whether the patient takes the medication today. */
final class MedicationReader {
    private static final Set<String> ENDED_STATUSES = Set.of("completed", "stopped", "cancelled", "entered-in-error");
    /** An order does not say when the patient started, so a course that should have ended stays visible this long. */
    private static final int LATE_START_DAYS = 90;

    /** A smaller supply indicates a short course. A larger one is usually renewed without a new entry. */
    private static final int LONG_TERM_SUPPLY_DAYS = 28;

    private static final double DAY_MILLIS = 86_400_000;

    private record Classification(Group group, String label) {}

    private MedicationReader() {}

    static Findings read(JsonNode resource, ReadingContext context) {
        Classification classification = classify(resource, context);
        boolean isOrdered = !StatusReader.isTentative(resource)
                && !StatusReader.isReported(resource)
                && !isTrue(resource, "doNotPerform");
        List<String> reasons =
                texts(many(resource, "reasonReference"), each -> TitleReader.referenceTitle(each, resource, context));
        return new Findings(
                classification.group(),
                Severity.NONE,
                List.of(classification.label(), MedicationExtensions.nonadherence(resource)),
                List.of(
                        MedicationExtensions.renderedDosage(resource),
                        DosageFormatter.format(DosageFormatter.dosagesOf(resource), context),
                        prefixed(
                                "reason: ",
                                join(", ", formatConcepts(resource.path("reasonCode")), join(", ", reasons))),
                        formatConcepts(resource.path("statusReason")),
                        firstOf(
                                formatPeriod(MedicationExtensions.periodOfUse(resource)),
                                formatDate(text(resource, "effectiveDateTime"))),
                        prefixed(isOrdered ? "prescribed " : "recorded ", formatDate(text(resource, "authoredOn"))),
                        prefixed("recorded ", formatDate(text(resource, "dateAsserted"))),
                        TitleReader.referenceTitle(resource.path("requester"), resource, context)));
    }

    private static Classification classify(JsonNode resource, ReadingContext context) {
        String status = text(resource, "status");
        if (ENDED_STATUSES.contains(status)) {
            return new Classification(Group.PAST, when(status.equals("completed"), "ended"));
        }
        JsonNode concept = has(resource, "medicationCodeableConcept")
                ? resource.path("medicationCodeableConcept")
                : MedicationTitleReader.referencedBy(resource, context).path("code");
        if (!StatusReader.absenceStatement(concept).isEmpty()
                && StatusReader.modifiers(resource).isEmpty()) {
            return new Classification(Group.ABSENT, "");
        }
        if (new PatientFacts(context.patient(), context).isDeceased()) {
            return new Classification(Group.PAST, "not ended before death");
        }
        return classifyByDates(resource, context).orElseGet(() -> classifyByStatus(resource, status));
    }

    private static Classification classifyByStatus(JsonNode resource, String status) {
        if (!status.equals("active")
                || isTrue(resource, "doNotPerform")
                || StatusReader.isTentative(resource)
                || !MedicationExtensions.nonadherence(resource).isEmpty()
                || !StatusReader.modifiers(resource).isEmpty()) {
            return new Classification(Group.UNCERTAIN, when(status.isEmpty(), "status unknown"));
        }
        return new Classification(Group.CURRENT, "");
    }

    /** Returns a classification if the dates or the duration of a medication say that it is not taken today. */
    private static Optional<Classification> classifyByDates(JsonNode resource, ReadingContext context) {
        List<JsonNode> bounds = DosageFormatter.dosagesOf(resource).stream()
                .map(dosage -> at(dosage, "timing", "repeat", "boundsPeriod"))
                .toList();
        JsonNode period = MedicationExtensions.periodOfUse(resource);
        if (context.hasEnded(period) || (!bounds.isEmpty() && bounds.stream().allMatch(context::hasEnded))) {
            return Optional.of(new Classification(Group.PAST, "ended"));
        }
        JsonNode validity = at(resource, "dispenseRequest", "validityPeriod");
        String effective = firstOf(text(period, "start"), text(resource, "effectiveDateTime"));
        List<String> stepStarts =
                bounds.stream().map(each -> text(each, "start")).toList();
        String futureStart = firstOf(texts(
                List.of(List.of(effective), stepStarts, List.of(text(validity, "start"))),
                starts -> earliestIfAllFuture(starts, context)));
        if (!futureStart.isEmpty()) {
            return Optional.of(new Classification(Group.UNCERTAIN, "starts " + formatDate(futureStart)));
        }
        String start = firstOf(
                effective,
                stepStarts.stream().findFirst().orElse(""),
                text(validity, "start"),
                text(resource, "authoredOn"));
        return classifyByDuration(resource, start, context);
    }

    private static Optional<Classification> classifyByDuration(
            JsonNode resource, String start, ReadingContext context) {
        List<JsonNode> dosages = DosageFormatter.dosagesOf(resource);
        // A refill can repeat a course.
        double fills =
                1 + at(resource, "dispenseRequest", "numberOfRepeatsAllowed").asDouble(0);
        double elapsed = daysSince(start, context);
        double overdue = elapsed - fills * CourseLength.inDays(dosages);
        if (overdue >= 0) {
            return Optional.of(
                    overdue >= LATE_START_DAYS
                            ? new Classification(Group.PAST, "course ended")
                            : new Classification(Group.UNCERTAIN, "course probably ended"));
        }
        JsonNode validity = at(resource, "dispenseRequest", "validityPeriod");
        double supply = fills * CourseLength.durationInDays(at(resource, "dispenseRequest", "expectedSupplyDuration"));
        String doubt = firstOf(
                when(context.hasEnded(validity), "prescription expired " + formatDate(text(validity, "end"))),
                when(
                        !dosages.isEmpty()
                                && dosages.stream().allMatch(each -> hasOnlyPastDates(each.path("timing"), context)),
                        "course probably ended"),
                when(supply < LONG_TERM_SUPPLY_DAYS && elapsed - supply >= LATE_START_DAYS, "supply probably used up"));
        return doubt.isEmpty() ? Optional.empty() : Optional.of(new Classification(Group.UNCERTAIN, doubt));
    }

    private static boolean hasOnlyPastDates(JsonNode timing, ReadingContext context) {
        List<JsonNode> dates = many(timing, "event");
        return !dates.isEmpty()
                && !has(timing, "repeat")
                && !has(timing, "code")
                && dates.stream().allMatch(date -> context.hasPassed(text(date)));
    }

    private static String earliestIfAllFuture(List<String> dates, ReadingContext context) {
        if (!dates.stream().allMatch(context::isFuture)) {
            return "";
        }
        return dates.stream()
                .min(Comparator.comparing(
                        date -> FhirDate.parse(date).orElseThrow().start(context.zone())))
                .orElse("");
    }

    /** Returns the days since the end of a FHIR date, or NaN if it is not a date. */
    private static double daysSince(String start, ReadingContext context) {
        return FhirDate.parse(start)
                .map(date -> Duration.between(date.end(context.zone()), context.now())
                                .toMillis()
                        / DAY_MILLIS)
                .orElse(Double.NaN);
    }
}

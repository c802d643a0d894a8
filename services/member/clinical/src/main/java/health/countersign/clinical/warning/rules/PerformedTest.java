package health.countersign.clinical.warning.rules;

import static health.countersign.chart.reading.Texts.concat;
import static health.countersign.chart.reading.Texts.firstOf;
import static health.countersign.chart.reading.Texts.join;
import static health.countersign.chart.reading.Texts.when;
import static health.countersign.fhir.value.FhirJson.many;
import static health.countersign.fhir.value.FhirJson.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import health.countersign.chart.reading.ClinicalTime;
import health.countersign.chart.reading.CodedName;
import health.countersign.chart.reading.FactIdentity;
import health.countersign.chart.reading.Reading;
import health.countersign.chart.reading.RecordedTime;
import health.countersign.chart.reading.ResourceReader;
import health.countersign.chart.reading.TestIdentity;
import health.countersign.chart.reconcile.RecordEntry;
import health.countersign.fhir.value.BidiText;
import health.countersign.fhir.value.ResourceStatus;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An Observation, a DiagnosticReport, an ImagingStudy or a Procedure that shows that a test was done. */
record PerformedTest<T>(RecordEntry<T> entry, CodedName name, RecordedTime time, Instant instant) {
    static final List<String> TYPES = List.of("DiagnosticReport", "Observation", "ImagingStudy", "Procedure");

    private static final int MAX_REPORTED_VALUES = 12;
    private static final Set<ResourceStatus> REPORT_STATUSES = Set.of(
            ResourceStatus.PARTIAL,
            ResourceStatus.PRELIMINARY,
            ResourceStatus.FINAL,
            ResourceStatus.AMENDED,
            ResourceStatus.CORRECTED,
            ResourceStatus.APPENDED);
    private static final Pattern SIDE = Pattern.compile("(?i)\\b(left|right|links|rechts)\\b");

    /**
     * Reads an entry. It is empty if the test has no result or no day.
     *
     * @param names caches the concepts, which a record repeats many times
     */
    static <T> Optional<PerformedTest<T>> of(RecordEntry<T> entry, Map<JsonNode, CodedName> names) {
        JsonNode resource = entry.resource();
        ZoneId zone = entry.context().zone();
        RecordedTime time = RecordedTime.of(ClinicalTime.dateOf(resource), zone);
        if (!time.hasDay() || ResourceReader.isEnteredInError(resource)) {
            return Optional.empty();
        }
        JsonNode concept = concat(many(resource, "code"), many(resource, "procedureCode")).stream()
                .findFirst()
                .orElseGet(() -> JsonNodeFactory.instance.objectNode().put("text", text(resource, "description")));
        CodedName name = names.computeIfAbsent(concept, CodedName::of);
        return Optional.of(new PerformedTest<>(entry, name, time, ClinicalTime.instantOf(resource, zone)));
    }

    String type() {
        return text(entry.resource(), "resourceType");
    }

    /** Returns whether the test was completed for the patient. Surveys and vital signs are repeated at will. */
    boolean hasResult() {
        JsonNode resource = entry.resource();
        ResourceStatus status = ResourceStatus.of(resource);
        return switch (type()) {
            case "Observation" ->
                TestIdentity.hasUsableValue(resource)
                        && TestIdentity.isConclusive(resource)
                        && !resource.has("focus")
                        && !VitalSignCheck.isMeasurement(resource)
                        && !resource.path("category").toString().matches(".*\"(survey|vital-signs|social-history)\".*");
            case "DiagnosticReport" -> REPORT_STATUSES.contains(status);
            case "ImagingStudy" -> status == ResourceStatus.AVAILABLE;
            default -> status == ResourceStatus.COMPLETED;
        };
    }

    /** Returns whether an order and this test name different sides, body sites or specimens. */
    boolean differsFrom(Item<T> order) {
        JsonNode resource = entry.resource();
        Set<String> sides = sidesOf(resource);
        Set<String> orderedSides = sidesOf(order.resource());
        Set<String> sites = sitesOf(resource);
        Set<String> orderedSites = sitesOf(order.resource());
        return (!sides.isEmpty() && !orderedSides.isEmpty() && !sides.containsAll(orderedSides))
                || (!sites.isEmpty() && !orderedSites.isEmpty() && !EntryKeys.overlap(sites, orderedSites))
                || hasOtherSpecimen(order);
    }

    /** Without a LOINC code, an order that names no specimen is taken to mean blood. */
    private boolean hasOtherSpecimen(Item<T> order) {
        String specimen = when(
                type().equals("Observation") && !name.hasCodeOf("loinc"),
                TestIdentity.specimenOf(entry.resource(), entry.context()).key());
        return !specimen.isEmpty()
                && !specimen.equals("blood")
                && !FactIdentity.normalize(order.title()).contains(specimen);
    }

    /** Returns the entry for a warning. A report also gets the values of its results. */
    Item<T> toItem() {
        Reading own = ResourceReader.read(entry.resource(), entry.context());
        List<JsonNode> results = many(entry.resource(), "result");
        List<String> values = results.stream()
                .limit(MAX_REPORTED_VALUES)
                .flatMap(reference -> entry.context().resolver().apply(reference).stream())
                .filter(result -> !ResourceReader.isEnteredInError(result))
                .map(result -> ResourceReader.read(result, entry.context()))
                .map(result -> result.title() + ": " + join(", ", result.labels())
                        + when(!result.labels().isEmpty(), ", ") + firstOf(result.details()))
                .toList();
        String more = when(results.size() > MAX_REPORTED_VALUES, "further values are in the report");
        List<String> details = concat(concat(values, List.of(more)), own.details());
        String title = type().equals("ImagingStudy")
                ? firstOf(
                        BidiText.isolate(text(entry.resource().at("/procedureCode/0/text"))),
                        BidiText.isolate(firstOf(name.names())),
                        own.title())
                : own.title();
        return Item.of(entry, new Reading(title, own.group(), own.severity(), own.labels(), details, own.notes()));
    }

    private static Set<String> sidesOf(JsonNode resource) {
        String words = Stream.concat(
                        Stream.of(resource.path("code"), resource.path("procedureCode"), resource.path("bodySite")),
                        many(resource, "series").stream()
                                .flatMap(series -> Stream.of(series.path("laterality"), series.path("bodySite"))))
                .map(JsonNode::toString)
                .collect(Collectors.joining(" "));
        return SIDE.matcher(words)
                .results()
                .map(side -> side.group().substring(0, 1).toLowerCase(Locale.ROOT))
                .collect(Collectors.toSet());
    }

    private static Set<String> sitesOf(JsonNode resource) {
        Stream<JsonNode> ofSeries = many(resource, "series").stream()
                .filter(series -> series.has("bodySite"))
                .map(series -> JsonNodeFactory.instance.objectNode().set("coding", series.path("bodySite")));
        return Stream.concat(many(resource, "bodySite").stream(), ofSeries)
                .map(CodedName::of)
                .flatMap(site -> concat(site.codes(), site.names()).stream())
                .collect(Collectors.toSet());
    }
}

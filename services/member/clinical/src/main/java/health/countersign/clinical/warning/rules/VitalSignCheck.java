package health.countersign.clinical.warning.rules;

import static health.countersign.chart.reading.Texts.join;
import static health.countersign.chart.reading.Texts.prefixed;
import static health.countersign.chart.reading.Texts.texts;
import static health.countersign.chart.reading.Texts.when;
import static health.countersign.fhir.value.FhirJson.many;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.chart.reading.ClinicalTime;
import health.countersign.chart.reading.PatientFacts;
import health.countersign.chart.reading.ReadingContext;
import health.countersign.chart.reading.RecordedTime;
import health.countersign.chart.warning.Level;
import health.countersign.chart.warning.WarningKind;
import health.countersign.clinical.warning.rules.WarningBuilder.Finding;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds impossible body measurements, and vital signs at an emergency threshold for the patient's age. */
final class VitalSignCheck {
    /** An older value is history, and its warning is only information. */
    private static final Duration MAX_URGENT_AGE = Duration.ofDays(30);
    /** A child's limits depend on height and sex. From these pressures on, the lack of a check is reported. */
    private static final Map<BodyMeasure, Integer> CHILD_NOTICE_FROM =
            Map.of(BodyMeasure.SYSTOLIC, 140, BodyMeasure.DIASTOLIC, 90);

    private record Value(BodyMeasure measure, Quantity quantity) {
        String label() {
            return measure.name() + " " + quantity.label();
        }
    }

    private VitalSignCheck() {}

    /** Returns whether an Observation has a vital sign or a body measurement of the patient. */
    static boolean isMeasurement(JsonNode observation) {
        return !observation.has("focus")
                && withComponents(observation)
                        .anyMatch(part -> part.has("valueQuantity")
                                && BodyMeasure.find(part.path("code")).isPresent());
    }

    /** Returns at most one finding of each kind. The two blood pressures share one. */
    static List<Finding> check(JsonNode observation, ReadingContext context) {
        List<Value> values = withComponents(observation)
                .flatMap(part -> BodyMeasure.find(part.path("code"))
                        .flatMap(measure ->
                                Quantity.of(part.path("valueQuantity")).map(quantity -> new Value(measure, quantity)))
                        .stream())
                .sorted(Comparator.comparing(value -> !value.measure().equals(BodyMeasure.SYSTOLIC)))
                .toList();
        Map<WarningKind, List<Finding>> byKind = Stream.concat(
                        values.stream().flatMap(value -> check(value, observation, context).stream()),
                        checkPressures(values).stream())
                .collect(Collectors.groupingBy(Finding::kind, TreeMap::new, Collectors.toList()));
        return byKind.values().stream().map(VitalSignCheck::merge).toList();
    }

    private static Finding merge(List<Finding> findings) {
        Finding first = findings.get(0);
        String summary = first.summary()
                + join(
                        "",
                        texts(
                                findings.subList(1, findings.size()),
                                each -> each.summary().replaceFirst("^[^:]*:", ",")));
        return new Finding(
                first.kind(), first.level(), first.reason(), summary, join(" ", texts(findings, Finding::explanation)));
    }

    private static Optional<Finding> check(Value value, JsonNode observation, ReadingContext context) {
        BodyMeasure measure = value.measure();
        Quantity quantity = value.quantity();
        Optional<Double> converted = measure.convert(quantity);
        if (converted.isEmpty()) {
            return Optional.of(notChecked("unit-not-recognized", value, "its unit is missing or not recognized"));
        }
        double number = converted.get();
        if ((number < measure.min() && !quantity.isLowerBound())
                || (number > measure.max() && !quantity.isUpperBound())) {
            return Optional.of(impossible(
                    value.label(),
                    "The " + value.label() + " is outside the possible range of " + measure.format(measure.min())
                            + " to " + measure.format(measure.max()) + "."));
        }
        return new PatientFacts(context.patient(), context).isDeceased()
                ? Optional.empty()
                : checkThresholds(value, number, observation, context);
    }

    private static Optional<Finding> checkThresholds(
            Value value, double number, JsonNode observation, ReadingContext context) {
        RecordedTime measured = RecordedTime.of(ClinicalTime.dateOf(observation), context.zone());
        AgeRange age = AgeRange.of(context, measured);
        List<EmergencyThreshold> reached =
                EmergencyThreshold.reachedBy(value.measure(), number, value.quantity()).stream()
                        .filter(age::overlaps)
                        .toList();
        if (age.isCoveredBy(reached)) {
            boolean isOld = measured.hasDay()
                    && ClinicalTime.instantOf(observation, context.zone())
                            .isBefore(context.now().minus(MAX_URGENT_AGE));
            return Optional.of(emergency(value, reached.get(reached.size() - 1), when(isOld, measured.day())));
        }
        if (!reached.isEmpty()) {
            return Optional.of(
                    notChecked("age-unknown", value, "its limits depend on the age, which is not known exactly"));
        }
        boolean isHighForChild = age.max() < EmergencyThreshold.ADULT_AGE
                && number >= CHILD_NOTICE_FROM.getOrDefault(value.measure(), Integer.MAX_VALUE);
        return isHighForChild
                ? Optional.of(notChecked("no-threshold-for-age", value, "a child's upper limit depends on the height"))
                : Optional.empty();
    }

    private static Optional<Finding> checkPressures(List<Value> values) {
        Optional<Double> diastolic = pressure(values, BodyMeasure.DIASTOLIC);
        return pressure(values, BodyMeasure.SYSTOLIC)
                .filter(systolic -> diastolic.isPresent() && diastolic.get() > systolic)
                .map(systolic -> impossible(
                        "the diastolic pressure is above the systolic pressure",
                        "The diastolic blood pressure of " + BodyMeasure.DIASTOLIC.format(diastolic.get())
                                + " is above the systolic pressure of " + BodyMeasure.SYSTOLIC.format(systolic) + "."));
    }

    private static Optional<Double> pressure(List<Value> values, BodyMeasure measure) {
        return values.stream()
                .filter(value -> value.measure().equals(measure)
                        && value.quantity().comparator().isEmpty())
                .findFirst()
                .flatMap(value -> measure.convert(value.quantity()))
                .filter(number -> number >= measure.min() && number <= measure.max());
    }

    /** Describes a value at a threshold. {@code oldDay} is empty unless the value is history. */
    private static Finding emergency(Value value, EmergencyThreshold threshold, String oldDay) {
        return new Finding(
                WarningKind.EMERGENCY_VITAL_SIGN,
                oldDay.isEmpty() ? Level.CRITICAL : Level.INFO,
                threshold.isLow() ? "too-low" : "too-high",
                "At an emergency threshold" + prefixed(" on ", ClinicalTime.formatDay(oldDay)) + ": " + value.label(),
                "The " + value.label() + " is at the emergency threshold of " + threshold.operator() + " "
                        + value.measure().format(threshold.limit()) + " (" + threshold.source() + ").");
    }

    private static Finding impossible(String summary, String explanation) {
        return new Finding(
                WarningKind.IMPOSSIBLE_QUANTITY,
                Level.WARNING,
                "measurement",
                "Impossible value: " + summary,
                explanation + " Check the number and the unit.");
    }

    private static Finding notChecked(String reason, Value value, String cause) {
        String text = "The " + value.label() + " was not checked, because " + cause + ".";
        return Finding.notChecked(Level.INFO, reason, text, text);
    }

    private static Stream<JsonNode> withComponents(JsonNode observation) {
        return Stream.concat(Stream.of(observation), many(observation, "component").stream());
    }
}

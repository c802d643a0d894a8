package health.countersign.clinical.warning.rules;

import static health.countersign.chart.reading.Texts.when;
import static health.countersign.fhir.value.FhirJson.many;
import static health.countersign.fhir.value.FhirJson.text;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.chart.reading.DataFiles;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A vital sign or a body measurement, with the range that is possible for a living person.
 *
 * @param terms its LOINC and SNOMED CT codes, and its exact names
 * @param factors convert other units to {@code unit}. The empty unit is listed if only one unit is in use.
 */
record BodyMeasure(String name, String unit, double min, double max, List<String> terms, Map<String, Double> factors) {
    private static final String PER_MINUTE =
            "=1 /min=1 1/min=1 min-1=1 bpm=1 beats/min=1 beats/minute=1 breaths/min=1 breaths/minute=1 perminute=1";
    private static final String PRESSURE = "=1 mmhg=1 kpa=7.50062";
    private static final String LENGTH =
            "cm=1 m=100 mm=0.1 in_i=2.54 in_us=2.54 in=2.54 inches=2.54 ft_i=30.48 ft=30.48";
    private static final Set<String> FAHRENHEIT = Set.of("degf", "f", "fahrenheit");

    static final BodyMeasure PULSE =
            of("pulse", "/min", 0, 600, "8867-4, 8889-8, 8893-0, 364075005, pulse, pulse rate, heart rate", PER_MINUTE);
    static final BodyMeasure BREATHING =
            of("respiratory rate", "/min", 0, 250, "9279-1, 86290005, respiratory rate, respiration rate", PER_MINUTE);
    static final BodyMeasure OXYGEN = of(
            "oxygen saturation",
            "%",
            2,
            100,
            "59408-5, 2708-6, 2710-2, 431314004, oxygen saturation, spo2, o2 saturation",
            "=1 %=1 percent=1 1=100");
    static final BodyMeasure SYSTOLIC = of(
            "systolic blood pressure",
            "mmHg",
            0,
            500,
            "8480-6, 8459-0, 8460-8, 8461-6, 271649006, systolic blood pressure, systolic",
            PRESSURE);
    static final BodyMeasure DIASTOLIC = of(
            "diastolic blood pressure",
            "mmHg",
            0,
            400,
            "8462-4, 8453-3, 8454-1, 8455-8, 271650006, diastolic blood pressure, diastolic",
            PRESSURE);
    static final BodyMeasure TEMPERATURE = of(
            "body temperature",
            "°C",
            10,
            47,
            "8310-5, 8331-1, 8332-9, 8333-7, 8328-7, 386725007, body temperature, temperature",
            "cel=1 c=1 degc=1 celsius=1");
    private static final List<BodyMeasure> ALL = List.of(
            PULSE,
            BREATHING,
            OXYGEN,
            SYSTOLIC,
            DIASTOLIC,
            TEMPERATURE,
            of(
                    "body weight",
                    "kg",
                    0.1,
                    700,
                    "29463-7, 3141-9, 8339-4, 27113001, body weight",
                    "kg=1 g=1e-3 lb_av=0.45359237 lb=0.45359237 lbs=0.45359237 oz_av=0.0283495 oz=0.0283495"),
            of("body height", "cm", 15, 280, "8302-2, 8306-3, 3137-7, 50373000, body height, height", LENGTH),
            of("head circumference", "cm", 10, 100, "9843-4, 8287-5, head circumference", LENGTH),
            of("body mass index", "kg/m²", 4, 260, "39156-5, 60621009, body mass index, bmi", "=1 kg/m2=1 kg/m²=1"));
    private static final Map<String, BodyMeasure> BY_TERM = ALL.stream()
            .flatMap(measure -> measure.terms.stream().map(term -> Map.entry(term, measure)))
            .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
    private static final Pattern LOINC = Pattern.compile("http://loinc.org|urn:oid:2.16.840.1.113883.6.1");
    private static final Pattern SNOMED = Pattern.compile("http://snomed.info/sct|urn:oid:2.16.840.1.113883.6.96");

    private static BodyMeasure of(String name, String unit, double min, double max, String terms, String factors) {
        return new BodyMeasure(name, unit, min, max, DataFiles.split(terms, ","), Quantity.factors(factors));
    }

    /** Returns the measure that a concept names. A name does not override a LOINC code. */
    static Optional<BodyMeasure> find(JsonNode concept) {
        List<String> terms = new ArrayList<>();
        List<String> names = new ArrayList<>(List.of(text(concept, "text")));
        boolean hasLoinc = false;
        for (JsonNode coding : many(concept, "coding")) {
            boolean isLoinc = LOINC.matcher(text(coding, "system")).matches();
            hasLoinc |= isLoinc;
            terms.add(when(isLoinc || SNOMED.matcher(text(coding, "system")).matches(), text(coding, "code")));
            names.add(text(coding, "display"));
        }
        if (!hasLoinc) {
            names.forEach(name -> terms.add(name.strip().toLowerCase(Locale.ROOT)));
        }
        return terms.stream().filter(BY_TERM::containsKey).map(BY_TERM::get).findFirst();
    }

    /** Converts a quantity to the unit of the measure, rounded so that 95 °F is exactly 35 °C. */
    Optional<Double> convert(Quantity quantity) {
        Optional<Double> converted = equals(TEMPERATURE) && FAHRENHEIT.contains(quantity.unit())
                ? Optional.of((quantity.value() - 32) / 1.8)
                : Optional.ofNullable(factors.get(quantity.unit())).map(factor -> factor * quantity.value());
        return converted.map(value -> Math.rint(value * 1000) / 1000);
    }

    /** Formats a value in the unit of the measure. */
    String format(double value) {
        return BigDecimal.valueOf(value).stripTrailingZeros().toPlainString() + " " + unit;
    }
}

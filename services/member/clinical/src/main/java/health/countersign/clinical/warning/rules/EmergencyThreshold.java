package health.countersign.clinical.warning.rules;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A published limit of a vital sign, for one range of ages. docs/warnings/reference.md names the sources.
 *
 * @param fromAge in years
 * @param toAge in years, exclusive
 * @param operator one of {@code <}, {@code ≤}, {@code ≥} and {@code >}
 */
record EmergencyThreshold(
        BodyMeasure measure, double fromAge, double toAge, String operator, double limit, String source) {
    static final double MAX_AGE = 200;
    static final double ADULT_AGE = 16;

    private static final String NEWS2 = "NEWS2, for adults";
    private static final String ACC_AHA = "ACC/AHA 2017, for adults";
    private static final String NICE = "NICE NG51, for children with a suspected infection";
    private static final String GOLDSTEIN = "International Pediatric Sepsis Consensus Conference 2005";
    private static final String PALS = "AHA Pediatric Advanced Life Support";
    private static final double FOUR_WEEKS = 28 / 365.25;

    /** An adult's limit applies below the age of 12 only where a child's limit would be reached even earlier. */
    private static final List<EmergencyThreshold> FIXED = List.of(
            new EmergencyThreshold(BodyMeasure.PULSE, 0, 1, ">", 180, GOLDSTEIN),
            new EmergencyThreshold(BodyMeasure.PULSE, 1, 6, ">", 140, GOLDSTEIN),
            new EmergencyThreshold(BodyMeasure.PULSE, 6, 12, ">", 130, GOLDSTEIN),
            new EmergencyThreshold(BodyMeasure.PULSE, 12, MAX_AGE, "≥", 131, NEWS2),
            new EmergencyThreshold(BodyMeasure.PULSE, 0, 12, "<", 60, NICE),
            new EmergencyThreshold(BodyMeasure.PULSE, 12, MAX_AGE, "≤", 40, NEWS2),
            new EmergencyThreshold(BodyMeasure.BREATHING, 0, 1, "≥", 60, NICE),
            new EmergencyThreshold(BodyMeasure.BREATHING, 1, 3, "≥", 50, NICE),
            new EmergencyThreshold(BodyMeasure.BREATHING, 3, 5, "≥", 40, NICE),
            new EmergencyThreshold(BodyMeasure.BREATHING, 5, 6, "≥", 29, NICE),
            new EmergencyThreshold(BodyMeasure.BREATHING, 6, 8, "≥", 27, NICE),
            new EmergencyThreshold(BodyMeasure.BREATHING, 8, 12, "≥", 25, NICE),
            new EmergencyThreshold(BodyMeasure.BREATHING, 12, MAX_AGE, "≥", 25, NEWS2),
            new EmergencyThreshold(BodyMeasure.BREATHING, 0, MAX_AGE, "≤", 8, NEWS2),
            new EmergencyThreshold(BodyMeasure.OXYGEN, 0, 12, "<", 90, NICE),
            new EmergencyThreshold(BodyMeasure.OXYGEN, 12, MAX_AGE, "≤", 91, "NEWS2 scale 1, for adults"),
            new EmergencyThreshold(BodyMeasure.SYSTOLIC, 0, FOUR_WEEKS, "<", 60, PALS),
            new EmergencyThreshold(BodyMeasure.SYSTOLIC, FOUR_WEEKS, 1, "<", 70, PALS),
            new EmergencyThreshold(BodyMeasure.SYSTOLIC, 10, ADULT_AGE, "<", 90, PALS),
            new EmergencyThreshold(BodyMeasure.SYSTOLIC, ADULT_AGE, MAX_AGE, "≤", 90, NEWS2),
            new EmergencyThreshold(BodyMeasure.SYSTOLIC, 0, MAX_AGE, ">", 180, ACC_AHA),
            new EmergencyThreshold(BodyMeasure.DIASTOLIC, 0, MAX_AGE, ">", 120, ACC_AHA),
            new EmergencyThreshold(BodyMeasure.TEMPERATURE, 0, 0.25, "≥", 38, NICE),
            new EmergencyThreshold(BodyMeasure.TEMPERATURE, 0, 0.25, "<", 36, NICE),
            new EmergencyThreshold(BodyMeasure.TEMPERATURE, 0.25, MAX_AGE, "≤", 35, NEWS2),
            new EmergencyThreshold(BodyMeasure.TEMPERATURE, 0.25, MAX_AGE, ">", 40, "the definition of heat stroke"));

    private static final Map<String, List<EmergencyThreshold>> BY_MEASURE = Stream.concat(
                    FIXED.stream(),
                    IntStream.range(1, 10)
                            .mapToObj(age -> new EmergencyThreshold(
                                    BodyMeasure.SYSTOLIC, age, age + 1, "<", 70 + 2 * age, PALS)))
            .collect(Collectors.groupingBy(threshold -> threshold.measure().name()));

    /** Returns the thresholds of any age that a value certainly reaches, ordered by age. */
    static List<EmergencyThreshold> reachedBy(BodyMeasure measure, double value, Quantity quantity) {
        return BY_MEASURE.getOrDefault(measure.name(), List.of()).stream()
                .filter(threshold -> threshold.isReachedBy(value, quantity))
                .sorted(Comparator.comparingDouble(EmergencyThreshold::fromAge))
                .toList();
    }

    boolean isLow() {
        return operator.equals("<") || operator.equals("≤");
    }

    private boolean isReachedBy(double value, Quantity quantity) {
        if (isLow() ? quantity.isLowerBound() : quantity.isUpperBound()) {
            return false;
        }
        boolean includesLimit = operator.equals("≤")
                || operator.equals("≥")
                || quantity.comparator().length() == 1;
        int order = Double.compare(value, limit);
        return order == 0 ? includesLimit : (order < 0) == isLow();
    }
}

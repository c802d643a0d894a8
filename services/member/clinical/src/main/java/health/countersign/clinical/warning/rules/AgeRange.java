package health.countersign.clinical.warning.rules;

import static health.countersign.fhir.value.FhirJson.text;

import health.countersign.chart.reading.ReadingContext;
import health.countersign.chart.reading.RecordedTime;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;

/** The lowest and the highest age in years that a patient can have had on a day. */
record AgeRange(double min, double max) {
    private static final AgeRange UNKNOWN = new AgeRange(0, EmergencyThreshold.MAX_AGE - 1);

    /** Returns the age on the day of a measurement, or today if it has none. A birth date can be partial or missing. */
    static AgeRange of(ReadingContext context, RecordedTime measured) {
        RecordedTime birth = RecordedTime.of(text(context.patient(), "birthDate"), context.zone());
        if (!birth.isKnown()) {
            return UNKNOWN;
        }
        LocalDate day = measured.hasDay()
                ? LocalDate.parse(measured.day())
                : LocalDate.ofInstant(context.now(), context.zone());
        LocalDate earliest = LocalDate.parse((birth.day() + "-01-01").substring(0, "2000-01-01".length()));
        LocalDate next = birth.day().length() == "2000".length() ? earliest.plusYears(1) : earliest.plusMonths(1);
        LocalDate latest = birth.hasDay() ? earliest : next.minusDays(1);
        return earliest.isAfter(day.plusDays(1)) ? UNKNOWN : new AgeRange(years(latest, day), years(earliest, day));
    }

    private static double years(LocalDate birth, LocalDate day) {
        long whole = ChronoUnit.YEARS.between(birth, day);
        double age = whole + ChronoUnit.DAYS.between(birth.plusYears(whole), day) / 365.25;
        return Math.max(0, Math.min(age, UNKNOWN.max));
    }

    boolean overlaps(EmergencyThreshold threshold) {
        return threshold.fromAge() <= max && threshold.toAge() > min;
    }

    /** Returns whether one of some thresholds, which are ordered by age, applies at every age of the range. */
    boolean isCoveredBy(List<EmergencyThreshold> thresholds) {
        double firstUncovered = min;
        for (EmergencyThreshold threshold : thresholds) {
            if (threshold.fromAge() <= firstUncovered) {
                firstUncovered = Math.max(firstUncovered, threshold.toAge());
            }
        }
        return firstUncovered > max;
    }
}

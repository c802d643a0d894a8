package health.countersign.clinical.warning.rules;

import static health.countersign.chart.reading.Texts.concat;
import static health.countersign.fhir.value.FhirJson.many;
import static health.countersign.fhir.value.FhirJson.text;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.chart.warning.Level;
import health.countersign.chart.warning.WarningKind;
import health.countersign.clinical.warning.rules.WarningBuilder.Finding;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds doses that are impossible for any drug. It does not know the dose range of a single drug. */
final class DoseCheck {
    private static final Limit MASS = new Limit(
            1000,
            "1 kg",
            Quantity.factors("kg=1000 g=1 gm=1 gram=1 grams=1 mg=1e-3 milligram=1e-3 ug=1e-6 mcg=1e-6 µg=1e-6 μg=1e-6"
                    + " ng=1e-9"));
    private static final List<Limit> LIMITS = List.of(
            MASS,
            new Limit(25, "25 L", Quantity.factors("l=1 liter=1 litre=1 dl=0.1 ml=1e-3 cc=1e-3 ul=1e-6")),
            new Limit(1e9, "1 billion units", Quantity.factors("iu=1 u=1 unit=1 units=1 unt=1 ie=1 10*6iu=1e6")),
            new Limit(10, "10 mol", Quantity.factors("mol=1 mmol=1e-3 meq=1e-3")),
            new Limit(20, "20 g/kg", Quantity.factors("g/kg=1 mg/kg=1e-3 ug/kg=1e-6 mcg/kg=1e-6")),
            new Limit(
                    200,
                    "200 tablets, capsules or puffs",
                    Quantity.factors("tbl=1 tab=1 tablet=1 tablets=1 cap=1 capsule=1 capsules=1 puff=1 puffs=1")));
    /** A smaller number is plausible in nearly every unit, so an unknown unit needs no notice. */
    private static final double MIN_VALUE_FOR_NOTICE = 1000;

    private static final Map<String, Double> HOURS = Quantity.factors("h=1 d=24 wk=168");
    /** An amount at the start of a text. A number with a comma or a point is ambiguous between countries. */
    private static final Pattern WRITTEN_DOSE = Pattern.compile("(?i)(?:take |give )?(\\d{1,12}) ?(g|mg|ml)\\b(?!/)");

    /** The smallest impossible dose, in the unit that has the factor 1. */
    private record Limit(double value, String label, Map<String, Double> factors) {
        boolean isReachedBy(Quantity dose, double times) {
            return !dose.isUpperBound() && dose.value() * times * factors.getOrDefault(dose.unit(), 0.0) >= value;
        }
    }

    private DoseCheck() {}

    /** Returns the most urgent finding about the doses of a medication or a vaccination. */
    static Optional<Finding> check(Item<?> item) {
        JsonNode resource = item.resource();
        return concat(Medication.dosagesOf(resource), List.of(resource)).stream()
                .flatMap(dosage -> dosesOf(dosage).flatMap(dose -> check(item, dose, timesPerDay(dosage)).stream()))
                .min(Comparator.comparing(Finding::level));
    }

    private static Optional<Finding> check(Item<?> item, Quantity dose, double timesPerDay) {
        if (dose.value() < 0) {
            return Optional.of(impossible(item, "dose", dose.label(), "A dose cannot be negative."));
        }
        Optional<Limit> limit = LIMITS.stream()
                .filter(each -> each.factors().containsKey(dose.unit()))
                .findFirst();
        if (limit.isEmpty()) {
            return Optional.of(unknownUnit(item, dose)).filter(any -> dose.value() >= MIN_VALUE_FOR_NOTICE);
        }
        if (limit.get().isReachedBy(dose, 1)) {
            String rule = "No drug is given in a dose of " + limit.get().label() + " or more.";
            return Optional.of(impossible(item, "dose", dose.label(), rule));
        }
        String daily = dose.label() + ", " + Math.round(timesPerDay) + " times a day";
        return MASS.isReachedBy(dose, timesPerDay)
                ? Optional.of(impossible(item, "daily-dose", daily, "No drug is given at 1 kg or more a day."))
                : Optional.empty();
    }

    private static Finding impossible(Item<?> item, String reason, String amount, String rule) {
        return new Finding(
                WarningKind.IMPOSSIBLE_QUANTITY,
                Level.CRITICAL,
                reason,
                "Impossible dose of " + item.shortTitle() + ": " + amount,
                "The dose of " + item.title() + " is " + amount + ". " + rule + " Check the number and the unit.");
    }

    private static Finding unknownUnit(Item<?> item, Quantity dose) {
        return Finding.notChecked(
                Level.INFO,
                "unit-not-recognized",
                "Dose check not possible: the unit of " + dose.label() + " is missing or not recognized",
                "The dose of " + item.title() + " is " + dose.label() + ". Its unit is missing or not recognized.");
    }

    private static Stream<Quantity> dosesOf(JsonNode dosage) {
        List<Quantity> doses = concat(many(dosage, "doseAndRate"), List.of(dosage)).stream()
                .flatMap(amount -> Stream.of("/doseQuantity", "/dose", "/doseRange/low", "/doseRange/high")
                        .map(amount::at))
                .flatMap(quantity -> Quantity.of(quantity).stream())
                .toList();
        Matcher written = WRITTEN_DOSE.matcher(text(dosage, "text"));
        if (!doses.isEmpty() || !written.lookingAt()) {
            return doses.stream();
        }
        String unit = written.group(2);
        return Stream.of(new Quantity(
                Double.parseDouble(written.group(1)),
                unit.toLowerCase(Locale.ROOT),
                "",
                written.group(1) + " " + unit));
    }

    /** Returns 0 for a period of minutes or a fixed number of doses, because such a schedule need not last a day. */
    private static double timesPerDay(JsonNode dosage) {
        JsonNode repeat = dosage.at("/timing/repeat");
        double hours = repeat.path("period").asDouble() * HOURS.getOrDefault(text(repeat, "periodUnit"), 0.0);
        return hours < 1 || repeat.has("count") ? 0 : repeat.path("frequency").asDouble(1) * 24 / hours;
    }
}

package health.countersign.chart.reading;

import static health.countersign.chart.reading.Texts.firstOf;

/** The tables of terms for codes, in the {@linkplain ChartLanguage#current current language}. */
enum Terms {
    TIME_UNITS("timeUnits"),
    PLURAL_TIME_UNITS("plurals"),
    EVERY_UNIT("everyUnit"),
    WEEKDAYS("weekdays"),
    EVENTS("when"),
    ABBREVIATIONS("abbreviations"),
    INTENTS("intents"),
    SIDES("sides"),
    ABSENCES("absences"),
    CRITICALITIES("criticalities"),
    INTERPRETATIONS("interpretations"),
    DIRECTIVES("directives"),
    DECISIONS("decisions"),
    ENCOUNTER_CLASSES("encounterClasses"),
    CLAIM_USES("claimUses"),
    POSTING_TYPES("postingTypes"),
    ADJUSTMENT_REASONS("adjustmentReasons"),
    CODES("codes"),
    TYPES("types"),
    ELEMENTS("elements");

    private final String table;

    Terms(String table) {
        this.table = table;
    }

    /** Returns the term for a code, or an empty string if the table does not have the code. */
    String find(String code) {
        return Translations.find(table + "." + code);
    }

    /** Returns the term for a code, or the code itself if the table does not have it. */
    String termOrCode(String code) {
        return firstOf(find(code), code);
    }

    /** Returns the name of a UCUM unit of time in the singular or the plural, or the code of any other unit. */
    static String timeUnit(String code, boolean isSingular) {
        return (isSingular ? TIME_UNITS : PLURAL_TIME_UNITS).termOrCode(code);
    }
}

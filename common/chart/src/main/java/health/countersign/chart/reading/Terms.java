package health.countersign.chart.reading;

import static health.countersign.chart.reading.Texts.enclosed;
import static health.countersign.chart.reading.Texts.firstOf;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;

/** The tables of English terms for codes. */
enum Terms {
    TIME_UNITS("timeUnits"),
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
    CODES("codes"),
    TYPES("types");

    private static final Properties TABLES = load();

    private final String table;

    Terms(String table) {
        this.table = table;
    }

    /** Returns the term for a code, or an empty string if the table does not have the code. */
    String find(String code) {
        return TABLES.getProperty(table + "." + code, "");
    }

    /** Returns the term for a code, or the code itself if the table does not have it. */
    String termOrCode(String code) {
        return firstOf(find(code), code);
    }

    /** Returns the name of a UCUM unit of time in the singular or the plural, or the code of any other unit. */
    static String timeUnit(String code, boolean isSingular) {
        return firstOf(enclosed("", TIME_UNITS.find(code), isSingular ? "" : "s"), code);
    }

    private static Properties load() {
        try (InputStream stream = Terms.class.getResourceAsStream("terms.properties")) {
            Properties tables = new Properties();
            tables.load(stream);
            return tables;
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}

package health.countersign.chart.reading;

import static health.countersign.chart.reading.FhirDate.formatDate;
import static health.countersign.chart.reading.Texts.firstOf;
import static health.countersign.chart.reading.Texts.prefixed;
import static health.countersign.fhir.value.FhirJson.displayText;
import static health.countersign.fhir.value.FhirJson.many;
import static health.countersign.fhir.value.FhirJson.text;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/** Reads the reasons why the status or the content of an entry is in doubt. */
final class Uncertainty {
    static final String ENDS_BEFORE_START = "the end date precedes the start date";

    private static final String EXTENSION = "https://countersign.health/uncertainty";

    private Uncertainty() {}

    /** Returns one label for each doubt that the author of a resource has stated. */
    static List<String> statedDoubts(JsonNode resource) {
        return many(resource, "extension").stream()
                .filter(each -> text(each, "url").equals(EXTENSION))
                .map(each -> label(firstOf(displayText(each, "valueString"), "no reason given")))
                .toList();
    }

    static boolean isDoubted(JsonNode resource) {
        return !statedDoubts(resource).isEmpty();
    }

    /** Returns the reason to doubt an entry that is marked as ended before its end date, if the date is not empty. */
    static String endsLater(String date) {
        return prefixed("marked as ended, but the end date is ", formatDate(date));
    }

    /** Returns the label for a reason, or an empty string if the reason is empty. */
    static String label(String reason) {
        return prefixed("uncertain: ", reason);
    }
}

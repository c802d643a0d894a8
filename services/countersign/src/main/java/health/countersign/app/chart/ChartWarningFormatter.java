package health.countersign.app.chart;

import static health.countersign.app.chart.FhirValueFormatter.text;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;

/**
 * Formats warnings that a patient's printed record may be incomplete. They come from the flags that the server sets on
 * the patient's cards.
 */
record ChartWarningFormatter(PatientChart chart) {
    /**
     * The code of a card flag that describes this organization's read-only access to the card. Unlike other flags, it
     * does not mean that data is missing, so no warning is printed for it.
     */
    private static final String READER_ONLY = "reader-only";

    /**
     * The fallback warning, used for a card flag that has no text of its own. Examples are the flags for a failed
     * verification and for a missing attachment.
     */
    private static final String DEFAULT_TEXT = "some data is missing here or failed verification";

    boolean isEmpty() {
        return flags().isEmpty();
    }

    /** Writes each distinct warning as a row. */
    void writeTo(TwoColumnLayout layout) {
        flags().stream()
                .map(ChartWarningFormatter::row)
                .distinct()
                .forEach(row -> layout.row(row.getKey(), row.getValue()));
    }

    private List<JsonNode> flags() {
        return chart.all("flags").stream()
                .filter(flag -> !text(flag, "code").equals(READER_ONLY))
                .toList();
    }

    /**
     * Returns the warning to print for a flag that the server set on a card. The key is the heading and the value is
     * the text. If the flag carries its own message, as the flag for possible duplicate patients does, that message is
     * the text.
     */
    private static Map.Entry<String, String> row(JsonNode flag) {
        return flag.has("message")
                ? Map.entry("WARNING", text(flag, "message"))
                : Map.entry("THIS IS NOT COMPLETE", FhirValueFormatter.label("why.", text(flag, "code"), DEFAULT_TEXT));
    }
}

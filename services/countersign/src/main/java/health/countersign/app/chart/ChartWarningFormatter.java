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
     * The code of the flag that the server sets on a card if this organization has read-only access. No warning is
     * printed for this flag. Unlike the other flags, it does not mean that data is missing.
     */
    private static final String READER_ONLY = "reader-only";

    /**
     * The default warning text. It is printed if the server flags a problem with a card and no specific text exists for
     * that problem. Examples are a failed verification and a missing attachment.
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
     * Returns the warning to print for a problem that the server flagged on a card. The returned entry's key is the
     * warning's heading, and its value is the warning's text. A message from the server, such as one about a possible
     * duplicate patient, is used as the text if present.
     */
    private static Map.Entry<String, String> row(JsonNode flag) {
        return flag.has("message")
                ? Map.entry("WARNING", text(flag, "message"))
                : Map.entry("THIS IS NOT COMPLETE", FhirValueFormatter.label("why.", text(flag, "code"), DEFAULT_TEXT));
    }
}

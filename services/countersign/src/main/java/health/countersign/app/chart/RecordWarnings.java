package health.countersign.app.chart;

import static health.countersign.app.chart.FhirValueFormatter.text;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;

/** Presents the flags of a person's cards as warnings that the printed record may be incomplete. */
record RecordWarnings(PatientChart chart) {
    /** A flag that only describes how this organization reads the card. It does not indicate missing data. */
    private static final String READER_ONLY = "reader-only";

    /** The text for a flag that has none of its own, such as a failed verification or a missing attachment. */
    private static final String DEFAULT_TEXT = "some data is missing here or failed verification";

    boolean isEmpty() {
        return flags().isEmpty();
    }

    /** Writes each distinct warning as a row. */
    void writeTo(TwoColumnLayout layout) {
        flags().stream().map(RecordWarnings::row).distinct().forEach(row -> layout.row(row.getKey(), row.getValue()));
    }

    private List<JsonNode> flags() {
        return chart.all("flags").stream()
                .filter(flag -> !text(flag, "code").equals(READER_ONLY))
                .toList();
    }

    /**
     * Returns the heading and text of a warning. Flags about linked cards and possible duplicates carry their own
     * message.
     */
    private static Map.Entry<String, String> row(JsonNode flag) {
        return flag.has("message")
                ? Map.entry("WARNING", text(flag, "message"))
                : Map.entry("THIS IS NOT COMPLETE", FhirValueFormatter.label("why.", text(flag, "code"), DEFAULT_TEXT));
    }
}

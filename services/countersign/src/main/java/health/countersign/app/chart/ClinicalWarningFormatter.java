package health.countersign.app.chart;

import static health.countersign.fhir.value.FhirJson.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import health.countersign.chart.warning.WarningKind;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Writes the service's clinical warnings below the rows of their entries. */
final class ClinicalWarningFormatter {
    private static final String WARNINGS = "warnings";

    private final Map<String, JsonNode> byEntry = new HashMap<>();
    private final Set<String> written = new HashSet<>();
    private final List<String> notices;

    /**
     * Creates the formatter for one record.
     *
     * @param response the response of {@code GET /v1/cards/{card}/warnings}, or empty if the request failed
     */
    ClinicalWarningFormatter(Optional<JsonNode> response) {
        response.stream()
                .flatMap(body -> body.path("entries").valueStream())
                .forEach(entry -> byEntry.put(ChartEntry.key(text(entry, "card"), entry), entry.path(WARNINGS)));
        this.notices = response.map(body -> body.path(WARNINGS)
                        .valueStream()
                        .map(notice -> text(notice, "detail"))
                        .toList())
                .orElse(List.of("Not checked: the request for clinical warnings failed. Run the command again."));
    }

    /** Writes the notices about the whole record, such as that it could not be checked. */
    void writeNotices(TwoColumnLayout layout) {
        notices.forEach(layout::remark);
    }

    /** Writes the warnings of an entry or a line. A proposed version has not been checked, so it gets none. */
    void write(ChartEntry entry, TwoColumnLayout layout) {
        List<String> keys = entry.current().stream()
                .filter(each -> !each.node().has("awaiting"))
                .map(ChartEntry::key)
                .toList();
        written.addAll(keys);
        keys.stream()
                .flatMap(this::warningsOf)
                .map(ClinicalWarningFormatter::format)
                .distinct()
                .forEach(text -> layout.row("", text));
    }

    /** Returns whether an entry has a warning that no row has shown, other than a notice that it was not checked. */
    boolean isUnwritten(ChartEntry entry) {
        return !written.contains(entry.key())
                && warningsOf(entry.key())
                        .anyMatch(warning -> !text(warning, "kind").equals(WarningKind.NOT_CHECKED.code()));
    }

    private Stream<JsonNode> warningsOf(String key) {
        return byEntry.getOrDefault(key, MissingNode.getInstance()).valueStream();
    }

    private static String format(JsonNode warning) {
        if (text(warning, "kind").equals(WarningKind.NOT_CHECKED.code())) {
            return text(warning, "summary");
        }
        return switch (text(warning, "level")) {
            case "critical" -> "CRITICAL WARNING: " + text(warning, "detail");
            case "info" -> "Note: " + text(warning, "detail");
            default -> "WARNING: " + text(warning, "detail");
        };
    }
}

package health.countersign.claims.report;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Formats rows as CSV (RFC 4180) in which a spreadsheet evaluates no text. */
record SpreadsheetCsv(List<String> columns) {
    /** Matches the place before a formula. Some locales split cells at semicolons or tabs, even within quotes. */
    private static final Pattern FORMULA = Pattern.compile("(^|[;\\t\\r\\n])(?=[ \"\\p{Zs}]*+[=+\\-@＝＋－＠])");

    /** Returns the first line, with the byte order mark by which Excel recognizes UTF-8. */
    String header() {
        return "\ufeff" + String.join(",", columns) + "\r\n";
    }

    String line(JsonNode row) {
        return columns.stream().map(column -> cell(row.path(column))).collect(Collectors.joining(",", "", "\r\n"));
    }

    private static String cell(JsonNode value) {
        if (value.isNumber()) {
            return value.decimalValue().toPlainString();
        }
        return '"' + FORMULA.matcher(text(value)).replaceAll("$1'").replace("\"", "\"\"") + '"';
    }

    private static String text(JsonNode value) {
        return value.isContainerNode()
                ? value.valueStream()
                        .map(SpreadsheetCsv::text)
                        .collect(Collectors.joining(value.isArray() ? ", " : " "))
                : value.asText();
    }
}

package health.countersign.app.records;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Determines the format of a text file from its first bytes, in any common character encoding. */
final class TextFormatDetector {
    private static final FileFormat PLAIN = new FileFormat("text/plain", "plain text");
    private static final FileFormat CSV = new FileFormat("text/csv", "CSV table");
    private static final FileFormat TSV = new FileFormat("text/tab-separated-values", "tab-separated table");
    private static final FileFormat HTML = new FileFormat("text/html", "HTML document");
    private static final FileFormat SVG = new FileFormat("image/svg+xml", "SVG image");
    private static final FileFormat HL7_V2 = new FileFormat("x-application/hl7-v2+er7", "HL7 v2 message");

    private static final Pattern BYTE_ORDER_MARK = Pattern.compile("^(?:\\ufeff|\\xef\\xbb\\xbf)+");
    private static final Pattern BINARY_CHARACTER = Pattern.compile("[\\x00-\\x08\\x0e-\\x19]");
    private static final Pattern JSON_START = Pattern.compile("\\{\\s*+[\"}]|\\[\\s*+[\\[{\"\\]]");
    private static final Pattern HL7_START = Pattern.compile("(?:MSH|FHS|BHS)\\|\\^~");
    private static final Pattern X12_CLAIMS_START = Pattern.compile("(?s)ISA(\\p{Punct}).{0,500}ST\\1837\\1");
    private static final Pattern START_TAG = Pattern.compile("<(?:[\\w.-]++:)?([\\w.-]++)([^>]*+)");
    private static final Pattern FHIR_NAMESPACE = Pattern.compile("=\\s*+[\"']http://hl7\\.org/fhir[\"']");
    private static final Pattern DOCTYPE = Pattern.compile("(?i)<!DOCTYPE[^\\[>]*+(?:\\[[^]]*+][^>]*+)?>");
    private static final Pattern QUOTED = Pattern.compile("\"[^\"]*+\"");
    private static final int EXAMINED_ROWS = 20;

    private TextFormatDetector() {}

    /** Returns the format, or {@link FileFormat#UNKNOWN} if the bytes are not text. */
    static FileFormat detect(byte[] head) {
        // The syntax of every format is ASCII, so ISO 8859-1 can stand in for UTF-8 and for all code pages.
        String decoded = new String(head, FileDecoder.wideCharset(head).orElse(ISO_8859_1));
        String text = BYTE_ORDER_MARK.matcher(decoded).replaceFirst("").stripLeading();
        if (text.startsWith("<")) {
            return ofMarkup(text);
        } else if (JSON_START.matcher(text).lookingAt()) {
            return text.contains("\"resourceType\"") ? FileFormat.FHIR_JSON : FileFormat.JSON;
        } else if (X12_CLAIMS_START.matcher(text).lookingAt()) {
            return FileFormat.X12_CLAIMS;
        } else if (HL7_START.matcher(text).lookingAt()) {
            return HL7_V2;
        }
        return isText(head, text) ? ofRows(text) : FileFormat.UNKNOWN;
    }

    /** Almost any bytes decode as UTF-16, so a file without a byte order mark is checked byte by byte. */
    private static boolean isText(byte[] head, String text) {
        boolean hasWideMark = FileDecoder.startsWith(head, 0xff, 0xfe) || FileDecoder.startsWith(head, 0xfe, 0xff);
        return !BINARY_CHARACTER
                .matcher(hasWideMark ? text : new String(head, ISO_8859_1))
                .find();
    }

    private static FileFormat ofMarkup(String text) {
        Matcher root = START_TAG.matcher(text).region(skipProlog(text), text.length());
        if (!root.lookingAt()) {
            return text.startsWith("<?xml") ? FileFormat.XML : FileFormat.UNKNOWN;
        } else if (FHIR_NAMESPACE.matcher(root.group(2)).find()) {
            return FileFormat.FHIR_XML;
        }
        return switch (root.group(1).toLowerCase(Locale.ROOT)) {
            case "clinicaldocument" -> FileFormat.CDA;
            case "html" -> HTML;
            case "svg" -> SVG;
            default -> FileFormat.XML;
        };
    }

    /**
     * Returns the offset of the root element. An XML parser is not used, so that the format of a malformed document is
     * still recognized, and so that no DTD is ever processed.
     */
    private static int skipProlog(String text) {
        Matcher doctype = DOCTYPE.matcher(text);
        int offset = 0;
        while (offset < text.length()) {
            if (Character.isWhitespace(text.charAt(offset))) {
                offset++;
            } else if (text.startsWith("<?", offset)) {
                offset = after(text, "?>", offset);
            } else if (text.startsWith("<!--", offset)) {
                offset = after(text, "-->", offset);
            } else if (doctype.region(offset, text.length()).lookingAt()) {
                offset = doctype.end();
            } else {
                break;
            }
        }
        return offset;
    }

    private static int after(String text, String terminator, int from) {
        int found = text.indexOf(terminator, from);
        return found < 0 ? text.length() : found + terminator.length();
    }

    private static FileFormat ofRows(String text) {
        List<String> rows = QUOTED.matcher(text)
                .replaceAll("x")
                .lines()
                .filter(row -> !row.isBlank())
                .limit(EXAMINED_ROWS)
                .toList();
        if (isTable(rows, '\t')) {
            return TSV;
        }
        return isTable(rows, ',') || isTable(rows, ';') ? CSV : PLAIN;
    }

    /** Returns whether there are several rows that all have the same number of columns, and at least two columns. */
    private static boolean isTable(List<String> rows, char separator) {
        List<Long> counts = rows.stream()
                .map(row -> row.chars().filter(each -> each == separator).count())
                .distinct()
                .toList();
        return rows.size() > 1 && counts.size() == 1 && counts.get(0) > 0;
    }
}

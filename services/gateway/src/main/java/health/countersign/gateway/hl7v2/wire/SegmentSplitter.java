package health.countersign.gateway.hl7v2.wire;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Splits the text of an HL7 v2 message into segments. A segment ends with CR, LF or both. A field can also contain line
 * breaks, for example in a pasted report. A line break therefore separates two segments only if a segment name follows
 * it.
 */
final class SegmentSplitter {
    private static final Pattern BREAK = Pattern.compile("[\\r\\n]\\s*+");
    private static final Pattern NAME = Pattern.compile("[A-Z][A-Z0-9]{2}");
    private static final Pattern WELL_KNOWN =
            Pattern.compile("MS[HA]|SFT|EVN|PID|PD1|NK1|PV[12]|MRG|AL1|DG1|PR1|IN[123]|GT1"
                    + "|ORC|OB[RX]|NTE|SPM|TQ[12]|SCH|RGS|AI[SGLP]|TXA|FT1|ROL|PRT|ERR|ADD|DSC|[BF]TS|Z.."
                    + "|UAC|ARV|IAM|IAR|RX[ACDEGOR]|PRB|GOL|PTH|VAR|SAC|TCD|SID|INV|OD[ST]|RQD|CT[DI]|BLG"
                    + "|ACC|DB1|DRG|UB[12]|PDA|CON");

    private SegmentSplitter() {}

    static List<String> of(String text, char field) {
        List<StringBuilder> lines = new ArrayList<>();
        Matcher breaks = BREAK.matcher(text);
        boolean endsWithCr = false;
        int start = 0;
        while (breaks.find()) {
            boolean cr = breaks.group().contains("\r");
            endsWithCr = start == 0 ? cr : endsWithCr;
            if (startsSegment(text, breaks.end(), field, cr || !endsWithCr)) {
                add(lines, text.substring(start, breaks.start()), field);
                start = breaks.end();
            }
        }
        if (start < text.length()) {
            add(lines, text.substring(start), field);
        }
        return lines.stream().map(StringBuilder::toString).toList();
    }

    /**
     * Returns whether a new segment starts at the given index. Also returns true at the end of the text.
     *
     * @param segmentBreak whether the preceding line break matches this message's segment terminator, such as CR
     */
    private static boolean startsSegment(String text, int at, char field, boolean segmentBreak) {
        if (at + 3 > text.length()) {
            return at == text.length();
        }
        String name = text.substring(at, at + 3);
        char next = at + 3 < text.length() ? text.charAt(at + 3) : '\r';
        boolean known = NAME.matcher(name).matches() && WELL_KNOWN.matcher(name).matches();
        return next == field
                ? known || (segmentBreak && NAME.matcher(name).matches())
                : known && segmentBreak && (next == '\r' || next == '\n');
    }

    /**
     * Adds a line to the list of segments. An ADD (continuation) segment is instead appended to the previous segment.
     */
    private static void add(List<StringBuilder> lines, String line, char field) {
        if (!lines.isEmpty() && line.startsWith("ADD" + field)) {
            lines.get(lines.size() - 1).append(line, 4, line.length());
        } else {
            lines.add(new StringBuilder(line));
        }
    }
}

package health.countersign.app.records;

/**
 * Converts byte offsets to the line and column numbers that editors show. The text is scanned only once if the offsets
 * are requested in ascending order.
 */
final class TextPositionCalculator {
    private final byte[] text;
    private int counted;
    private int line = 1;
    private int lineStart;

    TextPositionCalculator(byte[] text) {
        this.text = text;
    }

    /** Returns a read failure with the line and column of the given byte offset. */
    ReadFailure failure(String file, int offset, String cause) {
        advance(offset);
        return new ReadFailure(file, line, column(offset), cause);
    }

    /** Counts the lines up to the offset. A line ends with LF, CR LF or CR. */
    private void advance(int offset) {
        if (offset < lineStart) {
            counted = 0;
            line = 1;
            lineStart = 0;
        }
        for (; counted < offset; counted++) {
            boolean inCrLf = text[counted] == '\r' && counted + 1 < text.length && text[counted + 1] == '\n';
            if (text[counted] == '\n' || (text[counted] == '\r' && !inCrLf)) {
                line++;
                lineStart = counted + 1;
            }
        }
    }

    /** Returns the one-based column of the offset, counted in UTF-8 characters. */
    private int column(int offset) {
        int column = 1;
        for (int i = lineStart; i < offset; i++) {
            column += (text[i] & 0xc0) == 0x80 ? 0 : 1;
        }
        return column;
    }
}

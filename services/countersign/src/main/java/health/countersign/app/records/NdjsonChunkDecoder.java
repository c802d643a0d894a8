package health.countersign.app.records;

import health.countersign.app.records.FileDecoder.UndecodableFileException;
import java.nio.charset.StandardCharsets;

/** Converts the consecutive chunks of one NDJSON file to UTF-8, and counts their lines. */
final class NdjsonChunkDecoder {
    private int lines;
    private boolean hasUtf8;
    private boolean hasOtherEncoding;

    /** Returns the number of lines in all chunks that were decoded so far. */
    int lines() {
        return lines;
    }

    /**
     * Returns the text of the next chunk.
     *
     * @throws UndecodableFileException if the encoding is ambiguous, or differs from that of an earlier chunk
     */
    byte[] decode(byte[] chunk) throws UndecodableFileException {
        boolean ascii = isAscii(chunk);
        if (!ascii) {
            boolean utf8 = FileDecoder.isValidIn(chunk, StandardCharsets.UTF_8);
            hasUtf8 |= utf8;
            hasOtherEncoding |= !utf8;
        }
        if (hasUtf8 && hasOtherEncoding) {
            throw new UndecodableFileException("the file mixes UTF-8 with another encoding; save the file as UTF-8");
        }
        byte[] text = ascii ? chunk : FileDecoder.decodeUtf8OrWindows(chunk, lines);
        lines += new TextPositionCalculator(text).failure("", text.length, "").line() - 1;
        return text;
    }

    private static boolean isAscii(byte[] chunk) {
        for (byte each : chunk) {
            if (each < 0) {
                return false;
            }
        }
        return true;
    }
}

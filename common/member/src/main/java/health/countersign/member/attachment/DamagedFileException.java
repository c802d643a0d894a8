package health.countersign.member.attachment;

import java.io.IOException;

/** Bytes that are not those of the file. */
final class DamagedFileException extends IOException {
    DamagedFileException() {
        super("the bytes are not those of the file");
    }
}

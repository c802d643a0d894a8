package health.countersign.member.attachment;

import java.io.IOException;

/** Thrown if bytes do not match the file that was expected. */
final class DamagedFileException extends IOException {
    DamagedFileException() {
        super("the attachment file is corrupt: its bytes do not match the expected content");
    }
}

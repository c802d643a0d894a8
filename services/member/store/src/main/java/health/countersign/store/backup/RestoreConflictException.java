package health.countersign.store.backup;

import java.io.IOException;

/** Thrown if a restore would overwrite data or mix it with other data. The message says what to do. */
public final class RestoreConflictException extends IOException {

    public RestoreConflictException(String message) {
        super(message);
    }
}

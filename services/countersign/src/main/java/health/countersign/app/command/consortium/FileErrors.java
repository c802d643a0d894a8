package health.countersign.app.command.consortium;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;

/** Describes file system errors for the user of a command. */
final class FileErrors {
    private FileErrors() {}

    /** Returns the cause of a failure. The JDK's message for the most common failures is only the path. */
    static String describe(IOException failure) {
        if (failure instanceof NoSuchFileException missing) {
            return missing.getFile() + " does not exist";
        }
        if (failure instanceof AccessDeniedException denied) {
            return "permission denied for " + denied.getFile();
        }
        if (failure instanceof FileAlreadyExistsException existing) {
            return existing.getFile() + " already exists";
        }
        return String.valueOf(failure.getMessage());
    }
}

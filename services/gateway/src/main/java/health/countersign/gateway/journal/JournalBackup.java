package health.countersign.gateway.journal;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.commons.io.function.IOConsumer;

/** Copies the journal to a backup, while the gateway may be running. */
public final class JournalBackup {

    private static final String COPY_PREFIX = JournalDatabase.FILE + ".backup-";

    private JournalBackup() {}

    /** Returns the journal's database file. The names of its auxiliary files begin with the name of this file. */
    public static Path file(JournalSettings settings) {
        return settings.directory().resolve(JournalDatabase.FILE);
    }

    /**
     * Writes a consistent copy of the journal to a stream, which stays open. Only undelivered messages and those that
     * await a review keep their content. The others could be erased after the backup, and a restore must not
     * bring them back.
     *
     * <p>The copy is prepared in the journal's directory. Like the journal, it holds only encrypted personal data.
     */
    public static void write(JournalSettings settings, OutputStream out) throws IOException {
        if (!Files.exists(file(settings))) {
            throw new IOException("the gateway's journal " + file(settings) + " does not exist or is not accessible");
        }
        try (DirectoryStream<Path> abandoned = Files.newDirectoryStream(settings.directory(), COPY_PREFIX + "*")) {
            IOConsumer.forEach(abandoned, Files::deleteIfExists);
        }
        Path copy = Files.createTempFile(settings.directory(), COPY_PREFIX, "");
        try {
            JournalDatabase.copy(file(settings), copy);
            eraseFinishedMessages(copy);
            Files.copy(copy, out);
        } finally {
            Files.deleteIfExists(copy);
        }
    }

    private static void eraseFinishedMessages(Path copy) {
        JournalDatabase database = JournalDatabase.openCopy(copy);
        try {
            database.createTables();
            MessageRepository.eraseFinished(database);
        } finally {
            database.close();
        }
    }
}

package health.countersign.app.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import health.countersign.app.command.CommandResult;
import health.countersign.app.console.ExitCode;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Digest;
import health.countersign.domain.Section;
import health.countersign.store.Database;
import health.countersign.store.engine.KeyCipher;
import health.countersign.store.entry.AttachmentTable;
import health.countersign.store.entry.MissingDataRepository;
import health.countersign.store.ledger.MissingContentTable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.commons.io.output.ThresholdingOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backs up a service that lacks attachment files. */
@Tag("campaign")
class IncompleteBackupTest {

    private static final List<String> OLD_BACKUPS =
            List.of("clinic-20200101T000000Z.age", "clinic-20200102T000000Z.incomplete.age");

    @TempDir
    private Path root;

    private BackupFolderFixture clinic;
    private BackupFolderFixture out;
    private Database database;
    private long changes;

    @BeforeEach
    void createService() throws Exception {
        clinic = BackupFolderFixture.create(root.resolve("clinic"));
        database = clinic.openDatabase();
        out = new BackupFolderFixture(root.resolve("out"));
        for (String name : OLD_BACKUPS) {
            out.write(name, "");
        }
        run("keys generate-backup --out @recipient --offline @identity").ok();
        store(reference("intact", "clinic", "held"), "intact");
    }

    @AfterEach
    void close() {
        database.close();
    }

    @Test
    void incompleteBackupDeletesNothingAndCanBeRestored() throws Exception {
        Digest missing = reference("missing", "lab", "held");
        Digest damaged = reference("damaged", "lab", "held");
        store(damaged, "dama");
        Digest knownAsLost = reference("lost", "clinic", "wanted");
        Digest disappeared = reference("disappeared", "lab", "held");
        database.write(session -> {
                    new AttachmentTable(session).downloadAgain(disappeared);
                    return null;
                })
                .join();
        String[] lacking = {missing.hex(), damaged.hex(), knownAsLost.hex(), disappeared.hex(), "is incomplete"};

        backUp("").is(ExitCode.INCOMPLETE, lacking);

        assertThat(out.files()).hasSize(3).containsAll(OLD_BACKUPS);
        assertThat(newest()).endsWith("Z.incomplete.age");
        restore("--check").is(ExitCode.INCOMPLETE, lacking);
        restore("--into @restored").is(ExitCode.OK, "and 1 attachment files", "lacks 4 attachment files");
    }

    @Test
    void olderBackupsStayUntilMissingChangesAreAcknowledged() throws Exception {
        CardId card = CardId.random();
        database.write(session -> {
                    new MissingContentTable(session).add(new ChangeId("ab".repeat(32)), card, Section.MEDICAL);
                    new MissingDataRepository(session, Instant.EPOCH).noticeChanges();
                    return null;
                })
                .join();

        backUp("").is(ExitCode.INCOMPLETE, "countersign missing-data");
        assertThat(out.files()).containsAll(OLD_BACKUPS);

        Files.delete(root.resolve("out").resolve(newest()));
        database.write(session -> new MissingDataRepository(session, Instant.EPOCH).acknowledge(card))
                .join();
        backUp("").is(ExitCode.OK, "deleted 2 backups");
    }

    @Test
    void unfetchedFilesAndAcceptedLossesLeaveTheBackupComplete() throws Exception {
        reference("not fetched yet", "lab", "wanted");
        Digest lost = reference("lost", "clinic", "held");

        backUp("--accept-missing all").is(ExitCode.USAGE, "64 hex digits");
        backUp("--accept-missing " + lost.hex()).is(ExitCode.OK, "deleted 2 backups");

        assertThat(newest()).endsWith("Z.age");
        restore("--check").is(ExitCode.OK, "is intact");
    }

    @Test
    void fileThatIsErasedDuringTheBackupIsNotMissing() throws Exception {
        String large = "x".repeat(600_000);
        store(reference(large, "clinic", "held"), large);
        reference("erased", "clinic", "held");
        flush();
        List<Digest> missing = new ArrayList<>();
        // The output reaches this size while the large file is copied, which is after the files have been listed.
        OutputStream erasingOutput = new ThresholdingOutputStream(
                200_000,
                reached -> {
                    database.write(session -> session.update("DELETE FROM attachments"))
                            .join();
                    assertThatCode(this::flush).doesNotThrowAnyException();
                },
                stream -> OutputStream.nullOutputStream());

        try (ArchiveWriter archive = new ArchiveWriter(
                Channels.newChannel(erasingOutput), BackupKeys.recipients(root.resolve("recipient")))) {
            new ServiceBackup(archive, clinic.store(), "clinic", Set.of(), missing::add).write(KeyCipher.NONE);
        }

        assertThat(missing).isEmpty();
    }

    /** Adds a committed change that references a file with the given content, without storing the file. */
    private Digest reference(String content, String author, String state) {
        Digest file = Digest.of(content.getBytes(UTF_8));
        long ord = ++changes;
        database.write(session -> {
                    session.update(
                            "INSERT INTO proposals (ord, change_id, card, section, author, state, content, appended)"
                                    + " VALUES (?, ?, 'card', 'medical', ?, 'committed', 'open', 0)",
                            ord,
                            file.hex(),
                            author);
                    return session.update(
                            "INSERT INTO attachments (ord, place, attachment, file, state) VALUES (?, 0, '', ?, ?)",
                            ord,
                            file.hex(),
                            state);
                })
                .join();
        return file;
    }

    private void store(Digest file, String content) throws IOException {
        clinic.write("attachments-of-view.db/" + file.hex().substring(0, 2) + "/" + file.hex(), content);
    }

    /** Makes all writes visible to other connections. */
    private void flush() throws Exception {
        database.close();
        database = Database.open(clinic.store());
    }

    private String newest() throws IOException {
        return out.files().stream().max(String::compareTo).orElseThrow();
    }

    private CommandResult backUp(String options) throws Exception {
        flush();
        return run(
                "backup @clinic --recipient @recipient --out @out --name clinic --only service --keep 0s " + options);
    }

    private CommandResult restore(String options) throws IOException {
        return run("restore @out/%s --identity @identity %s".formatted(newest(), options));
    }

    private CommandResult run(String command) {
        return CommandResult.runAt(root, command);
    }
}

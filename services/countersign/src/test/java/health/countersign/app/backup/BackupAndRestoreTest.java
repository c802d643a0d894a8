package health.countersign.app.backup;

import static health.countersign.app.backup.BackupFolderFixture.recordRead;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.command.CommandResult;
import health.countersign.app.console.ExitCode;
import health.countersign.consortium.keys.KeyDirectory;
import health.countersign.domain.CardId;
import health.countersign.gateway.journal.DeliveryAttempt;
import health.countersign.gateway.journal.Journal;
import health.countersign.gateway.journal.JournalEntry;
import health.countersign.gateway.journal.MessageState;
import health.countersign.gateway.journal.ParsedIncomingMessage;
import health.countersign.gateway.journal.UndeliveredReason;
import health.countersign.ledger.Ed25519;
import health.countersign.store.Database;
import health.countersign.store.InitialSyncTracker;
import health.countersign.store.backup.SnapshotDescription;
import health.countersign.store.entry.EntryTable;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.apache.commons.io.file.PathUtils;
import org.apache.commons.io.function.IOConsumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Backs up a folder whose database and journal are open, as they are while the programs run. */
@Tag("campaign")
class BackupAndRestoreTest {

    @TempDir
    private static Path root;

    private static Vertx vertx;
    private static BackupFolderFixture original;
    private static Database database;
    private static Journal journal;
    private static JournalEntry delivered;
    private static JournalEntry queued;
    private static JournalEntry discarded;
    private static Path backup;
    private static CommandResult backupOutput;

    @TempDir
    private Path directory;

    @BeforeAll
    static void backUp() throws Exception {
        vertx = Vertx.vertx();
        original = BackupFolderFixture.create(root.resolve("clinic"));
        database = original.openDatabase();
        recordRead(database, "nurse-before");
        journal = original.openJournal(vertx);
        delivered = store("delivered");
        queued = store("queued");
        discarded = store("discarded");
        DeliveryAttempt success = new DeliveryAttempt(
                MessageState.DELIVERED,
                UndeliveredReason.NONE,
                List.of(),
                Duration.ZERO,
                false,
                List.of(),
                Optional.empty());
        journal.recordAttempt(delivered, success, Optional.empty()).await();

        original.write("validator/state", "rebuilt from Kafka");
        original.write("reads-of-streams.jsonl", "first\nhalf a li");
        byte[] severalChunks = new byte[150_000];
        new Random(1).nextBytes(severalChunks);
        Files.write(original.folder().resolve("large.pem"), severalChunks);
        Files.copy(root.resolve("offline/recovery.key"), original.folder().resolve("keys/misplaced"));
        run("keys generate-backup --out @recipient --offline @identity").ok();
        Files.copy(root.resolve("identity"), original.folder().resolve("identity"));

        backupOutput = run("backup @clinic --recipient @recipient --out @clinic/backups")
                .ok();
        backup = onlyFile(root.resolve("clinic/backups"));
    }

    @AfterAll
    static void close() {
        journal.close().await();
        vertx.close().await();
        database.close();
    }

    @Test
    void restoresEverythingExceptOfflineKeysAndRebuildableState() throws Exception {
        restore("").is(ExitCode.OK, "audit log up to row 1", "--erased-copy");

        assertThat(backupOutput.text()).contains("a recovery key", "a key that opens backups");
        assertThat(restored().files())
                .containsExactlyInAnyOrder(
                        "medical.yaml",
                        "gateway.yaml",
                        "notification.yaml",
                        "validator.yaml",
                        "jwks.json",
                        "large.pem",
                        "keys/approval.key",
                        "keys/seal.key",
                        "keys/wrapping.key",
                        "gateway/journal.key",
                        "gateway/journal.db",
                        "view/view.db",
                        "reads-of-view.db",
                        "reads-of-streams.jsonl");
        assertThat(new KeyDirectory(target().resolve("keys"), Ed25519.preferred()).wrappingKeys())
                .isEqualTo(new KeyDirectory(root.resolve("clinic/keys"), Ed25519.preferred()).wrappingKeys());
        assertThat(Files.readString(target().resolve("reads-of-streams.jsonl"))).isEqualTo("first\n");
        assertThat(Files.getPosixFilePermissions(target().resolve("view/view.db")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(restored().readers()).containsExactly("nurse-before");
        try (Database copy = Database.open(restored().store())) {
            assertThat(copy.generation()).isNotEqualTo(database.generation());
            assertThat(copy.<Boolean>read(session -> new InitialSyncTracker(session).isComplete()))
                    .isFalse();
        }
    }

    @Test
    void restoredGatewayDeliversNothingAgainAndHasNoErasedContent() {
        restore("--only settings,gateway --discarded-message " + discarded.id())
                .is(ExitCode.OK, "1 undelivered messages");

        Journal copy = restored().openJournal(vertx);
        assertThat(copy.due(List.of(), 10).await()).isEmpty();
        JournalEntry held = copy.find(queued.id()).await().orElseThrow();
        assertThat(held.state()).isEqualTo(MessageState.REFUSED);
        assertThat(held.details().orElseThrow().codes()).containsExactly("restored-from-backup");
        assertThat(copy.content(held).await()).contains(Buffer.buffer("queued"));
        assertThat(copy.content(delivered).await()).isEmpty();
        assertThat(copy.content(discarded).await()).isEmpty();
        assertThat(copy.store("hl7v2", List.of(message("delivered"), message("discarded")))
                        .await())
                .extracting(JournalEntry::state)
                .containsExactly(MessageState.DELIVERED, MessageState.DISCARDED);
        assertThat(copy.resend(queued.id(), Optional.empty(), "clerk").await()).isPresent();
        assertThat(copy.due(List.of(), 10).await()).hasSize(1);
        copy.close().await();
    }

    @Test
    void gatewayWithFeedsIsRestoredOnlyWithTheTimeAtWhichItStopped() throws Exception {
        BackupFolderFixture sender = BackupFolderFixture.create(directory.resolve("sender"));
        Journal sending = sender.openJournal(vertx);
        List<String> positions = List.of("feed ris", "x12 remitted until", "x12 forwarded until");
        positions.forEach(name -> sending.note(name, "old").await());
        sending.close().await();
        Instant stopped = Instant.parse("2020-01-02T00:00:00Z");
        Path file = new BackupWriter(
                        sender.folder(), Set.of(BackupPart.GATEWAY), root.resolve("recipient"), warning -> {})
                .write(new BackupDirectory(directory, "sender"), stopped.minusSeconds(3_600), "test", Set.of())
                .file();

        restore(file, "").is(ExitCode.USAGE, "--outbound-from");
        assertThat(target()).doesNotExist();
        restore(file, "--outbound-from 2999-01-01T00:00:00Z").is(ExitCode.USAGE, "future");
        restore(file, "--outbound-from " + stopped).ok();

        Journal copy = restored().openJournal(vertx);
        assertThat(positions)
                .allSatisfy(name -> assertThat(copy.note(name).await()).contains(stopped.toString()));
        copy.close().await();
    }

    @Test
    void damagedBackupRestoresNothing() throws Exception {
        byte[] whole = Files.readAllBytes(backup);
        int headerAndNonce = 184;
        int chunk = 65_552;
        List<byte[]> damaged = new ArrayList<>();
        for (int length : List.of(
                30,
                100,
                168,
                170,
                headerAndNonce,
                headerAndNonce + chunk,
                headerAndNonce + 2 * chunk,
                whole.length - 1,
                whole.length + 1)) {
            damaged.add(Arrays.copyOf(whole, length));
        }
        for (int position : List.of(150, headerAndNonce - 1, chunk + 1_000, whole.length - 1)) {
            byte[] altered = whole.clone();
            altered[position] ^= 1;
            damaged.add(altered);
        }
        for (byte[] bytes : damaged) {
            restore(Files.write(directory.resolve("damaged"), bytes), "").is(ExitCode.NO, "truncated or was altered");
            assertThat(target()).doesNotExist();
        }
        restore(original.folder().resolve("medical.yaml"), "").is(ExitCode.NO, "is not a Countersign backup");
    }

    @Test
    void malformedCardIdIsAUsageError() {
        restore("--erased-copy nonsense").is(ExitCode.USAGE, "must be a card id");
    }

    @Test
    void onlyTheIdentityOpensABackup() {
        run("keys generate-backup --out @recipient --offline @third").is(ExitCode.USAGE, "already exists");
        run("keys generate-backup --out @other.recipient --offline @other").ok();

        run("restore %s --identity @other --check".formatted(backup)).is(ExitCode.NO, "another key");
        run("restore %s --identity @recipient --check".formatted(backup)).is(ExitCode.USAGE, "not a backup identity");
        run("backup @clinic --recipient @identity --out @unused").is(ExitCode.USAGE, "not a backup recipient");
        run("restore %s --identity @identity --check".formatted(backup)).is(ExitCode.OK, "is intact");
    }

    @Test
    void newerDataIsNeverOverwritten() throws Exception {
        restore("").ok();
        try (Database copy = restored().openDatabase()) {
            recordRead(copy, "nurse-after");
        }
        restored().write("jwks.json", "newer");
        restored().write("reads-of-streams.jsonl", "first\nsecond\n");

        restore("").is(ExitCode.NO, "already has a journal");
        restore("--only service").is(ExitCode.NO, "a read model already exists");
        PathUtils.deleteDirectory(target().resolve("view"));
        restore("--only settings,service,notification")
                .is(
                        ExitCode.OK,
                        "kept the existing access audit log",
                        "jwks.json, which differs",
                        "kept the notification");

        assertThat(restored().readers()).containsExactly("nurse-before", "nurse-after");
        assertThat(target().resolve("jwks.json")).hasContent("newer");
        assertThat(target().resolve("reads-of-streams.jsonl")).hasContent("first\nsecond");
    }

    @Test
    void unrelatedDataStopsTheRestoreAndNothingRemainsOfIt() throws Exception {
        Files.createDirectories(target());
        try (Database other = restored().openDatabase()) {
            recordRead(other, "stranger");
        }
        PathUtils.deleteDirectory(target().resolve("view"));

        restore("").is(ExitCode.NO, "does not continue the 1 rows");
        assertThat(restored().files()).allMatch(name -> name.startsWith("reads-of-view.db"));

        restored().write("reads-of-streams.jsonl", "other\n");
        restore("").is(ExitCode.NO, "reads-of-streams.jsonl already exists");
        restored().write("gateway.yaml", "{organization: lab}");
        restore("").is(ExitCode.NO, "belongs to clinic", "belong to lab");
    }

    @Test
    void followsKubernetesLinksAndFindsFilesOutsideTheFolder() throws Exception {
        BackupFolderFixture volume = new BackupFolderFixture(directory.resolve("etc"));
        Path password = Files.writeString(directory.resolve("password"), "secret");
        volume.write("..2031/settings.yaml", "{streams: {directory: /nowhere}, password-file: %s}".formatted(password));
        volume.write("..2031/tls/tls.key", "key");
        Files.createSymbolicLink(volume.folder().resolve("..data"), Path.of("..2031"));
        for (String name : List.of("settings.yaml", "tls")) {
            Files.createSymbolicLink(volume.folder().resolve(name), Path.of("..data", name));
        }

        run("backup %s --recipient @recipient --out %s/out --only settings".formatted(volume.folder(), directory))
                .ok();
        restore(onlyFile(directory.resolve("out")), "").is(ExitCode.OK, "came from outside the folder");

        assertThat(restored().files()).containsExactlyInAnyOrder("settings.yaml", "tls/tls.key", "outside" + password);
    }

    @Test
    void restoresTheConsortiumDirectoryWithoutOtherKeysOrData() throws Exception {
        BackupFolderFixture data = new BackupFolderFixture(directory.resolve("data"));
        List<String> needed = List.of(
                "consortium.json",
                "addresses.json",
                "founding.json",
                "genesis.json",
                "clinic.member.json",
                "issuer/issuer.key",
                "issuer/jwks.json",
                "organizations/clinic/validator.yaml");
        IOConsumer.forEach(needed, name -> data.write(name, "{}"));
        IOConsumer.forEach(
                List.of("patient.json", "offline/clinic/key", "ledger-node/key", "organizations/lab/key"),
                name -> data.write(name, "{}"));
        String unknown = "organizations/clinic/consortium-directory/unknown";
        data.write(unknown, "must stay inside the folder");
        run("backup %s/organizations/clinic --recipient @recipient --out %s/out --only settings"
                        .formatted(data.folder(), directory))
                .ok();
        Path file = onlyFile(directory.resolve("out"));
        PathUtils.deleteDirectory(data.folder());
        String command =
                "restore %s --identity @identity --into %s/organizations/clinic".formatted(file, data.folder());

        run(command).ok();
        assertThat(data.files()).containsAll(needed).contains(unknown).hasSize(needed.size() + 1);

        Path newer = data.write("addresses.json", "newer");
        run(command).is(ExitCode.OK, "addresses.json, which differs");
        assertThat(newer).hasContent("newer");

        restore(file, "").is(ExitCode.OK, "move it to DIR/issuer/issuer.key");
        assertThat(restored().files()).contains("consortium-directory/issuer/issuer.key");
    }

    @Test
    void findsTheDataOfAGatewayWithoutASettingsFile() throws Exception {
        BackupFolderFixture local = new BackupFolderFixture(directory.resolve("local"));
        local.write("gateway/journal.key", "k".repeat(32));
        local.write("claims/in/claim.x12", "patient data");
        local.openJournal(vertx).close().await();
        new DataLocationFile(local.folder(), BackupPart.GATEWAY)
                .write(Map.of(
                        "journal", Map.of("directory", "gateway", "key-file", "gateway/journal.key"),
                        "x12", Map.of("folder", "claims")));

        run("backup %s --recipient @recipient --out %s/out".formatted(local.folder(), directory))
                .is(ExitCode.OK, "settings, gateway");
        restore(onlyFile(directory.resolve("out")), "").ok();

        assertThat(restored().files())
                .containsExactlyInAnyOrder("gateway-data.json", "gateway/journal.key", "gateway/journal.db");
    }

    @Test
    void onlyASuccessfulBackupDeletesOldBackupsOfItsName() throws Exception {
        BackupFolderFixture empty = BackupFolderFixture.create(directory.resolve("empty"));
        BackupFolderFixture out = new BackupFolderFixture(directory.resolve("out"));
        List<String> others = List.of("clinic-gateway-20200101T000000Z.age", "clinic-29990101T000000Z.age", "notes");
        for (String name : others) {
            out.write(name, "");
        }
        Path old = out.write("clinic-20200101T000000Z.age", "");
        out.write(".clinic-20200102T000000Z.age.partial", "");
        String command = "backup %s --recipient @recipient --out %s --name clinic --keep %s";

        run(command.formatted(empty.folder(), out.folder(), "30d"))
                .is(ExitCode.UNREACHABLE, "journal.db does not exist");
        Database.open(empty.store()).close();
        run(command.formatted(empty.folder(), out.folder(), "30d --only service"))
                .is(ExitCode.UNREACHABLE, "the database is new");
        run(command.formatted(original.folder(), out.folder(), "30")).is(ExitCode.USAGE, "--keep");
        assertThat(out.files()).hasSize(4).contains(old.getFileName().toString());

        run(command.formatted(original.folder(), out.folder(), "30d")).is(ExitCode.OK, "deleted 1 backups");
        assertThat(out.files())
                .hasSize(4)
                .containsAll(others)
                .doesNotContain(old.getFileName().toString());
    }

    /** The data of release 0.3.0 in format 1. The reference implementation of age encrypted the file. */
    @Test
    void restoresFormat1WithAnOlderSchema() throws Exception {
        for (String name : List.of("format-1.age", "format-1.identity")) {
            try (InputStream resource = BackupAndRestoreTest.class.getResourceAsStream(name)) {
                Files.copy(resource, directory.resolve(name));
            }
        }

        CommandResult.runAt(directory, "restore @format-1.age --identity @format-1.identity --into @restored")
                .is(ExitCode.OK, "1 undelivered messages");

        try (Database copy = Database.open(restored().store())) {
            CardId card = new CardId("93637ec0-91ef-4212-bafc-5565f2af4163");
            assertThat(copy.<List<EntryTable.EntryVersion>>read(session -> new EntryTable(session).current(card)))
                    .extracting(EntryTable.EntryVersion::name)
                    .contains("Claim/dae6b67d-a22f-384b-884b-04f214161817");
        }
        run("reads verify " + target().resolve("reads-of-view.db")).ok();
    }

    @ParameterizedTest
    @ValueSource(strings = {"token-file: vault.token", "kubernetes: {jwt-file: vault.token}"})
    void restoreAsksForTheVaultTokenThatTheBackupOmits(String credentials) throws IOException {
        BackupFolderFixture source = new BackupFolderFixture(directory.resolve("source"));
        source.write("medical.yaml", "{organization: clinic, vault: {" + credentials + "}}");
        source.write("vault.token", "secret");
        Path out = directory.resolve("out");
        run("backup %s --only settings --recipient @recipient --out %s".formatted(source.folder(), out))
                .ok();

        restore(onlyFile(out), "").is(ExitCode.OK, "write a token to " + target().resolve("vault.token"));

        assertThat(restored().files()).containsExactly("medical.yaml");
        restored().write("vault.token", "new");
        assertThat(restore(onlyFile(out), "").ok().text()).doesNotContain("write a token");
    }

    @Test
    void rejectsBackupsOfNewerReleases() throws Exception {
        List<String> parts = List.of("settings", "service");
        String time = Instant.EPOCH.toString();

        restore(craft(new BackupManifest(2, time, "countersign 9", "", parts)), "")
                .is(ExitCode.NO, "format 2", "countersign 9");
        restore(craft(new BackupManifest(1, time, "countersign 9", "", parts)), "")
                .is(ExitCode.UNREACHABLE, "schema version 999", "newer release");

        assertThat(restored().files()).isEmpty();
    }

    private Path craft(BackupManifest manifest) throws IOException {
        Path file = directory.resolve("format-" + manifest.format());
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                ArchiveWriter archive = new ArchiveWriter(channel, BackupKeys.recipients(root.resolve("recipient")))) {
            archive.addJson(BackupManifest.ENTRY, manifest);
            archive.add(
                    "settings/medical.yaml", out -> Files.copy(original.folder().resolve("medical.yaml"), out));
            archive.addJson("service/database.json", new SnapshotDescription(999, 1, 0, ""));
            archive.finish();
        }
        return file;
    }

    private static JournalEntry store(String text) {
        return journal.store("hl7v2", List.of(message(text))).await().get(0);
    }

    private static ParsedIncomingMessage message(String text) {
        return new ParsedIncomingMessage(Buffer.buffer(text), "ADT^A01", List.of(text), Set.of(text), Optional.empty());
    }

    private Path target() {
        return directory.resolve("restored");
    }

    private BackupFolderFixture restored() {
        return new BackupFolderFixture(target());
    }

    private CommandResult restore(String options) {
        return restore(backup, options);
    }

    private CommandResult restore(Path file, String options) {
        return run("restore %s --identity @identity --into %s %s".formatted(file, target(), options));
    }

    private static CommandResult run(String command) {
        return CommandResult.runAt(root, command);
    }

    private static Path onlyFile(Path folder) throws IOException {
        List<String> files = new BackupFolderFixture(folder).files();
        assertThat(files).hasSize(1);
        return folder.resolve(files.get(0));
    }
}

package health.countersign.lab.canary;

import static health.countersign.lab.canary.CanaryConsortium.MEMBERS;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.domain.Event;
import health.countersign.domain.OrganizationId;
import health.countersign.lab.leak.LiveFiles;
import health.countersign.lab.leak.OrganizationKeys;
import health.countersign.lab.leak.SharedDataScanner;
import health.countersign.lab.leak.SqliteFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.apache.commons.io.FilenameUtils;

/** Searches everything that the consortium stores: all databases, all files, Kafka and the ledger. */
record StorageSearch(CanaryConsortium consortium, AttachmentKeys attachments, Findings findings) {
    private static final Set<String> DATABASES = Set.of("view/view.db", "reads-of-view.db", "gateway/journal.db");
    private static final byte[] SQLITE_HEADER = "SQLite format 3".getBytes(UTF_8);

    /** Searches each value in the organizations' databases, and the changes in Kafka that their keys decrypt. */
    void searchDatabases() throws IOException {
        ConsortiumDirectoryLayout files = consortium.files();
        List<Event> events = OrganizationKeys.events(Map.of("bootstrap.servers", consortium.kafka()));
        for (OrganizationId member : MEMBERS) {
            OrganizationKeys keys = new OrganizationKeys(files, member, events);
            BiConsumer<String, byte[]> stored =
                    (column, value) -> findings.search(member, Exposure.STORED, column, value);
            Path folder = files.organization(member);
            new DatabaseReader("view", new SqliteFile(folder.resolve("view/view.db")), keys::decrypt).visit(stored);
            new DatabaseReader("audit", new SqliteFile(folder.resolve("reads-of-view.db")), keys::decrypt)
                    .visit(stored);
            new JournalReader(folder)
                    .visit((column, value) -> findings.search(member, Exposure.JOURNAL, column, value));
            keys.decrypt(events).forEach(plain -> findings.search(member, Exposure.KAFKA, "decrypted change", plain));
        }
    }

    /** Searches the raw bytes of all files, which include the logs and the free pages of the databases. */
    void searchFiles() throws IOException {
        ConsortiumDirectoryLayout files = consortium.files();
        for (Path file : LiveFiles.list(files.directory(), Long.MAX_VALUE)) {
            // Kafka's indexes hold only offsets, and are preallocated with megabytes of zeros.
            if (file.startsWith(files.kafka()) && file.toString().endsWith("index")) {
                continue;
            }
            byte[] bytes = LiveFiles.read(file);
            if (file.startsWith(files.organizations())) {
                searchOrganizationFile(files.organizations().relativize(file), bytes);
            } else {
                String name = files.directory().relativize(file).toString();
                findings.search(Findings.EVERYONE, Exposure.PUBLIC, "file " + name, bytes);
            }
        }
    }

    /** Searches only the attachment files, whose content no database has. */
    void searchAttachmentFiles() throws IOException {
        Path organizations = consortium.files().organizations();
        for (Path file : LiveFiles.list(organizations, Long.MAX_VALUE)) {
            if (attachments.files().contains(file.getFileName().toString())) {
                searchOrganizationFile(organizations.relativize(file), LiveFiles.read(file));
            }
        }
    }

    private void searchOrganizationFile(Path path, byte[] bytes) {
        String name = FilenameUtils.separatorsToUnix(
                path.subpath(1, path.getNameCount()).toString());
        if (Arrays.equals(SQLITE_HEADER, Arrays.copyOf(bytes, SQLITE_HEADER.length))) {
            assertThat(DATABASES).as("the databases that StorageSearch reads").contains(name);
        }
        boolean ofGateway = Set.of(CanaryConsortium.X12_FOLDER, JournalReader.FOLDER)
                .contains(path.getName(1).toString());
        OrganizationId owner = new OrganizationId(path.getName(0).toString());
        String file = path.getFileName().toString();
        findings.search(
                owner,
                ofGateway ? Exposure.JOURNAL : attachments.exposure(owner, file, Exposure.STORED),
                "file " + name,
                attachments.decrypt(file, bytes));
    }

    /** Searches the data that must never have plaintext, and that is not a file or is compressed in its files. */
    void searchSharedData() {
        BiConsumer<String, byte[]> search =
                (surface, bytes) -> findings.search(Findings.EVERYONE, Exposure.PUBLIC, surface, bytes);
        SharedDataScanner.visitTopics(consortium.kafka(), (topic, bytes) -> search.accept("topic " + topic, bytes));
        SharedDataScanner.visitLedger(consortium.ledger(), transaction -> search.accept("ledger", transaction.bytes()));
        List<String> meters = consortium.meters();
        assertThat(meters).as("meters").anyMatch(meter -> meter.contains("countersign."));
        meters.forEach(meter -> search.accept("metrics", meter.getBytes(UTF_8)));
    }
}

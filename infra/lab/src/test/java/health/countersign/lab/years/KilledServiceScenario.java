package health.countersign.lab.years;

import static health.countersign.lab.years.MultiHostConsortium.TIMEOUT;
import static health.countersign.processes.Eventually.until;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.domain.OrganizationId;
import health.countersign.lab.leak.SqliteFile;
import health.countersign.lab.run.LabProgramKind;
import health.countersign.processes.DetachedProcess;
import health.countersign.store.engine.Durability;
import health.countersign.store.engine.KeyCipher;
import health.countersign.store.engine.ReadModelDatabaseSettings;
import health.countersign.store.engine.SqliteEngine;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.apache.commons.io.file.PathUtils;

/** Kills a service of release 0.4.0 while its write journal has proposals that SQLite has not committed. */
record KilledServiceScenario(MultiHostConsortium consortium, UpgradeRollout rollout, String id) {
    private static final String DATABASE = "view.db";
    private static final String JOURNAL = "view.db-latest";

    /** Each group of statements in the journal starts with its length, a checksum and a commit number. */
    private static final int HEADER_BYTES = 16;

    void kill() throws IOException, SQLException {
        DetachedProcess service = rollout.process(id, LabProgramKind.MEDICAL);
        until(() -> pauseIfProposalIsUncommitted(service));
        service.kill();
        assertCopyRecoversProposals();
    }

    /** Starts the current release on the killed service's files. */
    void startCurrentRelease() {
        consortium.start(id, LabProgramKind.MEDICAL).awaitReady();
        assertThat(original().resolve(JOURNAL)).isEmptyFile();
    }

    /** Inspects a copy of the files, because a suspended process can hold locks, or be in the middle of a commit. */
    private boolean pauseIfProposalIsUncommitted(DetachedProcess service) throws IOException {
        service.pause();
        PathUtils.cleanDirectory(Files.createDirectories(copy()));
        for (String file : List.of(DATABASE, DATABASE + "-wal", JOURNAL)) {
            Files.copy(original().resolve(file), copy().resolve(file));
        }
        if (readUncommittedStatements().contains("INSERT INTO proposals ")) {
            return true;
        }
        service.resume();
        return false;
    }

    private String readUncommittedStatements() throws IOException {
        long commit = queryNumber("SELECT value FROM meta WHERE name = 'commits'");
        byte[] bytes = Files.readAllBytes(copy().resolve(JOURNAL));
        ByteBuffer journal = ByteBuffer.wrap(bytes);
        int end = 0;
        while (end + HEADER_BYTES <= bytes.length && journal.getLong(end + 2 * Integer.BYTES) == commit) {
            end += HEADER_BYTES + journal.getInt(end);
        }
        return new String(bytes, 0, end, ISO_8859_1);
    }

    /** Checks the replay on the copy, because the running service could also get the proposals from Kafka. */
    private void assertCopyRecoversProposals() throws IOException, SQLException {
        String count = "SELECT count(*) AS value FROM proposals";
        long committed = queryNumber(count);
        var settings = new ReadModelDatabaseSettings.File(copy().resolve(DATABASE), Durability.FULL);
        try (SqliteEngine engine = SqliteEngine.open(settings, TIMEOUT, KeyCipher.NONE)) {
            engine.migrate();
            assertThat(queryNumber(count)).isGreaterThan(committed);
        }
    }

    private long queryNumber(String sql) {
        Object value = new SqliteFile(copy().resolve(DATABASE)).rows(sql).get(0).get("value");
        return Long.parseLong(value.toString());
    }

    private Path original() {
        return new ConsortiumDirectoryLayout(consortium.path(id)).view(new OrganizationId(id));
    }

    private Path copy() {
        return consortium.path("killed-" + id);
    }
}

package health.countersign.notification.stream;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.HashChainVerifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NotificationAuditLogFileTest {
    private static final AuditRecord ALL =
            new AuditRecord(7, "lakeside", "dr ä \" \n", Optional.empty(), "stream", Optional.of("TREAT"));
    private static final AuditRecord ONE =
            new AuditRecord(8, "meridian", "clerk", Optional.of("a-card"), "stream", Optional.empty());

    @TempDir
    Path directory;

    private Path file;

    @BeforeEach
    void setUp() {
        file = directory.resolve("reads.jsonl");
    }

    @Test
    void linesComeBackAsTheyWereWritten() throws Exception {
        NotificationAuditLogFile reads = new NotificationAuditLogFile(file);
        assertThat(reads.after(0, 10, read -> true)).isEmpty();
        reads.add(List.of(ALL, ONE));
        new NotificationAuditLogFile(file).add(List.of(ALL));

        assertThat(reads.after(0, 10, read -> true)).map(AuditRecord::of).containsExactly(ALL, ONE, ALL);
        assertThat(reads.after(1, 1, read -> true)).map(AuditRecord::of).containsExactly(ONE);
        assertThat(reads.after(0, 10, ONE::equals)).hasSize(1);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
    }

    @Test
    void appendsAfterPartialLineFromCrash() throws Exception {
        NotificationAuditLogFile reads = new NotificationAuditLogFile(file);
        reads.add(List.of(ALL, ONE));
        byte[] whole = Files.readAllBytes(file);
        for (int left : new int[] {1, 20, 100}) {
            Files.write(file, whole);
            Files.write(file, Arrays.copyOf(whole, left), StandardOpenOption.APPEND);

            reads.add(List.of(ONE));

            HashChainVerifier.AuditVerdict verdict = NotificationAuditLogFile.audit(file, Optional.empty());
            assertThat(verdict.isIntact()).isTrue();
            assertThat(verdict.end().length()).isEqualTo(3);
        }
    }

    @Test
    void detectsModifiedOrRemovedLine() throws Exception {
        new NotificationAuditLogFile(file).add(Collections.nCopies(5, ONE));
        List<String> lines = Files.readAllLines(file);
        String last =
                NotificationAuditLogFile.audit(file, Optional.empty()).end().head();

        for (int line = 0; line < 4; line++) {
            int at = line;
            Files.write(
                    file,
                    IntStream.range(0, 5)
                            .filter(i -> i != at)
                            .mapToObj(lines::get)
                            .toList());
            assertThat(NotificationAuditLogFile.audit(file, Optional.empty())
                            .end()
                            .length())
                    .isEqualTo(line);
            List<String> changed = new ArrayList<>(lines);
            changed.set(line, lines.get(line).replace("clerk", "nobody"));
            Files.write(file, changed);
            assertThat(NotificationAuditLogFile.audit(file, Optional.empty()).isIntact())
                    .isFalse();
        }
        Files.write(file, lines.subList(0, 4));
        assertThat(NotificationAuditLogFile.audit(file, Optional.empty()).isIntact())
                .isTrue();
        assertThat(NotificationAuditLogFile.audit(file, Optional.of(last)).hasCheckpoint())
                .isFalse();
    }
}

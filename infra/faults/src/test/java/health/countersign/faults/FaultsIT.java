package health.countersign.faults;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.CountersignMain;
import health.countersign.faults.harness.ProgramClassPathBuilder;
import health.countersign.faults.invariant.LedgerSignatureInvariantChecker;
import health.countersign.faults.invariant.Violation;
import health.countersign.processes.LongRunning;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Runs short fault injection tests. By default, there is one run with random seed 1 and few changes. The environment
 * variable {@code CAMPAIGNS=all} adds runs with more seeds, and one run on a real cluster.
 */
class FaultsIT {
    /** Matches the JSON of an approval, from its beginning to the point where its signature starts. */
    private static final Pattern APPROVAL = Pattern.compile("\"approvals\":\\[\\[\"[a-z-]+\",\"[a-z]+\",\\[\\],\"");

    private static final int LAST_LINES = 60;

    /** The output directory of the runs. It is not deleted after the test, so that their files can be inspected. */
    private Path directory;

    @BeforeEach
    void createDirectory() throws IOException {
        directory = Files.createTempDirectory(ProgramClassPathBuilder.jar().getParent(), "fault-runs-");
    }

    @Test
    void invariantsHoldUnderFaults() throws Exception {
        int runs = "all".equals(System.getenv("CAMPAIGNS")) ? 2 : 1;

        campaign("--runs", String.valueOf(runs));

        assertThat(completedSeeds()).hasSize(runs);
        forge(directory.resolve("evidence-1").resolve("lanes"));
        assertThat(LedgerSignatureInvariantChecker.check(directory.resolve("evidence-1")))
                .extracting(Violation::invariant)
                .isNotEmpty()
                .containsOnly("I1");
    }

    @Test
    @LongRunning
    void changesCommitDespiteRepeatedLogTruncation() throws Exception {
        int runs = 3;

        campaign("--faults", "LOSE_LOG_END", "--losses", "LOSE_VIEW", "--runs", String.valueOf(runs));

        assertThat(completedSeeds()).hasSize(runs);
    }

    @Test
    @LongRunning
    void invariantsHoldOnRealCluster() throws Exception {
        campaign("--cluster", "--runs", "1");

        assertThat(completedSeeds()).hasSize(1);
        // Up to this point, the test has verified the exported pack only while the cluster existed. Now delete the
        // cluster, and check that "countersign verify" needs nothing but the pack.
        deleteCluster();
        Path pack = directory.resolve("evidence-1").resolve("pack.zip");
        assertThat(CountersignMain.commandLine().execute("verify", "--pack", pack.toString()))
                .isZero();
        assertThat(LedgerSignatureInvariantChecker.check(directory.resolve("evidence-1")))
                .isEmpty();
    }

    private void deleteCluster() throws IOException {
        Path cluster = directory.resolve("consortium-1-cluster");
        assertThat(cluster).isDirectory();
        PathUtils.deleteDirectory(cluster);
    }

    private Set<Long> completedSeeds() throws IOException {
        return new FaultRunResultLog(directory.resolve("journal.jsonl")).seeds();
    }

    /**
     * Runs the fault injection command in a new JVM, as a user would. If an assertion fails, its message includes the
     * last lines of the command's output, because that output is hard to find in the build log.
     */
    private void campaign(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-XX:TieredStopAtLevel=1",
                "-jar",
                ProgramClassPathBuilder.jar().toString(),
                "--changes",
                "120",
                "--cards",
                "8",
                "--dir",
                directory.toString()));
        command.addAll(List.of(arguments));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        List<String> lines = new ArrayList<>();
        try (BufferedReader output = process.inputReader()) {
            output.lines().forEach(line -> {
                System.out.println(line);
                lines.add(line);
            });
        }
        String last = String.join("\n", lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size()));
        assertThat(process.waitFor())
                .withFailMessage("the campaign failed:%n%s", last)
                .isZero();
    }

    /** Changes one character of an approval's signature, in the first lane that has an approval. */
    private static void forge(Path lanes) throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.list(lanes)) {
            files = all.sorted().toList();
        }
        for (Path lane : files) {
            String text = Files.readString(lane);
            Matcher approval = APPROVAL.matcher(text);
            if (approval.find()) {
                int letter = approval.end();
                char other = text.charAt(letter) == 'A' ? 'B' : 'A';
                Files.writeString(lane, text.substring(0, letter) + other + text.substring(letter + 1));
                return;
            }
        }
        throw new AssertionError("no lane has an approval in " + lanes);
    }
}

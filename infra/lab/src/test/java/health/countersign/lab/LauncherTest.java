package health.countersign.lab;

import static health.countersign.processes.Eventually.eventually;
import static health.countersign.processes.Eventually.until;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.processes.ExecutableLocator;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the release archive's {@code bin/countersign} script with a fake {@code java} that only prints its arguments.
 */
class LauncherTest {
    private static final String C1_ONLY = "-XX:TieredStopAtLevel=1";
    private static final String NATIVE_ACCESS = "--enable-native-access=ALL-UNNAMED";

    @TempDir
    private Path directory;

    private Path home;
    private Path launcher;
    private Path tools;

    private record ProcessResult(int exit, List<String> lines) {}

    @BeforeEach
    void unpack() throws IOException {
        home = Files.createDirectories(directory.toRealPath().resolve("my programs/countersign"));
        launcher = home.resolve("bin/countersign");
        for (String file : List.of("bin/countersign", "lib/launch.sh")) {
            Files.createDirectories(home.resolve(file).getParent());
            Files.copy(Path.of("src/archive", file), home.resolve(file));
        }
        tools = Files.createDirectory(directory.resolve("tools"));
        for (String tool :
                List.of("bash", "dirname", "gzip", "locale", "mktemp", "mv", "nice", "readlink", "rm", "sed")) {
            writeScript(
                    tools.resolve(tool),
                    "#!/bin/sh\nexec %s \"$@\"\n"
                            .formatted(ExecutableLocator.onPath(tool).orElseThrow()));
        }
    }

    @Test
    void aMissingJavaIsNamed() throws Exception {
        assertThat(run(launcher, Map.of(), "demo"))
                .isEqualTo(new ProcessResult(
                        70, List.of("countersign: no Java found: install a JRE, 25 or newer, or set JAVA_HOME")));
    }

    @Test
    void aJavaThatIsTooOldIsNamedWithItsVersion() throws Exception {
        Path java = fakeJava(tools, "24");

        assertThat(run(launcher, Map.of(), "demo"))
                .isEqualTo(new ProcessResult(
                        70, List.of("countersign: needs a JRE, 25 or newer, but " + java + " is Java 24")));
    }

    @Test
    void rejectsTheVersionFormatOfJava8() throws Exception {
        fakeJava(tools, "1.8");

        assertThat(run(launcher, Map.of(), "demo").exit()).isEqualTo(70);
    }

    @Test
    void prefersJavaHome() throws Exception {
        fakeJava(tools, "11");
        fakeJava(Files.createDirectories(directory.resolve("jdk/bin")), "26");

        assertThat(run(launcher, Map.of("JAVA_HOME", directory.resolve("jdk").toString()), "demo")
                        .exit())
                .isZero();
    }

    @Test
    void worksThroughSymbolicLink() throws Exception {
        fakeJava(tools, "25");
        Path link = Files.createSymbolicLink(directory.resolve("link"), launcher);

        assertThat(run(link, Map.of(), "card", "two words").lines())
                .contains("-Dcountersign.command=" + link)
                .endsWith("-jar", home.resolve("countersign.jar").toString(), "card", "two words");
    }

    @Test
    void shortLivedCommandsUseOnlyC1() throws Exception {
        fakeJava(tools, "25");

        assertThat(run(launcher, Map.of(), "--verbose", "demo").lines()).contains(C1_ONLY);
        assertThat(run(launcher, Map.of(), "demo", "--input", "patients").lines())
                .doesNotContain(C1_ONLY);
        assertThat(run(launcher, Map.of(), "--verbose", "up").lines()).doesNotContain(C1_ONLY);
        assertThat(run(launcher, Map.of(), "run", "medical").lines()).doesNotContain(C1_ONLY);
    }

    @Test
    void javaOptsReplaceDefaultOptions() throws Exception {
        fakeJava(tools, "25");

        assertThat(run(launcher, Map.of("JAVA_OPTS", "-Xmx1g -Da=b"), "demo").lines())
                .contains("-Xmx1g", "-Da=b", "-XX:+ExitOnOutOfMemoryError")
                .contains(NATIVE_ACCESS, "--sun-misc-unsafe-memory-access=allow")
                .doesNotContain(C1_ONLY);
    }

    @Test
    void upCreatesClassArchiveForLaterStarts() throws Exception {
        fakeJava(tools, "25");
        writeClassList();
        Path archive = home.resolve("classes-25.jsa");

        assertThat(run(launcher, Map.of(), "demo").exit()).isZero();
        assertThat(archive).doesNotExist();
        assertThat(run(launcher, Map.of(), "up").exit()).isZero();
        eventually(() -> assertThat(archive).exists());
        assertThat(archive).content().contains(NATIVE_ACCESS);

        assertThat(run(launcher, Map.of(), "demo").lines()).contains("-XX:SharedArchiveFile=" + archive);
        eventually(() -> assertThat(home).isDirectoryNotContaining("glob:**/classes.*"));
    }

    @Test
    void concurrentStartsCreateClassArchiveOnce() throws Exception {
        Path fifo = directory.resolve("turn");
        assertThat(new ProcessBuilder("mkfifo", fifo.toString()).start().waitFor())
                .isZero();
        fakeJava(tools, "25", "echo >>'%1$s.begun'; read -r word <'%1$s'".formatted(fifo));
        writeClassList();
        Path started = directory.resolve("turn.begun");

        run(launcher, Map.of(), "up");
        until(() -> Files.exists(started));
        run(launcher, Map.of(), "up");
        Files.writeString(fifo, "go on\n");

        eventually(() -> assertThat(home.resolve("classes-25.jsa")).exists());
        assertThat(started).hasContent("\n");
    }

    private void writeClassList() throws IOException {
        try (OutputStream list = new GZIPOutputStream(Files.newOutputStream(home.resolve("lib/classes.gz")))) {
            list.write("java/lang/Object\n".getBytes(UTF_8));
        }
    }

    private static Path fakeJava(Path folder, String version) throws IOException {
        return fakeJava(folder, version, ":");
    }

    /**
     * Writes a fake {@code java} script that prints its arguments.
     *
     * @param beforeArchive a shell command that the script runs when it is called with {@code -Xshare:dump}. After that
     *     command, the script writes a fake class data sharing archive.
     */
    private static Path fakeJava(Path folder, String version, String beforeArchive) throws IOException {
        return writeScript(folder.resolve("java"), """
                #!/usr/bin/env bash
                case "$*" in
                    *-version) printf '    java.%%s.version = %s\\n' specification vm >&2 ;;
                    *-Xshare:dump*) %s; echo "$*" >archive ;;
                    *) printf '%%s\\n' "$@" ;;
                esac
                """.formatted(version, beforeArchive));
    }

    private static Path writeScript(Path file, String text) throws IOException {
        return Files.setPosixFilePermissions(
                Files.writeString(file, text), PosixFilePermissions.fromString("rwx------"));
    }

    private ProcessResult run(Path program, Map<String, String> variables, String... words) throws Exception {
        List<String> command = new ArrayList<>(List.of(program.toString()));
        command.addAll(List.of(words));
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().put("PATH", tools.toString());
        builder.environment().putAll(variables);
        Process process = builder.start();
        List<String> lines = new String(process.getInputStream().readAllBytes(), UTF_8)
                .lines()
                .toList();
        return new ProcessResult(process.waitFor(), lines);
    }
}

package health.countersign.app.proof;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/**
 * Runs {@code infra/verify/Verify.java}, which is compiled on its own with none of the product's classes on its class
 * path.
 */
public record IndependentVerifier(Method run) {
    /** The verifier's single source file. */
    public static final Path SOURCE =
            Path.of("").toAbsolutePath().getParent().getParent().resolve("infra/verify/Verify.java");

    private static Path classes;

    /** The exit code and output lines of a verifier. */
    public record VerifierOutput(int exit, List<String> lines) {}

    /** Loads a new instance of the verifier. Compiling it takes many seconds, so only the first call does that. */
    static synchronized IndependentVerifier load() throws ReflectiveOperationException, IOException {
        if (classes == null) {
            classes = compile(Files.createTempDirectory(Path.of("target"), "verifier"));
        }
        URL[] classPath = {classes.toUri().toURL()};
        ClassLoader loader = new URLClassLoader(classPath, ClassLoader.getPlatformClassLoader());
        Method run = loader.loadClass("Verify")
                .getDeclaredMethod("run", String[].class, PrintStream.class, PrintStream.class);
        run.setAccessible(true);
        return new IndependentVerifier(run);
    }

    /** Compiles the verifier, treating all warnings as errors, and returns the given directory. */
    private static Path compile(Path directory) {
        int exit = ToolProvider.getSystemJavaCompiler()
                .run(
                        null,
                        null,
                        null,
                        "-Xlint:all",
                        "-Werror",
                        "--release",
                        "25",
                        "-proc:none",
                        "-cp",
                        directory.toString(),
                        "-d",
                        directory.toString(),
                        SOURCE.toString());
        assertThat(exit).as("exit code of the compiler").isZero();
        return directory;
    }

    /**
     * Verifies a pack with the CLI verifier and the standalone verifier, and returns the output. Asserts that both
     * print the same lines and end with the given exit code.
     */
    List<String> verifyWithBoth(int exit, Path pack, Path... trusted) throws ReflectiveOperationException {
        VerifierOutput output = verifyWithBoth(pack, trusted);
        assertThat(output.exit()).as(String.join("\n", output.lines())).isEqualTo(exit);
        return output.lines();
    }

    VerifierOutput verifyWithBoth(Path pack, Path... trusted) throws ReflectiveOperationException {
        VerifierOutput ours = CliPackVerifier.run(pack, trusted);
        assertThat(verify(Stream.concat(Stream.of(pack), Stream.of(trusted)).toArray(Path[]::new)))
                .isEqualTo(ours);
        return ours;
    }

    /** Like {@link #verifyWithBoth(int, Path, Path...)}, with the option {@code --require-commit}. */
    List<String> requireCommitWithBoth(int exit, Path pack) throws ReflectiveOperationException {
        VerifierOutput ours = CliPackVerifier.verify(pack, Stream.of("--require-commit"));
        assertThat(invoke("--require-commit", pack.toString())).isEqualTo(ours);
        assertThat(ours.exit()).as(String.join("\n", ours.lines())).isEqualTo(exit);
        return ours.lines();
    }

    /** Verifies a pack with the independent verifier in this JVM. */
    VerifierOutput verify(Path... arguments) throws ReflectiveOperationException {
        return invoke(Stream.of(arguments).map(Path::toString).toArray(String[]::new));
    }

    /** Verifies a pack with a new instance of the verifier in this JVM. */
    public static VerifierOutput check(Path... arguments) {
        return assertDoesNotThrow(() -> load().verify(arguments));
    }

    private VerifierOutput invoke(String... arguments) throws ReflectiveOperationException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrintStream lines = new PrintStream(out, true, UTF_8);
        int exit = (int) run.invoke(null, arguments, lines, new PrintStream(OutputStream.nullOutputStream()));
        return new VerifierOutput(exit, out.toString(UTF_8).lines().toList());
    }

    /** Runs the verifier in a new process, as an auditor would: {@code java Verify.java PACK}. */
    public static VerifierOutput launch(Path... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), SOURCE.toString()));
        Stream.of(arguments).map(Path::toString).forEach(command::add);
        Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        return new VerifierOutput(process.waitFor(), output.lines().toList());
    }
}

package health.countersign.bigchaindb;

import health.countersign.processes.CommandRunner;
import health.countersign.processes.MissingProgramException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.commons.io.FileUtils;

/**
 * The installed executables of a BigchainDB node. They are built once per machine from published packages.
 *
 * @param python the interpreter of a virtual environment that contains BigchainDB and its libraries
 * @param tendermint the statically linked Tendermint binary
 */
public record NodePrograms(Path python, Path tendermint) {
    private static final String COMPLETE = "complete";

    /** Calls {@link #install(Path, Consumer)} with the cache directory {@code ~/.cache/countersign}. */
    public static NodePrograms install(Consumer<String> progress) {
        return install(Path.of(System.getProperty("user.home"), ".cache", "countersign"), progress);
    }

    /**
     * Finds the programs in the cache, or builds them there if they are missing. A build takes one to five minutes and
     * needs access to PyPI and the Go module proxy. If several threads or processes call this method concurrently, one
     * of them builds the programs and the others wait.
     *
     * @param cache the cache directory, which has one subdirectory per set of versions
     * @param progress receives one line for each build step, and nothing if the programs are cached
     * @throws MissingProgramException if this machine lacks Python or Go
     * @throws health.countersign.processes.ProcessFailedException if a step fails
     */
    public static synchronized NodePrograms install(Path cache, Consumer<String> progress) {
        BuildToolchain toolchain = BuildToolchain.find();
        String name = "bigchaindb-" + BundledFileExtractor.hash(toolchain.pythonVersion());
        Path home = cache.toAbsolutePath().resolve(name);
        NodePrograms programs =
                new NodePrograms(home.resolve("venv/bin/python"), home.resolve("tendermint/tendermint"));
        try {
            Files.createDirectories(cache);
            try (FileChannel file = FileChannel.open(
                            cache.resolve(name + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                    FileLock lock = file.lock()) {
                if (lock.isValid() && Files.notExists(home.resolve(COMPLETE))) {
                    build(toolchain, home, programs, progress);
                }
            }
            return programs;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write to " + cache, e);
        }
    }

    /** Returns a message that names a missing build prerequisite, or empty if none is missing. */
    public static Optional<String> missing() {
        try {
            BuildToolchain.find();
            return Optional.empty();
        } catch (MissingProgramException missing) {
            return Optional.of(missing.getMessage());
        }
    }

    private static void build(BuildToolchain toolchain, Path home, NodePrograms programs, Consumer<String> progress)
            throws IOException {
        FileUtils.deleteDirectory(home.toFile()); // Remove any leftovers of an interrupted build.
        Files.createDirectories(home);
        BundledFileExtractor.writeBuild(home);
        progress.accept("BigchainDB 2.2.2: installing it and its libraries from PyPI (first run only)");
        CommandRunner.run(home, toolchain.python().toString(), "-m", "venv", "venv");
        pip(home, programs, "-r", "build.lock");
        pip(home, programs, "--no-build-isolation", "-r", "requirements.lock");
        progress.accept("Tendermint 0.31.12: building it from Go modules (first run only)");
        CommandRunner.run(
                home.resolve("tendermint"),
                Map.of("CGO_ENABLED", "0"),
                List.of(
                        toolchain.go().toString(),
                        "build",
                        "-trimpath",
                        "-mod=readonly",
                        "-o",
                        programs.tendermint().toString(),
                        "."),
                "");
        Files.createFile(home.resolve(COMPLETE));
        progress.accept("BigchainDB and Tendermint are ready in " + home);
    }

    private static void pip(Path home, NodePrograms programs, String... arguments) {
        List<String> install =
                List.of("-m", "pip", "install", "--disable-pip-version-check", "--require-hashes", "--no-deps");
        String[] command = Stream.of(List.of(programs.python().toString()), install, List.of(arguments))
                .flatMap(List::stream)
                .toArray(String[]::new);
        CommandRunner.run(home, command);
    }
}

package health.countersign.processes;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.apache.commons.io.function.Uncheck;

/**
 * Runs test scripts that use third-party clients from a package registry. The packages are installed once per machine.
 *
 * @param packages the directory in which they are installed
 * @param scripts the directory of the scripts
 */
public record ThirdPartyScriptRunner(Path interpreter, Path packages, Path scripts) {
    private static final Path CACHE = Path.of(System.getProperty("user.home"), ".cache", "countersign");
    private static final String NODE = "clients in JavaScript need Node 26 or newer with npm (https://nodejs.org)";
    private static final String PYTHON =
            "clients in Python need Python 3.15 or newer with its venv module (https://www.python.org/downloads)";

    /** Returns a script runner with the JavaScript clients from npm. */
    public static ThirdPartyScriptRunner javascript() {
        return javascript("javascript");
    }

    /** Returns a script runner with the npm packages that the scripts in the given folder need. */
    public static ThirdPartyScriptRunner javascript(String folder) {
        Path node = TestPrerequisiteCheck.require(() -> ExecutableLocator.require("node", NODE));
        Path npm = TestPrerequisiteCheck.require(() -> ExecutableLocator.require("npm", NODE));
        requireSuccess(
                List.of(node.toString(), "-e", "process.exit(parseInt(process.versions.node) < 26 ? 1 : 0)"), NODE);
        Path scripts = scripts(folder);
        // Skip the npm packages that only React Native needs. They make up 90% of the installation.
        String flags = "--omit=optional --legacy-peer-deps --ignore-scripts --no-audit --no-fund";
        List<String> install = new ArrayList<>(List.of(npm.toString(), "ci"));
        install.addAll(List.of(flags.split(" ")));
        Path packages = ensureInstalled(scripts, List.of("package.json", "package-lock.json"), node, List.of(install));
        Uncheck.run(() -> link(scripts.resolve("node_modules"), packages.resolve("node_modules")));
        return new ThirdPartyScriptRunner(node, packages, scripts);
    }

    /** Returns a script runner with the PyPI packages that the scripts in the given folder need. */
    public static ThirdPartyScriptRunner python(String folder) {
        return python(scripts(folder));
    }

    static ThirdPartyScriptRunner python(Path scripts) {
        Path python = TestPrerequisiteCheck.require(() -> ExecutableLocator.require("python3", PYTHON));
        requireSuccess(
                List.of(python.toString(), "-c", "import ensurepip, sys, venv; assert sys.version_info >= (3, 15)"),
                PYTHON);
        List<List<String>> install = List.of(
                List.of(python.toString(), "-m", "venv", "--clear", "venv"),
                List.of("venv/bin/python", "-m", "pip", "install", "--no-deps", "-r", "requirements.txt"));
        Path packages = ensureInstalled(scripts, List.of("requirements.txt"), python, install);
        return new ThirdPartyScriptRunner(packages.resolve("venv/bin/python"), packages, scripts);
    }

    /** Runs a script, which must succeed. */
    public void run(String script, String... arguments) {
        List<String> command = new ArrayList<>(
                List.of(interpreter.toString(), scripts.resolve(script).toString()));
        command.addAll(List.of(arguments));
        CommandRunner.run(scripts, Map.of(), command, "");
    }

    private static void requireSuccess(List<String> probe, String missing) {
        try {
            CommandRunner.run(CACHE.getRoot(), Map.of(), probe, "");
        } catch (ProcessFailedException failed) {
            TestPrerequisiteCheck.require(Optional.of(missing));
        }
    }

    private static Path scripts(String language) {
        return Path.of(URI.create(
                ThirdPartyScriptRunner.class.getResource("/clients/" + language).toString()));
    }

    /**
     * Installs the packages that the given lock files pin, unless they are cached, and returns their folder. Concurrent
     * processes wait while one of them installs.
     */
    private static Path ensureInstalled(
            Path scripts, List<String> pins, Path interpreter, List<List<String>> commands) {
        try {
            StringBuilder cacheKey = new StringBuilder(CommandRunner.run(scripts, interpreter.toString(), "--version"));
            for (String pin : pins) {
                cacheKey.append(Files.readString(scripts.resolve(pin)));
            }
            UUID version = UUID.nameUUIDFromBytes(cacheKey.toString().getBytes(UTF_8));
            Path home = CACHE.resolve("clients-" + scripts.getFileName() + "-" + version);
            Path complete = home.resolve("complete");
            Files.createDirectories(home);
            try (FileChannel file = FileChannel.open(
                            home.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                    FileLock lock = file.lock()) {
                if (lock.isValid() && Files.notExists(complete)) {
                    for (String pin : pins) {
                        Files.copy(scripts.resolve(pin), home.resolve(pin), StandardCopyOption.REPLACE_EXISTING);
                    }
                    commands.forEach(command -> CommandRunner.run(home, Map.of(), command, ""));
                    Files.createFile(complete);
                }
            }
            return home;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void link(Path link, Path target) throws IOException {
        Files.deleteIfExists(link);
        Files.createSymbolicLink(link, target);
    }
}

package health.countersign.bigchaindb;

import health.countersign.processes.CommandRunner;
import health.countersign.processes.ExecutableLocator;
import health.countersign.processes.MissingProgramException;
import health.countersign.processes.ProcessFailedException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The Python and Go installations that are needed to build BigchainDB and Tendermint.
 *
 * @param python a CPython executable; its version must be one that the dependency lock file supports
 * @param pythonVersion the Python version, such as {@code 3.11.2}
 * @param go a Go executable of version 1.27 or newer
 */
record BuildToolchain(Path python, String pythonVersion, Path go) {
    private static final String PYTHON_MISSING = "a BigchainDB node needs Python 3.10 or 3.11 with its venv module "
            + "(Debian 12: apt-get install python3 python3-venv)";
    private static final String GO_MISSING =
            "a BigchainDB node needs Go 1.27 or newer to build Tendermint (https://go.dev/dl)";
    private static final Pattern PYTHON_VERSION = Pattern.compile("3\\.1[01]\\.\\d+");
    private static final Pattern GO_VERSION = Pattern.compile("go1\\.(\\d+)");
    private static final int MIN_GO_MINOR = 27;
    private static final Path WORKING_DIRECTORY = Path.of("").toAbsolutePath();

    /**
     * Finds the tools on the {@code PATH}.
     *
     * @throws MissingProgramException if a tool is missing; the message explains how to install it
     */
    static BuildToolchain find() {
        Path python = Stream.of("python3.11", "python3.10", "python3")
                .flatMap(name -> ExecutableLocator.onPath(name).stream())
                .filter(found -> pythonVersion(found).isPresent())
                .findFirst()
                .orElseThrow(() -> new MissingProgramException(PYTHON_MISSING));
        Path go = ExecutableLocator.require("go", GO_MISSING);
        if (!isNewEnough(go)) {
            throw new MissingProgramException(GO_MISSING);
        }
        return new BuildToolchain(python, pythonVersion(python).orElseThrow(), go);
    }

    private static Optional<String> pythonVersion(Path python) {
        String script = "import ensurepip, platform, venv; print(platform.python_version())";
        return outputOf(python.toString(), "-c", script)
                .filter(version -> PYTHON_VERSION.matcher(version).matches());
    }

    private static boolean isNewEnough(Path go) {
        return outputOf(go.toString(), "version")
                .map(GO_VERSION::matcher)
                .filter(Matcher::find)
                .filter(version -> Integer.parseInt(version.group(1)) >= MIN_GO_MINOR)
                .isPresent();
    }

    private static Optional<String> outputOf(String... command) {
        try {
            return Optional.of(CommandRunner.run(WORKING_DIRECTORY, command));
        } catch (ProcessFailedException notUsable) {
            return Optional.empty();
        }
    }
}

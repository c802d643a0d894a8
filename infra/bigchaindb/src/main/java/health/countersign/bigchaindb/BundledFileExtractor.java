package health.countersign.bigchaindb;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import org.apache.commons.io.FileUtils;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.function.Uncheck;

/** Extracts the files under {@code node/} from this module's JAR. */
final class BundledFileExtractor {
    /** The files that determine the programs to build. */
    private static final List<String> BUILD = List.of(
            "build.lock",
            "requirements.lock",
            "tendermint/check_tx_client.go",
            "tendermint/go.mod",
            "tendermint/go.sum",
            "tendermint/main.go");

    private static final List<String> SCRIPTS = List.of(
            "bigchaindb_node.py",
            "election.py",
            "guard.py",
            "node_client.py",
            "node_settings.py",
            "recovery.py",
            "start.py",
            "supervisor.py",
            "tendermint_home.py",
            "validator_set.py");
    private static final int HASH_LENGTH = 12;

    private BundledFileExtractor() {}

    /** Writes the dependency lock files and the Go module to the directory. */
    static void writeBuild(Path directory) {
        write(BUILD, directory);
    }

    /**
     * Writes BigchainDB's start script and {@code bigchaindb-node} to the directory, with the modules that they load.
     */
    static void writeScripts(Path directory) {
        write(SCRIPTS, directory);
    }

    /**
     * Returns a cache key of twelve hex digits for a build. The key is a hash of the dependency lock files, the Go
     * module and the Python version.
     *
     * @param target the Python version
     */
    static String hash(String target) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            BUILD.forEach(name -> digest.update(bytes(name)));
            digest.update(target.getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(digest.digest()).substring(0, HASH_LENGTH);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this JDK does not provide SHA-256", e);
        }
    }

    private static void write(List<String> names, Path directory) {
        for (String name : names) {
            Uncheck.run(
                    () -> FileUtils.writeByteArrayToFile(directory.resolve(name).toFile(), bytes(name)));
        }
    }

    private static byte[] bytes(String name) {
        return Uncheck.get(() -> IOUtils.toByteArray(BundledFileExtractor.class.getResource("node/" + name)));
    }
}

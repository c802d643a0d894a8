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

/** The files under {@code node/}, as they are in our jar. */
final class PinnedFiles {
    /** What says which programs are built, to the byte. */
    private static final List<String> BUILD =
            List.of("build.lock", "requirements.lock", "tendermint/go.mod", "tendermint/go.sum", "tendermint/main.go");

    private static final List<String> SCRIPTS = List.of("guard.py", "recovery.py", "start.py");
    private static final int SHORT = 12;

    private PinnedFiles() {}

    /** Puts the locks and the Go module into this directory. */
    static void writeBuild(Path directory) {
        write(BUILD, directory);
    }

    /** Puts the start script and what it loads into this directory. */
    static void writeScripts(Path directory) {
        write(SCRIPTS, directory);
    }

    /** Twelve hexadecimal digits that change with what is built, and with what it is built for. */
    static String hash(String target) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            BUILD.forEach(name -> digest.update(bytes(name)));
            digest.update(target.getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(digest.digest()).substring(0, SHORT);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }

    private static void write(List<String> names, Path directory) {
        for (String name : names) {
            Uncheck.run(
                    () -> FileUtils.writeByteArrayToFile(directory.resolve(name).toFile(), bytes(name)));
        }
    }

    private static byte[] bytes(String name) {
        return Uncheck.get(() -> IOUtils.toByteArray(PinnedFiles.class.getResource("node/" + name)));
    }
}

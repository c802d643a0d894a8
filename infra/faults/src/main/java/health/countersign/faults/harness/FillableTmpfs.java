package health.countersign.faults.harness;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.commons.io.function.Uncheck;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A tmpfs mounted on a directory, small enough to be filled. Mounting requires privileges. */
final class FillableTmpfs {
    private static final Logger LOG = LoggerFactory.getLogger(FillableTmpfs.class);
    private static final int MEGABYTES = 200;
    private static final int BLOCK = 64 * 1024;

    private final Path directory;
    private final Path filler;
    private final boolean mounted;

    /**
     * Creates the directory and tries to mount a tmpfs on it. If this process is not allowed to mount file systems, the
     * directory remains an ordinary one.
     */
    FillableTmpfs(Path directory) throws IOException {
        this.directory = Files.createDirectories(directory);
        this.filler = directory.resolve("filler");
        this.mounted = run(List.of(
                "mount", "-t", "tmpfs", "-o", "mode=700,size=%dm".formatted(MEGABYTES), "tmpfs", directory.toString()));
    }

    /** Returns whether the tmpfs is mounted and can be filled. */
    boolean isMounted() {
        return mounted;
    }

    /** Uses up all free space. */
    void fill() {
        byte[] block = new byte[BLOCK];
        try (OutputStream out = Files.newOutputStream(filler)) {
            while (mounted) {
                out.write(block);
            }
        } catch (IOException full) {
            LOG.debug("the disk is now full, as intended", full);
        }
    }

    /** Frees the space that {@link #fill} used. */
    void free() {
        Uncheck.run(() -> Files.deleteIfExists(filler));
    }

    /** Unmounts the tmpfs, which discards its contents. */
    void unmount() {
        if (mounted) {
            run(List.of("umount", "--lazy", directory.toString()));
        }
    }

    private static boolean run(List<String> command) {
        try {
            return new ProcessBuilder(command)
                            .redirectErrorStream(true)
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .start()
                            .waitFor()
                    == 0;
        } catch (IOException noSuchProgram) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}

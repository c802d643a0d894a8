package health.countersign.app.submit;

import static java.nio.charset.StandardCharsets.UTF_8;

import health.countersign.app.spill.MappedHashTable;
import health.countersign.app.spill.MappedLongArray;
import health.countersign.app.spill.RecordFile;
import health.countersign.app.spill.ScratchSpace;
import health.countersign.consortium.keys.OwnerOnlyFileWriter;
import health.countersign.domain.Digest;
import health.countersign.platform.operations.WallClock;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * An append-only file with the {@link Checkpoint checkpoints} of an import, from which a later run resumes. Each line
 * has a checksum, the digest of a part and a checkpoint. The last valid line of a part applies. Thread-safe.
 *
 * <p>Checkpoints are not forced to disk, because losing one only means that its part is sent again.
 */
public final class CheckpointLog implements Closeable {
    private static final int DIGEST_LENGTH = 64;
    private static final String EXTENSION = ".checkpoints";
    private static final Duration MAX_AGE = Duration.ofDays(30);

    private final Path path;
    private final FileChannel file;

    /** The digest and the checkpoint from each line that earlier runs wrote. */
    private final RecordFile earlier;

    private final MappedHashTable numbersByPart;
    private final MappedLongArray confirmed;

    private CheckpointLog(Path path, FileChannel file, ScratchSpace space) {
        this.path = path;
        this.file = file;
        this.earlier = space.newRecords();
        this.numbersByPart = space.newTable();
        this.confirmed = space.newArray();
    }

    /**
     * Opens or creates the log of an import, which only its owner can read. Also deletes the logs that have not
     * been written for 30 days.
     *
     * @param command identifies the import: its input paths, its target, and all options that affect the result
     * @throws IOException if the file cannot be written, or another process is running the same import
     */
    public static CheckpointLog open(Path directory, String command, ScratchSpace space) throws IOException {
        if (!Files.isDirectory(directory)) {
            OwnerOnlyFileWriter.createDirectory(directory);
        }
        deleteAbandoned(directory);
        Path path = directory.resolve(Digest.of(command.getBytes(UTF_8)).hex() + EXTENSION);
        OwnerOnlyFileWriter.createFile(path);
        FileChannel file = FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE);
        try {
            if (file.tryLock() == null) {
                throw new IOException("another process is running the same import");
            }
            CheckpointLog log = new CheckpointLog(path, file, space);
            log.load();
            return log;
        } catch (IOException | OverlappingFileLockException failure) {
            file.close();
            throw new IOException(failure.getMessage(), failure);
        }
    }

    private static void deleteAbandoned(Path directory) throws IOException {
        long limit = WallClock.system().instant().minus(MAX_AGE).toEpochMilli();
        try (DirectoryStream<Path> logs = Files.newDirectoryStream(directory, "*" + EXTENSION)) {
            for (Path log : logs) {
                // The time is 0 if another import has just deleted its log.
                long modified = log.toFile().lastModified();
                if (modified != 0 && modified < limit) {
                    Files.deleteIfExists(log);
                }
            }
        }
    }

    private void load() throws IOException {
        // Closing the reader would close the file.
        BufferedReader lines = new BufferedReader(new InputStreamReader(Channels.newInputStream(file), UTF_8));
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            if (line.length() > 2 * DIGEST_LENGTH && line.startsWith(checksum(line.substring(DIGEST_LENGTH)))) {
                String part = line.substring(DIGEST_LENGTH, 2 * DIGEST_LENGTH);
                long number = earlier.append(List.of(part, line.substring(2 * DIGEST_LENGTH)));
                numbersByPart.update(part, older -> number);
            }
        }
    }

    private static String checksum(String text) {
        return Digest.of(text.getBytes(UTF_8)).hex();
    }

    public Path path() {
        return path;
    }

    /** Returns whether an earlier run wrote any checkpoint. */
    public boolean hasEarlierRun() {
        return earlier.count() > 0;
    }

    /** Returns the checkpoint that an earlier run wrote for a part. */
    Optional<Checkpoint> findEarlier(Digest part) {
        long number = numbersByPart.get(part.hex());
        return number == 0 ? Optional.empty() : Optional.of(read(number)).filter(found -> !found.isEmpty());
    }

    private Checkpoint read(long number) {
        return Checkpoint.fromJson(new JsonObject(earlier.read(number).get(1)));
    }

    /** Marks the earlier checkpoint of a part as valid for this run. */
    void confirm(Digest part) {
        confirmed.mark(numbersByPart.get(part.hex()));
    }

    /** Returns the confirmed checkpoint of a part, or an empty checkpoint. */
    Checkpoint findConfirmed(Digest part) {
        long number = numbersByPart.get(part.hex());
        return confirmed.isSet(number) ? read(number) : Checkpoint.empty();
    }

    /**
     * Durably revokes all earlier checkpoints that were not confirmed, and returns their number. This run may replace
     * their resources with other versions, so they must not apply again if the input is changed back.
     */
    long revokeUnconfirmed() {
        long revoked = 0;
        for (long number = 1; number <= earlier.count(); number++) {
            String part = earlier.read(number).get(0);
            if (numbersByPart.get(part) == number
                    && !confirmed.isSet(number)
                    && !read(number).isEmpty()) {
                append(new Digest(part), Checkpoint.empty());
                revoked++;
            }
        }
        try {
            file.force(false);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        return revoked;
    }

    synchronized void append(Digest part, Checkpoint checkpoint) {
        String text = part.hex() + checkpoint.toJson().encode();
        // The line break comes first, because a killed process may have left an incomplete line.
        ByteBuffer line = ByteBuffer.wrap(("\n" + checksum(text) + text).getBytes(UTF_8));
        try {
            while (line.hasRemaining()) {
                file.write(line);
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Deletes the log, so that the next run sends everything. */
    public void delete() throws IOException {
        Files.deleteIfExists(path);
    }

    /** Closes the log, and deletes it if it is empty. */
    @Override
    public void close() throws IOException {
        try (file) {
            if (file.size() == 0) {
                delete();
            }
        }
    }
}

package health.countersign.gateway.x12;

import health.countersign.domain.Digest;
import health.countersign.gateway.x12.syntax.X12Exception;
import health.countersign.platform.SequentialFutures;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Processes the X12 files that appear in a folder's {@code in} directory, and writes the responses to its {@code out}
 * directory. An input file is deleted only after its responses are written. If the gateway crashes before then, it
 * processes the file again, which is safe because processing is idempotent.
 */
public final class WatchedFolder {
    /** The maximum time that the responses to a file wait for the delivery of its messages. */
    public static final Duration DELIVERY_WAIT = Duration.ofSeconds(60);

    private static final long MAX_BYTES = 10_000_000;
    private static final int MAX_NAME_LENGTH = 50;
    private static final Logger LOG = LoggerFactory.getLogger(WatchedFolder.class);

    private final Vertx vertx;
    private final Function<Buffer, Future<FileResponses>> handler;
    private final Path in;
    private final Path out;

    /** The repeated tasks whose last run failed. */
    private final Set<Supplier<Future<?>>> failingTasks = ConcurrentHashMap.newKeySet();

    /** The input files whose last processing failed. */
    private final Set<Path> failingFiles = ConcurrentHashMap.newKeySet();

    private Map<Path, FileState> seen = Map.of();
    private boolean stopped;

    private record FileState(long size, FileTime modified) {}

    /**
     * Creates the folder without starting to poll it.
     *
     * @param handler processes one file. If it fails with an {@link X12Exception}, the file is rejected. After any
     *     other failure, the file is processed again.
     */
    public WatchedFolder(Vertx vertx, Path folder, Function<Buffer, Future<FileResponses>> handler) {
        this.vertx = vertx;
        this.handler = handler;
        this.in = folder.resolve("in");
        this.out = outputOf(folder);
    }

    /** Returns the directory of a watched folder to which the gateway writes. */
    public static Path outputOf(Path folder) {
        return folder.resolve("out");
    }

    /**
     * Starts polling. Fails if the two directories cannot be created.
     *
     * @param settle how long a file must be unchanged before it is read
     */
    public Future<Void> start(Duration settle) {
        return blocking(() -> List.of(Files.createDirectories(in), Files.createDirectories(out)))
                .onSuccess(created -> repeat(this::poll, settle))
                .mapEmpty();
    }

    /** Stops polling. Work in progress is repeated after the next start. */
    public Future<Void> stop() {
        stopped = true;
        return Future.succeededFuture();
    }

    /** Health check that fails while an input file cannot be processed, or files cannot be listed or written. */
    public Future<Void> available() {
        return failingTasks.isEmpty() && failingFiles.isEmpty()
                ? Future.succeededFuture()
                : Future.failedFuture("the gateway cannot process its X12 folder");
    }

    /** Runs a task now, and again after each pause, until the folder is stopped. */
    void repeat(Supplier<Future<?>> work, Duration pause) {
        if (!stopped) {
            work.get().onComplete(done -> {
                recordOutcome(failingTasks, work, done);
                if (!stopped) {
                    vertx.setTimer(pause.toMillis(), timer -> repeat(work, pause));
                }
            });
        }
    }

    private <T> void recordOutcome(Set<T> failing, T item, AsyncResult<?> outcome) {
        if (outcome.succeeded()) {
            failing.remove(item);
        } else {
            failing.add(item);
            logFailure(outcome.cause());
        }
    }

    /**
     * Logs a failure. Only the exception's type is logged, because the exception's message may contain a file name that
     * identifies a patient.
     */
    private void logFailure(Throwable failure) {
        if (!stopped) {
            LOG.atWarn()
                    .addKeyValue("failure", failure.getClass().getName())
                    .log("failed to process the claims folder; retrying");
        }
    }

    private Future<?> poll() {
        return blocking(this::list).compose(now -> {
            List<Path> settled = now.keySet().stream()
                    .filter(file -> now.get(file).equals(seen.get(file)))
                    .sorted()
                    .toList();
            seen = now;
            failingFiles.retainAll(now.keySet());
            return SequentialFutures.map(
                    settled,
                    file -> process(file, now.get(file))
                            .andThen(done -> recordOutcome(failingFiles, file, done))
                            .otherwiseEmpty());
        });
    }

    private Map<Path, FileState> list() throws IOException {
        Map<Path, FileState> files = new HashMap<>();
        try (Stream<Path> all = Files.list(in)) {
            for (Path file : all.toList()) {
                if (!file.getFileName().toString().matches("(?i)\\..*|.*\\.(tmp|part|filepart)")) {
                    state(file).ifPresent(state -> files.put(file, state));
                }
            }
        }
        return files;
    }

    /** Returns the size and modification time of a regular file. Empty for a missing file, a link or a directory. */
    private static Optional<FileState> state(Path file) throws IOException {
        try {
            return Optional.of(Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS))
                    .filter(BasicFileAttributes::isRegularFile)
                    .map(attributes -> new FileState(attributes.size(), attributes.lastModifiedTime()));
        } catch (NoSuchFileException gone) {
            return Optional.empty();
        }
    }

    private Future<?> process(Path file, FileState state) {
        if (state.size > MAX_BYTES) {
            return blocking(() -> reject(
                    file,
                    outputName(file, state.toString().getBytes(StandardCharsets.UTF_8)),
                    "The file exceeds the limit of 10 MB. Split it into smaller files."));
        }
        return blocking(() -> Files.readAllBytes(file))
                .compose(bytes -> handler.apply(Buffer.buffer(bytes))
                        .transform(result -> result.failed() && !(result.cause() instanceof X12Exception)
                                ? Future.<Boolean>failedFuture(result.cause())
                                : blocking(() -> state(file).equals(Optional.of(state))
                                        && finish(file, outputName(file, bytes), result))));
    }

    private boolean finish(Path file, String name, AsyncResult<FileResponses> result) throws IOException {
        if (result.cause() instanceof X12Exception unreadable) {
            return reject(file, name, unreadable.getMessage());
        }
        for (Map.Entry<String, String> response : result.result().bySuffix().entrySet()) {
            write(name + "." + response.getKey(), response.getValue());
        }
        return Files.deleteIfExists(file);
    }

    private boolean reject(Path file, String name, String reason) throws IOException {
        write(name + ".txt", reason + "\n");
        Files.move(file, out.resolve(name + ".rejected"), StandardCopyOption.REPLACE_EXISTING);
        return true;
    }

    /**
     * Returns the base name of the response files for an input file. The name includes a hash of the input to
     * keep it unique, because many senders use the same input file name every day.
     */
    private static String outputName(Path file, byte[] content) {
        String name = file.getFileName().toString();
        int end = name.offsetByCodePoints(0, Math.min(name.codePointCount(0, name.length()), MAX_NAME_LENGTH));
        return name.substring(0, end) + "." + Digest.of(content).hex().substring(0, 8);
    }

    /** Writes a file to the {@code out} directory under a hidden name. It is on disk when the future succeeds. */
    Future<Path> stage(String name, String text) {
        return blocking(() -> flushName(writeStaged(name, text)));
    }

    /** Gives a staged file its name, atomically and durably. */
    Future<Path> publish(String name) {
        return blocking(() -> flushName(rename(name)));
    }

    /** Returns whether a file is still staged. Fails if the directory cannot be read. */
    Future<Boolean> isStaged(String name) {
        return blocking(() -> {
            try (Stream<Path> files = Files.list(out)) {
                return files.anyMatch(staged(name)::equals);
            }
        });
    }

    Future<Boolean> discardStaged(String name) {
        return blocking(() -> Files.deleteIfExists(staged(name)));
    }

    /** Writes a file atomically, and flushes it to disk before returning. */
    private Path write(String name, String text) throws IOException {
        writeStaged(name, text);
        return rename(name);
    }

    private Path writeStaged(String name, String text) throws IOException {
        return Files.writeString(
                staged(name),
                text,
                StandardOpenOption.CREATE,
                StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.SYNC);
    }

    private Path rename(String name) throws IOException {
        return Files.move(staged(name), out.resolve(name), StandardCopyOption.ATOMIC_MOVE);
    }

    private Path staged(String name) {
        return out.resolve("." + name + ".tmp");
    }

    private static Path flushName(Path file) {
        try (FileChannel directory = FileChannel.open(file.getParent())) {
            directory.force(true);
        } catch (IOException unsupported) {
            // Windows and some network shares cannot flush a directory.
            LOG.atDebug().log("failed to flush the output directory");
        }
        return file;
    }

    private <T> Future<T> blocking(Callable<T> work) {
        return vertx.executeBlocking(work, false);
    }
}

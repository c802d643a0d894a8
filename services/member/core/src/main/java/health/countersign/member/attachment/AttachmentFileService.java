package health.countersign.member.attachment;

import health.countersign.domain.Bytes;
import health.countersign.domain.Digest;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.SequentialFutures;
import health.countersign.platform.http.Problem;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.Problems;
import health.countersign.store.content.AttachmentReference;
import health.countersign.store.engine.AttachmentLocationSettings;
import health.countersign.store.entry.AttachmentTable;
import health.countersign.store.entry.AttachmentTable.State;
import health.countersign.store.entry.EscrowTable;
import health.countersign.store.entry.FileDeletionCandidateTable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.streams.ReadStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.commons.io.function.IOFunction;
import org.apache.commons.io.function.IORunnable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores and serves attachment files. Files are encrypted at rest and streamed, with only a few chunks in memory. Runs
 * on one event loop.
 */
public final class AttachmentFileService {
    /** How long a file is retained while no entry references it. */
    private static final Duration ORPHAN_RETENTION = Duration.ofDays(1);

    private static final int THREADS = 4;
    private static final long MAX_MINUTES = 30;
    private static final Problem NOT_YET_AVAILABLE = Problem.of(
                    503,
                    "attachment-missing",
                    "Attachment not available yet",
                    "This service does not have an intact copy of the file and is fetching one. Try again.")
            .asRetryable();
    private static final Problem LOST = Problem.of(
            410,
            "attachment-lost",
            "Attachment lost",
            "This service does not have the file, and no other organization provides it. Ask the operator to restore"
                    + " the file, or ask the entry's author to attach the document again.");
    private static final Logger LOG = LoggerFactory.getLogger(AttachmentFileService.class);

    private final StoreExecutor work;
    private final InstantSource clock;
    private final Optional<FileStore> store;
    private final WorkerExecutor workers;
    private final Bytes secret = Bytes.random(FileCipher.KEY_BYTES);

    /**
     * Opens the file store.
     *
     * @param settings the file store's settings; if empty, this organization stores no files
     */
    public AttachmentFileService(
            Vertx vertx, StoreExecutor work, Optional<AttachmentLocationSettings> settings, InstantSource clock) {
        this.work = work;
        this.clock = clock;
        this.store = settings.map(FileStore::open);
        this.workers = vertx.createSharedWorkerExecutor("attachments", THREADS, MAX_MINUTES, TimeUnit.MINUTES);
    }

    /** Returns whether this organization has file storage. Without it, no files can be accepted. */
    public boolean hasStorage() {
        return store.isPresent();
    }

    /** Returns the error for a file larger than {@link AttachmentReference#MAX_BYTES}. */
    public static ProblemException tooLarge() {
        return Problems.tooLarge("The Binary exceeds the size limit of 100 MiB.");
    }

    /**
     * Encrypts and stores the content of a paused stream. The file is deleted after one day, unless an entry references
     * it.
     */
    public Future<AttachmentReference> store(ReadStream<Buffer> plain) {
        return store(
                Bytes.random(FileCipher.KEY_BYTES),
                consumer -> ChunkedStreamReader.read(plain, AttachmentReference.MAX_BYTES, consumer));
    }

    /**
     * Encrypts and stores bytes that a client sent. Repeating the call with the same bytes and the same {@code request}
     * returns the same attachment and stores no second file.
     */
    public Future<AttachmentReference> store(byte[] plain, String request) {
        return work.compute(() ->
                        Digest.of(secret.array(), Digest.of(plain).bytes(), request.getBytes(StandardCharsets.UTF_8)))
                .compose(key -> store(Bytes.of(key.bytes()), consumer -> {
                    List<Integer> starts = Stream.iterate(0, at -> at < plain.length, at -> at + FileCipher.CHUNK_BYTES)
                            .toList();
                    return SequentialFutures.each(
                            starts,
                            at -> consumer.apply(Arrays.copyOfRange(
                                    plain, at, Math.min(plain.length, at + FileCipher.CHUNK_BYTES))));
                }));
    }

    private Future<AttachmentReference> store(
            Bytes key, Function<Function<byte[], Future<Void>>, Future<Void>> chunks) {
        IncomingFile file = new IncomingFile(store.orElseThrow());
        FileCipher cipher = new FileCipher(key);
        Sha256Accumulator plain = new Sha256Accumulator();
        return chunks.apply(chunk -> run(() -> {
                    plain.add(chunk);
                    file.add(cipher.encrypt(chunk));
                }))
                .compose(v -> plain.bytes() == 0
                        ? Future.failedFuture(Problems.malformed("The Binary is empty."))
                        : call(() -> new AttachmentReference(
                                plain.bytes(), plain.finish(), file.commit(Optional.empty()), key)))
                .eventually(() -> run(file::close))
                .recover(AttachmentFileService::storeFailed)
                .compose(stored -> work.write(session -> {
                    new FileDeletionCandidateTable(session)
                            .add(stored.file(), clock.instant().plus(ORPHAN_RETENTION));
                    return stored;
                }));
    }

    /**
     * Stores an encrypted attachment file that another organization sends. The file is stored only if its hash matches
     * {@code name}, and its plaintext has at most {@code maxSize} bytes.
     */
    Future<Void> receive(Digest name, long maxSize, ReadStream<Buffer> encrypted) {
        IncomingFile file = new IncomingFile(store.orElseThrow());
        return ChunkedStreamReader.read(
                        encrypted, FileCipher.encryptedLength(maxSize), chunk -> run(() -> file.add(chunk)))
                .compose(v -> run(() -> file.commit(Optional.of(name))))
                .eventually(() -> run(file::close));
    }

    /**
     * Verifies this organization's copy of an attachment file by reading all of it. The copy must exist, and its size
     * and hashes must match those in {@code attachment}.
     */
    Future<State> check(AttachmentReference attachment) {
        return store.isEmpty()
                ? Future.succeededFuture(State.UNKEPT)
                : call(() -> FileIntegrityCheck.check(store.get(), attachment));
    }

    /**
     * Returns whether a file is stored locally. If it is missing, schedules a new download from another organization.
     */
    public Future<Boolean> has(Digest file) {
        return call(() -> store.isPresent() && store.get().has(file))
                .recover(AttachmentFileService::storeFailed)
                .compose(present -> present
                        ? Future.succeededFuture(true)
                        : fetchAgain(file).map(false));
    }

    /** Works like {@link #has}, but reads the whole file, and treats a corrupt or unreadable file as missing. */
    Future<Boolean> hasIntact(Digest file) {
        return has(file).compose(present -> present ? verify(file) : Future.succeededFuture(false));
    }

    private Future<Boolean> verify(Digest file) {
        return run(() -> FileIntegrityCheck.requireDigest(store.orElseThrow(), file))
                .map(true)
                .recover(failure -> {
                    if (!(failure instanceof IOException)) {
                        return Future.failedFuture(failure);
                    }
                    LOG.atError()
                            .addKeyValue("file", file)
                            .addKeyValue("failure", failure.toString())
                            .log("an attachment file is corrupt or unreadable; fetching it again");
                    return fetchAgain(file).map(false);
                });
    }

    /** Streams the plaintext of a stored file chunk by chunk. Fails before delivering a chunk that has been altered. */
    public Future<Void> read(AttachmentReference attachment, Function<byte[], Future<Void>> consumer) {
        FileCipher cipher = new FileCipher(attachment.key());
        AtomicLong remaining = new AtomicLong(attachment.size());
        return read(
                attachment.file(),
                consumer,
                file -> remaining.get() <= 0
                        ? new byte[0]
                        : cipher.decrypt(file, remaining.getAndAdd(-FileCipher.CHUNK_BYTES)));
    }

    /** Reads the whole plaintext of a stored file into memory. */
    public Future<byte[]> readAll(AttachmentReference attachment) {
        ByteArrayOutputStream plain = new ByteArrayOutputStream();
        return read(attachment, chunk -> {
                    plain.writeBytes(chunk);
                    return Future.succeededFuture();
                })
                .map(v -> plain.toByteArray());
    }

    /** Streams the ciphertext of a stored file chunk by chunk. The receiver must verify it. */
    public Future<Void> readEncrypted(Digest file, Function<byte[], Future<Void>> consumer) {
        return read(file, consumer, bytes -> bytes.readNBytes(FileCipher.CHUNK_BYTES));
    }

    private Future<Void> read(
            Digest name, Function<byte[], Future<Void>> consumer, IOFunction<InputStream, byte[]> next) {
        return call(() -> store.orElseThrow().read(name))
                .recover(failure -> handleReadFailure(name, failure))
                .compose(file -> pump(
                                () -> call(() -> next.apply(file)).recover(failure -> handleReadFailure(name, failure)),
                                consumer)
                        .eventually(() -> run(file::close)));
    }

    private static Future<Void> pump(Supplier<Future<byte[]>> chunks, Function<byte[], Future<Void>> consumer) {
        return SequentialFutures.repeat(() -> chunks.get()
                .compose(chunk -> chunk.length == 0
                        ? Future.succeededFuture(false)
                        : consumer.apply(chunk).map(true)));
    }

    private <T> Future<T> handleReadFailure(Digest file, Throwable failure) {
        if (!(failure instanceof DamagedFileException || failure instanceof NoSuchFileException)) {
            return storeFailed(failure);
        }
        LOG.atError().addKeyValue("file", file).log("an attachment file is corrupt or missing; fetching it again");
        return fetchAgain(file).compose(v -> failMissing(file));
    }

    /** Returns whether a file is missing here, and no other organization provides it. */
    public Future<Boolean> isLost(Digest file) {
        return work.read(session -> new AttachmentTable(session).isLost(file));
    }

    /** Fails with the error for a missing file: status 503 while the file can still arrive, and 410 once it is lost. */
    public <T> Future<T> failMissing(Digest file) {
        return isLost(file).compose(lost -> Future.failedFuture((lost ? LOST : NOT_YET_AVAILABLE).exception()));
    }

    private Future<Void> fetchAgain(Digest file) {
        return work.update(session -> {
            new AttachmentTable(session).downloadAgain(file);
            new EscrowTable(session).downloadAgain(file);
        });
    }

    /**
     * Deletes the files that no entry references and whose retention time has passed. If a file cannot be deleted, the
     * future fails, and the next call retries that file. Failing ensures that this organization does not confirm an
     * erasure of patient data while the file still exists.
     */
    public Future<Void> sweep() {
        return work.write(session -> new FileDeletionCandidateTable(session).due(clock.instant()))
                .compose(due -> due.isEmpty() || store.isEmpty() ? Future.succeededFuture() : delete(due));
    }

    private Future<Void> delete(List<Digest> files) {
        return call(() -> BulkFileDeletionResult.run(store.orElseThrow(), files))
                .compose(deletion -> work.update(
                                session -> deletion.deleted().forEach(new FileDeletionCandidateTable(session)::remove))
                        .compose(v -> deletion.failure()
                                .map(Future::<Void>failedFuture)
                                .orElseGet(Future::succeededFuture)));
    }

    public void close() {
        store.ifPresent(FileStore::close);
    }

    private static <T> Future<T> storeFailed(Throwable failure) {
        if (!(failure instanceof IOException)) {
            return Future.failedFuture(failure);
        }
        LOG.atWarn().addKeyValue("failure", failure.toString()).log("failed to store or read an attachment file");
        return Future.failedFuture(Problems.unavailable("The attachment storage is unavailable. Try again later."));
    }

    private Future<Void> run(IORunnable step) {
        return call(() -> {
            step.run();
            return null;
        });
    }

    private <T> Future<T> call(Callable<T> step) {
        return workers.executeBlocking(step, false);
    }
}

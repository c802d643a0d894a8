package health.countersign.member.attachment;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.streams.ReadStream;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Reads a stream in chunks of {@link FileCipher#CHUNK_BYTES} bytes, with backpressure from the consumer. */
final class ChunkedStreamReader {
    /**
     * The time limit for reading a whole stream, in minutes. An idle timeout alone is not enough, because it never
     * fires if the sender keeps sending a few bytes at a time.
     */
    private static final long TIMEOUT_MINUTES = 30;

    private final ReadStream<Buffer> stream;
    private final long maxBytes;
    private final Function<byte[], Future<Void>> consumer;
    private final Promise<Void> done = Promise.promise();
    private Future<Void> consumed = Future.succeededFuture();
    private Buffer buffer = Buffer.buffer();
    private long bytes;

    private ChunkedStreamReader(ReadStream<Buffer> stream, long maxBytes, Function<byte[], Future<Void>> consumer) {
        this.stream = stream;
        this.maxBytes = maxBytes;
        this.consumer = consumer;
    }

    /**
     * Passes a stream to the consumer in chunks. Succeeds when the last chunk, which may be shorter, has been consumed.
     * Fails with status 413 if the stream exceeds {@code maxBytes} bytes.
     */
    static Future<Void> read(ReadStream<Buffer> stream, long maxBytes, Function<byte[], Future<Void>> consumer) {
        ChunkedStreamReader reader = new ChunkedStreamReader(stream, maxBytes, consumer);
        stream.exceptionHandler(reader.done::tryFail)
                .endHandler(end -> reader.end())
                .handler(reader::add)
                .resume();
        return reader.done.future().timeout(TIMEOUT_MINUTES, TimeUnit.MINUTES).onFailure(reader.done::tryFail);
    }

    private void add(Buffer more) {
        bytes += more.length();
        if (bytes > maxBytes) {
            done.tryFail(AttachmentFileService.tooLarge());
        }
        if (done.future().isComplete()) {
            return;
        }
        buffer.appendBuffer(more);
        while (buffer.length() >= FileCipher.CHUNK_BYTES) {
            stream.pause();
            emit(buffer.getBytes(0, FileCipher.CHUNK_BYTES));
            buffer = buffer.getBuffer(FileCipher.CHUNK_BYTES, buffer.length());
            consumed.onComplete(either -> stream.resume());
        }
    }

    private void end() {
        if (buffer.length() > 0 && !done.future().isComplete()) {
            emit(buffer.getBytes());
        }
        consumed.onSuccess(done::tryComplete);
    }

    private void emit(byte[] chunk) {
        consumed = consumed.compose(v -> consumer.apply(chunk)).onFailure(done::tryFail);
    }
}

package health.countersign.embedded.ledger;

import io.vertx.core.WorkerExecutor;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.RoutingContext;
import java.util.List;

/**
 * Streams transactions to an HTTP response as one JSON array. It applies backpressure, so that gigabytes of
 * transactions are never held in memory.
 */
final class TransactionListResponseWriter {
    private static final int CHUNK_BYTES = 64 * 1024;

    private final RoutingContext context;
    private final WorkerExecutor workers;
    private final LedgerStore store;
    private final List<String> ids;
    private int next;

    TransactionListResponseWriter(RoutingContext context, WorkerExecutor workers, LedgerStore store, List<String> ids) {
        this.context = context;
        this.workers = workers;
        this.store = store;
        this.ids = ids;
    }

    void send() {
        context.response().setChunked(true).putHeader("content-type", "application/json");
        sendNext();
    }

    private void sendNext() {
        workers.executeBlocking(this::nextChunk, false)
                .compose(chunk -> context.response().write(chunk))
                .onSuccess(written -> {
                    if (next < ids.size()) {
                        sendNext();
                    } else {
                        context.response().end("]");
                    }
                })
                .onFailure(context::fail);
    }

    private Buffer nextChunk() {
        Buffer chunk = Buffer.buffer(next == 0 ? "[" : "");
        while (next < ids.size() && chunk.length() < CHUNK_BYTES) {
            if (next > 0) {
                chunk.appendString(",");
            }
            chunk.appendBytes(store.bytes(ids.get(next++)).orElseThrow());
        }
        return chunk;
    }
}

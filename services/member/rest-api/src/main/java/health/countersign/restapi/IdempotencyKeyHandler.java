package health.countersign.restapi;

import health.countersign.domain.Bytes;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Digest;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.http.ApiResponse;
import health.countersign.platform.http.JsonBodyParser;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.Problems;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.proposal.IdempotencyKeyTable;
import health.countersign.store.proposal.IdempotencyKeyTable.DuplicateRequestException;
import health.countersign.store.proposal.IdempotencyKeyTable.StoredResult;
import health.countersign.store.proposal.ProposalOutbox;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Prevents a change from being submitted twice when a request repeats an {@code Idempotency-Key} within three days. The
 * HTTP response is stored in the same database transaction as the signed change. After a crash, the service therefore
 * resends the stored change, and a repeated request gets the stored response. Use this class on one event loop only.
 */
record IdempotencyKeyHandler(StoreExecutor work, InstantSource clock) {
    private static final Pattern KEY_PATTERN = Pattern.compile("[\\x21-\\x7e]{1,255}");

    /**
     * A callback that stores a request's HTTP response. It runs in the database session that stores the signed change.
     */
    @FunctionalInterface
    interface ResponseRecorder {
        void store(SqlSession session, ChangeId change, ApiResponse response);
    }

    /**
     * Submits a new request, or returns the stored response to a repeated request. A request without an {@code
     * Idempotency-Key} header always counts as new.
     */
    Future<ApiResponse> submitOnce(
            RoutingContext context, Caller caller, Function<ResponseRecorder, Future<ApiResponse>> submit) {
        String value = context.request().getHeader("idempotency-key");
        if (value == null) {
            return submit.apply((session, change, response) -> {});
        }
        if (!KEY_PATTERN.matcher(value).matches()) {
            return Future.failedFuture(
                    Problems.malformed("An Idempotency-Key must have 1 to 255 visible ASCII characters."));
        }
        IdempotencyKeyTable.Key key =
                new IdempotencyKeyTable.Key(caller.organization().value(), caller.subject(), value);
        String digest = digest(context);
        ResponseRecorder responseRecorder = (session, change, response) -> new IdempotencyKeyTable(session)
                .put(key, new StoredResult(digest, change, encode(response)), any -> true, clock.millis());
        // Look up the idempotency key on the database's write connection. A read connection would miss recent requests
        // whose database transaction has not committed yet.
        return work.write(session -> new IdempotencyKeyTable(session)
                        .find(key)
                        .map(storedResult -> replay(session, storedResult, digest)))
                .compose(stored -> stored.map(Future::succeededFuture).orElseGet(() -> submit.apply(responseRecorder)))
                .recover(failure -> Future.failedFuture(
                        failure instanceof DuplicateRequestException first
                                ? (first.result().digest().equals(digest) ? inProgress() : mismatch())
                                : failure));
    }

    /**
     * Returns the stored response to a repeated request, even if another replica handled the original request. Fails
     * with 409 (in progress) if the change that the original request submitted is not in Kafka yet.
     */
    private static ApiResponse replay(SqlSession session, StoredResult storedResult, String digest) {
        if (!storedResult.digest().equals(digest)) {
            throw mismatch();
        }
        if (new ProposalOutbox(session).isUnconfirmed(storedResult.change())) {
            throw inProgress();
        }
        return decode(storedResult.response());
    }

    private static ProblemException inProgress() {
        return new ProblemException(
                        409,
                        "idempotency-running",
                        "Request in progress",
                        "The first request with this Idempotency-Key is still in progress. Try again later.")
                .asRetryable();
    }

    private static ProblemException mismatch() {
        return new ProblemException(
                422,
                "idempotency-mismatch",
                "Idempotency-Key already used",
                "This Idempotency-Key was used for a different request. Use a new one.");
    }

    private static String digest(RoutingContext context) {
        Buffer request = Buffer.buffer()
                .appendString(context.request().method().name())
                .appendString("\n")
                .appendString(context.request().uri())
                .appendString("\n")
                .appendBytes(JsonBodyParser.bytes(context));
        return Digest.of(request.getBytes()).hex();
    }

    private static Bytes encode(ApiResponse response) {
        return Bytes.of(new JsonObject()
                .put("status", response.status())
                .put("headers", new JsonObject(new HashMap<>(response.headers())))
                .put("body", response.body().getBytes())
                .toBuffer()
                .getBytes());
    }

    private static ApiResponse decode(Bytes bytes) {
        JsonObject json = new JsonObject(Buffer.buffer(bytes.array()));
        Map<String, String> headers = new HashMap<>();
        json.getJsonObject("headers").forEach(header -> headers.put(header.getKey(), (String) header.getValue()));
        return new ApiResponse(json.getInteger("status"), headers, Buffer.buffer(json.getBinary("body")));
    }
}

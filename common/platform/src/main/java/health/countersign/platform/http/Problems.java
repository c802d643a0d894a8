package health.countersign.platform.http;

import health.countersign.domain.MalformedException;
import health.countersign.json.JsonLimits;
import health.countersign.json.MalformedJsonException;
import health.countersign.platform.log.AppendFailedException;
import health.countersign.platform.log.EventLog;
import health.countersign.platform.log.RecordTooLargeException;
import io.vertx.ext.web.handler.HttpException;
import java.util.List;

/** Factory for the HTTP error responses (RFC 9457 problems) that all services share. */
public final class Problems {
    private Problems() {}

    public static ProblemException malformed(String detail) {
        return new ProblemException(400, "malformed", "Malformed request", detail);
    }

    public static ProblemException unauthenticated() {
        return unauthenticated("Send a valid bearer token in the Authorization header.");
    }

    static ProblemException unauthenticated(String detail) {
        return new ProblemException(401, "unauthenticated", "Authentication required", detail);
    }

    public static ProblemException forbidden(String detail) {
        return new ProblemException(403, "forbidden", "Forbidden", detail);
    }

    /** Creates a 404 error. Also use it for a resource that exists but must stay hidden from the caller. */
    public static ProblemException notFound() {
        return new ProblemException(
                404, "not-found", "Not found", "The resource does not exist, or you are not allowed to see it.");
    }

    public static ProblemException tooLarge(String detail) {
        return new ProblemException(413, "too-large", "Request too large", detail);
    }

    /**
     * Creates a 413 error whose message states the size limit.
     *
     * @param what the thing that is too large, such as "The request body". The message starts with this phrase.
     */
    static ProblemException bodyTooLarge(String what, int limit) {
        return tooLarge("%s exceeds the limit of %d bytes (setting http.body-limit).".formatted(what, limit));
    }

    public static ProblemException unavailable(String detail) {
        return new ProblemException(503, "unavailable", "Service unavailable", detail).asRetryable();
    }

    static Problem internal() {
        return Problem.of(
                        500,
                        "internal",
                        "Internal error",
                        "An internal error occurred. Search the service log for this traceId to find the cause.")
                .asRetryable();
    }

    /** Converts an exception or an HTTP error status to the RFC 9457 error that is sent to the caller. */
    public static Problem of(Throwable failure, int status) {
        return toException(failure, status).problem();
    }

    private static ProblemException toException(Throwable failure, int status) {
        if (failure instanceof ProblemException expected) {
            return expected;
        }
        if (failure instanceof MalformedJsonException malformed) {
            return malformed.reason() == MalformedJsonException.Reason.TOO_LONG
                    ? tooLarge("The JSON request body exceeds the limit of " + JsonLimits.BODY.bytes() + " bytes.")
                    : malformed("The request body is not valid JSON: " + malformed.getMessage() + ".");
        }
        if (failure instanceof MalformedException malformed) {
            return malformed("The request body does not match the schema. See 'violations' for the invalid field.")
                    .problem()
                    .with(List.of(new RequestViolation(malformed.pointer(), "shape")))
                    .exception();
        }
        if (failure instanceof RecordTooLargeException large) {
            return tooLarge("The encrypted and encoded change is %d bytes, which exceeds the limit of %d bytes."
                            .formatted(large.size(), EventLog.MAX_RECORD_BYTES)
                    + " Send fewer or smaller resources in one change.");
        }
        if (failure instanceof AppendFailedException) {
            return unavailable("The event log (Kafka) did not respond in time. Retry with the same Idempotency-Key.");
        }
        if (failure instanceof SignerUnavailableException) {
            String detail = "This service cannot sign, because its key service is unavailable. Try again later.";
            return new ProblemException(503, "signer-unavailable", "Signer unavailable", detail).asRetryable();
        }
        if (failure instanceof TransientFailure) {
            return unavailable("A component that this service depends on is unavailable. Try again later.");
        }
        return of(failure instanceof HttpException http ? http.getStatusCode() : status);
    }

    private static ProblemException of(int status) {
        return switch (status) {
            case 400 -> malformed("The request line, a header or a parameter is malformed.");
            case 401 -> unauthenticated();
            case 403 -> forbidden("You do not have permission to perform this operation.");
            case 404 -> notFound();
            case 405 ->
                new ProblemException(
                        405,
                        "method-not-allowed",
                        "Method not allowed",
                        "This HTTP method is not supported here. The Allow header lists the supported methods.");
            case 406 ->
                new ProblemException(
                        406,
                        "not-acceptable",
                        "Not acceptable",
                        "This endpoint cannot return any of the media types in the Accept header.");
            case 408 -> requestTimeout();
            case 413 -> tooLarge("The request body is too large.");
            case 414, 431 ->
                new ProblemException(
                        status,
                        "too-large",
                        "Request too large",
                        "The request line or the total size of the headers exceeds the limit of "
                                + HttpServerFactory.MAX_HEAD_BYTES + " bytes.");
            case 415 ->
                new ProblemException(
                        415,
                        "unsupported-media-type",
                        "Unsupported media type",
                        "The Content-Type must be application/json.");
            case 503 -> unavailable("The service is temporarily unavailable. Try again later.");
            case 504 -> timeout();
            default -> internal().exception();
        };
    }

    private static ProblemException timeout() {
        return new ProblemException(
                        504,
                        "timeout",
                        "Timeout",
                        "The request timed out, but may have taken effect. Check its outcome before you retry.")
                .asRetryable();
    }

    private static ProblemException requestTimeout() {
        return new ProblemException(
                        408,
                        "too-slow",
                        "Request timeout",
                        "The server did not receive the complete request in time. Send it again.")
                .asRetryable();
    }
}

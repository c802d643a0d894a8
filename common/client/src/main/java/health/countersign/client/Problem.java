package health.countersign.client;

import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.pointer.JsonPointer;
import java.util.Set;

/**
 * An error response in the format of RFC 9457.
 *
 * @param status the HTTP status
 * @param code the stable error code, or the HTTP status if the response has no code
 * @param detail what failed and what to do; may be empty
 * @param retryable whether the same request may succeed later
 * @param json the complete problem document, which can have further fields. {@code violations} lists the invalid fields
 *     of the request. {@code current} lists the versions that an update would replace, if the request failed to name
 *     them in {@code bases}.
 */
public record Problem(int status, String code, String detail, boolean retryable, JsonObject json) {
    private static final String AMENDMENT_MISSING = "amendment-missing";
    private static final Set<Integer> TRANSIENT_STATUSES = Set.of(429, 502, 503, 504);
    private static final Set<Integer> REDIRECT_STATUSES = Set.of(301, 302, 303, 307, 308);

    /**
     * Parses an error response. If the body is not a problem document, the status determines whether it is retryable.
     */
    public static Problem of(int status, Buffer body) {
        return of(status, object(body));
    }

    /** Describes a redirect, or parses any other error response. */
    static Problem of(int status, MultiMap headers, Buffer body) {
        if (!REDIRECT_STATUSES.contains(status)) {
            return of(status, body);
        }
        // The query is omitted, because it can contain patient data.
        String target = headers.contains("location") ? headers.get("location").split("[?#]", 2)[0] : "another URL";
        String detail = "The server redirected the request to " + target + ". Redirects are not followed, to protect"
                + " the access token. Use the URL at which the service responds directly.";
        return of(status, JsonObject.of("status", status, "code", "redirect", "detail", detail));
    }

    static Problem of(int status, JsonObject json) {
        // An OperationOutcome has no field 'retryable', and this 503 lasts until people have signed an amendment.
        if (JsonPointer.from("/issue/0").queryJson(json) instanceof JsonObject issue
                && AMENDMENT_MISSING.equals(
                        JsonPointer.from("/details/coding/0/code").queryJson(issue))) {
            return new Problem(status, AMENDMENT_MISSING, issue.getString("diagnostics", ""), false, json);
        }
        return new Problem(
                status,
                json.getString("code", String.valueOf(status)),
                json.getString("detail", ""),
                json.getValue("retryable") instanceof Boolean retryable
                        ? retryable
                        : TRANSIENT_STATUSES.contains(status),
                json);
    }

    private static JsonObject object(Buffer body) {
        try {
            return body == null || body.length() == 0 ? new JsonObject() : new JsonObject(body);
        } catch (DecodeException | ClassCastException notAnObject) {
            return new JsonObject();
        }
    }

    /** Returns the status, the code, the detail and any violations in one line. */
    @Override
    public String toString() {
        String text = "%d %s".formatted(status, code) + (detail.isEmpty() ? "" : ": " + detail);
        return json.getValue("violations") instanceof JsonArray violations && !violations.isEmpty()
                ? text + " " + violations.encode()
                : text;
    }
}

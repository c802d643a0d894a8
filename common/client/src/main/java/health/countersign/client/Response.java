package health.countersign.client;

import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Optional;

/** What a service answered, problems included. */
public record Response(int status, MultiMap headers, Buffer body) {

    public boolean isSuccess() {
        return status / 100 == 2;
    }

    public Optional<String> header(String name) {
        return Optional.ofNullable(headers.get(name));
    }

    /** The body with all digits of its numbers; a {@link io.vertx.core.json.DecodeException} if it is no object. */
    public JsonObject json() {
        return ExactJson.read(body);
    }

    public Problem problem() {
        return Problem.of(status, body);
    }

    /** This answer if the request was done, else a {@link ProblemException}. */
    Future<Response> orProblem() {
        return isSuccess() ? Future.succeededFuture(this) : Future.failedFuture(new ProblemException(problem()));
    }

    /** How long to wait at least before the same request may succeed; empty if it never will. */
    public Optional<Duration> pause() {
        return isSuccess() || !problem().retryable() ? Optional.empty() : Optional.of(retryAfter());
    }

    private Duration retryAfter() {
        return header("retry-after")
                .filter(text -> text.matches("\\d{1,6}"))
                .map(text -> Duration.ofSeconds(Long.parseLong(text)))
                .orElse(Duration.ZERO);
    }
}

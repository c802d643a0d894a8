package health.countersign.gateway.x12;

import health.countersign.gateway.delivery.UnavailableException;
import health.countersign.gateway.journal.JournalEntry;
import health.countersign.gateway.journal.JournalException;
import health.countersign.gateway.x12.syntax.X12Exception;
import health.countersign.platform.http.ApiResponse;
import health.countersign.platform.http.PreferHeaderParser;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.Problems;
import health.countersign.platform.http.RequestSpan;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.RoutingContext;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Request parsing and error handling that the gateway's X12 routes share. */
public final class X12Routes {
    private static final int MAX_WAIT_SECONDS = 20;

    private X12Routes() {}

    /** Sends the response, or the problem that corresponds to its failure. */
    public static void respond(RoutingContext context, Future<ApiResponse> pending) {
        pending.compose(response -> response.send(context)).onFailure(failure -> {
            context.fail(
                    switch (failure) {
                        case JournalException _ -> Problems.unavailable("The gateway " + failure.getMessage() + ".");
                        case UnavailableException _ -> Problems.unavailable(failure.getMessage());
                        case X12Exception _ ->
                            new ProblemException(422, "x12-unreadable", "Not a valid X12 file", failure.getMessage());
                        default -> failure;
                    });
        });
    }

    /** Returns a response with an X12 file, or 204 if the text is empty. */
    public static ApiResponse file(String text) {
        return text.isEmpty()
                ? new ApiResponse(204, Map.of(), Buffer.buffer())
                : new ApiResponse(200, Map.of("content-type", X12ClaimHandler.MEDIA_TYPE), Buffer.buffer(text));
    }

    /** Links the span of a request with the traces of the messages that the request has submitted. */
    public static void linkTraces(RoutingContext context, List<JournalEntry> messages) {
        messages.forEach(message -> RequestSpan.of(context).linkMessage(message.id()));
    }

    public static boolean wantsJson(RoutingContext context) {
        return context.request().getParam("format", "").equals("json");
    }

    /** Returns how long the caller wants to wait for the delivery of its messages. */
    public static Duration waitTime(RoutingContext context) {
        return PreferHeaderParser.waitTime(context, MAX_WAIT_SECONDS);
    }

    /** Runs the lookup that the request selects with the parameter {@code number} or {@code since}. */
    public static <T> T select(RoutingContext context, Function<String, T> byNumber, Function<Instant, T> byTime) {
        String number = context.request().getParam("number", "");
        String since = context.request().getParam("since", "");
        if (number.isEmpty() == since.isEmpty()) {
            throw Problems.malformed("Specify exactly one of the parameters 'number' and 'since'.");
        }
        return since.isEmpty() ? byNumber.apply(number) : byTime.apply(instant(since));
    }

    private static Instant instant(String text) {
        try {
            // The plus sign of an offset arrives as a space unless the client has percent-encoded it.
            return Instant.parse(text.replace(' ', '+'));
        } catch (DateTimeException invalid) {
            throw Problems.malformed("'since' must be a timestamp such as 2026-03-09T00:00:00Z.");
        }
    }
}

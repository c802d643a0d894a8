package health.countersign.platform.http;

import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What a caller wishes with the header {@code Prefer} (RFC 7240). */
public final class Prefer {
    private static final Pattern WAIT = Pattern.compile("(?:^|[,;\\s])wait=(\\d{1,6})(?:$|[,;\\s])");

    private Prefer() {}

    /** How long the caller would wait for a final answer, up to so many seconds; zero if it does not say. */
    public static Duration waiting(RoutingContext context, int longest) {
        Matcher wait = WAIT.matcher(String.valueOf(context.request().getHeader("prefer")));
        return Duration.ofSeconds(wait.find() ? Math.min(longest, Integer.parseInt(wait.group(1))) : 0);
    }
}

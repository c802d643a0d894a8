package health.countersign.lab.signin;

import io.vertx.ext.web.RoutingContext;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.stream.Collectors;

/** Sends the responses that a browser follows or shows during a sign-in. */
final class BrowserResponses {
    private BrowserResponses() {}

    static void redirect(RoutingContext context, String address) {
        context.response()
                .setStatusCode(302)
                .putHeader("location", address)
                .putHeader("referrer-policy", "no-referrer")
                .end();
    }

    /** Appends parameters to an address, which may already have a query. */
    static String withQuery(String address, Map<String, String> parameters) {
        return parameters.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .map(each -> each.getKey() + "=" + URLEncoder.encode(each.getValue(), StandardCharsets.UTF_8))
                .collect(Collectors.joining("&", address + (address.contains("?") ? "&" : "?"), ""));
    }

    /** Responds with plain text, which the user reads in the browser. */
    static void text(RoutingContext context, int status, String message) {
        context.response()
                .setStatusCode(status)
                .putHeader("content-type", "text/plain; charset=utf-8")
                .end(message);
    }
}

package health.countersign.platform.http;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.util.HashMap;
import java.util.Map;

/** An HTTP response as a value, which can be stored and sent again. */
public record ApiResponse(int status, Map<String, String> headers, Buffer body) {
    public ApiResponse {
        headers = Map.copyOf(headers);
    }

    /** Creates a response with a JSON body that this service generated. */
    public static ApiResponse json(int status, Buffer body) {
        return new ApiResponse(status, Map.of("content-type", "application/json"), body);
    }

    public ApiResponse with(String header, String value) {
        Map<String, String> more = new HashMap<>(headers);
        more.put(header, value);
        return new ApiResponse(status, more, body);
    }

    public Future<Void> send(RoutingContext context) {
        HttpServerResponse response = context.response();
        if (response.headWritten() || response.ended() || response.closed()) {
            // Send nothing: the request already got a timeout response, or the caller has disconnected.
            return Future.succeededFuture();
        }
        response.setStatusCode(status);
        headers.forEach(response::putHeader);
        return response.end(body);
    }
}

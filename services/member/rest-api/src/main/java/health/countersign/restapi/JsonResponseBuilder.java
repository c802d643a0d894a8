package health.countersign.restapi;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.platform.http.ApiResponse;
import health.countersign.rules.resource.FhirJsonCodec;
import io.vertx.core.buffer.Buffer;

/** Builds the successful responses of REST endpoints, including those of capabilities. */
public final class JsonResponseBuilder {
    private JsonResponseBuilder() {}

    /** Returns a response with status 200 and the given body. */
    public static ApiResponse ok(ObjectNode body) {
        return ApiResponse.json(200, Buffer.buffer(FhirJsonCodec.bytes(body)));
    }
}

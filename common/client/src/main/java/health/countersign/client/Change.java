package health.countersign.client;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A change to submit: FHIR resources of one section, and why. They travel byte for byte as they are given. */
public final class Change {
    private final String reason;
    private final List<Buffer> resources = new ArrayList<>();
    private final List<Buffer> citations = new ArrayList<>();
    private final Map<String, Object> more = new LinkedHashMap<>();

    private Change(String reason) {
        this.reason = reason;
    }

    /** A change for this reason. */
    public static Change of(String reason) {
        return new Change(reason);
    }

    /** Adds a FHIR resource in JSON. */
    public Change entry(Buffer resource) {
        resources.add(resource);
        return this;
    }

    /** The same, in UTF-8. */
    public Change entry(byte[] resource) {
        return entry(Buffer.buffer(resource));
    }

    /** Adds a citation as the service that gave it wrote it. */
    public Change citation(Buffer citation) {
        citations.add(citation);
        return this;
    }

    /** Adds another field of a submission, such as {@code bases}. */
    public Change with(String field, Object value) {
        more.put(field, value);
        return this;
    }

    /** The body of the request. */
    public Buffer json() {
        Buffer body =
                Buffer.buffer("{\"reason\":").appendString(Json.encode(reason)).appendString(",\"entries\":[");
        for (int i = 0; i < resources.size(); i++) {
            body.appendString(i == 0 ? "{\"resource\":" : ",{\"resource\":")
                    .appendBuffer(resources.get(i))
                    .appendString("}");
        }
        body.appendString("]");
        if (!citations.isEmpty()) {
            body.appendString(",\"citations\":[");
            for (int i = 0; i < citations.size(); i++) {
                body.appendString(i == 0 ? "" : ",").appendBuffer(citations.get(i));
            }
            body.appendString("]");
        }
        more.forEach((field, value) -> body.appendString(",")
                .appendString(Json.encode(field))
                .appendString(":")
                .appendString(Json.encode(value)));
        return body.appendString("}");
    }
}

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
        resources.add(Buffer.buffer("{\"resource\":").appendBuffer(resource).appendString("}"));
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
        Buffer body = Buffer.buffer("{\"reason\":" + Json.encode(reason));
        list(body, "entries", resources);
        if (!citations.isEmpty()) {
            list(body, "citations", citations);
        }
        more.forEach((field, value) -> body.appendString("," + Json.encode(field) + ":" + Json.encode(value)));
        return body.appendString("}");
    }

    private static void list(Buffer body, String name, List<Buffer> items) {
        body.appendString(",\"" + name + "\":[");
        for (int i = 0; i < items.size(); i++) {
            body.appendString(i == 0 ? "" : ",").appendBuffer(items.get(i));
        }
        body.appendString("]");
    }
}

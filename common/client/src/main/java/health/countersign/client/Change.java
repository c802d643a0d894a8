package health.countersign.client;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Builds a change: FHIR resources of one section, and the reason for writing them. Resources are sent byte for byte as
 * given. Instances are mutable and not thread-safe.
 *
 * <pre>{@code
 * Change correction = Change.of("unit corrected")
 *         .entry(observationJson)
 *         .with("bases", Map.of("Observation/" + entry.id(), entry.version()));
 * }</pre>
 */
public final class Change {
    private final String reason;
    private final List<Buffer> resources = new ArrayList<>();
    private final List<Buffer> citations = new ArrayList<>();
    private final Map<String, Object> more = new LinkedHashMap<>();

    private Change(String reason) {
        this.reason = reason;
    }

    /**
     * Starts a change without entries.
     *
     * @param reason why the change is made; it is stored with the entries
     */
    public static Change of(String reason) {
        return new Change(reason);
    }

    /** Adds a FHIR resource in JSON, and returns this change. */
    public Change entry(Buffer resource) {
        resources.add(Buffer.buffer("{\"resource\":").appendBuffer(resource).appendString("}"));
        return this;
    }

    /** Adds a FHIR resource in UTF-8 encoded JSON, and returns this change. */
    public Change entry(byte[] resource) {
        return entry(Buffer.buffer(resource));
    }

    /**
     * Adds a citation and returns this change. A citation supports a claim: it proves that a billed clinical resource
     * was committed to the ledger.
     *
     * @param citation the JSON exactly as the issuing service returned it
     */
    public Change citation(Buffer citation) {
        citations.add(citation);
        return this;
    }

    /**
     * Sets another field of the request body, such as {@code bases} or {@code parties}, and returns this change.
     *
     * @param value any value that Vert.x can encode as JSON
     */
    public Change with(String field, Object value) {
        more.put(field, value);
        return this;
    }

    /** Returns the request body. */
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

package health.countersign.app.client;

import health.countersign.client.Change;
import io.vertx.core.buffer.Buffer;

/** The body of a submission; resources travel byte for byte as they were given. */
public final class ChangeBody {
    private final Change change;

    private ChangeBody(Change change) {
        this.change = change;
    }

    /** A change for this reason. */
    public static ChangeBody of(String reason) {
        return new ChangeBody(Change.of(reason));
    }

    /** Adds a FHIR resource. */
    public ChangeBody entry(byte[] resource) {
        change.entry(Buffer.buffer(resource));
        return this;
    }

    /** Adds a citation as the service that gave it wrote it. */
    public ChangeBody citation(Buffer citation) {
        change.citation(citation);
        return this;
    }

    /** Adds another field, such as {@code bases}. */
    public ChangeBody with(String field, Object value) {
        change.with(field, value);
        return this;
    }

    public Buffer json() {
        return change.json();
    }
}

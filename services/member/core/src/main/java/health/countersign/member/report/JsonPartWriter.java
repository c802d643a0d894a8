package health.countersign.member.report;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.rules.resource.FhirJsonCodec;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/** Collects the current part of a {@link CardDocument}. An array can span parts, but its elements are never split. */
final class JsonPartWriter {
    private ByteArrayOutputStream part = new ByteArrayOutputStream();
    private Consumer<JsonNode> observer = element -> {};
    private int maxBytes;
    private long examinedBytes;
    private boolean followsElement;

    /** Passes every array element to an observer. */
    void observe(Consumer<JsonNode> elementObserver) {
        observer = elementObserver;
    }

    void beginPart(int partBytes) {
        maxBytes = partBytes;
        examinedBytes = 0;
    }

    /** Writes JSON text, such as the beginning or the end of an array. */
    void text(String json) {
        part.writeBytes(json.getBytes(StandardCharsets.UTF_8));
        followsElement = false;
    }

    /** Writes the next element of the open array. */
    void element(JsonNode element) {
        if (followsElement) {
            part.write(',');
        }
        part.writeBytes(FhirJsonCodec.bytes(element));
        followsElement = true;
        observer.accept(element);
    }

    /** Counts content that was read for this part, so that a part also ends if the caller may see little of it. */
    void countExamined(long bytes) {
        examinedBytes += bytes;
    }

    boolean isFull() {
        return Math.max(part.size(), examinedBytes) >= maxBytes;
    }

    byte[] endPart() {
        byte[] json = part.toByteArray();
        part = new ByteArrayOutputStream();
        return json;
    }
}

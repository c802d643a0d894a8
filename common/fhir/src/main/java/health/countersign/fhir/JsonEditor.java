package health.countersign.fhir;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.JsonStringEncoder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Edits individual values of a JSON document. All other bytes stay unchanged, so numbers keep their digits. */
public final class JsonEditor {
    private static final JsonFactory JSON = new JsonFactory();

    private final Map<String, String> values = new HashMap<>();
    private final Map<String, String> fields = new HashMap<>();
    private final Set<String> removed = new HashSet<>();

    /** Replaces the value at a JSON pointer with a string. */
    public JsonEditor replace(String pointer, String text) {
        values.put(pointer, quoted(text));
        return this;
    }

    /** Adds a string field at the start of the object at a JSON pointer. The field must not exist yet. */
    public JsonEditor add(String pointer, String field, String text) {
        return addJson(pointer, field, quoted(text));
    }

    /**
     * Adds a field with a raw JSON value at the start of the object at a JSON pointer. The field must not exist yet.
     */
    public JsonEditor addJson(String pointer, String field, String json) {
        fields.merge(pointer, quoted(field) + ":" + json, (one, other) -> one + "," + other);
        return this;
    }

    /** Removes the field at a JSON pointer. */
    public JsonEditor remove(String pointer) {
        removed.add(pointer);
        return this;
    }

    public boolean isEmpty() {
        return values.isEmpty() && fields.isEmpty() && removed.isEmpty();
    }

    /** Returns the document with all edits applied. The input must be UTF-8 JSON. */
    public byte[] apply(byte[] document) {
        if (isEmpty()) {
            return document;
        }
        OutputDocument output = new OutputDocument(document);
        Set<String> lastSteps = new HashSet<>();
        Stream.of(values.keySet(), fields.keySet(), removed)
                .forEach(pointers -> pointers.forEach(pointer -> lastSteps.add(lastStep(pointer))));
        try (JsonParser parser = JSON.createParser(document)) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (!token.isStructEnd() && mayBeEdited(parser, lastSteps)) {
                    edit(parser, output);
                }
            }
        } catch (IOException invalid) {
            throw new UncheckedIOException("cannot edit the document because it is not valid JSON", invalid);
        }
        return output.finish();
    }

    private static String lastStep(String pointer) {
        return pointer.substring(pointer.lastIndexOf('/') + 1)
                .replace("~1", "/")
                .replace("~0", "~");
    }

    /** Rules out most tokens by their field name, because building the pointer of every token is slow. */
    private static boolean mayBeEdited(JsonParser parser, Set<String> lastSteps) throws IOException {
        String field = parser.currentName();
        return field == null || lastSteps.contains(field);
    }

    private void edit(JsonParser parser, OutputDocument output) throws IOException {
        int begin = (int) parser.currentTokenLocation().getByteOffset();
        String pointer = parser.getParsingContext().pathAsPointer().toString();
        if (parser.currentToken() == JsonToken.FIELD_NAME) {
            if (removed.contains(pointer)) {
                parser.nextToken();
                output.dropField(begin, skipValue(parser));
            }
        } else if (values.containsKey(pointer)) {
            output.replace(begin, skipValue(parser), values.get(pointer));
        } else if (parser.currentToken() == JsonToken.START_OBJECT && fields.containsKey(pointer)) {
            output.insertFields(begin + 1, fields.get(pointer));
        }
    }

    /** Skips the current value and returns the byte offset after it. */
    private static int skipValue(JsonParser parser) throws IOException {
        if (parser.currentToken().isStructStart()) {
            parser.skipChildren();
        } else {
            parser.finishToken();
        }
        return (int) parser.currentLocation().getByteOffset();
    }

    private static String quoted(String text) {
        return '"' + new String(JsonStringEncoder.getInstance().quoteAsString(text)) + '"';
    }

    /** The edited document, as written so far. */
    private static final class OutputDocument extends ByteArrayOutputStream {
        private final byte[] document;
        private int copied;

        OutputDocument(byte[] document) {
            super(document.length + 128);
            this.document = document;
        }

        private void copy(int end) {
            write(document, copied, end - copied);
            copied = end;
        }

        private void replace(int begin, int end, String json) {
            copy(begin);
            writeBytes(json.getBytes(StandardCharsets.UTF_8));
            copied = end;
        }

        /** Inserts fields after the opening brace of an object. */
        private void insertFields(int open, String json) {
            replace(open, open, document[skipWhitespace(open)] == '}' ? json : json + ",");
        }

        /**
         * Removes a field from the output, together with the comma after it. If it is the object's last field, removes
         * the comma before it instead.
         */
        private void dropField(int begin, int end) {
            copy(begin);
            int next = skipWhitespace(end);
            if (document[next] == ',') {
                copied = next + 1;
                return;
            }
            copied = end;
            int last = count - 1;
            while (buf[last] <= ' ') {
                last--;
            }
            count = buf[last] == ',' ? last : count;
        }

        /** Returns the offset of the next non-whitespace byte. */
        private int skipWhitespace(int begin) {
            int next = begin;
            while (document[next] <= ' ') {
                next++;
            }
            return next;
        }

        private byte[] finish() {
            copy(document.length);
            return toByteArray();
        }
    }
}

package health.countersign.app.console;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** Pretty-prints JSON. Numbers and strings keep their original notation. */
public final class PrettyJson {
    private static final JsonFactory JSON = new JsonFactory();

    private PrettyJson() {}

    /**
     * Returns the document with line breaks and indentation.
     *
     * @param json the document in UTF-8
     */
    public static String of(byte[] json) {
        StringWriter pretty = new StringWriter();
        try (JsonParser parser = JSON.createParser(json);
                JsonGenerator generator = JSON.createGenerator(pretty).useDefaultPrettyPrinter()) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (token.isScalarValue()) {
                    generator.writeRawValue(asWritten(parser, json));
                } else {
                    generator.copyCurrentEvent(parser);
                }
            }
        } catch (IOException malformed) {
            throw new UncheckedIOException("the service's response is not valid JSON", malformed);
        }
        return pretty.toString();
    }

    private static String asWritten(JsonParser parser, byte[] json) throws IOException {
        int begin = (int) parser.currentTokenLocation().getByteOffset();
        parser.finishToken();
        int end = (int) parser.currentLocation().getByteOffset();
        return new String(json, begin, end - begin, StandardCharsets.UTF_8).strip();
    }
}

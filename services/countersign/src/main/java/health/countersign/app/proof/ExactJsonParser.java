package health.countersign.app.proof;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import health.countersign.fhir.FhirDecimals;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.StandardCharsets;

/** Parses FHIR JSON so that numbers are equal only if their digits are. In FHIR, 1.0 and 1.00 differ in precision. */
final class ExactJsonParser {
    /** A resource has at most 64 levels, and a Bundle adds three. */
    private static final int MAX_DEPTH = 67;

    private static final JsonFactory JSON = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(MAX_DEPTH)
                    .maxStringLength(PackFormat.MAX_BUNDLE_LENGTH)
                    .build())
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();

    private ExactJsonParser() {}

    /** Returns the parsed value, or a missing node if the bytes are not exactly one JSON value in UTF-8. */
    static JsonNode parse(byte[] json) {
        Reader text = new InputStreamReader(new ByteArrayInputStream(json), StandardCharsets.UTF_8.newDecoder());
        try (JsonParser parser = JSON.createParser(text)) {
            JsonNode value = parser.nextToken() == null
                    ? MissingNode.getInstance()
                    : FhirDecimals.readVerbatim(parser, MissingNode.getInstance());
            return parser.nextToken() == null ? value : MissingNode.getInstance();
        } catch (IOException malformed) {
            return MissingNode.getInstance();
        }
    }
}

package health.countersign.hapi;

import ca.uhn.fhir.context.FhirContext;
import ca.uhn.fhir.parser.DataFormatException;
import ca.uhn.fhir.parser.IParser;
import ca.uhn.fhir.parser.LenientErrorHandler;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Converts a FHIR resource from XML to JSON. Values are preserved as written. The conversion fails if the XML has
 * content that JSON cannot represent.
 */
public final class XmlToJsonConverter {
    private static final Pattern POSITION = Pattern.compile("\\[(\\d{1,9}),(\\d{1,9})]");

    private XmlToJsonConverter() {}

    /** Signals that the text is not a FHIR resource in XML. */
    public static final class MalformedXmlException extends Exception {
        private final int line;
        private final int column;

        MalformedXmlException(String reason, int line, int column) {
            super(reason);
            this.line = line;
            this.column = column;
        }

        /** Returns the line number, starting at 1, or 0 if it is unknown. */
        public int line() {
            return line;
        }

        public int column() {
            return column;
        }
    }

    /** Returns the resource as UTF-8 JSON. */
    public static byte[] toJson(String xml) throws MalformedXmlException {
        XmlParserLimits.raise();
        FhirContext context = FhirContext.forR4Cached();
        IParser writer = lossless(context.newJsonParser()).setStripVersionsFromReferences(false);
        try {
            return writer.encodeResourceToString(
                            lossless(context.newXmlParser()).parseResource(xml))
                    .getBytes(StandardCharsets.UTF_8);
        } catch (DataFormatException malformed) {
            throw malformed(malformed);
        }
    }

    private static IParser lossless(IParser parser) {
        return parser.setParserErrorHandler(new LosslessErrorHandler())
                .setOverrideResourceIdWithBundleEntryFullUrl(false);
    }

    /**
     * Converts HAPI's parse error to an exception that gives the line and column. HAPI's message is omitted, because it
     * may quote patient data.
     */
    private static MalformedXmlException malformed(DataFormatException malformed) {
        boolean syntax = malformed.getMessage().startsWith("HAPI-1852");
        String fallback = syntax ? "not valid XML" : "not a FHIR R4 resource in XML";
        String reason =
                malformed.getCause() instanceof UnknownElementException unknown ? unknown.getMessage() : fallback;

        Matcher position = POSITION.matcher(malformed.getMessage());
        return position.find()
                ? new MalformedXmlException(
                        reason, Integer.parseInt(position.group(1)), Integer.parseInt(position.group(2)))
                : new MalformedXmlException(reason, 0, 0);
    }

    private static final class UnknownElementException extends DataFormatException {
        UnknownElementException(String name) {
            super("FHIR R4 does not allow " + name + " at this position");
        }
    }

    /** Tolerates malformed values but rejects unknown elements, which would otherwise be dropped silently. */
    private static final class LosslessErrorHandler extends LenientErrorHandler {
        LosslessErrorHandler() {
            super(false);
            disableAllErrors();
        }

        @Override
        public void unknownElement(IParseLocation location, String name) {
            throw new UnknownElementException(name);
        }

        @Override
        public void unknownAttribute(IParseLocation location, String name) {
            throw new UnknownElementException(name);
        }

        @Override
        public void unexpectedRepeatingElement(IParseLocation location, String name) {
            throw new UnknownElementException("a second " + name);
        }
    }
}

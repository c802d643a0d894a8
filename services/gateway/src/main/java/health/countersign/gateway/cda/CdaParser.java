package health.countersign.gateway.cda;

import java.io.IOException;
import java.io.StringReader;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import javax.xml.XMLConstants;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.parsers.SAXParser;
import javax.xml.parsers.SAXParserFactory;
import org.xml.sax.Attributes;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;
import org.xml.sax.SAXParseException;
import org.xml.sax.helpers.DefaultHandler;

/**
 * Parses a CDA document into a tree of {@link CdaElement}s. It rejects a DTD, so it resolves no entity, and it ignores
 * processing instructions such as style sheets.
 */
final class CdaParser extends DefaultHandler {
    static final int MAX_BYTES = 10_000_000;
    static final int MAX_DEPTH = 100;
    static final int MAX_ELEMENTS = 500_000;

    private static final int MAX_ATTRIBUTES = 10_000;
    private static final String NAMESPACE = "urn:hl7-org:v3";
    private static final Set<String> INLINE = Set.of("content", "sub", "sup", "linkHtml");
    private static final Set<String> BLOCKS = Set.of("paragraph", "item", "tr", "br", "caption");
    private static final Set<String> CELLS = Set.of("td", "th");

    private final StringBuilder text = new StringBuilder();
    private final Map<String, CdaElement> elementsById = new HashMap<>();
    private CdaElement root = CdaElement.MISSING;
    private CdaElement current = CdaElement.MISSING;
    private int depth;
    private int elements;
    private int openCells;

    /** The number of open elements that mark their text as deleted by a revision. */
    private int openDeletions;

    /**
     * A parsed document.
     *
     * @param elementsById the elements that have an {@code ID} attribute, to which entries can refer for their text
     */
    record Document(CdaElement root, Map<String, CdaElement> elementsById) {}

    private CdaParser() {}

    /**
     * Parses a document.
     *
     * @throws InvalidDocumentException if the bytes are not a well-formed CDA document within the limits
     */
    static Document parse(byte[] bytes) {
        require(bytes.length <= MAX_BYTES, MAX_BYTES, "bytes");
        CdaParser parser = new CdaParser();
        try {
            newSaxParser().parse(new InputSource(new StringReader(XmlDecoder.decode(bytes))), parser);
        } catch (SAXParseException invalid) {
            throw new InvalidDocumentException(
                    String.valueOf(invalid.getMessage()).contains("disallow-doctype-decl")
                            ? "The document has a DOCTYPE declaration, which is not allowed. Remove it."
                            : "The document is not well-formed XML at line %d, column %d: %s"
                                    .formatted(
                                            invalid.getLineNumber(), invalid.getColumnNumber(), invalid.getMessage()));
        } catch (ParserConfigurationException | SAXException | IOException failure) {
            throw new IllegalStateException("the XML parser failed", failure);
        }
        return new Document(parser.root, parser.elementsById);
    }

    /**
     * Creates a parser whose limits do not depend on the Java installation. Java's defaults would reject a valid
     * document with over 100,000 escaped characters, and would report a deep document as not well-formed.
     */
    private static SAXParser newSaxParser() throws ParserConfigurationException, SAXException {
        SAXParserFactory factory = SAXParserFactory.newDefaultInstance();
        factory.setNamespaceAware(true);
        factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
        factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
        SAXParser parser = factory.newSAXParser();
        parser.setProperty("jdk.xml.maxElementDepth", MAX_DEPTH + 1);
        parser.setProperty("jdk.xml.elementAttributeLimit", MAX_ATTRIBUTES);
        parser.setProperty("jdk.xml.maxGeneralEntitySizeLimit", MAX_BYTES);
        parser.setProperty("jdk.xml.totalEntitySizeLimit", MAX_BYTES);
        return parser;
    }

    @Override
    public void startElement(String namespace, String name, String qualifiedName, Attributes attributes) {
        require(++depth <= MAX_DEPTH, MAX_DEPTH, "levels of nested elements");
        require(++elements <= MAX_ELEMENTS, MAX_ELEMENTS, "elements");
        if (!INLINE.contains(name)) {
            appendSpace();
        }
        Map<String, String> values = new HashMap<>();
        for (int i = 0; i < attributes.getLength(); i++) {
            values.put(
                    attributes.getLocalName(i),
                    attributes.getValue(i).replace('\u00a0', ' ').strip());
        }
        CdaElement element = new CdaElement(name, Map.copyOf(values), text);
        if (current.exists()) {
            current.append(element);
        } else if (name.equals("ClinicalDocument") && (namespace.equals(NAMESPACE) || namespace.isEmpty())) {
            root = element;
        } else {
            throw new InvalidDocumentException("The XML is not a CDA document. Expected the root element"
                    + " ClinicalDocument in the namespace %s, but found '%s' in '%s'."
                            .formatted(NAMESPACE, name, namespace));
        }
        if (values.containsKey("ID")) {
            elementsById.putIfAbsent(values.get("ID"), element);
        }
        current = element;
        countOpen(1);
    }

    @Override
    public void endElement(String namespace, String name, String qualifiedName) {
        current.close();
        countOpen(-1);
        if (CELLS.contains(name)) {
            text.append('\t');
        } else if (BLOCKS.contains(name) && openCells == 0) {
            text.append('\n');
        } else if (!INLINE.contains(name)) {
            appendSpace();
        }
        current = current.parent();
        depth--;
    }

    @Override
    public void characters(char[] characters, int start, int length) {
        for (int i = start; i < start + length && openDeletions == 0; i++) {
            if (Character.isWhitespace(characters[i])) {
                appendSpace();
            } else {
                text.append(characters[i]);
                current.markOwnText();
            }
        }
    }

    private void countOpen(int step) {
        openCells += CELLS.contains(current.name()) ? step : 0;
        openDeletions += current.attribute("revised").equals("delete") ? step : 0;
    }

    private void appendSpace() {
        if (!text.isEmpty() && !Character.isWhitespace(text.charAt(text.length() - 1))) {
            text.append(' ');
        }
    }

    /** Rejects the document unless it is within a limit. */
    static void require(boolean withinLimit, int limit, String unit) {
        if (!withinLimit) {
            throw new InvalidDocumentException(
                    String.format(Locale.ROOT, "The document exceeds the limit of %,d %s.", limit, unit));
        }
    }
}

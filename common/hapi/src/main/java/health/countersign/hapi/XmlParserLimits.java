package health.countersign.hapi;

import java.util.List;

/**
 * Configures the JDK's XML parser, with which HAPI reads XML resources and narratives. By default, that parser rejects
 * a document with over 100,000 escaped characters, such as a large Bundle. HAPI creates the parser itself, so only
 * system properties can raise the limit.
 */
final class XmlParserLimits {
    private static final String MAX_ENTITY_CHARACTERS = "50000000";

    private XmlParserLimits() {}

    /** Raises the limits that the operator has not set. Call this method before HAPI first parses anything. */
    static void raise() {
        for (String limit : List.of("jdk.xml.maxGeneralEntitySizeLimit", "jdk.xml.totalEntitySizeLimit")) {
            System.getProperties().putIfAbsent(limit, MAX_ENTITY_CHARACTERS);
        }
    }
}

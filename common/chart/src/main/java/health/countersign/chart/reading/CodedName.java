package health.countersign.chart.reading;

import static health.countersign.chart.reading.Texts.distinct;
import static health.countersign.chart.reading.Texts.enclosed;
import static health.countersign.chart.reading.Texts.texts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The public codes and the names of one concept, such as a drug or a test.
 *
 * @param codes as {@code system|code}, with a short name of the system and without dots, such as {@code icd|Z880}
 * @param names the text and the display names in lower case, without general ones such as "Drug allergy"
 */
public record CodedName(List<String> codes, List<String> names) {
    private static final Pattern SYSTEM =
            Pattern.compile("rxnorm|snomed|loinc|fdasis|dmd\\.nhs|(?<=/)(atc|cpt|cvx|icd|ndc|pzn)");
    private static final Map<String, String> OIDS =
            Map.of("urn:oid:2.16.840.1.113883.6.73", "atc", "urn:oid:2.16.840.1.113883.6.12", "cpt");

    /** Reads a CodeableConcept. Local codes are left out, because organizations can use one for different things. */
    public static CodedName of(JsonNode concept) {
        FactIdentity identity = FactIdentity.widely(concept, false);
        return new CodedName(distinct(texts(identity.codes(), CodedName::shorten)), identity.names());
    }

    /** Returns a concept that has only a name. */
    public static CodedName ofText(String name) {
        return of(JsonNodeFactory.instance.objectNode().put("text", name));
    }

    public boolean isEmpty() {
        return codes.isEmpty() && names.isEmpty();
    }

    /** Returns whether the concept has a code of a system, such as {@code loinc}. */
    public boolean hasCodeOf(String system) {
        return codes.stream().anyMatch(code -> code.startsWith(system + "|"));
    }

    private static String shorten(String code) {
        int bar = code.indexOf('|');
        String system = code.substring(0, bar).toLowerCase(Locale.ROOT);
        Matcher known = SYSTEM.matcher(system);
        return enclosed("", known.find() ? known.group() : OIDS.getOrDefault(system, ""), code.substring(bar));
    }
}

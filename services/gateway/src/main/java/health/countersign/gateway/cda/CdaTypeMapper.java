package health.countersign.gateway.cda;

import static health.countersign.gateway.write.FhirJsonBuilder.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.write.TimestampMapper;
import java.math.BigDecimal;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Converts the data types of one CDA document to FHIR, and collects warnings about values that it cannot convert. An
 * absent or null value becomes an empty string or object. Not thread-safe.
 */
final class CdaTypeMapper {
    private static final int MAX_WARNINGS = 100;

    /** Limits the total narrative that entries copy, because any number of entries can refer to one long text. */
    private static final int MAX_REFERENCED_TEXT = 20_000_000;

    private static final Pattern NUMBER =
            Pattern.compile("[+-]?(\\d{1,30}(\\.\\d{0,30})?|\\.\\d{1,30})([eE][+-]?\\d\\d?)?");
    private static final String UCUM_TERM = "(([kdcmunpf]?(g|L|l|m|mol|eq|s|U)[23]?|min|h|d|wk|mo|a|%|Cel|10\\*\\d\\d?"
            + "|mm\\[Hg]|m?\\[(iU|IU)]|\\[(degF|in_i|ft_i|lb_av|oz_av|pH|HPF|LPF)])(\\{\\w+})?|\\{\\w+})";

    /** Matches the common UCUM units. Senders also use free text as a unit, which must not be labeled as UCUM. */
    private static final Pattern UCUM = Pattern.compile("/?" + UCUM_TERM + "([./]" + UCUM_TERM + "){0,3}");

    private final DocumentNarrative narrative;
    private final TimestampMapper timestamps;
    private final String documentTime;
    private final Set<String> warnings = new LinkedHashSet<>();
    private int referencedText;

    CdaTypeMapper(CdaParser.Document document, Optional<ZoneId> zone) {
        CdaElement created = document.root().first("effectiveTime");
        this.narrative = new DocumentNarrative(document);
        this.timestamps = new TimestampMapper(created.attribute("value"), zone);
        this.documentTime = time(created);
    }

    /** Returns the time at which the document was created, or an empty string. */
    String documentTime() {
        return documentTime;
    }

    /** See {@link TimestampMapper#lacksZone}. */
    boolean lacksZone() {
        return timestamps.lacksZone();
    }

    DocumentNarrative narrative() {
        return narrative;
    }

    List<String> warnings() {
        return List.copyOf(warnings);
    }

    void warn(CdaElement element, String text) {
        warnings.add(
                warnings.size() < MAX_WARNINGS ? element.location() + ": " + text : "Further warnings are omitted.");
    }

    /** Returns the narrative to which an element refers, or else the element's own text. */
    String text(CdaElement element) {
        String referenced = narrative.target(element).text();
        referencedText += referenced.length();
        CdaParser.require(
                referencedText <= MAX_REFERENCED_TEXT, MAX_REFERENCED_TEXT, "characters of narrative in entries");
        if (!referenced.isEmpty()) {
            element.first("reference").markMapped();
        }
        String text = referenced.isEmpty() ? element.text() : referenced;
        if (text.length() > CdaElement.MAX_TEXT_LENGTH) {
            warn(element, "The text was shortened. The original document has all of it.");
        }
        return text;
    }

    /** Converts a coded value (CD) with its translations to a CodeableConcept. */
    ObjectNode codeable(CdaElement coded) {
        List<CdaElement> codes =
                Stream.concat(Stream.of(coded), coded.all("translation")).toList();
        List<ObjectNode> codings = codes.stream()
                .map(CdaTypeMapper::coding)
                .filter(coding -> !coding.isEmpty())
                .distinct()
                .toList();
        String text = text(coded.first("originalText"));
        if (text.isEmpty() && codings.stream().noneMatch(coding -> coding.has("display"))) {
            text = firstText(
                    codes.stream().map(code -> code.attribute("displayName")).toArray(String[]::new));
        }
        return object("coding", codings, "text", text);
    }

    /** Converts a coded value. If it has no readable name, the text of {@code fallback} becomes its name. */
    ObjectNode codeable(CdaElement coded, CdaElement fallback) {
        ObjectNode codeable = codeable(coded);
        return name(codeable).isEmpty() ? codeable.setAll(object("text", text(fallback))) : codeable;
    }

    List<ObjectNode> codeables(Stream<CdaElement> coded) {
        return coded.map(this::codeable).filter(codeable -> !codeable.isEmpty()).toList();
    }

    /** Returns the text or the first display name of a CodeableConcept. */
    static String name(JsonNode codeable) {
        return firstText(
                codeable.path("text").asText(), codeable.findPath("display").asText());
    }

    private static ObjectNode coding(CdaElement coded) {
        String system = CodeSystems.uri(coded.attribute("codeSystem"));
        String code = coded.attribute("code").replaceAll("\\s+", " ");
        boolean absent = !coded.attribute("nullFlavor").isEmpty() && code.equals(coded.attribute("nullFlavor"));
        return code.isEmpty() || absent || system.equals(CodeSystems.NULL_FLAVOR)
                ? object()
                : object("system", system, "code", code, "display", coded.attribute("displayName"));
    }

    /**
     * Converts an instance identifier (II). A root without an extension is an identifier only if it is not a registry.
     */
    static ObjectNode identifier(CdaElement id) {
        String system = CodeSystems.uri(id.attribute("root"));
        if (!id.attribute("extension").isEmpty()) {
            return object("system", system, "value", id.attribute("extension"));
        }
        if (!id.attribute("nullFlavor").isEmpty()
                || system.startsWith("http")
                || CodeSystems.isRegistry(id.attribute("root"))) {
            return object();
        }
        return system.isEmpty()
                ? object("value", id.attribute("root"))
                : object("system", "urn:ietf:rfc:3986", "value", system);
    }

    static List<ObjectNode> identifiers(CdaElement owner) {
        return owner.all("id")
                .map(CdaTypeMapper::identifier)
                .filter(id -> !id.isEmpty())
                .distinct()
                .toList();
    }

    /** Converts a timestamp (TS) to a FHIR dateTime. */
    String time(CdaElement element) {
        String value = element.attribute("value");
        Optional<String> time = parseTime(value);
        if (time.isPresent() || value.isEmpty()) {
            return time.orElse("");
        }
        Optional<String> day = value.matches("\\d{8}.+") ? parseTime(value.substring(0, "yyyyMMdd".length())) : time;
        warn(
                element,
                day.isPresent()
                        ? "The time is not valid, so only its date was mapped."
                        : "The time is not valid and was left out.");
        return day.orElse("");
    }

    /** Parses a timestamp. Some systems write the years 1 and 9999 for a time that they do not know. */
    Optional<String> parseTime(String value) {
        return value.startsWith("0") || value.startsWith("9") ? Optional.empty() : timestamps.dateTime(value);
    }

    /** Returns the time of a timestamp, or the start of an interval (IVL_TS). */
    String start(CdaElement interval) {
        return firstText(time(interval), time(interval.first("low")), time(interval.first("center")));
    }

    /** Converts an interval to a Period. FHIR requires that the end is comparable to the start and not before it. */
    ObjectNode period(CdaElement interval) {
        String start = start(interval);
        String end = time(interval.first("high"));
        if (isBefore(end, start)) {
            warn(interval, "The end is before the start and was left out.");
            return object("start", start);
        }
        if (!start.isEmpty() && !end.isEmpty() && (start.startsWith(end) || end.startsWith(start))) {
            String coarser = start.length() < end.length() ? start : end;
            return object("start", coarser, "end", coarser);
        }
        return object("start", start, "end", end);
    }

    /**
     * Converts an interval to an element such as {@code effective[x]}: a dateTime for a point in time, else a Period.
     */
    ObjectNode timeChoice(String element, CdaElement interval) {
        ObjectNode period = period(interval);
        return period.has("end") && !period.path("end").equals(period.path("start"))
                ? object(element + "Period", period)
                : object(element + "DateTime", start(interval));
    }

    /** Returns whether one FHIR dateTime is certainly before another. Returns false if either is empty. */
    static boolean isBefore(String one, String other) {
        if (one.contains("T") && other.contains("T")) {
            return OffsetDateTime.parse(one).isBefore(OffsetDateTime.parse(other));
        }
        int length = Math.min(one.length(), other.length());
        return one.substring(0, length).compareTo(other.substring(0, length)) < 0;
    }

    /** Converts a physical quantity (PQ). A quantity whose unit is not in UCUM is taken from its translation. */
    ObjectNode quantity(CdaElement element) {
        CdaElement source = element.attribute("value").isEmpty() ? element.first("translation") : element;
        if (!isNumber(source.attribute("value"))) {
            if (!source.attribute("value").isEmpty()) {
                warn(source, "The quantity is not a number and was left out.");
            }
            return object();
        }
        String unit = firstText(
                source.attribute("unit").equals("1") ? "" : source.attribute("unit"),
                text(element.first("translation/originalText")),
                source.attribute("displayName"),
                source.attribute("code"));
        ObjectNode quantity =
                object("value", DecimalNode.valueOf(new BigDecimal(source.attribute("value"))), "unit", unit);
        return UCUM.matcher(unit).matches()
                ? quantity.put("system", "http://unitsofmeasure.org").put("code", unit)
                : quantity;
    }

    /** Converts an interval of quantities (IVL_PQ) to a Range. */
    ObjectNode range(CdaElement interval) {
        ObjectNode low = quantity(interval.first("low"));
        ObjectNode high = quantity(interval.first("high"));
        if (!low.isEmpty()
                && !high.isEmpty()
                && low.path("unit").equals(high.path("unit"))
                && low.get("value").decimalValue().compareTo(high.get("value").decimalValue()) > 0) {
            warn(interval, "The low bound is above the high bound, so the range was left out.");
            return object();
        }
        return object("low", low, "high", high);
    }

    static boolean isNumber(String text) {
        return NUMBER.matcher(text).matches();
    }

    /** Returns a logical Reference to the person, device or organization of an assigned author or entity. */
    static ObjectNode actor(CdaElement assigned) {
        return object(
                "identifier",
                identifiers(assigned).stream()
                        .min(Comparator.comparing(
                                id -> !id.path("system").asText().equals(CodeSystems.NPI))),
                "display",
                firstText(
                        assigned.first("assignedPerson/name").text(),
                        assigned.first("representedOrganization/name").text(),
                        assigned.first("assignedAuthoringDevice/softwareName").text()));
    }

    /** Returns the performers of an immunization or a procedure. */
    static List<ObjectNode> performers(CdaElement act) {
        return act.all("performer/assignedEntity")
                .map(entity -> object("actor", actor(entity)))
                .toList();
    }

    static String firstText(String... texts) {
        return Stream.of(texts).filter(text -> !text.isEmpty()).findFirst().orElse("");
    }
}

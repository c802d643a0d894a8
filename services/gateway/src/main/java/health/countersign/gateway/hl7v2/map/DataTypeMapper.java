package health.countersign.gateway.hl7v2.map;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.hl7v2.wire.Hl7Error;
import health.countersign.gateway.hl7v2.wire.Segment;
import health.countersign.gateway.hl7v2.wire.Value;
import health.countersign.gateway.write.FhirJsonBuilder;
import health.countersign.gateway.write.TimestampMapper;
import java.math.BigDecimal;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Converts the values of one message to FHIR data types. A value that cannot be parsed is omitted with a warning. */
final class DataTypeMapper {
    private static final Pattern NUMBER =
            Pattern.compile("[+-]?(\\d{1,40}\\.?\\d{0,40}|\\.\\d{1,40})([eE][+-]?\\d{1,2})?");

    private final TimestampMapper times;
    private final IdentifierMapper identifiers;
    private final Set<MappingWarning> warnings = new LinkedHashSet<>();

    DataTypeMapper(SenderDefaults defaults, Segment header) {
        this.times = new TimestampMapper(header.text(7), defaults.zone());
        this.identifiers = new IdentifierMapper(defaults, header);
    }

    TimestampMapper times() {
        return times;
    }

    IdentifierMapper identifiers() {
        return identifiers;
    }

    List<MappingWarning> warnings() {
        return List.copyOf(warnings);
    }

    void warn(MappingWarning warning) {
        warnings.add(warning);
    }

    /** Adds a routine note. */
    void warn(Hl7Error.Code code, String location, String text) {
        warn(new MappingWarning(new Hl7Error(code, location, text), MappingWarning.Kind.ROUTINE));
    }

    /** Adds a warning about an omitted value, which needs attention if its field is a clinical one. */
    void warnOmitted(Hl7Error.Code code, String location, String text) {
        warn(new MappingWarning(new Hl7Error(code, location, text), MappingWarning.Kind.OMITTED_VALUE));
    }

    /** Adds a warning that a person should look at. */
    void warnForAttention(Hl7Error.Code code, String location, String text) {
        warn(new MappingWarning(new Hl7Error(code, location, text), MappingWarning.Kind.ATTENTION));
    }

    /**
     * Converts a non-empty HL7 v2 value to a FHIR value of the given type. {@code type} is one of the type names that
     * the mapping table {@code fields.txt} uses. Returns an empty node if the value cannot be parsed.
     */
    JsonNode read(String type, String argument, Value value) {
        return FhirJsonBuilder.node(
                switch (type) {
                    case "text" -> value.text();
                    case "date" ->
                        warnIfInvalid(value, TimestampMapper.date(value.part(1).text(1)));
                    case "dateTime" -> dateTime(value);
                    case "instant" -> instant(value);
                    case "boolean" ->
                        warnIfUnknown(
                                value, matching(value, "[YN]").map(text -> BooleanNode.valueOf(text.equals("Y"))));
                    case "integer" ->
                        warnIfUnknown(
                                value,
                                matching(value, "\\d{1,9}")
                                        .map(Integer::valueOf)
                                        .map(IntNode::valueOf));
                    case "code" -> warnIfUnknown(value, CodeMappingTables.fhir(argument, IgnoreList.code(value)));
                    case "coding" ->
                        CodeMappingTables.coding(argument, IgnoreList.code(value))
                                .orElseGet(() -> FhirJsonBuilder.object("code", token(value.text(1))));
                    case "concept" -> concept(value, argument);
                    case "language" -> FhirJsonBuilder.object("language", concept(value, ""));
                    case "reaction" ->
                        FhirJsonBuilder.object("manifestation", List.of(FhirJsonBuilder.object("text", value.text())));
                    case "name" -> NameAddressTelecomMapper.name(value);
                    case "address" -> NameAddressTelecomMapper.address(value);
                    case "telecom" -> NameAddressTelecomMapper.telecom(value, argument);
                    case "practitioner" -> practitioner(value);
                    case "performer" -> performer(value, argument);
                    case "organization" -> organization(value);
                    case "place" -> location(value);
                    case "label" -> labeledReference(value);
                    case "identifier" -> identifiers.fromEi(value, argument);
                    case "participant" -> participant(value, argument);
                    case "location" -> FhirJsonBuilder.object("location", location(value));
                    default -> throw new IllegalArgumentException("fields.txt contains an unknown type: " + type);
                });
    }

    /**
     * Returns whether an item in a FHIR array came from a particular HL7 v2 field. The check is needed because several
     * fields can map to the same array. For example, the home phone and work phone fields both map to {@code telecom}.
     *
     * @param type the type that the mapping table {@code fields.txt} gives for the field
     * @param argument the argument that the table gives with that type, such as {@code work}
     */
    static boolean fills(String type, String argument, JsonNode item) {
        return switch (type) {
            case "telecom" -> item.path("use").asText().equals("work") == argument.equals("work");
            case "participant" -> item.at("/type/0/coding/0/code").asText().equals(argument);
            case "performer" -> item.at("/function/text").asText().equals(argument);
            case "location" -> !VisitEventMapper.isProvisionalLocation(item);
            case "organization" -> item.path("type").asText().equals("Organization");
            case "practitioner" ->
                argument.isEmpty() || !item.path("type").asText().equals("Organization");
            case "concept" ->
                !argument.matches("HL70063|HL70131")
                        || item.at("/coding/0/system").asText().endsWith("v2-0131") == argument.equals("HL70131");
            default -> true;
        };
    }

    private static Optional<String> matching(Value value, String pattern) {
        return Optional.of(IgnoreList.code(value)).filter(text -> text.matches(pattern));
    }

    /** Returns the meaning of a value, and adds a warning if the value has none. */
    <T> Optional<T> warnIfUnknown(Value value, Optional<T> meaning) {
        if (meaning.isEmpty()) {
            warnOmitted(Hl7Error.Code.TABLE_VALUE, value.location(), "The value is not recognized and was omitted.");
        }
        return meaning;
    }

    Optional<String> dateTime(Value value) {
        return warnIfInvalid(value, times.dateTime(value.part(1).text(1)));
    }

    private Optional<String> warnIfInvalid(Value value, Optional<String> time) {
        if (time.isEmpty() && !value.part(1).isEmpty()) {
            warnOmitted(Hl7Error.Code.DATA_TYPE, value.location(), "The value is not a valid date and was omitted.");
        }
        return time;
    }

    /** Converts a timestamp with a time of day. A mere date stays unread, so that it is reported as unmapped. */
    private Optional<String> instant(Value value) {
        return dateTime(value.peek()).filter(time -> !time.contains("T")).isPresent()
                ? Optional.empty()
                : dateTime(value);
    }

    /** Parses a decimal and preserves its trailing zeros, which convey its precision. */
    static Optional<JsonNode> number(String text) {
        return NUMBER.matcher(text).matches()
                ? Optional.of(DecimalNode.valueOf(new BigDecimal(new BigDecimal(text).toPlainString())))
                : Optional.empty();
    }

    /**
     * Converts a coded HL7 v2 value to a CodeableConcept.
     *
     * @param table either the name of a mapping table in {@code codes.txt}, or the coding system to assume if the value
     *     does not name one; may be empty
     */
    ObjectNode concept(Value value, String table) {
        // The text of a component that has a code is the display of that code.
        String text = value.firstPart(
                        9, value.part(1).isEmpty() ? 2 : 9, value.part(4).isEmpty() ? 5 : 9)
                .text();
        return FhirJsonBuilder.object("coding", codings(value, table), "text", text);
    }

    /** Returns the primary and the two alternate codings of a coded value. A missing coding is an empty object. */
    List<ObjectNode> codings(Value value, String table) {
        Value view = IgnoreList.apply("CWE", value).peek();
        boolean standard = view.text(3).isEmpty() || view.text(3).startsWith("HL7");
        ObjectNode first = CodeMappingTables.coding(table, view.text(1))
                .filter(mapped -> standard)
                .flatMap(mapped -> CodeMappingTables.coding(table, IgnoreList.code(value)))
                .orElseGet(() -> coding(value, 1, table));
        return List.of(first, coding(value, 4, ""), coding(value, 10, ""));
    }

    private ObjectNode coding(Value value, int from, String defaultSystem) {
        if (value.text(from).isEmpty()) {
            return FhirJsonBuilder.object();
        }
        String name = value.text(from + 2);
        Optional<String> system = system(name.isEmpty() ? defaultSystem : name);
        List<ObjectNode> local = system.isPresent() || name.isEmpty()
                ? List.of()
                : List.of(FhirJsonBuilder.object("url", ExtensionUrls.LOCAL_SYSTEM, "valueString", name));
        return FhirJsonBuilder.object(
                "extension", local, "system", system, "code", token(value.text(from)), "display", value.text(from + 1));
    }

    /** Converts a coded value that names an organization, such as a manufacturer, to a logical reference. */
    private ObjectNode labeledReference(Value value) {
        ObjectNode identifier =
                value.part(2).isEmpty() ? FhirJsonBuilder.object() : identifiers.of(value.part(1), "", value.part(3));
        return FhirJsonBuilder.object("identifier", identifier, "display", label(value));
    }

    Optional<String> system(String name) {
        return identifiers.system(name, "", "").or(() -> CodeMappingTables.system(name));
    }

    /**
     * Returns a reference that names a practitioner only by identifier and name. It does not point to a resource,
     * because the gateway creates no Practitioner or Location resources.
     */
    ObjectNode practitioner(Value value) {
        String name = FhirJsonBuilder.joined(
                " ",
                value.text(6),
                value.text(3),
                value.text(4),
                NameAddressTelecomMapper.componentText(value.part(2)),
                value.text(5),
                value.text(7),
                value.text(21));
        JsonNode identifier = identifiers.of(IgnoreList.apply("XCN", value).part(1), value.part(13), "", value.part(9));
        return identifier.isEmpty() && name.isEmpty()
                ? FhirJsonBuilder.object()
                : FhirJsonBuilder.object("type", "Practitioner", "identifier", identifier, "display", name);
    }

    private ObjectNode participant(Value value, String type) {
        return FhirJsonBuilder.object(
                "type",
                List.of(FhirJsonBuilder.concept(CodeMappingTables.HL7 + "v3-ParticipationType", type)),
                "individual",
                practitioner(value));
    }

    private ObjectNode performer(Value value, String function) {
        ObjectNode actor = practitioner(value);
        return actor.isEmpty()
                ? actor
                : FhirJsonBuilder.object("function", FhirJsonBuilder.object("text", function), "actor", actor);
    }

    /** Converts an organization's name and id (data type XON) to a reference that does not point to a resource. */
    ObjectNode organization(Value value) {
        ObjectNode identifier =
                identifiers.of(IgnoreList.apply("XON", value).firstPart(10, 3), value.part(7), "", value.part(6));
        return identifier.isEmpty() && value.text(1).isEmpty()
                ? identifier
                : FhirJsonBuilder.object("type", "Organization", "identifier", identifier, "display", value.text(1));
    }

    /** Converts an amount and its coded unit to a Quantity. An invalid amount is omitted with a warning. */
    ObjectNode quantity(Value amount, Value unit) {
        Optional<String> system =
                system(unit.peek().text(3)).filter(known -> !unit.part(1).isEmpty());
        return Optional.of(amount)
                .filter(value -> !value.isEmpty())
                .flatMap(value -> warnIfUnknown(value, number(value.text())))
                .map(number -> FhirJsonBuilder.object(
                        "value",
                        number,
                        "unit",
                        unitLabel(unit),
                        "system",
                        system,
                        "code",
                        system.map(known -> token(unit.text(1)))))
                .orElseGet(FhirJsonBuilder::object);
    }

    /** Returns the text of a coded value, or its code if it has no text. */
    static String label(Value value) {
        return value.firstPart(2, 9, 5, 1, 4).text();
    }

    static String unitLabel(Value unit) {
        return label(IgnoreList.apply("UNIT", unit));
    }

    static ObjectNode location(Value value) {
        return FhirJsonBuilder.object(
                "display",
                FhirJsonBuilder.joined(
                        ", ",
                        value.part(4).text(1),
                        value.text(7),
                        value.text(8),
                        value.text(1),
                        value.text(2),
                        value.text(3),
                        value.text(9)));
    }

    /** Normalizes whitespace, because a FHIR code is not allowed to contain any whitespace other than single spaces. */
    static String token(String text) {
        return text.replaceAll("(?U)\\s+", " ").strip();
    }
}

package health.countersign.gateway.hl7v2.map;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.hl7v2.wire.Hl7Error;
import health.countersign.gateway.hl7v2.wire.InvalidMessageException;
import health.countersign.gateway.hl7v2.wire.Segment;
import health.countersign.gateway.hl7v2.wire.Value;
import health.countersign.gateway.write.FhirJsonBuilder;
import health.countersign.gateway.write.Identifiers;
import java.net.URLEncoder;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Converts HL7 v2 identifiers and their assigning authorities to FHIR identifiers. */
record IdentifierMapper(SenderDefaults defaults, Segment header) {
    private static final Pattern OID = Pattern.compile("[0-2](\\.(0|[1-9]\\d*+)){2,40}");
    private static final String TYPES = CodeMappingTables.HL7 + "v2-0203";

    /** Returns the system URI of an assigning authority, from its name, universal id and universal id type. */
    Optional<String> system(String name, String universal, String type) {
        if (OID.matcher(universal).matches()) {
            return Optional.of("urn:oid:" + universal);
        }
        if (universal.matches("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}")) {
            return Optional.of("urn:uuid:" + universal.toLowerCase(Locale.ROOT));
        }
        if (type.equalsIgnoreCase("URI") && universal.matches("\\w+:\\S+")) {
            return Optional.of(universal);
        }
        return defaults.system(name)
                .or(() -> defaults.system(universal))
                .or(() -> Optional.of("urn:oid:" + name)
                        .filter(oid -> OID.matcher(name).matches()))
                .or(() -> Optional.of(name).filter(address -> address.matches("(urn:|https?://)\\S+")));
    }

    Optional<String> system(Value authority) {
        return system(authority, "HD", 1);
    }

    /** Reads the authority that starts at a component. If it has no known system, its components stay unread. */
    private Optional<String> system(Value value, String dataType, int from) {
        Value view = value.peek();
        Optional<String> system = system(view.text(from), view.text(from + 1), view.text(from + 2));
        if (system.isPresent()) {
            boolean byUniversalId = system.equals(system("", view.text(from + 1), view.text(from + 2)));
            IgnoreList.apply(dataType, value)
                    .part(byUniversalId ? from + 1 : from)
                    .markRead();
        }
        return system;
    }

    /** Builds an Identifier from its id, type code and assigning authority (data type HD). Empty without an id. */
    ObjectNode of(Value id, Value type, String defaultType, Value authority) {
        return of(id, id.isEmpty() || type.isEmpty() ? defaultType : type.text(), authority);
    }

    ObjectNode of(Value id, String type, Value authority) {
        return id.isEmpty()
                ? FhirJsonBuilder.object()
                : withAssigner(identifier(type, system(authority), id.text()), authority, 1);
    }

    /** Names the assigning authority of an identifier that has no system. */
    private static ObjectNode withAssigner(ObjectNode identifier, Value authority, int from) {
        if (!identifier.has("system")) {
            FhirJsonBuilder.set(
                    identifier,
                    "assigner.display",
                    FhirJsonBuilder.node(FhirJsonBuilder.joined(
                            " ", authority.text(from), authority.text(from + 1), authority.text(from + 2))));
        }
        return identifier;
    }

    /**
     * Converts an HL7 v2 extended identifier (data type CX) to a FHIR Identifier. The result is empty if the value has
     * no id.
     */
    ObjectNode fromCx(Value number, String defaultType) {
        return of(IgnoreList.apply("CX", number).part(1), number.part(5), defaultType, number.part(4));
    }

    /**
     * Converts an HL7 v2 entity identifier (data type EI) to a FHIR Identifier. The result is empty if the value has no
     * id.
     */
    ObjectNode fromEi(Value number, String type) {
        return number.part(1).isEmpty()
                ? FhirJsonBuilder.object()
                : withAssigner(identifier(type, system(number, "EI", 2), number.text(1)), number, 2);
    }

    /**
     * Returns a patient's identifiers, each with a system. Medical record numbers and similar ids come first, and
     * placeholders such as 000000000 last.
     */
    List<ObjectNode> ofPatient(Segment segment, int... fields) {
        return IntStream.of(fields)
                .mapToObj(field -> segment.values(field).stream()
                        .filter(number -> !number.text(1).isEmpty())
                        .toList())
                .filter(numbers -> !numbers.isEmpty())
                .findFirst()
                .orElseThrow(() -> new InvalidMessageException(
                        Hl7Error.Code.MISSING, segment.location(fields[0]), "The patient identifier is missing."))
                .stream()
                .map(number -> IgnoreList.apply("CX", number))
                .map(number -> identifier(number.text(5), Optional.of(patientSystem(number)), number.text(1)))
                .distinct()
                .sorted(Comparator.comparing(Identifiers::isPlaceholder)
                        .thenComparing(identifier -> !Identifiers.isOwn(identifier)))
                .toList();
    }

    /**
     * Returns the FHIR system URI of a patient identifier. If a medical record number names no assigning authority, the
     * sending facility (MSH-4) is taken to be the authority. If no URI is known for the authority, the method generates
     * one that is specific to this organization.
     */
    private String patientSystem(Value number) {
        boolean own = Identifiers.isOwnType(number.text(5));
        Value authority = number.part(4).isEmpty() && own ? header.first(4) : number.part(4);

        return system(authority)
                .orElseGet(() -> FhirJsonBuilder.joined(
                        "/",
                        "https://countersign.health/hl7v2",
                        defaults.organization(),
                        URLEncoder.encode(authority.firstPart(1, 2).text(), UTF_8),
                        own ? "" : URLEncoder.encode(number.text(5), UTF_8)));
    }

    private static ObjectNode identifier(String type, Optional<String> system, String value) {
        return value.isEmpty()
                ? FhirJsonBuilder.object()
                : FhirJsonBuilder.object(
                        "type",
                        type.isEmpty() ? "" : FhirJsonBuilder.concept(TYPES, DataTypeMapper.token(type)),
                        "system",
                        system,
                        "value",
                        value);
    }
}

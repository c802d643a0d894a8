package health.countersign.gateway.hl7v2.map;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.hl7v2.wire.Value;
import health.countersign.gateway.write.FhirJsonBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The code mapping tables in {@code codes.txt}, with lookups in both directions. */
public final class CodeMappingTables {

    /** The prefix of the FHIR URIs for HL7's own code systems. */
    static final String HL7 = "http://terminology.hl7.org/CodeSystem/";

    private static final Map<String, List<List<String>>> TABLES =
            MappingTableReader.read("codes.txt").stream().collect(Collectors.groupingBy(row -> row.get(0)));

    private CodeMappingTables() {}

    static Optional<String> fhir(String table, String code) {
        return row(table, 1, code).map(row -> row.get(2));
    }

    /** Translates a coded value. An unknown code stays unread, so that it is reported as unmapped. */
    static Optional<String> translate(String table, Value value) {
        return fhir(table, value.peek().text(1)).flatMap(known -> fhir(table, IgnoreList.code(value)));
    }

    static Optional<ObjectNode> coding(String table, String code) {
        return row(table, 1, code).map(row -> FhirJsonBuilder.object("system", row.get(3), "code", row.get(2)));
    }

    /** Returns the v2 code for a FHIR code, or an empty string if there is none. */
    public static String v2(String table, String code) {
        if (table.equals("system") && code.matches(Pattern.quote(HL7) + "v2-\\d{4}")) {
            return "HL7" + code.substring(code.length() - 4);
        }
        return row(table, 2, code).map(row -> row.get(1)).orElse("");
    }

    /** Returns the URI of a well-known coding system, given its v2 name. */
    static Optional<String> system(String name) {
        return name.matches("HL7\\d{4}") ? Optional.of(HL7 + "v2-" + name.substring(3)) : fhir("system", name);
    }

    private static Optional<List<String>> row(String table, int column, String code) {
        return TABLES.getOrDefault(table, List.of()).stream()
                .filter(row -> row.get(column).equalsIgnoreCase(code))
                .findFirst();
    }
}

package health.countersign.gateway.hl7v2.map;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.hl7v2.wire.Segment;
import health.countersign.gateway.hl7v2.wire.Value;
import health.countersign.gateway.write.FhirJsonBuilder;
import health.countersign.gateway.write.ResourceUpdate;
import java.net.URL;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Translates the PID fields that FHIR represents as extensions: race, ethnicity and time of birth. */
final class PatientExtensionMapper {
    private static final String US_CORE = "http://hl7.org/fhir/us/core/StructureDefinition/us-core-";
    private static final String BIRTH_TIME = "http://hl7.org/fhir/StructureDefinition/patient-birthTime";
    private static final String CDC_CODES = "urn:oid:2.16.840.1.113883.6.238";
    private static final String URL = "url";

    private PatientExtensionMapper() {}

    static void fill(MappingContext context, Segment pid, ResourceUpdate patient) {
        usCore(patient, "race", pid, 10, 5);
        usCore(patient, "ethnicity", pid, 22, 1);
        // Many senders pad a date of birth with zeros, so midnight is not taken as a time of birth.
        Optional<String> time = Optional.of(pid.first(7))
                .filter(born -> !born.peek().part(1).text(1).matches("\\d{8}[0.]+"))
                .flatMap(context.types()::dateTime)
                .filter(born -> born.contains("T") && !born.contains("T00:00:00"));
        patient.edit(resource -> {
            String date = resource.path("birthDate").asText();
            FhirJsonBuilder.replace(
                    resource,
                    "_birthDate.extension",
                    stored -> stored.path(URL).asText().equals(BIRTH_TIME)
                            && (time.isPresent()
                                    || !stored.path("valueDateTime").asText().startsWith(date + "T")),
                    time.map(born -> FhirJsonBuilder.object(URL, BIRTH_TIME, "valueDateTime", born)).stream()
                            .toList());
        });
    }

    /**
     * Maps a field to the US Core extension for race or ethnicity. A local code appears only in the extension's text.
     *
     * @param name the last part of the extension's URL, which is also the name of its table in {@code codes.txt}
     * @param maxCategories how many categories US Core allows in the extension
     */
    private static void usCore(ResourceUpdate patient, String name, Segment pid, int field, int maxCategories) {
        List<Value> values = pid.values(field);
        if (values.isEmpty() && !pid.first(field).isNull()) {
            return;
        }
        List<JsonNode> parts = new ArrayList<>();
        List<String> codes = values.stream()
                .flatMap(value -> Stream.of(standardCode(name, value, 1), standardCode(name, value, 4)))
                .distinct()
                .toList();
        codes.stream()
                .flatMap(code -> CodeMappingTables.coding(name, code).stream())
                .distinct()
                .limit(maxCategories)
                .forEach(category -> parts.add(FhirJsonBuilder.object(URL, "ombCategory", "valueCoding", category)));
        codes.stream()
                .filter(code -> code.matches("\\d{4}-\\d")
                        && CodeMappingTables.fhir(name, code).isEmpty())
                .map(code -> FhirJsonBuilder.object("system", CDC_CODES, "code", code))
                .forEach(detail -> parts.add(FhirJsonBuilder.object(URL, "detailed", "valueCoding", detail)));
        String text = values.stream().map(DataTypeMapper::label).collect(Collectors.joining(", "));
        parts.add(FhirJsonBuilder.object(URL, "text", "valueString", text));
        List<ObjectNode> extensions =
                text.isEmpty() ? List.of() : List.of(FhirJsonBuilder.object(URL, US_CORE + name, "extension", parts));
        patient.edit(resource -> FhirJsonBuilder.replace(
                resource, "extension", stored -> stored.path(URL).asText().equals(US_CORE + name), extensions));
    }

    /** Reads the code that starts at a component if it is a CDC code. A local code stays unread. */
    private static String standardCode(String table, Value value, int from) {
        String code = value.peek().text(from);
        if (!code.matches("\\d{4}-\\d") && CodeMappingTables.fhir(table, code).isEmpty()) {
            return "";
        }
        return from == 1 ? IgnoreList.code(value) : value.text(from);
    }
}

package health.countersign.clinical.cds;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Converts the elements that the checks read from FHIR DSTU2 and STU3 to R4. CDS Hooks allows all three versions, and a
 * request does not name its own. The methods return copies.
 */
final class R4Converter {
    private static final String TYPE = "resourceType";
    private static final String SERVICE_REQUEST = "ServiceRequest";
    private static final String DOSE_AND_RATE = "doseAndRate";
    private static final List<String> AMOUNTS =
            List.of("doseQuantity", "doseRange", "rateQuantity", "rateRange", "rateRatio");

    private R4Converter() {}

    /** Converts a Patient. In DSTU2, a family name is an array. */
    static ObjectNode patient(ObjectNode sent) {
        ObjectNode patient = sent.deepCopy();
        for (JsonNode name : patient.path("name")) {
            if (name.path("family").isArray()) {
                String family =
                        name.get("family").valueStream().map(JsonNode::asText).collect(Collectors.joining(" "));
                ((ObjectNode) name).put("family", family);
            }
        }
        return patient;
    }

    /** Converts an order. A DiagnosticOrder becomes one ServiceRequest for each of its items. */
    static Stream<ObjectNode> orders(ObjectNode sent) {
        ObjectNode order = sent.deepCopy();
        return switch (order.path(TYPE).asText()) {
            case "MedicationOrder", "MedicationRequest" -> Stream.of(medicationRequest(order));
            case "ProcedureRequest" -> Stream.of(request(order, SERVICE_REQUEST));
            case "DiagnosticOrder" -> order.path("item").valueStream().map(R4Converter::test);
            default -> Stream.of(order);
        };
    }

    private static ObjectNode test(JsonNode item) {
        ObjectNode test = JsonNodeFactory.instance.objectNode().put("status", "draft");
        if (item.has("code")) {
            test.set("code", item.get("code"));
        }
        return request(test, SERVICE_REQUEST);
    }

    private static ObjectNode request(ObjectNode order, String type) {
        rename(order, "patient", "subject");
        rename(order, "dateWritten", "authoredOn");
        return order.put(TYPE, type).put("intent", order.path("intent").asText("order"));
    }

    private static ObjectNode medicationRequest(ObjectNode order) {
        for (JsonNode dosage : order.path("dosageInstruction")) {
            if (dosage instanceof ObjectNode instruction) {
                convertDosage(instruction);
            }
        }
        return request(order, "MedicationRequest");
    }

    private static void convertDosage(ObjectNode dosage) {
        if (dosage.at("/timing/repeat") instanceof ObjectNode repeat) {
            rename(repeat, "periodUnits", "periodUnit");
            rename(repeat, "durationUnits", "durationUnit");
        }
        // The specification's own R4 example has an object here.
        if (dosage.get(DOSE_AND_RATE) instanceof ObjectNode single) {
            dosage.putArray(DOSE_AND_RATE).add(single);
        }
        if (!dosage.has(DOSE_AND_RATE) && AMOUNTS.stream().anyMatch(dosage::has)) {
            ObjectNode amounts = dosage.putArray(DOSE_AND_RATE).addObject();
            AMOUNTS.stream().filter(dosage::has).forEach(name -> amounts.set(name, dosage.remove(name)));
        }
    }

    private static void rename(ObjectNode element, String from, String to) {
        if (element.has(from) && !element.has(to)) {
            element.set(to, element.remove(from));
        }
    }
}

package health.countersign.gateway.hl7v2.map;

import health.countersign.gateway.hl7v2.wire.Value;
import health.countersign.gateway.write.LabelSource;
import health.countersign.gateway.write.ResourceUpdate;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Names the orders, problems and charges from which the entries of an HL7 v2 message inherit their labels. */
final class LabelSourceMapper {
    /** A report stands in for its order, because many senders transmit only results. */
    static final List<String> SERVICES = List.of("ServiceRequest", "DiagnosticReport");

    static final List<String> REQUESTS = List.of("ServiceRequest", "MedicationRequest");

    private LabelSourceMapper() {}

    /**
     * Links entries to the order that their segments name, and to its parent order (ORC-8, OBR-29, OBR-54). A request
     * is not linked to other requests with its number, because each has its own confidentiality code.
     *
     * @param types the resource types as which the orders may be stored
     */
    static void linkToOrder(SegmentGroup order, List<String> types, List<ResourceUpdate> entries) {
        Set<String> own = numbers(Stream.of(
                        fields(order, "ORC", 2, 3),
                        fields(order, "OBR", 2, 3),
                        fields(order, "TXA", 14, 15),
                        fields(order, "SCH", 26, 27))
                .flatMap(values -> values));
        Set<String> parents = numbers(Stream.concat(fields(order, "ORC", 8), fields(order, "OBR", 29, 54))
                .flatMap(pair -> pair.parts().stream()));
        for (ResourceUpdate entry : entries) {
            if (!own.isEmpty() && !REQUESTS.contains(entry.type())) {
                link(entry, new LabelSource(types, own, MappingContext.code(order.value("OBR", 4))));
            }
            if (!parents.isEmpty()) {
                link(entry, new LabelSource(types, parents, MappingContext.code(order.value("OBR", 50))));
            }
        }
    }

    /** Links observations to their problem, which has an instance ID (PRB-4) or else is identified by its code. */
    static void linkToProblem(SegmentGroup problem, List<ResourceUpdate> observations) {
        LabelSource source = new LabelSource(
                List.of("Condition"), numbers(fields(problem, "PRB", 4)), MappingContext.code(problem.value("PRB", 3)));
        observations.forEach(observation -> link(observation, source));
    }

    /** Links a credit to the charges with its code, because it does not name the charge that it reverses. */
    static void linkToCharges(SegmentGroup ft1, ResourceUpdate credit) {
        fields(ft1, "FT1", 7, 25)
                .map(code -> code.text(1))
                .filter(code -> !code.isEmpty())
                .forEach(code -> link(credit, new LabelSource(List.of("ChargeItem"), Set.of(), code)));
    }

    private static void link(ResourceUpdate entry, LabelSource source) {
        if (!entry.isReferenceOnly()) {
            entry.inheritLabelFrom(source);
        }
    }

    private static Stream<Value> fields(SegmentGroup group, String name, Integer... fields) {
        return group.all(name).stream()
                .flatMap(segment -> Stream.of(fields).flatMap(field -> segment.values(field).stream()))
                .map(Value::peek);
    }

    private static Set<String> numbers(Stream<Value> values) {
        return values.map(number -> number.text(1))
                .filter(number -> !number.isEmpty())
                .collect(Collectors.toSet());
    }
}

package health.countersign.gateway.hl7v2.map;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.hl7v2.wire.Hl7Error;
import health.countersign.gateway.hl7v2.wire.InvalidMessageException;
import health.countersign.gateway.hl7v2.wire.Segment;
import health.countersign.gateway.write.FhirJsonBuilder;
import health.countersign.gateway.write.ResourceUpdate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Translates the pharmacy orders of an RDE message into MedicationRequest resources. */
final class MedicationRequestMapper {
    private static final String STATUS = "status";
    private static final String MEDICATION = "medicationCodeableConcept";
    private static final String DOSAGE = "dosageInstruction";

    /** The order control codes (HL7 table 0119) that change or repeat an order without implying a new status. */
    private static final Set<String> STATUS_NEUTRAL_CONTROLS = Set.of("XO", "XX", "XR", "SC", "RE", "SN", "NA");

    private MedicationRequestMapper() {}

    static List<ResourceUpdate> of(MappingContext context, SegmentGroup patient, Optional<ObjectNode> visit) {
        patient.required("ORC");
        List<SegmentGroup> orders = patient.orders("RXE");
        Map<String, Set<String>> drugsByNumber = new HashMap<>();
        for (SegmentGroup order : orders) {
            for (ObjectNode number : ServiceRequestMapper.identifiers(context, order)) {
                Set<String> drugs = drugsByNumber.computeIfAbsent(key(number), first -> new HashSet<>());
                order.value("RXE", 2).ifPresent(drug -> drugs.add(MappingContext.code(Optional.of(drug))));
            }
        }
        Map<SegmentGroup, String> labels = ConfidentialityMapper.ofOrders(context, orders);
        OruMapper results = OruMapper.of(context, visit);
        List<ResourceUpdate> entries = new ArrayList<>();
        for (SegmentGroup order : orders) {
            // A number that several medications share would make them overwrite each other.
            List<ObjectNode> numbers = ServiceRequestMapper.identifiers(context, order).stream()
                    .filter(number -> drugsByNumber.get(key(number)).size() <= 1)
                    .toList();
            ResourceUpdate request = request(context, order, numbers).set("encounter", visit);
            List<ResourceUpdate> observations = results.standaloneObservations(order, request.key());
            ConfidentialityMapper.labelAll(observations, labels.get(order));
            ConfidentialityMapper.labelAll(List.of(request), labels.get(order));
            entries.addAll(observations);
            entries.add(request.set(
                    "supportingInformation",
                    observations.stream().map(ResourceUpdate::reference).toList()));
        }
        return entries;
    }

    private static ResourceUpdate request(MappingContext context, SegmentGroup order, List<ObjectNode> numbers) {
        if (numbers.isEmpty()) {
            throw new InvalidMessageException(
                    Hl7Error.Code.MISSING,
                    order.head().location(2),
                    "Each medication needs its own placer order number (ORC-2) or filler order number (ORC-3).");
        }
        String key = key(numbers.get(0));
        ResourceUpdate entry = context.fill(new ResourceUpdate("MedicationRequest", key, numbers), order)
                .addIdentifiers(numbers);
        String control = order.text("ORC", 1).toUpperCase(Locale.ROOT);
        if (control.matches("NW|RO")) {
            MappingContext.require(
                    entry, MEDICATION, order.required("RXE").location(2), "The order names no medication.");
        }
        Optional<String> status = status(context, order.required("ORC"), control);
        boolean inEffect = status.orElse("active").equals("active");
        order.first("RXE").ifPresent(rxe -> describe(context, order, entry, inEffect));
        ConfidentialityMapper.labelDiagnoses(context, order, entry);
        return entry.set(STATUS, status)
                .setIfAbsent(STATUS, "unknown")
                .setIfAbsent("authoredOn", order.value("ORC", 9).flatMap(context.types()::dateTime))
                .setIfAbsent("intent", "order")
                .setIfAbsent(MEDICATION, FhirJsonBuilder.unknown())
                .set("subject", ResourceUpdate.patient())
                .edit(NoteMapper.labeled("Comment", order.before("OBX").notes()));
    }

    private static String key(ObjectNode number) {
        return String.join(
                "|",
                number.path("system").asText(),
                number.at("/type/coding/0/code").asText(),
                number.path("value").asText());
    }

    /** Returns the new status. An order control (ORC-1) that ends or holds the order overrides ORC-5. */
    private static Optional<String> status(MappingContext context, Segment orc, String control) {
        Optional<String> byControl = STATUS_NEUTRAL_CONTROLS.contains(control)
                ? Optional.empty()
                : context.types().warnIfUnknown(orc.first(1), CodeMappingTables.fhir("medication-control", control));
        if (byControl.filter(status -> !status.equals("active")).isPresent()) {
            ServiceRequestMapper.markIfSameStatus(orc.first(5), "medication-status", byControl);
            return byControl;
        }
        Optional<String> reported = orc.values(5).stream()
                .findFirst()
                .flatMap(code ->
                        context.types().warnIfUnknown(code, CodeMappingTables.fhir("medication-status", code.text(1))));
        return reported.or(() -> byControl);
    }

    /**
     * Maps the encoded order, which consists of the RXE and the segments after it.
     *
     * @param inEffect false if the message ends or holds the order. Such a message often abbreviates the dosage, so it
     *     does not replace a stored dosage.
     */
    private static void describe(MappingContext context, SegmentGroup order, ResourceUpdate entry, boolean inEffect) {
        SegmentGroup encoded = order.split("RXE").get(0);
        Segment rxe = encoded.head();
        List<ObjectNode> dosages = new DosageMapper(context.types()).of(order, encoded);
        if (inEffect) {
            entry.set(DOSAGE, dosages);
        }
        List<String> components = encoded.all("RXC").stream()
                .map(rxc -> FhirJsonBuilder.joined(
                        " ", DataTypeMapper.label(rxc.first(2)), rxc.text(3), DataTypeMapper.unitLabel(rxc.first(4))))
                .toList();
        entry.setIfAbsent(DOSAGE, dosages)
                .set("dispenseRequest.quantity", context.types().quantity(rxe.first(10), rxe.first(11)))
                .edit(NoteMapper.labeled("Dosage form", DataTypeMapper.label(rxe.first(6))))
                .edit(NoteMapper.labeled(
                        "Strength", FhirJsonBuilder.joined(" ", rxe.text(25), DataTypeMapper.unitLabel(rxe.first(26)))))
                .edit(NoteMapper.labeled("Components", String.join("; ", components)));
    }
}

package health.countersign.gateway.hl7v2.map;

import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.hl7v2.wire.Hl7Error;
import health.countersign.gateway.hl7v2.wire.InvalidMessageException;
import health.countersign.gateway.hl7v2.wire.Segment;
import health.countersign.gateway.hl7v2.wire.Value;
import health.countersign.gateway.write.FhirJsonBuilder;
import health.countersign.gateway.write.ResourceUpdate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Translates the vaccinations (RXA) of a VXU message into Immunization resources. */
final class ImmunizationMapper {
    private static final String STATUS = "status";
    private static final String DELETED = "entered-in-error";

    /** The filler order number that the CDC's implementation guide prescribes for a vaccine that was not given. */
    private static final String NO_ORDER = "9999";

    /** The CVX code for "no vaccine administered". */
    private static final String NO_VACCINE = "998";

    /** The amount (RXA-6) that means "unknown". */
    private static final String UNKNOWN_AMOUNT = "999";

    private ImmunizationMapper() {}

    static List<ResourceUpdate> of(MappingContext context, SegmentGroup patient, Optional<ObjectNode> visit) {
        OruMapper results = OruMapper.of(context, visit);
        List<ResourceUpdate> entries =
                new ArrayList<>(results.standaloneObservations(patient.before("ORC", "RXA"), ""));
        List<SegmentGroup> orders = patient.orders("RXA");
        Map<SegmentGroup, String> labels = ConfidentialityMapper.ofOrders(context, orders);
        for (SegmentGroup order : orders) {
            boolean deleted = order.required("RXA").text(21).equalsIgnoreCase("D");
            ResourceUpdate immunization = immunization(context, order, visit, deleted);
            List<ResourceUpdate> own = new ArrayList<>(List.of(immunization));
            for (ResourceUpdate observation : results.standaloneObservations(order, immunization.key())) {
                own.add(observation
                        .set("partOf", List.of(immunization.reference()))
                        .set(STATUS, deleted ? DELETED : ""));
            }
            ConfidentialityMapper.labelAll(own, labels.get(order));
            LabelSourceMapper.linkToOrder(order, LabelSourceMapper.REQUESTS, own);
            entries.addAll(own);
        }
        return entries;
    }

    private static ResourceUpdate immunization(
            MappingContext context, SegmentGroup order, Optional<ObjectNode> visit, boolean deleted) {
        Segment rxa = order.required("RXA");
        String key = key(context, order);
        ResourceUpdate entry = new ResourceUpdate("Immunization", deleted ? key : context.uniqueKey(key));
        if (!deleted) {
            // An RXA describes the whole vaccination. For example, an earlier reason for refusal must not remain.
            entry.edit(stored -> stored.retain("resourceType", "id", "meta"));
        }
        Optional<Value> source =
                rxa.values(9).stream().filter(ImmunizationMapper::isSource).findFirst();
        Optional<Value> historical = source.filter(code -> !code.text(1).equals("00"));
        context.fill(entry, order);
        MappingContext.require(entry, "vaccineCode", rxa.location(5), "The vaccination has no vaccine code.");
        MappingContext.require(entry, "occurrenceDateTime", rxa.location(3), "The vaccination has no valid date.");
        return entry.addIdentifiers(ServiceRequestMapper.identifiers(context, order).stream()
                        .filter(number -> !number.path("value").asText().equals(NO_ORDER))
                        .toList())
                .set(STATUS, deleted ? DELETED : status(rxa))
                .set(
                        "isSubpotent",
                        Optional.of(BooleanNode.TRUE).filter(yes -> rxa.text(20).equalsIgnoreCase("PA")))
                .set("patient", ResourceUpdate.patient())
                .set("encounter", visit.filter(current -> historical.isEmpty()))
                .set("primarySource", source.map(code -> BooleanNode.valueOf(historical.isEmpty())))
                .set("reportOrigin", historical.map(code -> context.types().concept(code, "")))
                .set(
                        "doseQuantity",
                        rxa.text(6).equals(UNKNOWN_AMOUNT)
                                ? FhirJsonBuilder.object()
                                : context.types().quantity(rxa.first(6), rxa.first(7)))
                .set("note", notes(order, rxa));
    }

    /** Identifies a vaccination by its filler order number and vaccine, or by its date and vaccine. */
    private static String key(MappingContext context, SegmentGroup order) {
        String number = order.text("ORC", 3);
        String date = number.isEmpty() || number.equals(NO_ORDER) ? order.text("RXA", 3) : "";
        return String.join("|", context.sender(), number, date, MappingContext.code(order.value("RXA", 5)));
    }

    /** Returns the status for the completion status (RXA-20, HL7 table 0322) and the refusal reason (RXA-18). */
    private static String status(Segment rxa) {
        return switch (rxa.text(20).toUpperCase(Locale.ROOT)) {
            case "RE", "NA" -> "not-done";
            case "", "CP", "PA" ->
                rxa.values(18).isEmpty() && !rxa.text(5).equals(NO_VACCINE) ? "completed" : "not-done";
            default ->
                throw new InvalidMessageException(
                        Hl7Error.Code.TABLE_VALUE,
                        rxa.location(20),
                        "Cannot determine whether the vaccine was given. Use CP, PA, RE or NA in RXA-20.");
        };
    }

    /** Returns whether an administration note (RXA-9) is an information source from the CDC's table NIP001. */
    private static boolean isSource(Value note) {
        return note.text(1).matches("0[0-8]");
    }

    private static List<ObjectNode> notes(SegmentGroup order, Segment rxa) {
        List<String> notes = new ArrayList<>();
        rxa.values(9).stream()
                .filter(note -> !isSource(note))
                .map(DataTypeMapper::label)
                .forEach(notes::add);
        notes.add(order.before("OBX").notes());
        return FhirJsonBuilder.annotations(notes);
    }
}

package health.countersign.gateway.hl7v2.map;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.hl7v2.wire.Hl7Error;
import health.countersign.gateway.journal.MessageWarning;
import health.countersign.gateway.write.PatientResourceUpdates;
import health.countersign.gateway.write.ResourceUpdate;
import health.countersign.gateway.write.Uncertainty;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Translates the ADT events that merge, move or renumber accounts and visits (HL7 v2.5.1, section 3.6.2). The record
 * has no accounts, but a visit without a visit number is identified by its account number.
 */
record VisitNumberMapper(MappingContext context, SegmentGroup patient) {
    private static final String TYPE = "Encounter";
    private static final MessageWarning UNKNOWN =
            MessageWarning.routine("No stored visit has the prior visit or account number (MRG), so none was changed.");

    /** Returns the updates of the patient in PID, followed by those of each patient from whom a visit is moved. */
    static List<PatientResourceUpdates> of(MappingContext context, SegmentGroup group) {
        group.required("MRG");
        VisitNumberMapper mapper = new VisitNumberMapper(context, group);
        ResourceUpdate patient = PidMapper.of(context, group);
        List<ResourceUpdate> visits = new ArrayList<>();
        List<PatientResourceUpdates> others = new ArrayList<>();
        for (SegmentGroup change : group.split("MRG")) {
            List<ObjectNode> prior = change.text("MRG", 1).isEmpty()
                    ? List.of()
                    : context.identifiers().ofPatient(change.head(), 1);
            if (prior.isEmpty() || prior.stream().anyMatch(number -> hasValue(patient.identifiers(), number))) {
                visits.addAll(mapper.renumber(change));
            } else {
                others.add(mapper.moveFrom(prior, change));
            }
        }
        others.add(0, new PatientResourceUpdates(patient, PatientResourceUpdates.Role.REGISTERS, visits));
        return others;
    }

    /** Compares only the values, because senders often omit the assigning authority in MRG. */
    private static boolean hasValue(List<ObjectNode> identifiers, ObjectNode number) {
        return identifiers.stream().anyMatch(known -> known.path("value").equals(number.path("value")));
    }

    /** Adds the new number to the visits that have the prior one, so that later messages find them by either. */
    private List<ResourceUpdate> renumber(SegmentGroup change) {
        List<ResourceUpdate> visits = Stream.of(
                        renumber(number(change, "MRG", 5, "VN"), number(change, "PV1", 19, "VN")),
                        renumber(number(change, "MRG", 3, "AN"), number(patient, "PID", 18, "AN")))
                .flatMap(Optional::stream)
                .toList();
        if (visits.isEmpty()) {
            context.types()
                    .warn(
                            Hl7Error.Code.MISSING,
                            change.head().location(3),
                            "No visit was changed, because the message has no prior number with a new one.");
        }
        return visits;
    }

    private static Optional<ResourceUpdate> renumber(Optional<ObjectNode> prior, Optional<ObjectNode> next) {
        return prior.flatMap(old -> next.map(number -> visit(List.of(old)).addIdentifiers(List.of(number))));
    }

    /** Entries cannot move to another patient's card, so a person must review them. */
    private PatientResourceUpdates moveFrom(List<ObjectNode> priorPatient, SegmentGroup change) {
        context.types()
                .warnForAttention(
                        Hl7Error.Code.INTERNAL,
                        change.head().location(1),
                        "The message moves an account or a visit to another patient. Its entries stay in the record of"
                                + " the prior patient, where someone must review them.");
        List<ObjectNode> numbers = Stream.of(number(change, "MRG", 5, "VN"), number(change, "MRG", 3, "AN"))
                .flatMap(Optional::stream)
                .toList();
        String reason = "The sender has moved it to another patient, so its entries may be about that patient.";
        return new PatientResourceUpdates(
                new ResourceUpdate("Patient", "", priorPatient),
                PatientResourceUpdates.Role.AMENDS,
                numbers.isEmpty() ? List.of() : List.of(visit(numbers).edit(visit -> Uncertainty.mark(visit, reason))));
    }

    private static ResourceUpdate visit(List<ObjectNode> numbers) {
        return new ResourceUpdate(TYPE, numbers.get(0).path("value").asText(), numbers).onlyIfStored(UNKNOWN);
    }

    private Optional<ObjectNode> number(SegmentGroup group, String segment, int field, String type) {
        return group.value(segment, field)
                .map(value -> context.identifiers().fromCx(value, type))
                .filter(number -> !number.isEmpty());
    }
}

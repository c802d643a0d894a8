package health.countersign.gateway.hl7v2.map;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.hl7v2.wire.Hl7Error;
import health.countersign.gateway.hl7v2.wire.InvalidMessageException;
import health.countersign.gateway.hl7v2.wire.Segment;
import health.countersign.gateway.write.FhirJsonBuilder;
import health.countersign.gateway.write.Identifiers;
import health.countersign.gateway.write.PatientResourceUpdates;
import health.countersign.gateway.write.ResourceUpdate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Translates PID segments into FHIR Patient updates. It also translates the messages that merge or unlink patients. */
final class PidMapper {
    private static final String LINK = "link";

    private PidMapper() {}

    /** Maps the demographics (PID, PD1) of a patient. For an ADT message, also maps the presented coverages (IN1). */
    static ResourceUpdate of(MappingContext context, SegmentGroup group) {
        return of(context, group, context.identifiers().ofPatient(group.required("PID"), 3, 2, 4));
    }

    private static ResourceUpdate of(MappingContext context, SegmentGroup group, List<ObjectNode> lookupIdentifiers) {
        Segment pid = group.required("PID");
        ResourceUpdate update = context.fill(
                new ResourceUpdate("Patient", "", lookupIdentifiers)
                        .addIdentifiers(context.identifiers().ofPatient(pid, 3, 2, 4)),
                group);
        PatientExtensionMapper.fill(context, pid, update);
        warnIfContradicted(context, pid, 24, 25);
        warnIfContradicted(context, pid, 30, 29);
        if (context.message().code().equals("ADT")) {
            CoverageMapper.fill(context, group, update);
        }
        return update.edit(patient -> {
            if (pid.text(30).equals("N") && pid.text(29).isEmpty()) {
                patient.remove("deceasedDateTime");
            }
            // FHIR allows only one form of deceased[x], so prefer deceasedDateTime to deceasedBoolean.
            if (patient.has("deceasedDateTime")) {
                patient.remove("deceasedBoolean");
            }
            if (patient.has("multipleBirthInteger")) {
                patient.remove("multipleBirthBoolean");
            }
        });
    }

    /** Warns if an indicator is N although its detail, which takes precedence, is present. */
    private static void warnIfContradicted(MappingContext context, Segment pid, int indicator, int detail) {
        if (pid.peekCode(indicator).equals("N") && !pid.first(detail).isEmpty()) {
            context.types()
                    .warnOmitted(
                            Hl7Error.Code.TABLE_VALUE,
                            pid.location(indicator),
                            "The value contradicts PID-" + detail + " and was omitted.");
        }
    }

    /**
     * Translates an HL7 v2 patient merge (A34, A40) into updates of the surviving and the replaced Patient. The two
     * Patients are linked to each other by identifier. Other resources keep their existing patient references.
     */
    static PatientResourceUpdates merged(MappingContext context, SegmentGroup group) {
        ResourceUpdate surviving = of(context, group);
        ObjectNode identifier = surviving.identifiers().get(0);
        List<ObjectNode> old = priorIdentifiers(context, group, surviving, "Cannot merge a patient with itself");
        surviving.edit(patient -> unlink(patient, old)).edit(patient -> link(patient, old.get(0), "replaces"));
        ResourceUpdate replaced = new ResourceUpdate("Patient", "", old)
                .edit(patient -> link(patient, identifier, "replaced-by"))
                .set("active", BooleanNode.FALSE);
        return new PatientResourceUpdates(
                surviving,
                PatientResourceUpdates.Role.REGISTERS,
                List.of(),
                Optional.of(new PatientResourceUpdates(replaced, PatientResourceUpdates.Role.AMENDS, List.of())));
    }

    /**
     * Translates a change of the patient identifier (A47). The prior identifier (MRG-1) stays on the Patient with the
     * use {@code old}. Both returned updates make that change: one finds the Patient by the new identifier, and the
     * {@code former} one finds it by the prior identifier.
     */
    static PatientResourceUpdates withChangedIdentifier(MappingContext context, SegmentGroup group) {
        ResourceUpdate byNew = of(context, group);
        List<ObjectNode> current = byNew.identifiers();
        List<ObjectNode> old = priorIdentifiers(context, group, byNew, "The identifier does not change");
        ResourceUpdate byOld = of(context, group, old).addIdentifiers(old);
        Stream.of(byNew, byOld).forEach(update -> update.edit(patient -> retire(patient, old, current)));
        return new PatientResourceUpdates(
                byNew,
                PatientResourceUpdates.Role.REGISTERS,
                List.of(),
                Optional.of(new PatientResourceUpdates(byOld, PatientResourceUpdates.Role.REGISTERS, List.of())));
    }

    /** Marks the prior identifiers as old, and moves them behind the identifiers that are in use. */
    private static void retire(ObjectNode patient, List<ObjectNode> old, List<ObjectNode> current) {
        List<JsonNode> identifiers = patient.path("identifier").valueStream().toList();
        for (JsonNode identifier : identifiers) {
            if (old.stream().anyMatch(prior -> Identifiers.same(identifier, prior))) {
                ((ObjectNode) identifier).put("use", "old");
            } else if (isOld(identifier) && current.stream().anyMatch(used -> Identifiers.same(identifier, used))) {
                ((ObjectNode) identifier).remove("use");
            }
        }
        patient.putArray("identifier")
                .addAll(identifiers.stream()
                        .sorted(Comparator.comparing(PidMapper::isOld))
                        .toList());
    }

    private static boolean isOld(JsonNode identifier) {
        return identifier.path("use").asText().equals("old");
    }

    /** Returns the identifiers in MRG that PID does not repeat. If there are none, rejects the message. */
    private static List<ObjectNode> priorIdentifiers(
            MappingContext context, SegmentGroup group, ResourceUpdate patient, String error) {
        List<ObjectNode> old = context.identifiers().ofPatient(group.required("MRG"), 1, 4, 2).stream()
                .filter(other -> patient.identifiers().stream().noneMatch(kept -> Identifiers.same(kept, other)))
                .toList();
        if (old.isEmpty()) {
            throw new InvalidMessageException(
                    Hl7Error.Code.DATA_TYPE,
                    group.required("MRG").location(1),
                    error + ": MRG and PID identify the same patient.");
        }
        return old;
    }

    /** Translates an HL7 v2 unlink message (A37) into updates that remove the links between its two patients. */
    static List<PatientResourceUpdates> unlinked(MappingContext context, SegmentGroup group) {
        List<List<ObjectNode>> both = group.all("PID").stream()
                .map(pid -> context.identifiers().ofPatient(pid, 3, 2, 4))
                .toList();
        if (both.size() != 2) {
            throw new InvalidMessageException(
                    Hl7Error.Code.SEGMENT, "PID^2", "An unlink message (A37) must have exactly two PID segments.");
        }
        return Stream.of(0, 1)
                .map(one -> new ResourceUpdate("Patient", "", both.get(one))
                        .edit(patient -> unlink(patient, both.get(1 - one))))
                .map(patient -> new PatientResourceUpdates(patient, PatientResourceUpdates.Role.AMENDS, List.of()))
                .toList();
    }

    private static void link(ObjectNode patient, ObjectNode identifier, String type) {
        ObjectNode other = FhirJsonBuilder.object(
                "identifier",
                FhirJsonBuilder.object("system", identifier.get("system"), "value", identifier.get("value")));
        FhirJsonBuilder.replace(
                patient,
                LINK,
                link -> linksTo(link, List.of(identifier)),
                List.of(FhirJsonBuilder.object("other", other, "type", type)));
    }

    private static void unlink(ObjectNode patient, List<ObjectNode> identifiers) {
        boolean wasReplaced = isReplaced(patient);
        FhirJsonBuilder.replace(patient, LINK, link -> linksTo(link, identifiers), List.of());
        if (wasReplaced && !isReplaced(patient)) {
            patient.put("active", true);
        }
    }

    private static boolean isReplaced(JsonNode patient) {
        return patient.path(LINK).findValuesAsText("type").contains("replaced-by");
    }

    private static boolean linksTo(JsonNode link, List<ObjectNode> identifiers) {
        return identifiers.stream().anyMatch(identifier -> Identifiers.same(link.at("/other/identifier"), identifier));
    }
}

package health.countersign.gateway.hl7v2.map;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.hl7v2.wire.Finding;
import health.countersign.gateway.hl7v2.wire.Segment;
import health.countersign.gateway.hl7v2.wire.UnusableException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Translates PID, and the merging and unlinking of patients. */
final class Patients {
    private static final String LINK = "link";

    private Patients() {}

    static Entry of(Source source, Segment pid) {
        List<ObjectNode> numbers = source.identifiers().ofPatient(pid, 3, 2, 4);
        return source.fill(new Entry("Patient", "", numbers).numbered(numbers), Group.of(pid))
                .edit(patient -> {
                    if (pid.text(30).equals("N") && pid.text(29).isEmpty()) {
                        patient.remove("deceasedDateTime");
                    }
                    // Of two forms of one element FHIR takes one: that which says more.
                    if (patient.has("deceasedDateTime")) {
                        patient.remove("deceasedBoolean");
                    }
                    if (patient.has("multipleBirthInteger")) {
                        patient.remove("multipleBirthBoolean");
                    }
                });
    }

    /** A40: the patient who stays, and the one who is no more. Each names the other by number; no entry moves. */
    static Subject merged(Source source, Group group) {
        Entry staying = of(source, group.head());
        ObjectNode number = staying.numbers().get(0);
        List<ObjectNode> old = source.identifiers().ofPatient(group.required("MRG"), 1, 4, 2).stream()
                .filter(other -> staying.numbers().stream().noneMatch(kept -> Identifiers.same(kept, other)))
                .toList();
        if (old.isEmpty()) {
            throw new UnusableException(
                    Finding.Code.DATA_TYPE, group.required("MRG").place(1), "The patient is merged with itself.");
        }
        staying.edit(patient -> unlink(patient, old)).edit(patient -> link(patient, old.get(0), "replaces"));
        Entry gone = new Entry("Patient", "", old)
                .edit(patient -> link(patient, number, "replaced-by"))
                .set("active", BooleanNode.FALSE);
        return new Subject(
                staying,
                Subject.Role.REGISTERS,
                List.of(),
                Optional.of(new Subject(gone, Subject.Role.AMENDS, List.of())));
    }

    /** A37: the two patients of the message no longer name each other. */
    static List<Subject> unlinked(Source source, Group group) {
        List<List<ObjectNode>> both = group.all("PID").stream()
                .map(pid -> source.identifiers().ofPatient(pid, 3, 2, 4))
                .toList();
        if (both.size() != 2) {
            throw new UnusableException(
                    Finding.Code.SEGMENT, "PID^2", "To unlink patients, a message needs two PID segments.");
        }
        return Stream.of(0, 1)
                .map(one -> new Entry("Patient", "", both.get(one)).edit(patient -> unlink(patient, both.get(1 - one))))
                .map(patient -> new Subject(patient, Subject.Role.AMENDS, List.of()))
                .toList();
    }

    private static void link(ObjectNode patient, ObjectNode number, String type) {
        ObjectNode other =
                Json.object("identifier", Json.object("system", number.get("system"), "value", number.get("value")));
        Json.replace(
                patient,
                LINK,
                link -> names(link, List.of(number)),
                List.of(Json.object("other", other, "type", type)));
    }

    private static void unlink(ObjectNode patient, List<ObjectNode> numbers) {
        boolean wasReplaced = isReplaced(patient);
        Json.replace(patient, LINK, link -> names(link, numbers), List.of());
        if (wasReplaced && !isReplaced(patient)) {
            patient.put("active", true);
        }
    }

    private static boolean isReplaced(JsonNode patient) {
        return patient.path(LINK).findValuesAsText("type").contains("replaced-by");
    }

    private static boolean names(JsonNode link, List<ObjectNode> numbers) {
        return numbers.stream().anyMatch(number -> Identifiers.same(link.at("/other/identifier"), number));
    }
}

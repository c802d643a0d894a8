package health.countersign.gateway.hl7v2.map;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.write.FhirJsonBuilder;
import health.countersign.gateway.write.ResourceUpdate;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Translates free text, such as the notes (NTE) about a patient, into FHIR. */
final class NoteMapper {
    /**
     * The messages without notes about the patient. The notes of an appointment or a document belong to that resource,
     * and a billing office is not allowed to write clinical text.
     */
    private static final Set<String> EXCLUDED_MESSAGES = Set.of("SIU", "MDM", "DFT");

    private NoteMapper() {}

    /**
     * Maps the notes that precede all orders, results and problems to a Communication. They are not stored in the
     * Patient, because organizations without a medical role can read the Patient. A repeated text is stored once.
     */
    static List<ResourceUpdate> aboutPatient(MappingContext context, SegmentGroup patient) {
        String text = EXCLUDED_MESSAGES.contains(context.message().code())
                ? ""
                : patient.before("ORC", "OBR", "OBX", "SPM", "IAM", "PRB", "RXA")
                        .notes();
        if (text.isEmpty()) {
            return List.of();
        }
        return List.of(new ResourceUpdate("Communication", context.sender() + "|" + text)
                .set("status", "completed")
                .set("subject", ResourceUpdate.patient())
                .setIfAbsent(
                        "sent",
                        context.types().dateTime(context.message().header().first(7)))
                .set("payload", List.of(FhirJsonBuilder.object("contentString", text))));
    }

    /**
     * Returns an edit that replaces the note with the given label, and keeps the resource's other notes. If the text is
     * empty, the edit changes nothing.
     */
    static Consumer<ObjectNode> labeled(String label, String text) {
        return resource -> FhirJsonBuilder.replace(
                resource,
                "note",
                note -> !text.isEmpty() && note.path("text").asText().startsWith(label + ": "),
                FhirJsonBuilder.annotations(List.of(withLabel(label, text))));
    }

    /** Returns {@code label: text}, or an empty string if the text is empty. */
    static String withLabel(String label, String text) {
        return text.isEmpty() ? "" : label + ": " + text;
    }
}

package health.countersign.gateway.hl7v2;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.fhir.identity.PatientUpdatePolicy;
import health.countersign.gateway.delivery.DeliveryResult;
import health.countersign.gateway.delivery.FhirServer;
import health.countersign.gateway.journal.MessageState;
import health.countersign.gateway.write.PatientDataWriter;
import health.countersign.gateway.write.PatientResourceUpdates;
import health.countersign.gateway.write.UpdateBundleBuilder;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Applies an HL7 v2 patient merge by linking the two patients' cards. Each Patient resource gets a link to the other,
 * and both updates are sent together. Also applies a change of the patient identifier, which needs no link.
 */
record PatientMergeWriter(
        FhirServer fhir, PatientResourceUpdates surviving, PatientResourceUpdates former, String organization) {

    /**
     * Applies an HL7 v2 patient merge on the FHIR server. A refused merge does not block later messages, because each
     * of the two Patients can still be found by its own identifier.
     */
    Future<DeliveryResult> run() {
        PatientDataWriter survivor = new PatientDataWriter(fhir, surviving, organization);
        return new PatientDataWriter(fhir, former, organization)
                .find()
                .compose(old -> survivor.find()
                        .compose(target -> target.conflict()
                                .or(old::conflict)
                                .map(reason -> Future.succeededFuture(DeliveryResult.refused(reason)))
                                .orElseGet(() -> merge(survivor, target.patient(), old.patient()))))
                .map(DeliveryResult::nonBlocking);
    }

    /**
     * Merges the old patient, named in the MRG segment, into the surviving patient. If the FHIR server has no record of
     * the old patient, this method only adds the old identifier to the surviving patient.
     */
    private Future<DeliveryResult> merge(
            PatientDataWriter survivor, Optional<ObjectNode> target, Optional<ObjectNode> old) {
        if (old.isEmpty() || old.map(PatientMergeWriter::id).equals(target.map(PatientMergeWriter::id))) {
            return survivor.run();
        }
        if (former.role().updatesDemographics()) {
            return changeIdentifier(target);
        }
        if (target.isPresent()) {
            return join(target.get(), old.get());
        }
        return survivor.run()
                .compose(created -> created.state() != MessageState.DELIVERED
                        ? Future.succeededFuture(created)
                        : created.then(() -> joinWithCreated(survivor, old.get())));
    }

    /** Gives the Patient with the prior identifier its new identifier (A47), unless another Patient already has it. */
    private Future<DeliveryResult> changeIdentifier(Optional<ObjectNode> owner) {
        return owner.isEmpty()
                ? new PatientDataWriter(fhir, former, organization).run()
                : Future.succeededFuture(DeliveryResult.refused(
                        "patient-mismatch: The prior identifier (MRG-1) and the new identifier (PID-3) belong to two"
                                + " stored patients. If they are the same person, send a merge (A40) instead."));
    }

    private Future<DeliveryResult> joinWithCreated(PatientDataWriter survivor, ObjectNode old) {
        String notFound = "The merge will be retried: the surviving patient (PID)"
                + " was just created and does not appear in searches yet.";
        return survivor.find()
                .compose(match -> match.patient()
                        .map(patient -> join(patient, old))
                        .orElseGet(() -> Future.succeededFuture(DeliveryResult.waiting(notFound))));
    }

    private Future<DeliveryResult> join(ObjectNode target, ObjectNode old) {
        if (!PatientUpdatePolicy.isCorrection(target, surviving.patient().create())) {
            return Future.succeededFuture(DeliveryResult.refused(
                    "patient-not-updated: The merge would replace the surviving patient's real name with a placeholder."
                            + " Check whether PID and MRG are swapped, and resend the message."));
        }
        UpdateBundleBuilder next = new UpdateBundleBuilder(id(target), List.of());
        next.add(withLinkTo(surviving.patient().applyTo(target), former, id(old)));
        next.add(withLinkTo(former.patient().applyTo(old), surviving, id(target)));
        return fhir.write(next.bundle("batch"));
    }

    /**
     * Adds a literal reference ({@code Patient/id}) to the {@code Patient.link} element that points to the other
     * patient. The reference is needed because a link that has only an identifier does not connect the two patients'
     * cards.
     */
    private static ObjectNode withLinkTo(ObjectNode patient, PatientResourceUpdates other, String id) {
        JsonNode identifier = other.lookupIdentifiers().get(0);
        patient.path("link")
                .valueStream()
                .map(link -> link.path("other"))
                .filter(target -> Stream.of("system", "value")
                        .allMatch(part -> identifier
                                .get(part)
                                .equals(target.path("identifier").get(part))))
                .forEach(target -> ((ObjectNode) target).put("reference", "Patient/" + id));
        return patient;
    }

    private static String id(JsonNode patient) {
        return patient.path("id").asText();
    }
}

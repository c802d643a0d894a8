package health.countersign.gateway.hl7v2;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.delivery.FhirServer;
import health.countersign.gateway.delivery.Outcome;
import health.countersign.gateway.hl7v2.map.Subject;
import io.vertx.core.Future;
import java.util.List;
import java.util.stream.Stream;

/** Joins the cards of two patients: each Patient links to the other, and both links are sent together. */
record MergeDelivery(FhirServer fhir, Subject staying, Subject former, String organization) {

    /** Of a former patient whom nobody knows, only the number is noted. */
    Future<Outcome> run() {
        PatientDelivery first = new PatientDelivery(fhir, staying, organization);
        return new PatientDelivery(fhir, former, organization)
                .find()
                .compose(old -> first.find().compose(kept -> {
                    if (old.isEmpty() || old.map(MergeDelivery::id).equals(kept.map(MergeDelivery::id))) {
                        return first.run();
                    }
                    if (kept.isPresent()) {
                        return join(kept.get(), old.get());
                    }
                    return first.run()
                            .compose(made -> made.then(() -> first.find()
                                    .compose(now -> now.isPresent()
                                            ? join(now.get(), old.get())
                                            : Future.succeededFuture(
                                                    Outcome.waits("The patient who stays is not found yet.")))));
                }));
    }

    private Future<Outcome> join(ObjectNode kept, ObjectNode old) {
        NextVersions next = new NextVersions(id(kept), List.of());
        next.add(linked(staying.patient().after(kept), former, id(old)));
        next.add(linked(former.patient().after(old), staying, id(kept)));
        return fhir.write(next.bundle("batch"));
    }

    /** A number alone joins no cards. */
    private static ObjectNode linked(ObjectNode patient, Subject other, String id) {
        JsonNode number = other.numbers().get(0);
        patient.path("link")
                .valueStream()
                .map(link -> link.path("other"))
                .filter(target -> Stream.of("system", "value")
                        .allMatch(part -> number.get(part)
                                .equals(target.path("identifier").get(part))))
                .forEach(target -> ((ObjectNode) target).put("reference", "Patient/" + id));
        return patient;
    }

    private static String id(JsonNode patient) {
        return patient.path("id").asText();
    }
}

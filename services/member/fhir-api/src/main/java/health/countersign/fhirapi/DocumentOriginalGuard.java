package health.countersign.fhirapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import health.countersign.domain.CardId;
import health.countersign.fhir.JsonEditor;
import health.countersign.fhir.value.ConfidentialityCodes;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.OriginalLinks;
import health.countersign.fhirapi.plan.BundleRequest;
import health.countersign.fhirapi.plan.BundleRequest.Entry;
import health.countersign.platform.http.Problem;
import health.countersign.rules.resource.DirectoryContentPolicy;
import health.countersign.rules.resource.FhirDocument;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.FhirIdAndSearchIndex;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.ResourceRepository;
import java.util.List;
import java.util.Optional;

/**
 * Keeps the original of a FHIR document from having more readers than the document's stored resources. Only the server
 * knows the cards and the current labels of those resources, so it checks the originals of all import paths.
 */
record DocumentOriginalGuard(ResourceRepository resources) {
    /** Returns whether a request writes only a DocumentReference. This quick check parses nothing. */
    static boolean mayApplyTo(BundleRequest request) {
        return request.entries().size() == 1 && request.entries().get(0).type().equals("DocumentReference");
    }

    /** Gives a new original the patient and the highest label of its resources, or refuses it. */
    BundleRequest apply(BundleRequest request) {
        Entry entry = request.entries().get(0);
        JsonNode original = entry.resource().flatMap(FhirJsonCodec::tryRead).orElse(MissingNode.getInstance());
        if (original.has("subject")
                || !original.at("/category/0/coding/0/system").asText().equals(OriginalLinks.KINDS)) {
            return request;
        }
        List<Optional<CurrentResourceVersion>> found = original.at("/context/related")
                .valueStream()
                .map(related -> FhirReference.of(related.path("reference").asText()))
                .map(reference -> reference.type().flatMap(type -> resources.find(type, reference.id())))
                .toList();
        List<CurrentResourceVersion> stored =
                found.stream().flatMap(Optional::stream).toList();
        Entry checked = onlyPatient(stored)
                .filter(patient -> stored.size() == found.size())
                .map(patient -> entry.with(complete(entry.resource().orElseThrow(), patient, stored)))
                .orElseGet(() -> entry.refused(Problem.of(
                        422,
                        "patient-unknown",
                        "Unknown patient",
                        "The resources of the document are not all stored for one patient.")));
        return request.with(List.of(checked));
    }

    private Optional<CurrentResourceVersion> onlyPatient(List<CurrentResourceVersion> stored) {
        List<CardId> cards = stored.stream()
                .filter(resource -> !DirectoryContentPolicy.allowsType(resource.type()))
                .map(CurrentResourceVersion::card)
                .distinct()
                .toList();
        LinkedCardFinder linked = new LinkedCardFinder(resources);
        return cards.stream()
                .findFirst()
                .filter(card -> linked.of(card).containsAll(cards))
                .flatMap(linked::patient);
    }

    private byte[] complete(byte[] original, CurrentResourceVersion patient, List<CurrentResourceVersion> stored) {
        String id = FhirIdAndSearchIndex.globalId(patient.card(), patient.type(), patient.id());
        byte[] withSubject = new JsonEditor()
                .addJson("", "subject", "{\"reference\":\"Patient/" + id + "\"}")
                .apply(original);
        return ConfidentialityCodes.highest(stored.stream()
                        .flatMap(resource -> ConfidentialityCodes.ofResource(resources.tree(resource)).stream()))
                .map(code -> FhirDocument.restrict(withSubject, code))
                .orElse(withSubject);
    }
}

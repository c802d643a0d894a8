package health.countersign.gateway.cda;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.delivery.DeliveryResult;
import health.countersign.gateway.delivery.FhirServer;
import health.countersign.gateway.hl7v2.PatientDataWriter;
import health.countersign.gateway.hl7v2.UpdateBundleBuilder;
import health.countersign.gateway.hl7v2.map.PatientResourceUpdates;
import health.countersign.gateway.hl7v2.map.ResourceUpdate;
import health.countersign.gateway.journal.MessageState;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Writes a translated document to the patient's card in three steps: the original, then the entries, and then the
 * retraction of the versions that it replaces. Each step can be repeated, so a delivery can resume after a failure.
 */
record DocumentWriter(FhirServer fhir, CdaTranslation translation, String organization) {
    /** The number of entries in one transaction. It leaves room below the limit of 250 entries in a change. */
    private static final int ENTRIES_PER_WRITE = 200;

    Future<DeliveryResult> run() {
        return writer(List.of()).find().compose(match -> {
            if (match.conflict().isPresent()) {
                return Future.succeededFuture(
                        DeliveryResult.refused(match.conflict().get()).nonBlocking());
            }
            String patient =
                    match.patient().map(found -> found.path("id").asText()).orElse("");
            return search("DocumentReference", patient)
                    .compose(stored -> write(
                            patient, DocumentVersions.of(translation.document().create(), stored)));
        });
    }

    private Future<DeliveryResult> write(String patient, DocumentVersions versions) {
        if (versions.superseded()) {
            translation.document().edit(document -> document.put("status", "superseded"));
            return writer(List.of(translation.document())).run();
        }
        translation.document().edit(document -> versions.replaced().forEach(older -> relate(document, older)));
        Future<DeliveryResult> done = writer(original()).run();
        for (List<ResourceUpdate> chunk : chunks()) {
            done = done.compose(
                    result -> ifDelivered(result, () -> writer(chunk).run()));
        }
        return done.compose(
                result -> ifDelivered(result, () -> supersede(patient, versions.replaced(), result.entries())));
    }

    /** Returns the updates that store the document and the encounter of its header. */
    private List<ResourceUpdate> original() {
        ResourceUpdate document = translation.document();
        if (translation.visit().isEmpty()) {
            return List.of(document);
        }
        ResourceUpdate visit = translation.visit().get();
        document.edit(resource -> resource.withObjectProperty("context")
                .putArray("encounter")
                .addObject()
                .put("reference", visit.placeholder()));
        // The two resources refer to each other, and an update can refer only to resources that precede it.
        return List.of(visit, document, visit);
    }

    private static Future<DeliveryResult> ifDelivered(DeliveryResult result, Supplier<Future<DeliveryResult>> next) {
        return result.state() == MessageState.DELIVERED ? result.then(next) : Future.succeededFuture(result);
    }

    private static void relate(ObjectNode document, ObjectNode older) {
        ArrayNode relations = document.withArrayProperty("relatesTo");
        if (relations.findValuesAsText("reference").contains(path(older))) {
            return;
        }
        relations
                .valueStream()
                .filter(relation -> relation.path("code").asText().equals("replaces")
                        && !relation.path("target").has("reference")
                        && relation.at("/target/identifier").equals(older.get("masterIdentifier")))
                .findFirst()
                .orElseGet(() -> relations.addObject().put("code", "replaces"))
                .withObjectProperty("target")
                .put("reference", path(older));
    }

    /** Packs the groups of entries into transactions. Each starts with a mention of the document, to refer to it. */
    private List<List<ResourceUpdate>> chunks() {
        ResourceUpdate document = translation.document();
        ResourceUpdate mention = new ResourceUpdate(document.type(), document.key(), document.identifiers());
        List<List<ResourceUpdate>> chunks = new ArrayList<>();
        for (List<ResourceUpdate> group : translation.groups()) {
            if (chunks.isEmpty() || chunks.get(chunks.size() - 1).size() + group.size() > ENTRIES_PER_WRITE) {
                chunks.add(new ArrayList<>(List.of(mention)));
            }
            List<ResourceUpdate> chunk = chunks.get(chunks.size() - 1);
            Set<ResourceUpdate> present = new HashSet<>(chunk);
            group.stream().filter(present::add).forEach(chunk::add);
        }
        return chunks;
    }

    /**
     * Retracts the entries of replaced documents that the new document does not repeat, and then marks those documents
     * as superseded. A new document without entries, such as a scan, retracts nothing.
     */
    private Future<DeliveryResult> supersede(String patient, List<ObjectNode> replaced, List<String> written) {
        List<ObjectNode> documents = replaced.stream()
                .filter(older -> older.path("status").asText().equals("current"))
                .toList();
        Set<String> sources = documents.stream().map(DocumentWriter::path).collect(Collectors.toSet());
        Set<String> repeated = written.stream()
                .map(entry -> entry.replaceFirst("/_history/.*", ""))
                .collect(Collectors.toSet());
        boolean retracts = !documents.isEmpty()
                && !(translation.groups().isEmpty() && translation.leftOut().isEmpty());
        List<Future<List<ObjectNode>>> searches = retracts
                ? EntryUpdates.TYPES.stream().map(type -> search(type, patient)).toList()
                : List.of();
        return Future.all(searches).compose(all -> {
            List<ObjectNode> changed = new ArrayList<>(searches.stream()
                    .flatMap(search -> search.result().stream())
                    .filter(entry -> !repeated.contains(path(entry))
                            && sources.contains(EntryUpdates.extension(entry, EntryUpdates.SOURCE_DOCUMENT)
                                    .at("/valueReference/reference")
                                    .asText()))
                    .toList());
            changed.forEach(EntryUpdates::retract);
            documents.forEach(older -> changed.add(older.put("status", "superseded")));
            Future<DeliveryResult> done = Future.succeededFuture(DeliveryResult.delivered(List.of()));
            for (int from = 0; from < changed.size(); from += ENTRIES_PER_WRITE) {
                UpdateBundleBuilder builder = new UpdateBundleBuilder(patient, List.of());
                changed.subList(from, Math.min(changed.size(), from + ENTRIES_PER_WRITE))
                        .forEach(builder::add);
                done = done.compose(result -> ifDelivered(result, () -> fhir.write(builder.bundle("batch"))));
            }
            return done;
        });
    }

    private Future<List<ObjectNode>> search(String type, String patient) {
        return patient.isEmpty() ? Future.succeededFuture(List.of()) : fhir.search(type, Map.of("patient", patient));
    }

    private PatientDataWriter writer(List<ResourceUpdate> entries) {
        return new PatientDataWriter(
                fhir,
                new PatientResourceUpdates(translation.patient(), PatientResourceUpdates.Role.MENTIONS, entries),
                organization);
    }

    private static String path(JsonNode resource) {
        return resource.path("resourceType").asText() + "/"
                + resource.path("id").asText();
    }
}

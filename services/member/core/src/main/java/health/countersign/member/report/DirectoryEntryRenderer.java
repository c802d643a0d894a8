package health.countersign.member.report;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.Bytes;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.DirectoryRepository;
import health.countersign.store.entry.ResourceRepository;
import java.util.stream.Stream;

/** Renders the entries of provider directories to which a card refers, for the REST API. */
record DirectoryEntryRenderer(ResourceAccessPolicy access) {
    /**
     * Adds the field {@code directory} to a finished response, unless it would be empty. Only the resources in the
     * response are considered, because a provider that a hidden entry names must stay hidden too.
     */
    void addTo(ObjectNode body) {
        Stream<Bytes> shown =
                body.findValues("resource").stream().map(FhirJsonCodec::bytes).map(Bytes::of);
        ResourceRepository resources = new ResourceRepository(access.session());
        for (CurrentResourceVersion entry : new DirectoryRepository(resources).referencedBy(shown, access::allows)) {
            ResourceRepository.Content content = resources.content(entry);
            body.withArray("directory")
                    .addObject()
                    .put("reference", entry.globalReference())
                    .put("card", entry.card().value())
                    .put("type", entry.type())
                    .put("id", entry.id())
                    .put("version", content.change().hex())
                    .put("author", content.author().value())
                    .putRawValue("resource", CardJsonRenderer.raw(content.body()));
        }
    }
}

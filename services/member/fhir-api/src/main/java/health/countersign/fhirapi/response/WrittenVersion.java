package health.countersign.fhirapi.response;

import health.countersign.domain.ChangeId;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.entry.ResourceRepository.Content;
import health.countersign.store.entry.WrittenEntryFinder.WrittenEntry;

/**
 * A version of a FHIR resource that a change wrote.
 *
 * @param entry the type and id under which the resource is stored on its card, as {@code Type/id}
 */
public record WrittenVersion(String entry, RenderedResource resource, boolean created) {
    /** Returns the version of the resource that the given change wrote. */
    public static WrittenVersion of(
            ResourceRepository resources, FhirResourceRenderer renderer, WrittenEntry written, ChangeId change) {
        Content content = resources.versions(written.resource()).stream()
                .filter(version -> version.change().equals(change))
                .findFirst()
                .orElseThrow();
        return of(written, renderer.render(written.resource(), content));
    }

    /** Returns a written version whose JSON is empty, for a client that does not want the resource in the response. */
    public static WrittenVersion withoutContent(WrittenEntry written, ChangeId change) {
        CurrentResourceVersion resource = written.resource();
        return of(
                written,
                new RenderedResource(resource.type(), resource.name(), resource.card(), change, written.changed(), ""));
    }

    private static WrittenVersion of(WrittenEntry written, RenderedResource rendered) {
        return new WrittenVersion(rendered.type() + "/" + written.resource().id(), rendered, written.created());
    }

    public boolean hasContent() {
        return !resource.json().isEmpty();
    }
}

package health.countersign.store.entry;

import health.countersign.domain.SiteId;
import health.countersign.fhir.value.FhirReference;
import java.util.List;
import java.util.Optional;

/**
 * Gives each site its own FHIR ids, although all sites of a host share one index. The id of a site's entry is stored
 * with the site's name as a prefix. Other readers see the entry's global id, and a site sees the global id of each
 * entry that it has not created.
 */
final class SiteEntryNames {
    /** A FHIR id cannot contain this character. */
    private static final String SEPARATOR = "/";

    private SiteEntryNames() {}

    /** Returns the stored form of an id that a site, or else the member itself, has chosen. */
    static String stored(Optional<SiteId> site, String id) {
        return site.map(own -> own.name() + SEPARATOR + id).orElse(id);
    }

    /** Returns the stored forms that an id in a request can have, with the reader's own first. */
    static List<String> candidates(Optional<SiteId> reader, String id) {
        if (id.contains(SEPARATOR)) {
            return List.of();
        }
        return reader.isPresent() && FhirReference.isGloballyUnique(id)
                ? List.of(stored(reader, id), id)
                : List.of(stored(reader, id));
    }

    /** Returns the id that a reader sees for a stored one, or empty if the reader sees the global id. */
    static Optional<String> shown(Optional<SiteId> reader, String stored) {
        String prefix = stored(reader, "");
        return Optional.of(stored)
                .filter(name -> name.startsWith(prefix))
                .map(name -> name.substring(prefix.length()))
                .filter(name -> !name.contains(SEPARATOR));
    }
}

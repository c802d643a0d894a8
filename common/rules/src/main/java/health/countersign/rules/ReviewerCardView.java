package health.countersign.rules;

import health.countersign.domain.Section;
import health.countersign.fhir.value.FhirReference;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One organization's view of a card while it reviews a change. It holds the current resources of the sections that the
 * organization can read, including resources from earlier changes that are still pending. A resource can have several
 * pending versions. In that case, the view shows the version on which the reviewed change is based. If there is no such
 * version, it shows the latest.
 */
public interface ReviewerCardView {
    /** Returns whether this organization can read the section. If not, this view has none of its entries. */
    boolean canRead(Section section);

    /**
     * Returns the entry that a reference within the card points to, or empty if it does not exist or is not readable.
     */
    Optional<CardEntry> find(FhirReference reference);

    /**
     * Resolves a reference to a resource that the reviewed change can rely on. The resource must be committed, or come
     * from a change that the reviewed change depends on. Other pending changes are ignored, because they may already
     * have been rejected.
     */
    Optional<CardEntry> findInBase(FhirReference reference);

    /** Returns the card's entries of a FHIR resource type, in the order in which this organization received them. */
    Stream<CardEntry> entries(String type);

    /**
     * Returns whether this organization can read every section. Only then does a failed lookup prove that a resource is
     * not on the card.
     */
    default boolean canReadAll() {
        return Stream.of(Section.values()).allMatch(this::canRead);
    }
}

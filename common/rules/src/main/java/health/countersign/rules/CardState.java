package health.countersign.rules;

import health.countersign.domain.Section;
import health.countersign.fhir.value.FhirReference;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One organization's view of a card while it reviews a change. It holds the current entries of the sections that the
 * organization can read, whether committed or proposed before that change. If several versions of an entry are pending,
 * it shows the one that the change builds on, or else the latest.
 */
public interface CardState {
    /** Returns whether this organization can read the section. If not, this view has none of its entries. */
    boolean canRead(Section section);

    /**
     * Returns the entry that a reference within the card points to, or empty if it does not exist or is not readable.
     */
    Optional<CardEntry> find(FhirReference reference);

    /**
     * Resolves a reference only among the entries that the reviewed change builds on: committed ones, and those of the
     * changes that it requires. Other proposals may have been rejected without this organization knowing yet.
     */
    Optional<CardEntry> findInBase(FhirReference reference);

    /** Returns the entries of a FHIR type in the order of their arrival. */
    Stream<CardEntry> entries(String type);

    /**
     * Returns whether this organization can read every section, in which case an entry that is not found does not
     * exist.
     */
    default boolean canReadAll() {
        return Stream.of(Section.values()).allMatch(this::canRead);
    }
}

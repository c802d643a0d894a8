package health.countersign.rules;

import health.countersign.domain.ChangeId;
import health.countersign.domain.Section;
import health.countersign.fhir.value.FhirReference;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The resources of a card that an organization sees while it reviews a change. The view covers only the sections that
 * the organization can read. It includes resources from earlier changes that are not committed yet.
 *
 * <p>A resource can have several uncommitted versions. If the reviewed change is based on one of them, the view shows
 * that version. Otherwise it shows the latest version.
 *
 * <p>{@link #find} and {@link #entries(String, Set)} can also return claims, responses and payments from the patient's
 * linked cards. These have ids that do not occur on the reviewed card.
 */
public interface ReviewerCardView {
    /** Returns whether this organization can read the section. If not, this view has none of its entries. */
    boolean canRead(Section section);

    /**
     * Returns the entry that a reference within the card points to, or empty if it does not exist or is not readable.
     */
    Optional<CardEntry> find(FhirReference reference);

    /**
     * Resolves a reference to a resource that the change under review can rely on. Such a resource is either committed,
     * or written by a change that the reviewed change depends on. Resources from other uncommitted changes are ignored,
     * because those changes might already have been rejected.
     */
    Optional<CardEntry> findInBase(FhirReference reference);

    /**
     * Returns whether a change of the card is restricted. This view may then lack the entries that the change wrote.
     */
    boolean isRestricted(ChangeId change);

    /**
     * Returns whether a reference points to a charge, an account, an invoice or a Coverage that exists, but that this
     * organization may be unable to read. A response or a payment cannot rely on such an entry.
     */
    default boolean isWithheld(FhirReference reference, String referringType) {
        return false;
    }

    /** Returns the card's entries of a FHIR resource type, in the order in which this organization received them. */
    Stream<CardEntry> entries(String type);

    /**
     * Returns the entries of {@link #entries(String)} that have at least one of the given {@link LookupKeys}. Use this
     * method for types of which a card can have thousands, because a view can answer it without reading them all.
     */
    default Stream<CardEntry> entries(String type, Set<String> keys) {
        return entries(type).filter(entry -> entry.hasAnyKey(keys));
    }

    /** Returns the lookup keys together with the other ids by which linked cards know the same claims and responses. */
    default Set<String> withAliases(Set<String> keys) {
        return keys;
    }

    /** Returns whether this view has taken an entry from a linked card. */
    default boolean isOnLinkedCard(CardEntry entry) {
        return false;
    }

    /**
     * Returns whether the card or a linked card may have claims, responses or payments that this view lacks. A rule
     * must then not conclude that such an entry does not exist.
     */
    default boolean mayLackBillingEntries() {
        return !canRead(Section.BILLING) || !canRead(Section.INSURANCE);
    }

    /**
     * Returns whether this organization can read every section. Only then does a failed lookup prove that a resource is
     * not on the card.
     */
    default boolean canReadAll() {
        return Stream.of(Section.values()).allMatch(this::canRead);
    }
}

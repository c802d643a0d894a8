package health.countersign.rules;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import health.countersign.fhir.value.FhirReference;
import health.countersign.rules.resource.DisclosedEntryFields;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A decrypted change as input to the review rules. Its content has been checked against its signed header.
 *
 * @param touches the items that the change modifies. Each key names a resource, such as {@code Observation/123}, or a
 *     business event, such as {@code paid|Claim/9}. The value identifies the version on which the author based the
 *     update, and is empty for a new item. The caller has checked that these are exactly the items that the signed
 *     header declares.
 * @param citations excerpts of committed resources, which the author attached as evidence for the reviewers. Only
 *     excerpts that were verified against the ledger are included.
 * @param authorization the append time and the authors; empty without the protocol feature {@code authorization}
 */
public record ProposedChange(
        CardId card,
        Section section,
        OrganizationId author,
        String reason,
        List<CardEntry> entries,
        Map<String, Optional<ChangeId>> touches,
        List<DisclosedEntryFields> citations,
        Optional<AuthorizationContext> authorization) {

    public ProposedChange {
        entries = List.copyOf(entries);
        touches = Map.copyOf(touches);
        citations = List.copyOf(citations);
    }

    /** Returns this change with the context that the rules about prior authorizations need. */
    public ProposedChange withAuthorization(AuthorizationContext context) {
        return new ProposedChange(card, section, author, reason, entries, touches, citations, Optional.of(context));
    }

    /**
     * Returns the excerpt of the referenced resource that the author attached to this change, if there is one. An
     * excerpt discloses selected fields to the reviewers, with proof that those fields were committed.
     */
    public Optional<DisclosedEntryFields> findCitation(FhirReference reference) {
        return citations.stream()
                .filter(cited -> reference.refersTo(cited.type(), cited.id()))
                .findFirst();
    }

    /** Finds the entry that a reference points to. Looks in this change first, and then on the card. */
    public Optional<CardEntry> resolve(FhirReference reference, ReviewerCardView card) {
        return findEntry(reference).or(() -> card.find(reference));
    }

    private Optional<CardEntry> findEntry(FhirReference reference) {
        for (CardEntry entry : entries) {
            if (reference.refersTo(entry.type(), entry.id())) {
                return Optional.of(entry);
            }
        }
        return Optional.empty();
    }

    /** Returns this change's entries of a type. */
    public List<CardEntry> entries(String type) {
        List<CardEntry> found = new ArrayList<>();
        for (CardEntry entry : entries) {
            if (entry.type().equals(type)) {
                found.add(entry);
            }
        }
        return found;
    }

    /**
     * Returns the card's other resources that have the same type as the given entry and one of the {@link LookupKeys},
     * in the state that they will have after this change. Resources that are canceled or entered in error are excluded.
     */
    public Stream<CardEntry> activeSiblings(CardEntry entry, Set<String> keys, ReviewerCardView card) {
        return siblings(entry, keys, card).filter(other -> !other.isWithdrawn());
    }

    /** Returns the resources of {@link #activeSiblings}, and also those that are canceled or entered in error. */
    public Stream<CardEntry> siblings(CardEntry entry, Set<String> keys, ReviewerCardView card) {
        return entriesAfter(entry.type(), keys, card)
                .filter(other -> !other.name().equals(entry.name()));
    }

    /** Returns the resources of a type that have one of the {@link LookupKeys}, as they will be after this change. */
    public Stream<CardEntry> entriesAfter(String type, Set<String> keys, ReviewerCardView card) {
        Set<String> allKeys = card.withAliases(keys);
        Stream<CardEntry> stored = card.entries(type, allKeys)
                .filter(other -> entries.stream().noneMatch(own -> own.name().equals(other.name())));
        return Stream.concat(stored, entries(type).stream().filter(other -> other.hasAnyKey(allKeys)));
    }

    /**
     * Returns whether an entry came before one of this change's entries. Of two duplicates, only the later one is at
     * fault. The stored entries come first, then this change's updates, and then its new entries.
     */
    public boolean precedes(CardEntry other, CardEntry entry) {
        int position = entries.indexOf(other);
        boolean isNew = base(entry.name()).isEmpty();
        return position < 0 || (base(other.name()).isEmpty() == isNew ? position < entries.indexOf(entry) : isNew);
    }

    /**
     * Returns the version of an entry that this change replaces. A version is identified by the id of the change that
     * wrote it. Returns empty if the entry is new, or if this change does not touch it.
     *
     * @param name the name of an entry, such as {@code Observation/123}, or of a business event, such as {@code
     *     paid|Claim/9}
     */
    public Optional<ChangeId> base(String name) {
        return touches.getOrDefault(name, Optional.empty());
    }

    /** Returns the stored version that one of this change's entries replaces, if this organization can read it. */
    public Optional<CardEntry> replacedVersion(CardEntry entry, ReviewerCardView card) {
        return base(entry.name()).flatMap(base -> card.findInBase(FhirReference.of(entry.name())));
    }

    /**
     * Returns the type of a referenced resource. These sources are tried in order:
     *
     * <ol>
     *   <li>the reference itself
     *   <li>the excerpts of committed resources that the author attached as evidence
     *   <li>the resources that the change writes
     * </ol>
     */
    public Optional<String> typeOf(FhirReference reference) {
        return reference
                .type()
                .or(() -> findCitation(reference).map(DisclosedEntryFields::type))
                .or(() -> findEntry(reference).map(CardEntry::type));
    }
}

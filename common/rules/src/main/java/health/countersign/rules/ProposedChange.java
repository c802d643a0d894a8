package health.countersign.rules;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import health.countersign.fhir.value.FhirReference;
import health.countersign.rules.resource.CitedEntry;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A decrypted change as input to the review rules. Its content has been checked against its signed header.
 *
 * @param touches a map whose key is a touched name, such as {@code Observation/123} or {@code paid|Claim/9}. The value
 *     is the last change to that name that the author saw, or empty for a new name. The caller has checked that the
 *     names match the header's touches exactly.
 * @param citations fields of other resources that the author disclosed with proofs; only those verified against the
 *     ledger are included
 */
public record ProposedChange(
        CardId card,
        Section section,
        OrganizationId author,
        String reason,
        List<CardEntry> entries,
        Map<String, Optional<ChangeId>> touches,
        List<CitedEntry> citations) {

    public ProposedChange {
        entries = List.copyOf(entries);
        touches = Map.copyOf(touches);
        citations = List.copyOf(citations);
    }

    /**
     * Returns the fields that the change's author disclosed from the referenced resource, with proof that they were
     * committed. Returns empty if the change includes no such proof for that resource.
     */
    public Optional<CitedEntry> findCitation(FhirReference reference) {
        return citations.stream()
                .filter(cited -> reference.refersTo(cited.type(), cited.id()))
                .findFirst();
    }

    /** Resolves a reference to an entry of this change, or else to an entry of the card. */
    public Optional<CardEntry> resolve(FhirReference reference, ReviewerCardView card) {
        return entries.stream()
                .filter(entry -> reference.refersTo(entry.type(), entry.id()))
                .findFirst()
                .or(() -> card.find(reference));
    }

    /**
     * Returns the card's other resources of the same type, as they will be after this change. Canceled resources and
     * those entered in error are excluded.
     */
    public Stream<CardEntry> activeSiblings(CardEntry entry, ReviewerCardView card) {
        Set<String> replaced = entries.stream().map(CardEntry::name).collect(Collectors.toSet());
        return Stream.concat(
                        card.entries(entry.type()).filter(other -> !replaced.contains(other.name())), entries.stream())
                .filter(other -> other.type().equals(entry.type()))
                .filter(other -> !other.name().equals(entry.name()) && !other.isWithdrawn());
    }

    /**
     * Returns the version on which this change's update of a name, such as {@code Observation/123}, is based. A version
     * is identified by the change that wrote it. Returns empty if the name is new, or if this change does not touch it.
     */
    public Optional<ChangeId> base(String name) {
        return touches.getOrDefault(name, Optional.empty());
    }

    /**
     * Returns the resource type of a reference's target. The type is taken from the reference itself if possible.
     * Otherwise the target is looked up among the resources that the change includes proofs for, and then among the
     * resources that it writes.
     */
    public Optional<String> typeOf(FhirReference reference) {
        return reference
                .type()
                .or(() -> findCitation(reference).map(CitedEntry::type))
                .or(() -> entries.stream()
                        .filter(entry -> reference.refersTo(entry.type(), entry.id()))
                        .map(CardEntry::type)
                        .findFirst());
    }
}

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
 * @param touches maps each touched name ({@code Observation/123}, {@code paid|Claim/9}) to the earlier change that the
 *     author saw as its current version, or to empty for a new name. The caller has checked that the names match the
 *     header's touches exactly.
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
     * Returns the citation (disclosed fields, with proof that they were committed) of the resource that a reference
     * points to, or empty if this change has none.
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
     * Returns the earlier change that the author saw as the current version of a touched name, such as {@code
     * Observation/123}. Returns empty if the name is new or not touched.
     */
    public Optional<ChangeId> base(String name) {
        return touches.getOrDefault(name, Optional.empty());
    }

    /**
     * Returns the resource type of a reference's target. Looks in the reference itself, then in this change's citations
     * (proven excerpts of other resources), then in its own resources.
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

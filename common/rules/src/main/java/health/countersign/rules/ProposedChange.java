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
 * A change as its reviewers see it: decrypted, checked against its header, and with verified citations.
 *
 * @param touches each name that the header touches ({@code Observation/123}, {@code paid|Claim/9}) mapped to its base,
 *     which is empty for a new name. The caller has checked that these correspond exactly to the header's keys.
 * @param citations only the citations that were verified against the ledger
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

    /** Returns the citation of the entry that a reference within the card points to. */
    public Optional<CitedEntry> findCitation(FhirReference reference) {
        return citations.stream()
                .filter(cited -> reference.refersTo(cited.type(), cited.id()))
                .findFirst();
    }

    /** Resolves a reference to an entry of this change, or else to an entry of the card. */
    public Optional<CardEntry> resolve(FhirReference reference, CardState card) {
        return entries.stream()
                .filter(entry -> reference.refersTo(entry.type(), entry.id()))
                .findFirst()
                .or(() -> card.find(reference));
    }

    /** Returns the other entries of the same type that are not withdrawn, as they will be after this change. */
    public Stream<CardEntry> activeSiblings(CardEntry entry, CardState card) {
        Set<String> replaced = entries.stream().map(CardEntry::name).collect(Collectors.toSet());
        return Stream.concat(
                        card.entries(entry.type()).filter(other -> !replaced.contains(other.name())), entries.stream())
                .filter(other -> other.type().equals(entry.type()))
                .filter(other -> !other.name().equals(entry.name()) && !other.isWithdrawn());
    }

    /** Returns the base that the author declared for a touched name, or empty if the name is new or not touched. */
    public Optional<ChangeId> base(String name) {
        return touches.getOrDefault(name, Optional.empty());
    }

    /**
     * Returns the resource type of a reference's target, taken from the reference itself, a citation or an entry of
     * this change.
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

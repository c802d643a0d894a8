package health.countersign.member.submit;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Citation;
import health.countersign.domain.DisclosableField;
import health.countersign.domain.Epoch;
import health.countersign.domain.Handover;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.Relationship;
import health.countersign.domain.Section;
import health.countersign.fhir.value.FhirReference;
import health.countersign.member.billing.BilledCare;
import health.countersign.member.billing.ConfidentialCare;
import health.countersign.rules.CardEntry;
import health.countersign.rules.ProposedChange;
import health.countersign.rules.resource.DisclosedEntryFields;
import health.countersign.rules.resource.ResourceSectionTable;
import health.countersign.store.content.Content;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A change as requested by a caller, before it is signed.
 *
 * @param opens the parties of the card, if the change creates the card
 * @param resources the entries as parsed JSON, in entry order. They are parsed in advance to keep signing short,
 *     because signing blocks other writes.
 * @param facts business events that may be recorded only once, such as paying a claim. They are added to the facts that
 *     are derived from the entries.
 * @param bases the versions that the caller saw. The key is an item's name, such as {@code Type/id}. The value is the
 *     change that wrote the version, or empty if the caller saw no version.
 * @param requires changes that must be committed before or together with this one. They are added to the dependencies
 *     that are derived from FHIR references.
 * @param handover the card's new parties, if the change replaces them
 */
public record Submission(
        CardId card,
        Optional<Parties> opens,
        Section section,
        String reason,
        List<Content.Entry> entries,
        List<JsonNode> resources,
        Set<String> facts,
        BilledCare care,
        Map<String, Optional<ChangeId>> bases,
        Set<ChangeId> requires,
        Duration deadline,
        Optional<Handover> handover) {
    public Submission {
        entries = List.copyOf(entries);
        resources = List.copyOf(resources);
        facts = Set.copyOf(facts);
        bases = Map.copyOf(bases);
        requires = Set.copyOf(requires);
        if (deadline.isNegative() || deadline.isZero() || deadline.compareTo(Header.MAX_DEADLINE) > 0) {
            throw new IllegalArgumentException("the deadline must be positive and at most 30 days");
        }
    }

    /**
     * Creates a submission that writes one entry to an existing card. It is for changes that this service generates
     * itself.
     */
    public static Submission of(
            CardId card, String reason, Content.Entry entry, Duration deadline, Optional<Handover> handover) {
        return new Submission(
                card,
                Optional.empty(),
                ResourceSectionTable.r4().sectionOf(entry.type()),
                reason,
                List.of(entry),
                List.of(entry.resource()),
                Set.of(),
                BilledCare.NONE,
                Map.of(),
                Set.of(),
                deadline,
                handover);
    }

    public List<Citation> citations() {
        return care.citations();
    }

    /** Returns the member that this submission adds to the card in a rescue. */
    public Optional<OrganizationId> substitute() {
        return handover.flatMap(Handover::substitute);
    }

    /** Returns whether the submission becomes a change with a {@link Relationship}. */
    boolean needsRelationship(Epoch epoch) {
        return epoch.hasRelationships(section) && resources.stream().anyMatch(ConfidentialCare::canCover);
    }

    /** Returns the submission as input to the review rules. See {@link ProposedChange} for the parameters. */
    ProposedChange asProposed(
            OrganizationId author, Map<String, Optional<ChangeId>> touches, List<DisclosedEntryFields> cited) {
        List<CardEntry> proposed = resources.stream()
                .map(resource -> CardEntry.proposed(resource, section))
                .toList();
        return new ProposedChange(card, section, author, reason, proposed, touches, cited, Optional.empty());
    }

    /** Returns the names of the entries, as {@code Type/id}. */
    Set<String> names() {
        return entries.stream().map(Content.Entry::name).collect(Collectors.toSet());
    }

    /**
     * Returns whether this submission includes a citation for the referenced entry. A citation discloses fields of a
     * committed entry, together with a proof.
     */
    public boolean cites(FhirReference reference) {
        return citations().stream().anyMatch(citation -> shows(citation, reference));
    }

    /** Returns whether a citation (fields of a committed change, with proof) covers the referenced entry. */
    public static boolean shows(Citation citation, FhirReference reference) {
        return citation.opened().stream()
                .filter(leaf -> leaf.field() == DisclosableField.ID)
                .anyMatch(leaf -> isShown(citation, leaf.entry(), reference));
    }

    private static boolean isShown(Citation citation, int entry, FhirReference reference) {
        return citation.value(entry, DisclosableField.ID).equals(Optional.of(reference.id()))
                && (reference.type().isEmpty()
                        || reference.type().equals(citation.value(entry, DisclosableField.TYPE)));
    }

    /** Returns a copy of this submission with other entries. */
    public Submission withEntries(List<Content.Entry> other) {
        List<JsonNode> parsed = other.stream().map(Content.Entry::resource).toList();
        return new Submission(
                card, opens, section, reason, other, parsed, facts, care, bases, requires, deadline, handover);
    }

    /** Returns a copy of this submission with other base versions. */
    public Submission withBases(Map<String, Optional<ChangeId>> other) {
        return new Submission(
                card, opens, section, reason, entries, resources, facts, care, other, requires, deadline, handover);
    }

    /** Returns a copy of this submission that is committed only after the given change. */
    Submission requiring(ChangeId change) {
        Set<ChangeId> all = Stream.concat(requires.stream(), Stream.of(change)).collect(Collectors.toSet());
        return new Submission(
                card, opens, section, reason, entries, resources, facts, care, bases, all, deadline, handover);
    }

    /** Returns a copy of this submission with additional citations (proofs that referenced entries were committed). */
    public Submission withCitations(List<Citation> more) {
        return withCare(new BilledCare(
                Stream.concat(citations().stream(), more.stream()).toList(), care.confidential()));
    }

    /** Returns a copy of this submission with other evidence about the billed care. */
    public Submission withCare(BilledCare other) {
        return new Submission(
                card, opens, section, reason, entries, resources, facts, other, bases, requires, deadline, handover);
    }
}

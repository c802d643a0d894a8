package health.countersign.claims.confidential;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Citation;
import health.countersign.domain.Section;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.FoundReference;
import health.countersign.member.billing.BilledCare;
import health.countersign.member.billing.ConfidentialCare;
import health.countersign.member.card.ChangeContentDecryptor;
import health.countersign.member.card.RestrictedEntryAccess;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.submit.ConfidentialCareResolver;
import health.countersign.member.submit.Submission;
import health.countersign.rules.resource.RequiredCitationFinder;
import health.countersign.rules.resource.ResourceSectionTable;
import health.countersign.store.content.Content;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.ledger.CardTable;
import health.countersign.store.proposal.ProposalTable;
import health.countersign.store.proposal.TouchVersionTable;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Plans the confidential versions of the billing and insurance entries that this organization wrote on a card. */
public record ClaimRestrictionPlanner(LocalMember self, SqlSession session, CardId card) {
    private static final List<Section> SECTIONS = List.of(Section.BILLING, Section.INSURANCE);
    private static final Duration DEADLINE = Duration.ofDays(1);

    /** Returns whether one of this organization's changes to those sections is undecided. */
    boolean hasPendingChange() {
        return SECTIONS.stream()
                .flatMap(section -> new TouchVersionTable(session).pending(card, section).stream())
                .flatMap(change -> new ProposalTable(session).summary(change).stream())
                .anyMatch(change -> change.author().equals(self.id()));
    }

    /** Returns the current entries that are not confidential, as one submission for each change, oldest first. */
    public List<Submission> candidates() {
        if (new CardTable(session).parties(card).filter(self::isAmong).isEmpty()) {
            return List.of();
        }
        ResourceRepository resources = new ResourceRepository(session);
        ResourceSectionTable table = ResourceSectionTable.r4();
        Map<ChangeId, List<CurrentResourceVersion>> byChange = table.types().stream()
                .filter(type -> SECTIONS.contains(table.sectionOf(type)))
                .flatMap(type -> resources.ofCard(card, type).stream())
                .sorted(Comparator.comparing(CurrentResourceVersion::version))
                .collect(Collectors.groupingBy(resources::change, LinkedHashMap::new, Collectors.toList()));
        return byChange.entrySet().stream()
                .flatMap(change -> RestrictedEntryAccess.findHeader(session, change.getKey()).stream()
                        .filter(header -> header.author().equals(self.id()) && !header.isConfidentialClaim())
                        .map(header -> candidate(change.getKey(), change.getValue())))
                .toList();
    }

    private Submission candidate(ChangeId change, List<CurrentResourceVersion> current) {
        ResourceRepository resources = new ResourceRepository(session);
        List<Content.Entry> entries = current.stream()
                .map(entry -> new Content.Entry(
                        entry.type(), entry.id(), resources.content(entry).body()))
                .toList();
        return submission(change, entries, BilledCare.NONE);
    }

    /**
     * Returns one change for each entry that must become confidential. It repeats the entry and its citations exactly.
     *
     * @param assessed one of the {@link #candidates}, in which the entries that state restricted facts are marked
     */
    public List<Submission> plan(Submission assessed) {
        Map<String, ConfidentialCare> confidential = ConfidentialCareResolver.resolve(self, session, assessed);
        if (confidential.isEmpty()) {
            return List.of();
        }
        ChangeId base = assessed.bases().values().iterator().next().orElseThrow();
        List<Citation> citations = citations(base);
        return assessed.entries().stream()
                .filter(entry -> confidential.containsKey(entry.name()))
                .map(entry -> submission(
                        base,
                        List.of(entry),
                        new BilledCare(
                                citedBy(entry, citations), Map.of(entry.name(), confidential.get(entry.name())))))
                .toList();
    }

    private List<Citation> citations(ChangeId change) {
        return new ProposalTable(session)
                .find(change)
                .flatMap(stored -> new ChangeContentDecryptor(self, session)
                        .read(stored.header(), stored.ciphertext())
                        .opened())
                .map(opened -> opened.content().citations())
                .orElse(List.of());
    }

    private static List<Citation> citedBy(Content.Entry entry, List<Citation> citations) {
        List<FhirReference> care = RequiredCitationFinder.requiredBy(entry.resource())
                .map(FoundReference::reference)
                .toList();
        return citations.stream()
                .filter(citation -> care.stream().anyMatch(reference -> Submission.shows(citation, reference)))
                .toList();
    }

    private Submission submission(ChangeId base, List<Content.Entry> entries, BilledCare care) {
        return new Submission(
                card,
                Optional.empty(),
                ResourceSectionTable.r4().sectionOf(entries.get(0).type()),
                "made confidential",
                entries,
                entries.stream().map(Content.Entry::resource).toList(),
                Set.of(),
                care,
                entries.stream().collect(Collectors.toMap(Content.Entry::name, entry -> Optional.of(base))),
                Set.of(),
                DEADLINE,
                Optional.empty());
    }
}

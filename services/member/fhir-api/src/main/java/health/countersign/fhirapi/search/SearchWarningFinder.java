package health.countersign.fhirapi.search;

import health.countersign.domain.CardId;
import health.countersign.domain.HistoryScope;
import health.countersign.domain.Section;
import health.countersign.fhir.search.SearchParamType;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhirapi.search.ResourceSearch.Match;
import health.countersign.fhirapi.search.ResourceSearch.SearchResult;
import health.countersign.member.access.PrivacyNotice;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.importgap.ImportGapFinder;
import health.countersign.member.link.IdentityWarningFinder;
import health.countersign.member.reviewer.ResubmittableProposalDetector;
import health.countersign.rules.resource.DirectoryContentPolicy;
import health.countersign.rules.resource.ResourceSectionTable;
import health.countersign.store.ErasureTable;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.PendingEntryFinder;
import health.countersign.store.entry.PendingEntryFinder.PendingEntry;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.ledger.MissingContentTable;
import health.countersign.store.ledger.PartialCardTable;
import health.countersign.store.ledger.PartialCardTable.Cause;
import health.countersign.store.proposal.ProposalTable;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the reasons why a response may be incomplete: pending changes, unreadable content, and sections that this
 * organization is not allowed to read.
 */
public record SearchWarningFinder(
        SqlSession session, ResourceAccessPolicy access, OrganizationDataVisibility visibility) {
    private static final String PATIENT = "Patient";
    /**
     * The maximum number of changes to examine for one search across all patients. They are examined to decide whether
     * the search result needs a warning that it may be incomplete.
     */
    private static final int MAX_EXAMINED = 200;

    /**
     * Returns warnings about data that may be missing from a search result. The check includes the resource types that
     * {@code _include} and {@code _revinclude} add.
     */
    List<SearchWarning> of(SearchQuery query, SearchResult searchResult) {
        String type = query.type().orElseThrow();
        SearchWarningCollector collector = new SearchWarningCollector(access);
        if (searchResult.scope().cards().isEmpty()) {
            collectForAllCards(collector, query, searchResult.scope().filters());
        } else {
            collectForCards(collector, searchResult.scope().cards(), type);
        }
        if (!query.chains().isEmpty()) {
            collectForChains(collector, type, searchResult.scope());
        }
        List<CurrentResourceVersion> page =
                searchResult.matches().stream().map(Match::resource).toList();
        Set<CardId> shown = page.stream().map(CurrentResourceVersion::card).collect(Collectors.toSet());
        shown.forEach(card -> PrivacyNotice.ofLock(access, card).ifPresent(collector::addNotice));
        query.includes().stream()
                .flatMap(include -> includedTypes(include, page))
                .distinct()
                .filter(ResourceSectionTable.r4()::supports)
                .forEach(includedType -> collectForCards(collector, shown, includedType));
        Set<CardId> people = new HashSet<>(searchResult.scope().cards());
        people.addAll(searchResult.scope().chainResult().evaluatedCards());
        if (type.equals(PATIENT) && !query.criteria().isEmpty()) {
            people.addAll(shown);
        }
        collectIdentity(collector, people);
        return collector.toWarnings(visibility);
    }

    /**
     * Adds warnings if the patient might have another card that the response omits. An unreadable change to the
     * identity section also causes a warning, because the change might link to another card.
     */
    private void collectIdentity(SearchWarningCollector collector, Set<CardId> cards) {
        collector.addUnreadable(cards.stream()
                .flatMap(card -> new MissingContentTable(session).of(card).stream())
                .filter(missing -> missing.section() == Section.IDENTITY));
        collector.addIdentityWarnings(new IdentityWarningFinder(session).of(cards));
    }

    /**
     * Collects the warnings for each resource type in a chained search parameter, because missing data at any step can
     * hide matches.
     */
    private void collectForChains(SearchWarningCollector collector, String type, ResourceSearch.Scope scope) {
        Set<CardId> cards = new HashSet<>(scope.cards());
        cards.addAll(scope.chainResult().evaluatedCards());
        collectForCards(collector, scope.chainResult().evaluatedCards(), type);
        for (ChainedSearch.Step step : scope.chainResult().steps()) {
            collectForCards(collector, step.allowedCards().orElse(cards), step.type());
            if (scope.cards().isEmpty() && step.allowedCards().isEmpty() && visibility.reads(step.type())) {
                collectForAllCards(collector, step.type(), step.wanted());
            }
        }
    }

    /**
     * Returns the resource types that an {@code _include} or {@code _revinclude} parameter would add to a page with
     * these resources.
     */
    private static Stream<String> includedTypes(IncludeParameter include, List<CurrentResourceVersion> page) {
        if (include.reverse()) {
            return Stream.of(include.source());
        }
        return page.stream()
                .flatMap(resource -> include.parameters().stream()
                        .flatMap(parameter -> resource.search().of(parameter.name()).stream()))
                .flatMap(reference -> FhirReference.of(reference).type().stream())
                .filter(type -> include.target().map(type::equals).orElse(true));
    }

    /**
     * Returns the warnings to send with a 404 response. They explain why the resource might exist although it was not
     * found.
     */
    List<SearchWarning> of(String type, String name) {
        SearchWarningCollector collector = new SearchWarningCollector(access);
        if (ResourceSectionTable.r4().supports(type)) {
            collectForAllCards(collector, type, entry -> entry.id().equals(name));
            new ResourceRepository(session)
                    .find(type, name)
                    .flatMap(locked -> PrivacyNotice.ofLock(access, locked.card()))
                    .ifPresent(collector::addNotice);
        }
        return collector.toWarnings(visibility);
    }

    /** Returns the warnings for a read of one resource or its history. */
    List<SearchWarning> of(CurrentResourceVersion resource) {
        Section section = ResourceSectionTable.r4().sectionOf(resource.card(), resource.type());
        SearchWarningCollector collector = new SearchWarningCollector(access);
        collector.addUnreadable(new MissingContentTable(session)
                .of(resource.card()).stream().filter(each -> each.section() == section));
        collectPartial(collector, resource.card(), section);
        collector.addUndecided(undecided(resource.card(), section)
                .filter(change -> change.entry()
                        .map(entry -> entry.type().equals(resource.type())
                                && entry.id().equals(resource.id()))
                        .orElse(true)));
        if (resource.type().equals(PATIENT)) {
            collectIdentity(collector, Set.of(resource.card()));
        }
        return collector.toWarnings(visibility);
    }

    /** Returns the warnings for a read of all of a person's cards. An empty set of types means all resource types. */
    List<SearchWarning> of(Set<CardId> cards, Set<String> types) {
        SearchWarningCollector collector = new SearchWarningCollector(access);
        if (types.isEmpty()) {
            EnumSet.allOf(Section.class).forEach(section -> collectForCards(collector, cards, section, change -> true));
        } else {
            types.stream()
                    .filter(ResourceSectionTable.r4()::supports)
                    .collect(Collectors.groupingBy(
                            (String type) -> ResourceSectionTable.r4().sectionOf(type),
                            TreeMap::new,
                            Collectors.toList()))
                    .forEach((section, own) -> collectForCards(
                            collector, cards, section, change -> own.stream().anyMatch(change::mayHaveType)));
        }
        collectIdentity(collector, cards);
        return Stream.concat(collector.toWarnings(visibility).stream(), importGaps(cards, types))
                .toList();
    }

    private Stream<SearchWarning> importGaps(Set<CardId> cards, Set<String> types) {
        return cards.stream()
                .filter(card -> visibility.reads().test(Section.MEDICAL))
                .flatMap(card -> new ImportGapFinder(access).of(card).stream())
                .filter(gap -> types.isEmpty() || ImportGapFinder.concerns(gap, types))
                .map(gap -> new SearchWarning("incomplete", ImportGapFinder.CODE, ImportGapFinder.message(gap)))
                .distinct();
    }

    /** Returns the warnings that apply to all cards of a bulk export of the given types. */
    public List<SearchWarning> ofExportedTypes(List<String> types) {
        SearchWarningCollector collector = new SearchWarningCollector(access);
        types.stream()
                .map(ResourceSectionTable.r4()::sectionOf)
                .filter(visibility.reads().negate())
                .forEach(collector::addClosed);
        return collector.toWarnings(visibility);
    }

    /** Returns the warnings for one card of a bulk export, without those of {@link #ofExportedTypes}. */
    public List<SearchWarning> ofExportedCard(CardId card, List<String> types) {
        SearchWarningCollector collector = new SearchWarningCollector(access);
        types.stream()
                .filter(type -> !card.isDirectory() || DirectoryContentPolicy.allowsType(type))
                .map(type -> ResourceSectionTable.r4().sectionOf(card, type))
                .distinct()
                .forEach(section -> collectForCards(
                        collector,
                        Set.of(card),
                        section,
                        change -> types.stream().anyMatch(change::mayHaveType)));
        if (!card.isDirectory()) {
            collectIdentity(collector, Set.of(card));
        }
        return collector.toWarnings(visibility.withoutGlobalGaps());
    }

    /** Returns the warnings about patients whom a list may lack, because their Patient is pending or unreadable. */
    public List<SearchWarning> ofUnlistedPatients() {
        SearchWarningCollector collector = new SearchWarningCollector(access);
        collectForAllCards(collector, PATIENT, patient -> true);
        return collector.toWarnings(visibility.withoutGlobalGaps());
    }

    private void collectForCards(SearchWarningCollector collector, Collection<CardId> cards, String type) {
        collectForCards(
                collector, cards, ResourceSectionTable.r4().sectionOf(type), change -> change.mayHaveType(type));
    }

    private void collectForCards(
            SearchWarningCollector collector,
            Collection<CardId> cards,
            Section section,
            Predicate<PendingEntry> filter) {
        if (!visibility.reads().test(section)) {
            collector.addClosed(section);
            return;
        }
        if (section == Section.MEDICAL) {
            PrivacyNotice.ofWithheld(access, cards).ifPresent(collector::addNotice);
        }
        for (CardId card : cards) {
            collector.addUnreadable(
                    new MissingContentTable(session).of(card).stream().filter(each -> each.section() == section));
            collector.addUndecided(undecided(card, section).filter(filter));
            collectPartial(collector, card, section);
        }
    }

    private void collectPartial(SearchWarningCollector collector, CardId card, Section section) {
        PrivacyNotice.ofLock(access, card).ifPresent(collector::addNotice);
        visibility
                .epoch()
                .flatMap(epoch -> PrivacyNotice.ofPause(access, epoch, card))
                .ifPresent(collector::addNotice);
        new PartialCardTable(session)
                .of(card).stream()
                        .filter(cause -> cause != Cause.READER_ONLY
                                && (cause != Cause.HISTORY_NOT_SHARED || !HistoryScope.isAlwaysShared(section)))
                        .forEach(collector::addPartial);
        new ErasureTable(session)
                .of(card).stream()
                        .map(ErasureTable.LatestErasure::section)
                        .filter(section::equals)
                        .forEach(collector::addErased);
    }

    /**
     * Returns the entries that may still be written to a card's section. These are the entries of pending changes and
     * of expired changes. Expired changes are included because their author can propose them again.
     */
    Stream<PendingEntry> undecided(CardId card, Section section) {
        return Stream.concat(
                new PendingEntryFinder(session).of(card, section).stream(),
                new PendingEntryFinder(session)
                        .ended(card, section).stream()
                                .filter(ended -> new ProposalTable(session)
                                        .find(ended.change())
                                        .filter(proposal ->
                                                ResubmittableProposalDetector.endedUndecided(session, proposal))
                                        .isPresent()));
    }

    /**
     * Collects the warnings for a search across all cards. A search such as {@code Observation?patient=123} can miss
     * results if Patient 123 is not available yet. This method therefore also warns about pending or unreadable changes
     * that might contain the Patient.
     */
    private void collectForAllCards(
            SearchWarningCollector collector, SearchQuery query, Predicate<CurrentResourceVersion> filter) {
        String type = query.type().orElseThrow();
        collectForAllCards(collector, type, filter);
        Set<String> named = query.criteria().stream()
                .filter(criterion -> criterion.parameter().kind() == SearchParamType.REFERENCE)
                .flatMap(criterion -> criterion.values().stream())
                .map(value -> value.substring(value.lastIndexOf('/') + 1))
                .collect(Collectors.toSet());
        if (!named.isEmpty() && ResourceSectionTable.r4().sectionOf(type) != Section.IDENTITY) {
            collectForAllCards(collector, PATIENT, patient -> named.contains(patient.id()));
        }
    }

    private void collectForAllCards(
            SearchWarningCollector collector, String type, Predicate<CurrentResourceVersion> filter) {
        Section section = ResourceSectionTable.r4().sectionOf(type);
        collector.addUnreadable(new MissingContentTable(session).of(section, MAX_EXAMINED).stream());
        collector.addUndecided(
                possibleMatches(new PendingEntryFinder(session).of(section, type, MAX_EXAMINED), filter));
        collector.addUndecided(
                possibleMatches(new PendingEntryFinder(session).expired(section, type, MAX_EXAMINED), filter));
    }

    /**
     * Returns the pending entries that might match a search, so that the client can be warned about them. A list of
     * {@code MAX_EXAMINED} entries is returned unfiltered, so that it always causes a warning. Such a list may have
     * been truncated, and the missing part could contain a match.
     */
    private static Stream<PendingEntry> possibleMatches(
            List<PendingEntry> changes, Predicate<CurrentResourceVersion> filter) {
        return changes.stream()
                .filter(change -> changes.size() == MAX_EXAMINED
                        || change.entry().map(filter::test).orElse(true));
    }
}

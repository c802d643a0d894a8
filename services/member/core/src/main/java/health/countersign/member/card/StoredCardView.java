package health.countersign.member.card;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Header;
import health.countersign.domain.ProtocolFeature;
import health.countersign.domain.Section;
import health.countersign.domain.TouchKey;
import health.countersign.fhir.value.FhirReference;
import health.countersign.member.identity.LocalMember;
import health.countersign.rules.CardEntry;
import health.countersign.rules.ReviewerCardView;
import health.countersign.rules.resource.ResourceSectionTable;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.EntryTable.EntryVersion;
import health.countersign.store.entry.EntryTable.LiveVersion;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.LookupKeyIndex;
import health.countersign.store.proposal.TouchVersionTable;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A view of a card in the local database. It shows the card's committed entries, with the entries of pending proposals
 * applied on top of them.
 */
public final class StoredCardView implements ReviewerCardView {
    /** The types to which a visit or a bill of another relationship can refer. */
    private static final Set<String> REFERABLE_TYPES = Set.of("Account", "ChargeItem", "Coverage", "Invoice");

    private final LocalMember self;
    private final EntryTable entries;
    private final ParsedEntryCache resources;
    private final CardId card;
    private final Set<ChangeId> dependencies;
    private final boolean includeOwn;
    /** Caches the versions that each id can resolve to, because several review rules look up the same references. */
    private final Map<String, List<LiveVersion>> versionsById = new HashMap<>();

    private final Map<String, List<CardEntry>> entriesByType = new HashMap<>();
    private final Map<String, TypeView> viewsByType = new HashMap<>();

    private StoredCardView(
            LocalMember self,
            SqlSession session,
            ParsedEntryCache resources,
            CardId card,
            Set<ChangeId> dependencies,
            boolean includeOwn) {
        this.self = self;
        this.entries = new EntryTable(session);
        this.resources = resources;
        this.card = card;
        this.dependencies = dependencies;
        this.includeOwn = includeOwn;
    }

    /**
     * Returns the card as a reviewer sees it while reviewing a change.
     *
     * @param needs the changes that the reviewed change depends on
     */
    public static StoredCardView underReview(
            LocalMember self, SqlSession session, ParsedEntryCache resources, CardId card, Set<ChangeId> needs) {
        return new StoredCardView(self, session, resources, card, needs, false);
    }

    /**
     * Returns the card as this organization sees it when writing a change. The view includes this organization's own
     * changes, even those that have not reached Kafka yet.
     */
    public static StoredCardView forAuthor(
            LocalMember self, SqlSession session, ParsedEntryCache resources, CardId card) {
        return new StoredCardView(self, session, resources, card, Set.of(), true);
    }

    /** Returns the card as an author sees it while it reviews its own change, which depends on the given changes. */
    public static StoredCardView underOwnReview(
            LocalMember self, SqlSession session, ParsedEntryCache resources, CardId card, Set<ChangeId> needs) {
        return new StoredCardView(self, session, resources, card, needs, true);
    }

    /** Reads the entries with these ids together, so that their lookups need no further queries. */
    public void prefetch(Stream<String> ids) {
        List<String> unread = ids.distinct()
                .filter(id -> FhirReference.isId(id) && !versionsById.containsKey(id))
                .toList();
        Map<String, List<LiveVersion>> found = entries.liveVersions(card, unread, includeOwn).stream()
                .collect(Collectors.groupingBy(live -> live.version().id()));
        unread.forEach(id -> versionsById.put(id, found.getOrDefault(id, List.of())));
    }

    @Override
    public boolean canRead(Section section) {
        return self.reads(section);
    }

    @Override
    public Optional<CardEntry> find(FhirReference reference) {
        return stored(reference).map(resources::entry);
    }

    /** Returns the entry version that a reference resolves to. */
    public Optional<EntryVersion> stored(FhirReference reference) {
        return reference.isLocal() ? resolve(reference) : Optional.empty();
    }

    @Override
    public Optional<CardEntry> findInBase(FhirReference reference) {
        if (!reference.isLocal()) {
            return Optional.empty();
        }
        return last(proposed(reference).stream().filter(this::isDependency))
                .or(() -> current(reference))
                .map(resources::entry);
    }

    @Override
    public boolean isRestricted(ChangeId change) {
        return RestrictedEntryAccess.findHeader(entries.session(), change)
                .flatMap(Header::audience)
                .isPresent();
    }

    @Override
    public boolean isWithheld(FhirReference reference, String referringType) {
        SqlSession session = entries.session();
        return self.epoch().allows(ProtocolFeature.RELATIONSHIPS)
                && ResourceSectionTable.r4().sectionOf(referringType) != Section.INSURANCE
                && !referringType.startsWith("Payment")
                && reference.type().filter(REFERABLE_TYPES::contains).stream()
                        .flatMap(type -> new ChangeKeyFinder(self, session)
                                .index(card, ResourceSectionTable.r4().sectionOf(type)).stream()
                                        .map(index -> TouchKey.of(index.array(), type + "/" + reference.id())))
                        .anyMatch(key ->
                                new TouchVersionTable(session).latest(card, key).isPresent());
    }

    @Override
    public boolean mayLackBillingEntries() {
        MissingBillingEntryDetector missing = new MissingBillingEntryDetector(entries.session(), card);
        return ReviewerCardView.super.mayLackBillingEntries() || missing.lacksEntries() || missing.isWithheldFrom(self);
    }

    private Optional<EntryVersion> resolve(FhirReference reference) {
        List<EntryVersion> proposed = proposed(reference);
        return last(proposed.stream().filter(this::isDependency))
                .or(() -> last(proposed.stream()))
                .or(() -> current(reference));
    }

    private List<EntryVersion> proposed(FhirReference reference) {
        return versions(reference, true).toList();
    }

    private Optional<EntryVersion> current(FhirReference reference) {
        return versions(reference, false).findFirst();
    }

    private Stream<EntryVersion> versions(FhirReference reference, boolean proposed) {
        return versionsById.computeIfAbsent(reference.id(), id -> entries.liveVersions(card, id, includeOwn)).stream()
                .filter(live -> live.proposed() == proposed)
                .map(LiveVersion::version)
                .filter(entry -> reference.refersTo(entry.type(), entry.id()));
    }

    private boolean isDependency(EntryVersion entry) {
        return dependencies.contains(entry.change());
    }

    @Override
    public Stream<CardEntry> entries(String type) {
        return entriesByType.computeIfAbsent(type, key -> view(type).readAll()).stream();
    }

    @Override
    public Stream<CardEntry> entries(String type, Set<String> keys) {
        return view(type).find(keys);
    }

    /** Returns the ids of the entries of a type that have the given id or global id. */
    Stream<String> idsOf(String type, String name) {
        Optional<String> local = stored(new FhirReference(FhirReference.Kind.LOCAL, Optional.of(type), name))
                .map(EntryVersion::id);
        Optional<String> global = FhirReference.isGlobalId(name) ? view(type).findId(name) : Optional.empty();
        return Stream.concat(local.stream(), global.stream());
    }

    /** Returns this view together with the claims, responses and payments of the patient's linked cards. */
    public ReviewerCardView withLinkedCards() {
        return new LinkedCardsView(card, this, () -> {
            Map<CardId, StoredCardView> linked = new LinkedHashMap<>();
            new LinkedCardFinder(entries.session())
                    .person(card).undisputed().stream()
                            .filter(other -> !other.equals(card))
                            .forEach(other -> linked.put(
                                    other,
                                    new StoredCardView(
                                            self, entries.session(), resources, other, Set.of(), includeOwn)));
            return linked;
        });
    }

    private TypeView view(String type) {
        return viewsByType.computeIfAbsent(
                type,
                key -> new TypeView(
                        new LookupKeyIndex(entries.session(), card),
                        resources,
                        type,
                        dependencies,
                        entries.proposed(card, type, includeOwn)));
    }

    private static Optional<EntryVersion> last(Stream<EntryVersion> versions) {
        return versions.reduce((earlier, later) -> later);
    }
}

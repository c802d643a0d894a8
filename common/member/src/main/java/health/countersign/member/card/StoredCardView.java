package health.countersign.member.card;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Header;
import health.countersign.domain.Section;
import health.countersign.fhir.value.FhirReference;
import health.countersign.member.identity.LocalMember;
import health.countersign.rules.CardEntry;
import health.countersign.rules.ReviewerCardView;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.EntryTable.EntryVersion;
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
    private final LocalMember self;
    private final EntryTable entries;
    private final ParsedEntryCache resources;
    private final CardId card;
    private final Set<ChangeId> dependencies;
    private final boolean includeOwn;
    /** Caches the entry that each reference resolves to, because several review rules look up the same references. */
    private final Map<FhirReference, Optional<EntryVersion>> resolved = new HashMap<>();

    private final Map<FhirReference, Optional<EntryVersion>> committed = new HashMap<>();
    private final Map<String, List<CardEntry>> entriesByType = new HashMap<>();
    private List<EntryVersion> proposed;
    private Map<String, List<EntryVersion>> proposedById;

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
        return reference.isLocal() ? resolved.computeIfAbsent(reference, this::resolve) : Optional.empty();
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

    private Optional<EntryVersion> resolve(FhirReference reference) {
        List<EntryVersion> proposed = proposed(reference);
        return last(proposed.stream().filter(this::isDependency))
                .or(() -> last(proposed.stream()))
                .or(() -> current(reference));
    }

    private List<EntryVersion> proposed(FhirReference reference) {
        if (proposedById == null) {
            proposedById = proposed().stream().collect(Collectors.groupingBy(EntryVersion::id));
        }
        return proposedById.getOrDefault(reference.id(), List.of()).stream()
                .filter(entry -> reference.refersTo(entry.type(), entry.id()))
                .toList();
    }

    private List<EntryVersion> proposed() {
        if (proposed == null) {
            proposed = entries.proposed(card, includeOwn);
        }
        return proposed;
    }

    private Optional<EntryVersion> current(FhirReference reference) {
        return committed.computeIfAbsent(reference, key -> entries.current(card, key.type(), key.id()));
    }

    private boolean isDependency(EntryVersion entry) {
        return dependencies.contains(entry.change());
    }

    @Override
    public Stream<CardEntry> entries(String type) {
        return entriesByType.computeIfAbsent(type, this::list).stream();
    }

    private List<CardEntry> list(String type) {
        Map<String, EntryVersion> latest = new LinkedHashMap<>();
        entries.current(card, type).forEach(entry -> latest.put(entry.name(), entry));
        proposed().stream().filter(entry -> entry.type().equals(type)).forEach(entry -> {
            EntryVersion existing = latest.get(entry.name());
            boolean keep = existing != null && isDependency(existing) && !isDependency(entry);
            if (!keep) {
                latest.put(entry.name(), entry);
            }
        });
        return latest.values().stream().map(resources::entry).toList();
    }

    private static Optional<EntryVersion> last(Stream<EntryVersion> versions) {
        return versions.reduce((earlier, later) -> later);
    }
}

package health.countersign.fhirapi.plan;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.fhirapi.plan.BundleRequest.Entry;
import health.countersign.rules.resource.EntryVersionMatcher;
import health.countersign.rules.resource.FhirJson;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.entry.StoredResource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the stored entry that a resource in a Bundle updates. A source URL or UUID is enough, because the local id is
 * derived from it. No mapping has to be stored, so every organization finds the entry again, even after rebuilding its
 * database. A plain id from an imported file is not enough: the content must match too.
 */
final class EntryMatcher {
    private static final String PATIENT = "Patient";
    private static final String TYPE = "resourceType";

    private final ResourceRepository resources;
    private final EntryTable entries;
    private final OrganizationId self;
    private final Predicate<String> writable;
    /** The entries that the Bundle creates or updates, by card, type and id. */
    private final Map<String, EntryPlanState> taken = new HashMap<>();

    private final Map<String, LegacyEntryMatcher> legacyMatchers = new HashMap<>();

    /**
     * Creates a matcher for one Bundle.
     *
     * @param writable tests whether this organization may write a resource type
     */
    EntryMatcher(SqlSession session, OrganizationId self, Predicate<String> writable) {
        this.resources = new ResourceRepository(session);
        this.entries = new EntryTable(session);
        this.self = self;
        this.writable = writable;
    }

    /**
     * The location of a Bundle entry on its card.
     *
     * @param id the id on the card
     * @param known the stored entry; empty for a new one
     * @param twin the index of another Bundle entry that describes the same resource
     */
    record EntryLocation(String id, Optional<StoredResource> known, Optional<Integer> twin) {
        /** Returns the id by which FHIR clients know the entry, or will know it. */
        String name() {
            return known.map(StoredResource::name).orElse(id);
        }
    }

    /** Returns the location on a card of an entry whose id was assigned by an earlier attempt at the same request. */
    EntryLocation locateById(CardId card, String type, String name) {
        Optional<StoredResource> known =
                resources.find(type, name).filter(stored -> stored.card().equals(card));
        return new EntryLocation(known.map(StoredResource::id).orElse(name), known, Optional.empty());
    }

    /** Returns the entry, on any card, that this organization wrote from the same source URL or UUID. */
    Optional<StoredResource> findOwn(Entry entry) {
        SourceId source = SourceId.of(entry);
        return source.isGlobal()
                ? Stream.of(source.id(), source.alternativeId(self, 1))
                        .flatMap(id -> resources.find(entry.type(), id).stream())
                        .filter(this::isOurs)
                        .findFirst()
                : Optional.empty();
    }

    /** Locates an entry on its card, and assigns it a free id if it is new. */
    EntryLocation locate(CardId card, EntryPlanState entryPlan) {
        String type = entryPlan.entry.type();
        if (entryPlan.known.isPresent()
                || (entryPlan.entry.isUpdate() && entryPlan.entry.condition().isEmpty())) {
            String id = entryPlan.known.map(StoredResource::id).orElse(entryPlan.name);
            return new EntryLocation(id, entryPlan.known, twin(taken.putIfAbsent(key(card, type, id), entryPlan)));
        }
        SourceId source = SourceId.of(entryPlan.entry);
        String id = entryPlan.name;
        for (int attempt = 1; ; attempt++) {
            EntryPlanState other = taken.get(key(card, type, id));
            Optional<StoredResource> stored = resources.onCard(card, Optional.of(type), id);
            String next = source.alternativeId(self, attempt);
            if (other != null && isSame(source, entryPlan.tree(), other.tree())) {
                return new EntryLocation(id, stored, twin(other));
            }
            if (other == null
                    && (stored.isPresent()
                            ? isSame(source, entryPlan.tree(), stored.get())
                            : isFree(card, source, entryPlan, id, next))) {
                Optional<StoredResource> known = stored.or(() -> findLegacy(card, source, entryPlan));
                String resolvedId = known.map(StoredResource::id).orElse(id);
                taken.put(key(card, type, resolvedId), entryPlan);
                return new EntryLocation(resolvedId, known, Optional.empty());
            }
            id = next;
        }
    }

    /**
     * Returns whether a new entry may take the id that it has in an imported file. It may not if a pending change uses
     * that id for a different entry. Nor may it if the entry is already stored under the next alternative id.
     */
    private boolean isFree(CardId card, SourceId source, EntryPlanState entryPlan, String id, String next) {
        String type = entryPlan.entry.type();
        return source.isGlobal()
                || (entries.undecided(card, type, id, self)
                                .map(undecided -> FhirJson.read(undecided.body()))
                                .filter(undecided -> !isSame(source, entryPlan.tree(), undecided))
                                .isEmpty()
                        && resources
                                .onCard(card, Optional.of(type), next)
                                .filter(stored -> isSame(source, entryPlan.tree(), stored))
                                .isEmpty());
    }

    private static Optional<Integer> twin(EntryPlanState other) {
        return Optional.ofNullable(other).map(entryPlan -> entryPlan.index);
    }

    private static String key(CardId card, String type, String id) {
        return card.value() + " " + type + "/" + id;
    }

    private static boolean isSame(SourceId source, JsonNode one, JsonNode other) {
        return source.isGlobal()
                || one.path(TYPE).asText().equals(PATIENT)
                || EntryVersionMatcher.isLikelyMatch(one, other);
    }

    /**
     * Returns whether a resource is a version of a stored entry. If another organization wrote the stored entry, the
     * content must be equal. That restriction does not apply to types that this organization cannot write.
     */
    private boolean isSame(SourceId source, JsonNode sent, StoredResource stored) {
        JsonNode known = resources.tree(stored);
        return (isSame(source, sent, known) && (!writable.test(stored.type()) || isOurs(stored)))
                || ResourceNormalizer.withoutReferences(sent).equals(ResourceNormalizer.withoutReferences(known));
    }

    private boolean isOurs(StoredResource stored) {
        return resources.versions(stored).stream()
                .anyMatch(version -> version.author().equals(self));
    }

    /**
     * Finds an entry that an earlier version of this program stored under an id that is not derived from its source.
     */
    private Optional<StoredResource> findLegacy(CardId card, SourceId source, EntryPlanState entryPlan) {
        String type = entryPlan.entry.type();
        return source.sent().isEmpty()
                ? Optional.empty()
                : legacyMatchers
                        .computeIfAbsent(key(card, type, ""), key -> new LegacyEntryMatcher(resources, card, type))
                        .candidates(source, entryPlan.tree())
                        .filter(stored -> !taken.containsKey(key(card, type, stored.id())))
                        .filter(stored -> isSame(source, entryPlan.tree(), stored))
                        .findFirst();
    }
}

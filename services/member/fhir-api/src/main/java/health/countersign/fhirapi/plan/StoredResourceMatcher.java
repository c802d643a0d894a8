package health.countersign.fhirapi.plan;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.domain.Participant;
import health.countersign.fhirapi.plan.BundleRequest.Entry;
import health.countersign.member.merge.ServerAssignedFieldRemover;
import health.countersign.platform.http.ProblemException;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.rules.resource.ProviderIdentityComparator;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.ResourceRepository;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the stored resource that a Bundle entry updates.
 *
 * <p>If the sending system identifies the entry by a URL or UUID, the stored resource's id is computed from that value.
 * No mapping table is needed, so the lookup works at every organization, even after a database rebuild.
 *
 * <p>An entry from an imported file may have only a plain id such as {@code 123}. Such an entry matches the stored
 * resource with that id only if the two also match in content.
 */
final class StoredResourceMatcher {
    /** The maximum number of different entries of one Bundle and card that may have the same id. */
    private static final int MAX_ENTRIES_PER_ID = 100;

    private final ResourceRepository resources;
    private final EntryTable entries;
    private final Participant self;
    private final Predicate<String> writable;
    private final SourceVersionComparator versions;
    private final UnusedIdFinder ids;
    /**
     * The resources that this Bundle creates or updates. Each key combines a resource's card, type and id, and maps to
     * the Bundle entry that writes the resource.
     */
    private final Map<String, EntryPlanState> taken = new HashMap<>();

    private final Map<String, LegacyEntryMatcher> legacyMatchers = new HashMap<>();

    /**
     * Creates a matcher for one Bundle.
     *
     * @param writable tests whether this organization may write a resource type
     */
    StoredResourceMatcher(
            SqlSession session,
            Participant self,
            Predicate<String> writable,
            SourceVersionComparator versions,
            UnusedIdFinder ids) {
        this.ids = ids;
        this.versions = versions;
        this.resources = new ResourceRepository(session);
        this.entries = new EntryTable(session);
        this.self = self;
        this.writable = writable;
    }

    /**
     * Describes where a Bundle entry is stored on its card.
     *
     * @param id the resource's id on the card
     * @param known the stored resource that the entry updates; empty for a new resource
     * @param twin the index of another Bundle entry that describes the same resource
     */
    record EntryLocation(String id, Optional<CurrentResourceVersion> known, Optional<Integer> twin) {
        /** Returns the FHIR id of the entry. For a new entry, this is the id that it will have once it is stored. */
        String name() {
            // An import resolves other ids only within its Bundle, and a directory entry is not on the patient's card.
            return known.map(stored -> stored.isInDirectory() ? stored.globalId() : stored.name())
                    .orElse(id);
        }
    }

    /**
     * Finds where a Bundle entry is stored on a card. The parameter {@code name} is the resource id that FHIR clients
     * see. A retried request calls this method so that the entry keeps the id from the first attempt.
     */
    EntryLocation locateById(CardId card, String type, String name) {
        Optional<CurrentResourceVersion> known =
                resources.find(type, name).filter(stored -> stored.card().equals(card));
        return new EntryLocation(known.map(CurrentResourceVersion::id).orElse(name), known, Optional.empty());
    }

    /**
     * Finds the resource that this organization stored earlier from the same source URL or UUID as the given Bundle
     * entry. All cards are searched, so the result may belong to another patient.
     */
    Optional<CurrentResourceVersion> findOwn(int index, Entry entry) {
        SourceResourceIdentity source = SourceResourceIdentity.of(entry);
        return source.isGlobal()
                ? Stream.of(source.id(), source.alternativeId(self.member(), 1))
                        .filter(id -> ids.mayBeUsed(index, id))
                        .flatMap(id -> resources.find(entry.type(), id).stream())
                        .filter(this::isOurs)
                        .findFirst()
                : Optional.empty();
    }

    /** Returns whether a patient's card already holds a copy of the provider that a Bundle entry describes. */
    boolean hasCopy(CardId card, EntryPlanState provider) {
        if (provider.entry.condition().isPresent()) {
            return resources.ofCard(card, provider.entry.type()).stream()
                    .anyMatch(copy -> ProviderIdentityComparator.isSame(provider.tree(), resources.tree(copy)));
        }
        // A separate matcher is needed, because locating an entry reserves its id.
        return new StoredResourceMatcher(resources.session(), self, writable, versions, ids)
                .locate(card, provider)
                .known()
                .isPresent();
    }

    /** Finds where a Bundle entry is stored on its card. If the entry is a new resource, assigns it an unused id. */
    EntryLocation locate(CardId card, EntryPlanState entryPlan) {
        String type = entryPlan.entry.type();
        if (entryPlan.known.isPresent() || entryPlan.entry.isUpdateById()) {
            String id = entryPlan.known.map(CurrentResourceVersion::id).orElse(entryPlan.name);
            return new EntryLocation(id, entryPlan.known, twin(taken.putIfAbsent(key(card, type, id), entryPlan)));
        }
        entryPlan.known = entryPlan
                .sameAddress
                .filter(stored -> stored.card().equals(card) && !taken.containsKey(key(card, type, stored.id())))
                .filter(stored -> isVersionOf(entryPlan, stored));
        return entryPlan.known.isPresent() ? locate(card, entryPlan) : locateByAddress(card, entryPlan);
    }

    /** Returns whether an entry is a version of a stored resource that this organization sent with the same address. */
    boolean isVersionOf(EntryPlanState entryPlan, CurrentResourceVersion stored) {
        return isVersionOf(SourceResourceIdentity.of(entryPlan.entry), entryPlan, stored);
    }

    /** Earlier versions count too, because an old export that is sent again must not add an entry. */
    private boolean isVersionOf(
            SourceResourceIdentity source, EntryPlanState entryPlan, CurrentResourceVersion stored) {
        Predicate<JsonNode> matches = earlier -> versions.isVersion(source, entryPlan, stored.card(), earlier);
        return matches.test(resources.tree(stored))
                || (source.isGlobal()
                        && resources.versions(stored).stream()
                                .filter(version -> version.writtenBy().equals(self))
                                .anyMatch(version -> matches.test(FhirJsonCodec.read(version.body()))));
    }

    /** Tries the preferred id and then the fallback ids, until one is unused or belongs to the same resource. */
    private EntryLocation locateByAddress(CardId card, EntryPlanState entryPlan) {
        String type = entryPlan.entry.type();
        SourceResourceIdentity source = SourceResourceIdentity.of(entryPlan.entry);
        String id = entryPlan.name;
        int rivals = 0;
        for (int attempt = 1; rivals < MAX_ENTRIES_PER_ID; attempt++) {
            EntryPlanState other = taken.get(key(card, type, id));
            boolean mayBeUsed = ids.mayBeUsed(entryPlan.index, card, id);
            Optional<CurrentResourceVersion> stored =
                    mayBeUsed ? resources.onCard(card, Optional.of(type), id) : Optional.empty();
            String next = source.alternativeId(self.member(), attempt);
            if (other != null && versions.isVersion(source, entryPlan, other)) {
                return new EntryLocation(id, stored, twin(other));
            }
            if (other == null
                    && (stored.isPresent()
                            ? isSame(source, entryPlan, stored.get())
                            : ((!mayBeUsed && source.isGlobal()) || isFree(card, source, entryPlan, id, next)))) {
                Optional<CurrentResourceVersion> known = stored.or(() -> findLegacy(card, source, entryPlan));
                String resolvedId = known.map(CurrentResourceVersion::id).orElse(id);
                taken.put(key(card, type, resolvedId), entryPlan);
                return new EntryLocation(resolvedId, known, Optional.empty());
            }
            rivals += other == null ? 0 : 1;
            id = next;
        }
        throw new ProblemException(
                422,
                "id-reused",
                "Id used too often",
                "More than " + MAX_ENTRIES_PER_ID + " different resources of this Bundle have the same fullUrl or id."
                        + " Give each resource its own.");
    }

    /**
     * Returns whether an imported resource can be stored under {@code id}. The caller has already checked that no
     * committed resource on the card has this id. The id is still unusable in two cases:
     *
     * <ul>
     *   <li>A pending change uses {@code id} for a different resource.
     *   <li>An earlier import stored the same resource under the fallback id {@code next}, so using {@code id} now
     *       would create a duplicate.
     * </ul>
     */
    private boolean isFree(
            CardId card, SourceResourceIdentity source, EntryPlanState entryPlan, String id, String next) {
        String type = entryPlan.entry.type();
        if (source.isGlobal() && !source.isUuid()) {
            return true;
        }
        return entries.undecided(card, type, id, self).stream()
                        .allMatch(undecided ->
                                versions.isVersion(source, entryPlan, card, FhirJsonCodec.read(undecided.body())))
                && (source.isGlobal()
                        || resources
                                .onCard(card, Optional.of(type), next)
                                .filter(stored -> isSame(source, entryPlan, stored))
                                .isEmpty());
    }

    private static Optional<Integer> twin(EntryPlanState other) {
        return Optional.ofNullable(other).map(entryPlan -> entryPlan.index);
    }

    private static String key(CardId card, String type, String id) {
        return card.value() + " " + type + "/" + id;
    }

    /**
     * Returns whether a received resource is a version of the given stored resource. Normally a likely match is enough.
     *
     * <p>A stricter check keeps a wrong match from overwriting another organization's data. It applies if this
     * organization may write the resource type but has never written this resource. The two resources must then be
     * equal, apart from references and {@code meta.source}.
     */
    private boolean isSame(SourceResourceIdentity source, EntryPlanState entryPlan, CurrentResourceVersion stored) {
        return isVersionOf(source, entryPlan, stored)
                && (!writable.test(stored.type())
                        || isOurs(stored)
                        || ServerAssignedFieldRemover.withoutReferences(entryPlan.tree())
                                .equals(ServerAssignedFieldRemover.withoutReferences(resources.tree(stored))));
    }

    /** Returns whether this organization has written a version of a resource. */
    boolean isOurs(CurrentResourceVersion stored) {
        return resources.versions(stored).stream()
                .anyMatch(version -> version.writtenBy().equals(self));
    }

    /**
     * Finds a stored resource that matches the Bundle entry but was written by an older release. Older releases did not
     * derive resource ids from the source URL or UUID, so the normal lookup by id misses such a resource.
     */
    private Optional<CurrentResourceVersion> findLegacy(
            CardId card, SourceResourceIdentity source, EntryPlanState entryPlan) {
        String type = entryPlan.entry.type();
        return source.sent().isEmpty() || resources.isEmpty(card)
                ? Optional.empty()
                : legacyMatchers
                        .computeIfAbsent(key(card, type, ""), key -> new LegacyEntryMatcher(resources, card, type))
                        .candidates(source, entryPlan.tree())
                        .filter(stored -> !taken.containsKey(key(card, type, stored.id())))
                        .filter(stored -> isSame(source, entryPlan, stored))
                        .findFirst();
    }
}

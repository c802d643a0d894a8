package health.countersign.member.profile;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.domain.Epoch;
import health.countersign.domain.MemberProfile;
import health.countersign.domain.OrganizationId;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.ledger.MissingContentTable;
import health.countersign.store.ledger.SiteCardTable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the profiles of members from the founding document and the directories. An instance serves one request. */
public final class ProfileRepository {
    private final Epoch epoch;
    private final ResourceRepository resources;
    private final Map<OrganizationId, Map<OrganizationId, MemberProfile>> cache = new HashMap<>();

    public ProfileRepository(Epoch epoch, SqlSession session) {
        this.epoch = epoch;
        this.resources = new ResourceRepository(session);
    }

    /** Returns the profiles that apply for a member: its own, and those that it has accepted. */
    public Map<OrganizationId, MemberProfile> acceptedBy(OrganizationId member) {
        return cache.computeIfAbsent(member, this::load);
    }

    /**
     * Returns the profiles that apply for a member if it stores the given resource. They replace the founding profiles
     * of the same members.
     *
     * @throws IllegalArgumentException if the resource is not a valid profile
     */
    public Map<OrganizationId, MemberProfile> statedIn(JsonNode resource, OrganizationId owner) {
        ProfileResource stored = new ProfileResource(resource);
        Map<OrganizationId, MemberProfile> profiles = new HashMap<>(founding());
        profiles.putAll(stored.accepted());
        if (stored.hasOwn()) {
            profiles.put(owner, stored.own());
        }
        return profiles;
    }

    /** Returns the ids of the members that a provider prefers as substitutes in a rescue, in order. */
    public List<String> substitutesOf(OrganizationId provider) {
        return stored(provider)
                .map(ProfileResource::new)
                .map(ProfileResource::substitutes)
                .orElse(List.of());
    }

    /** Returns whether a provider takes part in lookups. While a part of its directory is missing, it does not. */
    public boolean isDiscoverable(OrganizationId provider) {
        return !new MissingContentTable(resources.session()).isAwaited(CardId.directoryOf(provider))
                && stored(provider).map(ProfileResource::new).stream()
                        .flatMap(profile -> profile.discovery().stream())
                        .allMatch("on"::equals);
    }

    /** Returns whether the member and the site that have created a card take part in lookups. */
    public boolean isDiscoverable(CardId card) {
        return new SiteCardTable(resources.session())
                .opener(card)
                .filter(opener -> isDiscoverable(opener.member())
                        && opener.site().stream().allMatch(new SiteDirectory(resources.session())::isDiscoverable))
                .isPresent();
    }

    private Optional<JsonNode> stored(OrganizationId member) {
        return resources
                .onCard(CardId.directoryOf(member), Optional.of(ProfileResource.TYPE), ProfileResource.idOf(member))
                .map(resources::tree);
    }

    private Map<OrganizationId, MemberProfile> load(OrganizationId member) {
        try {
            return stored(member).map(resource -> statedIn(resource, member)).orElseGet(this::founding);
        } catch (IllegalArgumentException _) {
            // A service of release 0.5.0 stores a profile unchecked. Nobody can tell what an invalid one accepts.
            return Map.of();
        }
    }

    private Map<OrganizationId, MemberProfile> founding() {
        return epoch.all().getFirst().document().profiles();
    }
}

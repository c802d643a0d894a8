package health.countersign.member.profile;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.domain.Epoch;
import health.countersign.domain.MemberProfile;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Participant;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.ledger.MissingContentTable;
import health.countersign.store.ledger.SiteCardTable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the profiles of members and sites from the founding document and the directories, for one request. */
public final class ProfileRepository {
    private final Epoch epoch;
    private final ResourceRepository resources;
    private final Map<Participant, Map<Participant, MemberProfile>> cache = new HashMap<>();

    public ProfileRepository(Epoch epoch, SqlSession session) {
        this.epoch = epoch;
        this.resources = new ResourceRepository(session);
    }

    /** Returns the profiles that apply for a member or a site: its own, and those that it has accepted. */
    public Map<Participant, MemberProfile> acceptedBy(Participant owner) {
        // Loading a site also caches its host, which computeIfAbsent would not allow.
        if (!cache.containsKey(owner)) {
            cache.put(owner, load(owner));
        }
        return cache.get(owner);
    }

    /** Returns the identifiers and offices of a member or a site. */
    public MemberProfile of(Participant owner) {
        return acceptedBy(owner).getOrDefault(owner, MemberProfile.EMPTY);
    }

    /**
     * Returns the profiles that apply for a member or a site if the given resource is its profile. They replace the
     * founding profiles of the same members or, for a site, the members' profiles that apply for its host.
     *
     * @throws IllegalArgumentException if the resource is not a valid profile
     */
    public Map<Participant, MemberProfile> statedIn(JsonNode resource, Participant owner) {
        ProfileResource stored = new ProfileResource(resource);
        Map<Participant, MemberProfile> profiles = inherited(owner);
        profiles.putAll(stored.accepted());
        if (stored.hasOwn()) {
            profiles.put(owner, stored.own());
        }
        return profiles;
    }

    /** Returns the ids of the members that a provider prefers as substitutes in a rescue, in order. */
    public List<String> substitutesOf(OrganizationId provider) {
        return stored(Participant.of(provider))
                .map(ProfileResource::new)
                .map(ProfileResource::substitutes)
                .orElse(List.of());
    }

    /** Returns whether a provider takes part in lookups. While a part of its directory is missing, it does not. */
    public boolean isDiscoverable(OrganizationId provider) {
        return !new MissingContentTable(resources.session()).isAwaited(CardId.directoryOf(provider))
                && stored(Participant.of(provider)).map(ProfileResource::new).stream()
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

    private Optional<JsonNode> stored(Participant owner) {
        return resources
                .onCard(
                        CardId.directoryOf(owner.member()),
                        Optional.of(ProfileResource.TYPE),
                        ProfileResource.entryIdOf(owner))
                .map(resources::tree);
    }

    private Map<Participant, MemberProfile> load(Participant owner) {
        try {
            return stored(owner).map(resource -> statedIn(resource, owner)).orElseGet(() -> inherited(owner));
        } catch (IllegalArgumentException _) {
            // A service of release 0.5.0 stores a profile unchecked. Nobody can tell what an invalid one accepts.
            return Map.of();
        }
    }

    private Map<Participant, MemberProfile> inherited(Participant owner) {
        Map<Participant, MemberProfile> profiles = new HashMap<>();
        if (owner.site().isPresent()) {
            profiles.putAll(acceptedBy(Participant.of(owner.member())));
            profiles.keySet().removeIf(other -> other.site().isPresent());
        } else {
            epoch.all()
                    .getFirst()
                    .document()
                    .profiles()
                    .forEach((member, profile) -> profiles.put(Participant.of(member), profile));
        }
        return profiles;
    }
}

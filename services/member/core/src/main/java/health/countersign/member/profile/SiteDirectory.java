package health.countersign.member.profile;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.domain.SiteId;
import health.countersign.rules.resource.Site;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.ResourceRepository;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Reads the sites that the members list in their provider directories. */
public record SiteDirectory(SqlSession session) {
    /** Returns a listed site, even if its host has deactivated it. */
    public Optional<Site> find(SiteId id) {
        return entry(id).flatMap(entry -> Site.of(id.host(), entry));
    }

    /** Returns a site whose tokens are accepted. */
    public Optional<Site> findActive(SiteId id) {
        return entry(id)
                .filter(entry -> entry.path("active").asBoolean(true))
                .flatMap(entry -> Site.of(id.host(), entry));
    }

    /** Returns whether a site takes part in lookups. An unknown site does not. */
    public boolean isDiscoverable(SiteId id) {
        return entry(id)
                .map(ProfileResource::new)
                .filter(profile -> profile.discovery().stream().allMatch("on"::equals))
                .isPresent();
    }

    /** Returns a site's name, or its id if the site is unknown. */
    public String nameOf(SiteId id) {
        return find(id).map(Site::name).orElse(id.value());
    }

    /** Extends a function that names members by their id, so that it also names sites. */
    public UnaryOperator<String> orMember(UnaryOperator<String> memberNames) {
        Map<SiteId, String> names = new HashMap<>();
        return id -> SiteId.parse(id)
                .map(site -> names.computeIfAbsent(site, this::nameOf))
                .orElseGet(() -> memberNames.apply(id));
    }

    private Optional<JsonNode> entry(SiteId id) {
        ResourceRepository resources = new ResourceRepository(session);
        return resources
                .onCard(CardId.directoryOf(id.host()), Optional.of(Site.TYPE), Site.entryId(id))
                .map(resources::tree);
    }
}

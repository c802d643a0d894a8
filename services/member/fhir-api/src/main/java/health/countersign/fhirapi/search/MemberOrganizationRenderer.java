package health.countersign.fhirapi.search;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.OrganizationId;
import health.countersign.fhir.search.IndexedSearchValues;
import health.countersign.fhirapi.response.RenderedResource;
import health.countersign.rules.resource.MemberReferenceResolver;
import health.countersign.store.entry.CurrentResourceVersion;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Presents the members of the consortium as Organization resources. They are derived from the consortium document and
 * are not stored. A member's resource has the id of the member's directory.
 */
record MemberOrganizationRenderer(OrganizationDataVisibility visibility) {
    private static final String TYPE = "Organization";
    private static final Set<String> LOOKUP_PARAMETERS = Set.of("_id", "identifier", "name");

    /** A sequence number that no proposal has. The version's second number is the index of the member. */
    private static final long NOT_STORED = 0;

    static boolean isMember(CurrentResourceVersion resource) {
        return resource.version().ord() == NOT_STORED;
    }

    /** Returns the reference to a member's Organization. */
    Optional<String> reference(OrganizationId member) {
        return visibility.epoch().map(known -> TYPE + "/" + CardId.directoryOf(member));
    }

    Optional<CurrentResourceVersion> find(String type, String id) {
        return type.equals(TYPE) && id.startsWith(CardId.DIRECTORY_PREFIX)
                ? all().filter(member -> member.name().equals(id)).findFirst()
                : Optional.empty();
    }

    /** Returns the members that match a search by id, identifier or name. Other searches list only stored resources. */
    List<CurrentResourceVersion> search(SearchQuery query) {
        boolean isLookup = query.type().equals(Optional.of(TYPE))
                && query.chains().isEmpty()
                && query.criteria().stream()
                        .anyMatch(criterion ->
                                LOOKUP_PARAMETERS.contains(criterion.parameter().name()));
        return isLookup
                ? all().filter(member -> query.criteria().stream().allMatch(member::matches))
                        .toList()
                : List.of();
    }

    /** Renders a member. Its version is the hash of the consortium document. */
    RenderedResource render(CurrentResourceVersion member) {
        ChangeId version = new ChangeId(visibility.epoch().orElseThrow().hash().hex());
        ObjectNode resource = resource(ids().get(member.version().place()));
        resource.putObject("meta").put("versionId", version.hex());
        return new RenderedResource(TYPE, member.name(), member.card(), version, member.changed(), resource.toString());
    }

    private Stream<CurrentResourceVersion> all() {
        List<OrganizationId> ids = ids();
        return IntStream.range(0, ids.size()).mapToObj(index -> {
            CardId card = CardId.directoryOf(ids.get(index));
            return new CurrentResourceVersion(
                    new CurrentResourceVersion.Version(NOT_STORED, index),
                    TYPE,
                    card.value(),
                    card,
                    card.value(),
                    0,
                    IndexedSearchValues.of(resource(ids.get(index))));
        });
    }

    /** Returns the current and former members in the order in which they joined. */
    private List<OrganizationId> ids() {
        return visibility.epoch().stream()
                .flatMap(latest -> latest.all().stream())
                .flatMap(each -> each.members().stream())
                .distinct()
                .toList();
    }

    /** Returns a member's Organization, whether or not directories are enabled. */
    ObjectNode resource(OrganizationId member) {
        ObjectNode resource = JsonNodeFactory.instance
                .objectNode()
                .put("resourceType", TYPE)
                .put("id", CardId.directoryOf(member).value());
        for (String system : List.of(MemberReferenceResolver.SYSTEM, MemberReferenceResolver.ALIAS)) {
            resource.withArray("identifier").addObject().put("system", system).put("value", member.value());
        }
        return resource.put("active", visibility.epoch().orElseThrow().members().contains(member))
                .put("name", visibility.names().apply(member.value()));
    }
}

package health.countersign.fhirapi.group;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import health.countersign.domain.CardId;
import health.countersign.fhir.ResourceSubsetter;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.Identifier;
import health.countersign.fhirapi.response.ResultBundleBuilder;
import health.countersign.fhirapi.search.PageRequest;
import health.countersign.fhirapi.search.SearchQuery;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.auth.FhirPermissionExtent;
import health.countersign.platform.auth.SmartScopeOperation;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.Problems;
import health.countersign.store.bulk.GroupTable;
import health.countersign.store.bulk.GroupTable.Group;
import health.countersign.store.bulk.GroupTable.Member;
import health.countersign.store.bulk.GroupTable.Membership;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.ResourceRepository;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Reads and writes Groups as FHIR resources for one caller. Groups concern many patients, so each method throws a 403
 * problem unless the token has a {@code user/} or {@code system/} scope without search parameters.
 */
public record GroupRepository(SqlSession session, Caller caller, String baseUrl) {
    private static final int MAX_GROUPS = 1_000;
    private static final ResourceSubsetter SUMMARY = new ResourceSubsetter(ResourceSubsetter.Summary.TRUE, Set.of());

    /**
     * A Group as clients receive it.
     *
     * @param cards the cards of its members
     */
    public record RenderedGroup(String id, long version, ObjectNode json, Set<CardId> cards) {
        public String etag() {
            return "W/\"" + version + "\"";
        }
    }

    /** Throws a 403 problem unless the caller has a permission for all Groups. */
    public static void require(Caller caller, SmartScopeOperation permission) {
        if (caller.access(permission, GroupParser.TYPE) != FhirPermissionExtent.ALL) {
            throw Problems.forbidden("The access token does not have a scope that allows this request for Groups.");
        }
    }

    /** Returns a Group with its members, or throws a 404 problem. */
    public RenderedGroup read(String id) {
        require(caller, SmartScopeOperation.READ);
        return render(new GroupCardFinder(session).require(id));
    }

    /** Returns a Bundle of the Groups that match {@code _id} and {@code identifier}, without their members. */
    public ObjectNode search(List<Map.Entry<String, String>> parameters) {
        require(caller, SmartScopeOperation.SEARCH);
        int count = PageRequest.of(parameters, Set.of("_id", "identifier")::contains)
                .count();
        List<ObjectNode> matches = new GroupTable(session)
                .all().stream()
                        .map(GroupRepository::withoutMembers)
                        .filter(group -> parameters.stream().allMatch(parameter -> matches(group, parameter)))
                        .toList();
        ResultBundleBuilder bundle = new ResultBundleBuilder(baseUrl, "searchset");
        bundle.total(matches.size());
        bundle.link("self", GroupParser.TYPE + (parameters.isEmpty() ? "" : "?" + SearchQuery.text(parameters)));
        if (count > 0) {
            matches.forEach(group -> bundle.add(searchEntry(group)));
        }
        return bundle.build();
    }

    private static boolean matches(JsonNode group, Map.Entry<String, String> parameter) {
        List<String> values = SearchQuery.list(parameter.getValue());
        return switch (parameter.getKey()) {
            case "_id" -> values.contains(group.path("id").asText());
            case "identifier" ->
                values.stream()
                        .map(Identifier::ofSearch)
                        .anyMatch(wanted ->
                                Identifier.at(group, "identifier").stream().anyMatch(wanted::matches));
            default -> true;
        };
    }

    private ObjectNode searchEntry(ObjectNode group) {
        String json = group.toString();
        ObjectNode entry = JsonNodeFactory.instance
                .objectNode()
                .put("fullUrl", baseUrl + "/Group/" + group.path("id").asText())
                .putRawValue(
                        "resource",
                        new RawValue(SUMMARY.subset(GroupParser.TYPE, json).orElse(json)));
        entry.putObject("search").put("mode", "match");
        return entry;
    }

    /**
     * Creates or replaces a Group. Must be called inside a write transaction.
     *
     * @param ifMatch the ETag of the version that the client replaces
     * @throws ProblemException with status 412 if that version is not current, or 422 if a member is unknown
     */
    public RenderedGroup put(String id, GroupParser.ParsedGroup group, Optional<String> ifMatch) {
        GroupTable groups = new GroupTable(session);
        Optional<Group> current = groups.find(id);
        require(caller, current.isPresent() ? SmartScopeOperation.UPDATE : SmartScopeOperation.CREATE);
        ifMatch.ifPresent(etag -> requireCurrent(current, etag));
        GroupParser.require(
                current.isPresent() || groups.count() < MAX_GROUPS,
                "This organization already has " + MAX_GROUPS + " Groups. Delete one first.");
        ResourceAccessPolicy access =
                ResourceAccessPolicy.of(new ResourceRepository(session), caller, SmartScopeOperation.READ);
        Set<CardId> listed = cards(groups.members(id));
        List<Member> members = IntStream.range(0, group.members().size())
                .mapToObj(index -> resolve(
                        group.members().get(index),
                        index,
                        patient -> listed.contains(patient.card()) || access.isVisible(patient)))
                .toList();
        return render(groups.put(id, group.body(), members));
    }

    private static void requireCurrent(Optional<Group> current, String etag) {
        String version = etag.replaceAll("^W/|\"", "");
        if (current.filter(group -> version.equals("*") || version.equals(String.valueOf(group.version())))
                .isEmpty()) {
            throw new ProblemException(
                    412, "stale", "Version conflict", "The Group has changed. Read it again, and repeat your change.");
        }
    }

    private Member resolve(JsonNode member, int index, Predicate<CurrentResourceVersion> isVisible) {
        String text = member.at("/entity/reference").asText();
        FhirReference reference =
                FhirReference.of(text.startsWith(baseUrl + "/") ? text.substring(baseUrl.length() + 1) : text);
        return reference
                .type()
                .filter(type -> type.equals("Patient") && reference.isLocal())
                .flatMap(type -> new ResourceRepository(session).find(type, reference.id()))
                .filter(isVisible)
                .map(patient -> new Member(patient.card(), member.toString()))
                .orElseThrow(() -> new ProblemException(
                        422,
                        "patient-unknown",
                        "Unknown patient",
                        "Group.member[%d].entity.reference must name a Patient on this server, as in Patient/123."
                                .formatted(index)));
    }

    /** Deletes a Group if it exists. Must be called inside a write transaction. */
    public void delete(String id) {
        require(caller, SmartScopeOperation.DELETE);
        if (GroupParser.isValidId(id)) {
            new GroupTable(session).delete(id);
        }
    }

    private RenderedGroup render(Group group) {
        List<Membership> members = new GroupTable(session).members(group.id());
        ObjectNode json = withoutMembers(group);
        members.forEach(each -> json.withArrayProperty("member")
                .addRawValue(new RawValue(each.member().body())));
        return new RenderedGroup(group.id(), group.version(), json, cards(members));
    }

    private static Set<CardId> cards(List<Membership> members) {
        return members.stream().map(each -> each.member().card()).collect(Collectors.toSet());
    }

    private static ObjectNode withoutMembers(Group group) {
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("resourceType", GroupParser.TYPE)
                .put("id", group.id());
        json.setAll((ObjectNode) GroupParser.tree(group.body()));
        json.withObjectProperty("meta")
                .put("versionId", String.valueOf(group.version()))
                .put("lastUpdated", Instant.ofEpochMilli(group.changed()).toString());
        return json;
    }
}

package health.countersign.member.profile;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.MemberProfile;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Participant;
import health.countersign.rules.resource.Site;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The Organization resource in which a member keeps its profile, or that of a site. All values are extensions, because
 * an import would otherwise take the resource for a provider with the same identifier, and update it.
 */
public record ProfileResource(JsonNode resource) {
    public static final String TYPE = "Organization";

    private static final String ID_PREFIX = "profile-";
    private static final int MAX_ID_LENGTH = 64;
    private static final String OWN = "https://countersign.health/profile";
    private static final String ACCEPTED = "https://countersign.health/accepted-profile";
    private static final String EXTENSION = "extension";
    private static final String MEMBER = "member";
    private static final String NPI = "npi";
    private static final String PAYER_ID = "payerId";
    private static final String ALIAS = "alias";
    private static final String OFFICE = "office";
    private static final String SHARING = "https://countersign.health/profile-sharing";
    private static final String SUBSTITUTE = "substitute";
    private static final String DISCOVERY = "discovery";

    /** Returns the id that is reserved for the profile in a member's directory. */
    public static String idOf(OrganizationId owner) {
        String id = ID_PREFIX + owner.value();
        return id.substring(0, Math.min(id.length(), MAX_ID_LENGTH));
    }

    /** Returns the id of a member's or a site's profile in the member's directory. */
    public static String entryIdOf(Participant owner) {
        return owner.site().map(Site::entryId).orElseGet(() -> idOf(owner.member()));
    }

    /** Returns whether an entry of a member's directory is its profile. */
    public static boolean isProfile(OrganizationId owner, String type, String id) {
        return type.equals(TYPE) && id.equals(idOf(owner));
    }

    /** Returns whether the resource states its owner's identifiers and offices. */
    public boolean hasOwn() {
        return extensions(resource, OWN).findAny().isPresent();
    }

    /**
     * Returns the owner's identifiers and offices.
     *
     * @throws IllegalArgumentException if a value is blank, or an office is not a member id
     */
    public MemberProfile own() {
        return extensions(resource, OWN).findFirst().map(ProfileResource::read).orElse(MemberProfile.EMPTY);
    }

    /**
     * Returns the identifiers of other members and sites that the owner has accepted.
     *
     * @throws IllegalArgumentException if a value is blank, or an extension does not name exactly one further member
     */
    public Map<Participant, MemberProfile> accepted() {
        Map<Participant, MemberProfile> accepted = new HashMap<>();
        extensions(resource, ACCEPTED).forEach(extension -> {
            List<String> members = values(extension, MEMBER);
            if (members.size() != 1 || accepted.put(Participant.parse(members.getFirst()), read(extension)) != null) {
                throw new IllegalArgumentException("each accepted profile must name one member, and a different one");
            }
        });
        return accepted;
    }

    /** Returns the ids of the members that the owner prefers as substitutes in a rescue, in order. */
    public List<String> substitutes() {
        return sharingValues(SUBSTITUTE);
    }

    /** Returns the values of the setting {@code discovery}, which is {@code on} or {@code off}. */
    public List<String> discovery() {
        return sharingValues(DISCOVERY);
    }

    private List<String> sharingValues(String url) {
        return extensions(resource, SHARING)
                .flatMap(extension -> values(extension, url).stream())
                .toList();
    }

    /** Returns a copy of the resource that accepts exactly the given identifiers for a member or a site. */
    public ObjectNode accepting(Participant member, MemberProfile profile) {
        ObjectNode copy = resource.deepCopy();
        copy.withArrayProperty(EXTENSION)
                .removeIf(extension -> extension.path("url").asText().equals(ACCEPTED)
                        && values(extension, MEMBER).contains(member.value()));
        ObjectNode extension = copy.withArrayProperty(EXTENSION).addObject().put("url", ACCEPTED);
        add(extension, MEMBER, List.of(member.value()));
        add(extension, NPI, profile.npis());
        add(extension, PAYER_ID, profile.payerIds());
        add(extension, ALIAS, profile.aliases());
        return copy;
    }

    private static void add(ObjectNode extension, String url, List<String> values) {
        values.forEach(value -> extension
                .withArrayProperty(EXTENSION)
                .addObject()
                .put("url", url)
                .put("valueString", value));
    }

    private static MemberProfile read(JsonNode extension) {
        return new MemberProfile(
                values(extension, NPI),
                values(extension, PAYER_ID),
                values(extension, ALIAS),
                values(extension, OFFICE).stream().map(OrganizationId::new).toList());
    }

    private static List<String> values(JsonNode extension, String url) {
        return extensions(extension, url)
                .map(each -> each.path("valueString").asText())
                .toList();
    }

    private static Stream<JsonNode> extensions(JsonNode element, String url) {
        return element.path(EXTENSION)
                .valueStream()
                .filter(extension -> extension.path("url").asText().equals(url));
    }
}

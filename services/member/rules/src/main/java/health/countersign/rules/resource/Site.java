package health.countersign.rules.resource;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.SiteId;
import java.util.Optional;

/** A site with its name. Its host lists it as an Organization in its provider directory. */
public record Site(SiteId id, String name) {
    /** The identifier system, and the code system of the {@link SiteTag}, whose values are {@link SiteId}s. */
    public static final String SYSTEM = "https://countersign.health/sites";

    public static final String TYPE = "Organization";

    private static final String ID_PREFIX = "hosted-site-";

    /** Returns the id of a site's entry in its host's directory. */
    public static String entryId(SiteId site) {
        return ID_PREFIX + site.name();
    }

    /** Returns whether an entry of a directory has an id that is reserved for sites. */
    public static boolean isEntry(String type, String id) {
        return type.equals(TYPE) && id.startsWith(ID_PREFIX);
    }

    /** Returns the site that a directory entry lists, or empty if its id, identifier and name do not describe one. */
    public static Optional<Site> of(OrganizationId host, JsonNode entry) {
        String name = entry.path("name").asText();
        return entry.path("identifier")
                .valueStream()
                .flatMap(identifier -> identifiedBy(identifier).stream())
                .filter(site -> site.host().equals(host)
                        && entryId(site).equals(entry.path("id").asText())
                        && !name.isBlank())
                .findFirst()
                .map(site -> new Site(site, name));
    }

    /** Returns the site that a FHIR Identifier names. */
    public static Optional<SiteId> identifiedBy(JsonNode identifier) {
        return SiteId.parse(identifier.path("value").asText())
                .filter(_ -> identifier.path("system").asText().equals(SYSTEM));
    }

    /** Returns the entry that lists this site in its host's directory. */
    public ObjectNode entry() {
        ObjectNode entry =
                JsonNodeFactory.instance.objectNode().put("resourceType", TYPE).put("id", entryId(id));
        entry.putArray("identifier").addObject().put("system", SYSTEM).put("value", id.value());
        return entry.put("active", true).put("name", name);
    }
}

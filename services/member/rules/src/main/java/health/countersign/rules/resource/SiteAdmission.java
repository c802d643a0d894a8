package health.countersign.rules.resource;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.domain.SiteId;
import health.countersign.fhir.value.FhirReference;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;

/**
 * A host's statement on a patient's card that it has admitted one of its sites. It corresponds to a handover to a
 * member. It counts only as the single entry of a change that the host signs for itself, so that an import of a whole
 * record cannot repeat it.
 *
 * @param cause the site's own card of the patient
 * @param active false if the site was admitted for another patient
 */
public record SiteAdmission(Site site, CardId cause, boolean active) {
    private static final String SITE_URL = "https://countersign.health/admitted-site";
    private static final String CAUSE_URL = "https://countersign.health/admitted-for";
    private static final String UUID_URN = "urn:uuid:";

    /** Returns the id of a site's statement, which is the same on all cards. */
    public static String entryId(SiteId site) {
        return UUID.nameUUIDFromBytes(("site " + site).getBytes(StandardCharsets.UTF_8))
                .toString();
    }

    /** Parses an admission. The caller must check that the site's host has signed the resource. */
    public static Optional<SiteAdmission> of(JsonNode resource) {
        Optional<CardId> cause = extension(resource, CAUSE_URL, "valueUuid")
                .map(urn -> urn.replace(UUID_URN, "").toLowerCase(Locale.ROOT))
                .filter(FhirReference::isUuid)
                .map(CardId::new);
        return extension(resource, SITE_URL, "valueString")
                .flatMap(SiteId::parse)
                .filter(site -> resource.path("resourceType").asText().equals(Site.TYPE)
                        && resource.path("id").asText().equals(entryId(site)))
                .flatMap(site -> cause.map(own -> new SiteAdmission(
                        new Site(site, resource.path("name").asText()),
                        own,
                        resource.path("active").booleanValue())));
    }

    private static Optional<String> extension(JsonNode resource, String url, String field) {
        return resource.path("extension")
                .valueStream()
                .filter(extension -> extension.path("url").asText().equals(url))
                .map(extension -> extension.path(field).asText())
                .findFirst();
    }

    public ObjectNode resource() {
        ObjectNode resource = JsonNodeFactory.instance
                .objectNode()
                .put("resourceType", Site.TYPE)
                .put("id", entryId(site.id()));
        ArrayNode extensions = resource.putArray("extension");
        extensions.addObject().put("url", SITE_URL).put("valueString", site.id().value());
        extensions.addObject().put("url", CAUSE_URL).put("valueUuid", UUID_URN + cause);
        return resource.put("active", active).put("name", site.name());
    }
}

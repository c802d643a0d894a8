package health.countersign.lab.samples;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import health.countersign.domain.MemberProfile;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Participant;
import health.countersign.member.profile.ProfileResource;
import health.countersign.rules.resource.Site;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;

/** A sample practice, with its National Provider Identifier and the office that bills for it. */
record SampleSite(Site site, String npi, OrganizationId office) {

    /** Returns the site's entry in its host's directory, which is also its profile. */
    JsonObject entry() {
        JsonObject profile = JsonObject.of(
                "url",
                "https://countersign.health/profile",
                "extension",
                JsonArray.of(
                        JsonObject.of("url", "npi", "valueString", npi),
                        JsonObject.of("url", "office", "valueString", office.value())));
        return new JsonObject(site.entry().toString()).put("extension", JsonArray.of(profile));
    }

    /** Returns a profile of the office that accepts the site's NPI. */
    JsonObject officeProfile() {
        JsonNode empty = JsonNodeFactory.instance
                .objectNode()
                .put("resourceType", ProfileResource.TYPE)
                .put("id", ProfileResource.idOf(office))
                .put("name", "Profile of " + office);
        MemberProfile accepted = new MemberProfile(List.of(npi), List.of(), List.of(), List.of());
        return new JsonObject(new ProfileResource(empty)
                .accepting(Participant.at(site.id()), accepted)
                .toString());
    }
}

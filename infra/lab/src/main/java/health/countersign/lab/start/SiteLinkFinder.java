package health.countersign.lab.start;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.app.consortium.LocalKeyTokenIssuer;
import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.lab.client.AcceptedChange;
import health.countersign.lab.client.AccessTokenCache;
import health.countersign.lab.client.MemberClients;
import health.countersign.lab.local.LocalConsortium;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.rules.resource.Site;
import health.countersign.store.entry.FhirIdAndSearchIndex;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the sites that the members list now, so that the start page also links those that were added after it. */
final class SiteLinkFinder implements AutoCloseable {

    private static final int MAX_SITES = 100;
    private static final String SEARCH =
            "/fhir/Organization?_count=%d&_sort=name&identifier=%s%%7C".formatted(MAX_SITES, Site.SYSTEM);

    private final LocalConsortium local;
    private final MemberClients members;

    SiteLinkFinder(Vertx vertx, LocalConsortium local) {
        LocalKeyTokenIssuer issuer = LocalKeyTokenIssuer.of(local.files());
        this.local = local;
        this.members = new MemberClients(
                vertx,
                local.addresses().services(),
                new AccessTokenCache(
                        (caller, _) -> issuer.token(caller, "start-page", Set.of("user/Organization.rs"))));
    }

    /** Returns the active sites that a member's service knows, as the JSON that {@code start.js} displays. */
    Future<JsonArray> find(OrganizationId member) {
        return AcceptedChange.requireSuccess(members.of(member).get(SEARCH))
                .map(response ->
                        new JsonArray(FhirJsonCodec.read(response.body().getBytes())
                                .path("entry")
                                .valueStream()
                                .map(entry -> entry.path("resource"))
                                .filter(resource -> resource.path("active").asBoolean(true))
                                .flatMap(this::describe)
                                .toList()));
    }

    private Stream<JsonObject> describe(JsonNode organization) {
        return organization
                .path("identifier")
                .valueStream()
                .flatMap(identifier -> Site.identifiedBy(identifier).stream())
                .filter(site -> organization
                        .path("id")
                        .asText()
                        .equals(FhirIdAndSearchIndex.globalId(
                                CardId.directoryOf(site.host()), Site.TYPE, Site.entryId(site))))
                .map(site -> JsonObject.of(
                        "name", organization.path("name").asText(),
                        "id", site.value(),
                        "link", local.sitePage(site).toString()));
    }

    @Override
    public void close() {
        members.close();
    }
}

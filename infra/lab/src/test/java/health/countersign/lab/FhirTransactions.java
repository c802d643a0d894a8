package health.countersign.lab;

import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.platform.http.JsonTemplates.textAt;
import static health.countersign.processes.Eventually.until;

import health.countersign.client.Response;
import health.countersign.domain.OrganizationId;
import health.countersign.lab.attack.ConsortiumClients;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** Writes single resources through a member's FHIR API. */
final class FhirTransactions {
    private FhirTransactions() {}

    /**
     * Sends a transaction with one resource, and waits for its outcome. A resource with an id is sent with PUT, and
     * replaces the version in its {@code meta}, if it has one.
     */
    static Response write(ConsortiumClients clients, String author, JsonObject resource) {
        JsonObject bundle = json(
                "{resourceType: 'Bundle', type: 'transaction', entry: [{resource: ?, request: ?}]}",
                resource,
                request(resource));
        Map<String, String> headers = Map.of(
                "content-type", "application/fhir+json",
                "prefer", "return=representation",
                "idempotency-key", UUID.randomUUID().toString());
        return until(
                () -> clients.members()
                        .of(new OrganizationId(author))
                        .post("/fhir", bundle.toBuffer(), headers)
                        .await(),
                response -> !Set.of(202, 503, 504).contains(response.status()));
    }

    private static JsonObject request(JsonObject resource) {
        String type = resource.getString("resourceType");
        if (!resource.containsKey("id")) {
            return JsonObject.of("method", "POST", "url", type);
        }
        JsonObject request = JsonObject.of("method", "PUT", "url", type + "/" + resource.getString("id"));
        return resource.containsKey("meta")
                ? request.put("ifMatch", "W/\"" + textAt(resource, "/meta/versionId") + "\"")
                : request;
    }
}

package health.countersign.app.command.profile;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.app.command.option.CallerOptions;
import health.countersign.app.console.CommandFailure;
import health.countersign.client.Response;
import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.entry.FhirIdAndSearchIndex;
import io.vertx.core.buffer.Buffer;
import java.util.Map;
import java.util.Optional;

/** Reads the Organizations with reserved ids in the members' directories, and writes those of the caller's. */
record OwnDirectoryClient(CallerOptions caller) {
    private static final String TYPE = "Organization";

    /** Returns the caller's organization. With {@code --url} and {@code --token}, only the service knows it. */
    OrganizationId self() {
        return new OrganizationId(
                caller.call(api -> api.get("/v1/consortium/status")).json().getString("organization"));
    }

    Optional<JsonNode> read(OrganizationId owner, String id) {
        String globalId = FhirIdAndSearchIndex.globalId(CardId.directoryOf(owner), TYPE, id);
        Response response = caller.send(api -> api.get("/fhir/Organization/" + globalId));
        return response.status() == 404 ? Optional.empty() : Optional.of(requireSuccess(response));
    }

    /** Stores an Organization, unless it has changed since the version in its {@code meta}. */
    void write(ObjectNode organization) {
        ObjectNode bundle = JsonNodeFactory.instance
                .objectNode()
                .put("resourceType", "Bundle")
                .put("type", "transaction");
        ObjectNode entry = bundle.putArray("entry").addObject().set("resource", organization);
        ObjectNode request = entry.putObject("request")
                .put("method", "PUT")
                .put("url", "Organization/" + organization.path("id").asText());
        Optional.ofNullable(organization.at("/meta/versionId").textValue())
                .ifPresent(version -> request.put("ifMatch", "W/\"" + version + "\""));
        Buffer body = Buffer.buffer(FhirJsonCodec.bytes(bundle));
        requireSuccess(caller.send(api -> api.post("/fhir", body, Map.of("content-type", "application/fhir+json"))));
    }

    private static JsonNode requireSuccess(Response response) {
        JsonNode body = FhirJsonCodec.read(response.body().getBytes());
        if (!response.isSuccess() && body.has("issue")) {
            throw CommandFailure.no(String.join(" ", body.findValuesAsText("diagnostics")));
        }
        CallerOptions.requireSuccess(response);
        return body;
    }
}

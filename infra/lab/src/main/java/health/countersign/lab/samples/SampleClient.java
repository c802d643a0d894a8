package health.countersign.lab.samples;

import health.countersign.app.consortium.LocalKeyTokenIssuer;
import health.countersign.app.consortium.LocalTokenScopes;
import health.countersign.client.Response;
import health.countersign.client.RestClient;
import health.countersign.client.Retry;
import health.countersign.domain.OrganizationId;
import health.countersign.lab.client.AccessTokenCache;
import health.countersign.lab.client.MemberClients;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Sends sample data to the organizations' APIs. The methods block, and throw an IOException if a request fails. */
final class SampleClient implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final Vertx vertx = Vertx.vertx();
    private final AccessTokenCache tokens;
    private final MemberClients members;

    SampleClient(LocalKeyTokenIssuer issuer, Map<OrganizationId, URI> services) {
        tokens = new AccessTokenCache((caller, service) -> issuer.token(caller, "sample-data", LocalTokenScopes.ALL));
        members = new MemberClients(vertx, services, tokens);
    }

    /** Writes a step's resources as a FHIR transaction, and returns the ids of the changes that contain them. */
    List<String> write(SampleTemplate.Step step) throws IOException {
        List<JsonObject> entries =
                step.resources().stream().map(SampleClient::toEntry).toList();
        Buffer bundle = JsonObject.of("resourceType", "Bundle", "type", "transaction", "entry", new JsonArray(entries))
                .toBuffer();
        Response response = send(
                () -> members.of(step.organization())
                        .post("/fhir", bundle, Map.of("content-type", "application/fhir+json")),
                each -> each.pause().isEmpty());
        return response.json().getJsonArray("entry").stream()
                .map(entry -> ((JsonObject) entry).getJsonObject("response").getString("location"))
                .map(location -> location.substring(location.lastIndexOf('/') + 1))
                .distinct()
                .toList();
    }

    private static JsonObject toEntry(JsonObject resource) {
        String url = resource.getString("resourceType") + "/" + resource.getString("id");
        return JsonObject.of("resource", resource, "request", JsonObject.of("method", "PUT", "url", url));
    }

    /** Waits until an organization has received a committed change, and returns the id of the change's card. */
    String awaitChange(OrganizationId organization, String change) throws IOException {
        return send(
                        () -> members.proposal(organization, change),
                        each -> each.isSuccess() && each.json().getBoolean("final"))
                .json()
                .getString("card");
    }

    /** Submits an HL7 v2 message to an organization's gateway. */
    void sendMessage(OrganizationId organization, URI gateway, String message) throws IOException {
        try (RestClient client = RestClient.of(vertx, gateway, () -> Future.succeededFuture(tokens.of(organization)))) {
            send(
                    () -> client.post(
                            "/v1/messages?format=hl7v2",
                            Buffer.buffer(message),
                            Map.of("content-type", "x-application/hl7-v2+er7")),
                    each -> each.pause().isEmpty());
        }
    }

    private Response send(Supplier<Future<Response>> request, Predicate<Response> isFinal) throws IOException {
        Future<Response> sent = new Retry(vertx, TIMEOUT)
                .send(request, each -> isFinal.test(each) ? Optional.empty() : Optional.of(Duration.ZERO));
        Response response = sent.otherwiseEmpty().await();
        if (sent.failed()) {
            throw new IOException(sent.cause().getMessage(), sent.cause());
        }
        if (!response.isSuccess()) {
            throw new IOException("the server returned " + response.status() + ": " + response.body());
        }
        return response;
    }

    @Override
    public void close() {
        members.close();
        vertx.close().await();
    }
}

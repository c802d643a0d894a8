package health.countersign.lab.samples;

import health.countersign.app.consortium.LocalKeyTokenIssuer;
import health.countersign.app.consortium.LocalTokenScopes;
import health.countersign.client.Response;
import health.countersign.client.RestClient;
import health.countersign.client.Retry;
import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.lab.client.AccessTokenCache;
import health.countersign.lab.client.MemberClients;
import health.countersign.platform.operations.WallClock;
import health.countersign.store.entry.FhirIdAndSearchIndex;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Sends sample data to the organizations' APIs. The methods block, and throw an IOException if a request fails. */
final class SampleClient implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final String FHIR_JSON = "application/fhir+json";

    private final Vertx vertx = Vertx.vertx();
    private final AccessTokenCache tokens;
    private final MemberClients members;

    SampleClient(LocalKeyTokenIssuer issuer, Map<OrganizationId, URI> services) {
        tokens = new AccessTokenCache((caller, service) -> issuer.token(caller, "sample-data", LocalTokenScopes.ALL));
        members = new MemberClients(vertx, services, tokens);
    }

    /** Writes a step, and returns the ids of the changes that contain its resources. */
    List<String> write(SampleTemplate.Step step) throws IOException {
        List<String> locations = new ArrayList<>();
        for (List<JsonObject> request : step.requests()) {
            locations.add(submit(step.organization(), request));
        }
        JsonArray entries = new JsonArray();
        for (JsonObject resource : step.resources()) {
            boolean isDecision = "preauthorization".equals(resource.getString("use"));
            entries.add(toEntry(isDecision ? completeDecision(step.organization(), resource) : resource));
        }
        if (!entries.isEmpty()) {
            post(step.organization(), "/fhir", bundle("transaction", entries), Map.of("content-type", FHIR_JSON))
                    .json()
                    .getJsonArray("entry")
                    .forEach(entry -> locations.add(
                            ((JsonObject) entry).getJsonObject("response").getString("location")));
        }
        return locations.stream()
                .map(location -> location.substring(location.lastIndexOf('/') + 1))
                .distinct()
                .toList();
    }

    /** Adds an Organization to a member's directory. A listed one is left alone, because a user may have changed it. */
    void addToDirectory(OrganizationId owner, JsonObject organization) throws IOException {
        String id =
                FhirIdAndSearchIndex.globalId(CardId.directoryOf(owner), "Organization", organization.getString("id"));
        if (findFirst(owner, "Organization?_id=" + id).isEmpty()) {
            write(new SampleTemplate.Step(owner, List.of(organization), List.of()));
        }
    }

    /** Submits a request for prior authorization without waiting for a decision, and returns its location. */
    private String submit(OrganizationId organization, List<JsonObject> resources) throws IOException {
        JsonArray entries = new JsonArray();
        resources.forEach(resource -> entries.add(
                JsonObject.of("fullUrl", "https://ehr.example/fhir/" + nameOf(resource), "resource", resource)));
        return post(
                        organization,
                        "/fhir/Claim/$submit",
                        bundle("collection", entries),
                        Map.of("content-type", FHIR_JSON, "prefer", "wait=0"))
                .header("location")
                .orElseThrow(() -> new IOException("the response to Claim/$submit has no Location header"));
    }

    /**
     * Adds the current time, and the id that the server gave to the request. A decision cannot be changed, so a
     * repeated step keeps the stored time.
     */
    private JsonObject completeDecision(OrganizationId payer, JsonObject decision) throws IOException {
        JsonObject number = decision.getJsonObject("request").getJsonObject("identifier");
        JsonObject request = findFirst(
                        payer, "Claim?identifier=" + number.getString("system") + "%7C" + number.getString("value"))
                .orElseThrow(() -> new IOException(payer + " cannot find the request " + number.getString("value")));
        String created = findFirst(payer, "ClaimResponse?_id=" + decision.getString("id"))
                .map(stored -> stored.getString("created"))
                .orElseGet(() -> WallClock.system()
                        .instant()
                        .truncatedTo(ChronoUnit.MILLIS)
                        .toString());
        return decision.copy()
                .put("request", JsonObject.of("reference", nameOf(request)))
                .put("created", created);
    }

    private Optional<JsonObject> findFirst(OrganizationId organization, String search) throws IOException {
        return send(
                        () -> members.of(organization).get("/fhir/" + search),
                        each -> each.pause().isEmpty())
                .json()
                .getJsonArray("entry", new JsonArray())
                .stream()
                .map(entry -> ((JsonObject) entry).getJsonObject("resource"))
                .filter(resource -> search.startsWith(resource.getString("resourceType") + "?"))
                .findFirst();
    }

    private Response post(OrganizationId organization, String path, Buffer body, Map<String, String> headers)
            throws IOException {
        return send(
                () -> members.of(organization).post(path, body, headers),
                each -> each.pause().isEmpty());
    }

    private static Buffer bundle(String type, JsonArray entries) {
        return JsonObject.of("resourceType", "Bundle", "type", type, "entry", entries)
                .toBuffer();
    }

    private static String nameOf(JsonObject resource) {
        return resource.getString("resourceType") + "/" + resource.getString("id");
    }

    private static JsonObject toEntry(JsonObject resource) {
        return JsonObject.of("resource", resource, "request", JsonObject.of("method", "PUT", "url", nameOf(resource)));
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

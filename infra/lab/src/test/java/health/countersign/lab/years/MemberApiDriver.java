package health.countersign.lab.years;

import static health.countersign.platform.http.JsonTemplates.objects;
import static health.countersign.processes.Eventually.eventually;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.consortium.LocalKeyTokenIssuer;
import health.countersign.app.consortium.LocalTokenScopes;
import health.countersign.client.Change;
import health.countersign.domain.OrganizationId;
import health.countersign.lab.attack.FhirSamples;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/** Calls an organization's service on behalf of its users. */
record MemberApiDriver(String id, Path directory, int port) {
    /** The pseudo status of a request that got no response. */
    static final int UNREACHABLE = 0;

    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** The status and body of a service's response. */
    record ServiceResponse(int status, String body) {
        JsonObject json() {
            return status / 100 == 2 ? new JsonObject(body) : new JsonObject();
        }
    }

    /** A card, and the id of its Patient. */
    record Card(String id, String patient) {
        String path() {
            return "/v1/cards/" + id;
        }
    }

    URI address() {
        return URI.create("http://127.0.0.1:" + port);
    }

    ServiceResponse get(String path) {
        return send(request(path), token());
    }

    /** Returns the body of a GET request that must succeed. Retries while the service responds with 503. */
    JsonObject read(String path) {
        ServiceResponse response = until(() -> get(path), each -> each.status() != 503);
        assertThat(response.status())
                .as("%s at %s: %s", path, id, response.body())
                .isEqualTo(200);
        return response.json();
    }

    /** Returns up to 1,000 matches of a FHIR search. */
    List<JsonObject> search(String type, String query) {
        return readBundle(type, "?_count=1000&" + query);
    }

    /** Asserts that a FHIR resource was written only once. */
    void assertSingleVersion(JsonObject resource) {
        assertThat(readBundle(resource.getString("resourceType"), "/" + resource.getString("id") + "/_history"))
                .hasSize(1);
    }

    private List<JsonObject> readBundle(String type, String suffix) {
        return objects(read("/fhir/" + type + suffix).getJsonArray("entry", new JsonArray())).stream()
                .map(entry -> entry.getJsonObject("resource"))
                .filter(resource -> resource.getString("resourceType").equals(type))
                .toList();
    }

    /** Creates a FHIR resource, and returns its id. */
    String create(String type, String contentType, String body) {
        ServiceResponse response = send(
                request("/fhir/" + type).header("content-type", contentType).POST(BodyPublishers.ofString(body)),
                token());
        assertThat(response.status()).as(response.body()).isEqualTo(201);
        return response.json().getString("id");
    }

    ServiceResponse put(String path, String json) {
        return send(
                request(path).header("content-type", "application/json").PUT(BodyPublishers.ofString(json)), token());
    }

    /**
     * Fetches the log of who has read a card at the organization {@code other}. The driver calls its own organization's
     * service with the patient's token, and that service gets the log from {@code other}.
     */
    ServiceResponse readsAt(String other, Card card) {
        return send(
                request(card.path() + "/reads/" + other),
                issuer().patientToken(new OrganizationId(id), card.patient()));
    }

    /** Submits one entry, either to an existing card or as the first entry of a new one. */
    ServiceResponse submit(String path, byte[] resource) {
        return submit(path, Change.of("seen").entry(resource));
    }

    private ServiceResponse submit(String path, Change change) {
        return submit(path, change, token());
    }

    ServiceResponse submit(String path, Change change, String token) {
        return send(
                request(path)
                        .header("content-type", "application/json")
                        .POST(BodyPublishers.ofString(change.json().toString())),
                token);
    }

    /** Creates a card and waits until it is committed. If no parties are given, all members are parties of the card. */
    Card open(String... parties) {
        String patient = UUID.randomUUID().toString();
        Change opening = Change.of("seen").entry(FhirSamples.patient(patient));
        if (parties.length > 0) {
            opening.with("parties", new JsonArray(List.of(parties)));
        }
        return open(patient, opening);
    }

    /** Creates a card from a change that has the Patient with the given id, and waits until it is committed. */
    Card open(String patient, Change opening) {
        return new Card(awaitAccepted(submitWithRetry("/v1/cards", opening)).getString("card"), patient);
    }

    /** Adds an Observation, waits for its commit, and returns its id. */
    String addObservation(Card card) {
        String entry = UUID.randomUUID().toString();
        commit(card, Change.of("seen").entry(FhirSamples.observation(entry, card.patient(), 70)));
        return entry;
    }

    /** Requests emergency access to a card, retrying until this organization knows the card's parties. */
    void requestEmergencyAccess(Card card) {
        eventually(() -> {
            ServiceResponse response = send(
                    request(card.path() + "/emergency")
                            .header("content-type", "application/json")
                            .POST(BodyPublishers.ofString(
                                    JsonObject.of("reason", "unconscious").encode())),
                    token());
            assertThat(response.status()).as(response.body()).isEqualTo(202);
        });
    }

    /** Submits a change and waits for its commit. */
    void commit(Card card, Change change) {
        awaitAccepted(submitWithRetry(card.path() + "/changes", change));
    }

    /** Submits a change, retrying while the service responds with 503. */
    private ServiceResponse submitWithRetry(String path, Change change) {
        return await().pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(1))
                .atMost(MultiHostConsortium.TIMEOUT)
                .until(() -> submit(path, change), response -> response.status() != 503);
    }

    private JsonObject awaitAccepted(ServiceResponse accepted) {
        assertThat(accepted.status()).as(accepted.body()).isEqualTo(202);
        awaitCommitted(accepted.json().getString("change"));
        return accepted.json();
    }

    /** Waits until the change, or a change that replaced it, is committed. */
    void awaitCommitted(String change) {
        eventually(() -> {
            ServiceResponse report = latest(change);
            assertThat(report.json().getString("state"))
                    .as("%s at %s: %s", change, id, report)
                    .isEqualTo("committed");
        });
    }

    /** Waits for a commit with a single request, unless the change is slow or was replaced. */
    void awaitCommitted(String change, String token) {
        ServiceResponse report = send(request("/v1/proposals/" + change).header("prefer", "wait=20"), token);
        if (!"committed".equals(report.json().getString("state"))) {
            awaitCommitted(change);
        }
    }

    private ServiceResponse latest(String change) {
        ServiceResponse report = get("/v1/proposals/" + change);
        return report.json().containsKey("replacedBy") ? latest(report.json().getString("replacedBy")) : report;
    }

    /** Waits until this organization's view of the card contains the entries. */
    void awaitEntries(Card card, String... entries) {
        eventually(() -> assertThat(get(card.path()).body()).contains(entries));
    }

    Set<Integer> laneVersions() {
        return get("/v1/consortium/epochs").json().getJsonArray("lanes", new JsonArray()).stream()
                .map(lane -> ((JsonObject) lane).getInteger("version"))
                .collect(Collectors.toSet());
    }

    private LocalKeyTokenIssuer issuer() {
        return LocalKeyTokenIssuer.of(new ConsortiumDirectoryLayout(directory));
    }

    String token() {
        return issuer().token(new OrganizationId(id), "clerk", LocalTokenScopes.ALL);
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(address().resolve(path)).timeout(Duration.ofMinutes(1));
    }

    private static ServiceResponse send(HttpRequest.Builder request, String token) {
        try {
            var response =
                    HTTP.send(request.header("authorization", "Bearer " + token).build(), BodyHandlers.ofString());
            return new ServiceResponse(response.statusCode(), response.body());
        } catch (IOException unreachable) {
            return new ServiceResponse(UNREACHABLE, unreachable.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new ServiceResponse(UNREACHABLE, e.toString());
        }
    }
}

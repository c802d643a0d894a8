package health.countersign.server;

import static health.countersign.platform.http.JsonTemplates.at;
import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.platform.http.JsonTemplates.texts;
import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.consortium.amendment.AmendmentBuilder;
import health.countersign.consortium.amendment.AmendmentFile;
import health.countersign.consortium.amendment.ConsortiumHistory;
import health.countersign.consortium.amendment.OfflineAmendmentSigner;
import health.countersign.domain.CanonicalJson;
import health.countersign.domain.Event;
import health.countersign.domain.OrganizationId;
import health.countersign.ledger.Ed25519;
import health.countersign.platform.log.LogContents;
import health.countersign.platform.log.Topic;
import health.countersign.rules.resource.MemberReferenceResolver;
import health.countersign.store.engine.ReadModelDatabaseSettings;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpRequest;
import io.vertx.ext.web.client.HttpResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Base class for tests that call the endpoints of an {@link EmbeddedConsortium}. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class MemberApiTestBase {
    static final Duration TIMEOUT = Duration.ofMinutes(2);

    @TempDir
    static Path directory;

    static EmbeddedConsortium consortium;

    /** The id of a patient who has no card at the start of the test. */
    String patient;

    @BeforeEach
    void nextPatient() {
        patient = UUID.randomUUID().toString();
    }

    @BeforeAll
    void start() throws Exception {
        // An idle consortium uses as much CPU time during an average class as starting it again takes.
        SharedConsortiumTestBase.discard();
        consortium = found();
        consortium.start();
    }

    EmbeddedConsortium found() throws Exception {
        return new EmbeddedConsortium(directory, stores());
    }

    /** Returns the store settings for each organization's read model. */
    Function<OrganizationId, ReadModelDatabaseSettings> stores() {
        return EmbeddedConsortium.inFiles(directory);
    }

    @AfterAll
    void stop() throws Exception {
        if (consortium != null) {
            consortium.close();
            consortium = null;
        }
    }

    static List<Event> loggedEvents(Topic topic) {
        return LogContents.events(consortium.log, topic, 4);
    }

    static HttpRequest<Buffer> request(String organization, HttpMethod method, String path) {
        return consortium.request(consortium.anonymous(organization, method, path), organization);
    }

    static HttpResponse<Buffer> get(String organization, String path) {
        return await(consortium.get(organization, organization, path));
    }

    static JsonObject read(String organization, String path) {
        return get(organization, path).bodyAsJsonObject();
    }

    static HttpResponse<Buffer> post(String organization, String path, JsonObject body) {
        return await(consortium.post(organization, path, body));
    }

    /** Asserts that the response has this status, and returns the response. */
    static HttpResponse<Buffer> expect(int status, HttpResponse<Buffer> response) {
        assertThat(response.statusCode()).as(response::bodyAsString).isEqualTo(status);
        return response;
    }

    /**
     * Restarts a service, so that it learns the addresses of the other services. In these tests, a service knows only
     * the addresses of services that started before it.
     */
    static void restart(String organization) {
        consortium.stop(organization);
        consortium.start(organization);
    }

    static void deleteView(String organization) throws IOException {
        PathUtils.cleanDirectory(EmbeddedConsortium.file(directory, new OrganizationId(organization))
                .getParent());
    }

    static JsonArray section(String organization, String card, String section) {
        return part(organization, card, section + "/entries");
    }

    /**
     * Reads a card through an organization's REST API, and returns the JSON array at the given pointer under {@code
     * /sections/}. Returns an empty array if the organization has not received the card yet.
     */
    static JsonArray part(String organization, String card, String pointer) {
        return at(read(organization, "/v1/cards/" + card), "/sections/" + pointer) instanceof JsonArray list
                ? list
                : new JsonArray();
    }

    static List<String> auditedReads(String organization, String card) {
        return texts(reads(organization, card), "what");
    }

    static JsonObject history(String organization, String card) {
        return read(organization, "/v1/cards/" + card + "/history");
    }

    static JsonArray reads(String organization, String card) {
        return read(organization, "/v1/cards/" + card + "/reads").getJsonArray("reads");
    }

    static String open(String patient) {
        return committed("hospital-a", submit("hospital-a", "/v1/cards", patient(patient)))
                .getString("card");
    }

    /** Adds an entry, asserts that it is committed, and returns the id of its change. */
    static String commit(String organization, String card, JsonObject resource) {
        return committed(organization, submit(organization, changes(card), resource))
                .getString("change");
    }

    /**
     * Asserts that the given organization reports a submitted change as committed.
     *
     * @param accepted the response to the submission, which contains the change's id
     * @return {@code accepted}, unchanged
     */
    static JsonObject committed(String organization, JsonObject accepted) {
        committed(organization, accepted.getString("change"));
        return accepted;
    }

    static void committed(String organization, String change) {
        JsonObject report = proposal(organization, change);
        assertThat(report.getString("state")).as(report::encodePrettily).isEqualTo("committed");
    }

    static String changes(String card) {
        return "/v1/cards/" + card + "/changes";
    }

    static JsonObject submit(String organization, String path, JsonObject resource) {
        return submitAccepted(organization, path, change(resource));
    }

    /** Submits a new version of an entry that another organization wrote. */
    static JsonObject correct(String organization, String card, JsonObject resource, String version) {
        String name = resource.getString("resourceType") + "/" + resource.getString("id");
        return submitAccepted(
                organization, changes(card), change(resource).put("bases", new JsonObject().put(name, version)));
    }

    private static JsonObject submitAccepted(String organization, String path, JsonObject change) {
        return expect(202, post(organization, path, change)).bodyAsJsonObject();
    }

    static JsonObject proposal(String organization, String change) {
        return read(organization, "/v1/proposals/" + change);
    }

    static JsonObject change(JsonObject... resources) {
        return json(
                "{reason: 'a test', entries: ?}",
                Stream.of(resources)
                        .map(each -> JsonObject.of("resource", each))
                        .toList());
    }

    static JsonObject bundle(String type, JsonObject... entries) {
        return json("{resourceType: 'Bundle', type: ?, entry: ?}", type, List.of(entries));
    }

    /** Returns a Bundle entry that creates the resource. */
    static JsonObject entry(JsonObject resource) {
        return json("{resource: ?, request: {method: 'POST', url: ?}}", resource, resource.getString("resourceType"));
    }

    static JsonObject reference(String text) {
        return JsonObject.of("reference", text);
    }

    static JsonObject encounter(String patient) {
        return json("""
                {resourceType: 'Encounter', id: 'e1', status: 'finished', class: {code: 'AMB'}, subject: ?,
                 period: {start: '2026-03-01T08:00:00+01:00', end: '2026-03-01T09:00:00+01:00'}}
                """, reference("Patient/" + patient));
    }

    static JsonObject patient(String id) {
        return json("{resourceType: 'Patient', id: ?, name: [{family: 'Canary-Family'}], birthDate: '1980-02-03'}", id);
    }

    static JsonObject exclusion(String patient, String member) {
        return json(
                """
{resourceType: 'Consent', id: ?, status: 'active', patient: ?, category: [{text: 'privacy'}],
 provision: {type: 'deny', actor: [{reference: {identifier: {system: ?, value: ?}}}]}}
""",
                UUID.randomUUID().toString(),
                reference("Patient/" + patient),
                MemberReferenceResolver.SYSTEM,
                member);
    }

    static JsonObject observation(String id, String patient) {
        return json("""
                {resourceType: 'Observation', id: ?, status: 'final', code: {coding: [{system: 'http://loinc.org',
                 code: 'canary-1234-5'}]}, subject: {reference: ?}, effectiveDateTime: '2026-01-02T10:00:00Z'}
                """, id, "Patient/" + patient);
    }

    /** Adopts version 2 of the consortium document, and waits until it is in effect at every member. */
    static void amend() throws Exception {
        amend(builder -> {});
    }

    /** Adopts version 2 of the consortium document with the given changes. */
    static void amend(Consumer<AmendmentBuilder> changes) throws Exception {
        ConsortiumHistory history =
                ConsortiumHistory.of(consortium.foundingResult.consortium(), List.of(), Ed25519.preferred());
        AmendmentBuilder builder = new AmendmentBuilder(history.latest());
        changes.accept(builder);
        AmendmentFile file = new AmendmentFile(history, builder.build(), Optional.empty());
        for (OrganizationId member : history.latest().members()) {
            Path offline = directory.resolve("consortium/offline").resolve(member.value());
            file = new OfflineAmendmentSigner(member, offline, Ed25519.preferred()).sign(file);
        }
        JsonObject signed = new JsonObject(CanonicalJson.text(file.amendment().tree()));
        await(consortium.post("hospital-a", "/v1/consortium/amendments", signed));
        for (OrganizationId member : history.latest().members()) {
            String id = member.value();
            until(() -> read(id, "/v1/consortium/epochs").getJsonArray("lanes").stream()
                    .allMatch(lane -> ((JsonObject) lane).getInteger("version") == 2));
        }
    }
}

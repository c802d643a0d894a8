package health.countersign.server;

import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.consortium.amendment.AmendmentBuilder;
import health.countersign.consortium.amendment.AmendmentFile;
import health.countersign.consortium.amendment.ConsortiumHistory;
import health.countersign.consortium.amendment.OfflineAmendmentSigner;
import health.countersign.domain.Amendment;
import health.countersign.domain.CanonicalJson;
import health.countersign.domain.OrganizationId;
import health.countersign.ledger.Ed25519;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the endpoints for amendments (new versions of the consortium document) against a single service in an otherwise
 * idle consortium.
 */
class AmendmentApiIT {
    private static final String OWN = "hospital-a";
    private static final String AMENDMENTS = "/v1/consortium/amendments";

    @TempDir
    private static Path directory;

    @AutoClose
    private static EmbeddedConsortium consortium;

    private static ConsortiumHistory history;

    @BeforeAll
    static void start() throws Exception {
        consortium = EmbeddedConsortium.withoutFeatures(directory);
        consortium.start(OWN);
        history = ConsortiumHistory.of(consortium.foundingResult.consortium(), List.of(), Ed25519.preferred());
    }

    @Test
    void reportsSecurityChecksOnlyToItsOwnOrganization() throws Exception {
        String path = "/v1/consortium/status?security=true";

        assertThat(get(path).getJsonArray("security").encode()).contains("embedded ledger", "mllp-tls");
        assertThat(get("/v1/consortium/status").containsKey("security")).isFalse();
        assertThat(await(consortium.get(OWN, "clinic", path)).statusCode()).isEqualTo(403);
        assertThat(await(consortium.anonymous(OWN, HttpMethod.GET, path).send()).statusCode())
                .isEqualTo(401);
    }

    @Test
    void reportsOutagesOnlyOnRequest() throws Exception {
        assertThat(get("/v1/consortium/status?outages=true").getJsonArray("outages"))
                .isNotNull();
        assertThat(get("/v1/consortium/status").containsKey("outages")).isFalse();
    }

    @Test
    void mergesSignaturesAndListsAmendmentAsPending() throws Exception {
        Amendment first = new AmendmentBuilder(history.latest()).build();

        assertThat(post(AMENDMENTS, signed(first, "clinic")).statusCode()).isEqualTo(200);
        JsonObject ballot = post(AMENDMENTS, signed(first, "insurer")).bodyAsJsonObject();

        assertThat(ballot.getJsonArray("signed")).containsExactly("clinic", "insurer");
        assertThat(ballot.getJsonArray("required")).containsExactly("billing-office", OWN, "hospital-b");
        assertThat(get("/v1/consortium/status").getJsonArray("pending")).containsExactly(ballot);
        assertThat(get(AMENDMENTS).getJsonArray("amendments")).isEmpty();
    }

    @Test
    void rejectsInvalidAmendmentWithReason() throws Exception {
        Amendment first = new AmendmentBuilder(history.latest()).build();
        Amendment second = new AmendmentBuilder(history.latest().next(first)).build();
        JsonObject otherLanes = json(first);
        otherLanes.getJsonObject("document").put("lanes", 1);

        assertThat(code(AMENDMENTS, json(first))).isEqualTo("amendment-unsigned");
        assertThat(code(AMENDMENTS, json(second))).isEqualTo("amendment-outdated");
        assertThat(code(AMENDMENTS, otherLanes)).isEqualTo("amendment-flawed");
        assertThat(code(AMENDMENTS, json(first).put("forms", JsonArray.of("later"))))
                .isEqualTo("amendment-flawed");
        assertThat(code(AMENDMENTS, json(first).put("document", 7))).isEqualTo("malformed");
        assertThat(code(AMENDMENTS + "/preview", json(second))).isEqualTo("amendment-outdated");
        assertThat(post(AMENDMENTS + "/preview", json(first)).bodyAsJsonObject().getJsonArray("stranded"))
                .isEmpty();
        assertThat(await(consortium.get(OWN, "clinic", "/v1/consortium/status")).statusCode())
                .isEqualTo(403);
    }

    @Test
    void aSealNeedsADraft() throws Exception {
        JsonObject seal = JsonObject.of("lane", 0, "message", "ab".repeat(32), "signature", "A".repeat(86));

        assertThat(get("/v1/consortium/epochs").getJsonArray("lanes")).contains(JsonObject.of("lane", 3, "version", 1));
        assertThat(code("/v1/consortium/epochs/seals", seal)).isEqualTo("draft-outdated");
        assertThat(code("/v1/consortium/epochs/seals", seal.put("lane", 4))).isEqualTo("malformed");
    }

    @Test
    void statusCountsPendingChangesByAwaitedReviewers(@TempDir Path ownDirectory) throws Exception {
        // The shared consortium lacks the protocol features, so it refuses writes.
        EmbeddedConsortium writable = new EmbeddedConsortium(ownDirectory);
        try {
            writable.start(OWN);
            JsonObject entry = JsonObject.of("resource", JsonObject.of("resourceType", "Patient", "id", "p1"));
            await(writable.post(OWN, "/v1/cards", JsonObject.of("reason", "new", "entries", JsonArray.of(entry))));

            JsonArray waiting = until(
                    () -> await(writable.get(OWN, OWN, "/v1/consortium/status"))
                            .bodyAsJsonObject()
                            .getJsonArray("waiting"),
                    list -> !list.isEmpty());

            assertThat(waiting.getJsonObject(0).getJsonArray("awaiting")).containsExactly("clinic", "hospital-b");
            assertThat(waiting.getJsonObject(0).getInteger("changes")).isOne();
        } finally {
            writable.close();
        }
    }

    private static JsonObject signed(Amendment amendment, String by) throws IOException {
        Path offline = directory.resolve("consortium/offline").resolve(by);
        return json(new OfflineAmendmentSigner(new OrganizationId(by), offline, Ed25519.preferred())
                .sign(new AmendmentFile(history, amendment, Optional.empty()))
                .amendment());
    }

    private static JsonObject json(Amendment amendment) {
        return new JsonObject(CanonicalJson.text(amendment.tree()));
    }

    private static JsonObject get(String path) throws Exception {
        return await(consortium.get(OWN, OWN, path)).bodyAsJsonObject();
    }

    private static HttpResponse<Buffer> post(String path, JsonObject body) throws Exception {
        return await(consortium.post(OWN, path, body));
    }

    private static String code(String path, JsonObject body) throws Exception {
        return post(path, body).bodyAsJsonObject().getString("code");
    }
}

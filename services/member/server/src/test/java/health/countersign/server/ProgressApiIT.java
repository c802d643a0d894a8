package health.countersign.server;

import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpResponse;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests the routes that a client polls. They must reveal no patient data, because they are not audited. */
class ProgressApiIT extends SharedConsortiumTestBase {
    private static final String HOST = "hospital-a";

    @Test
    void waitingRequestReportsAnotherOrganizationsChange() {
        String card = open(patient);
        String token = consortium.token(HOST);
        String path = changedPath(card, token);
        List<String> reads = auditedReads(HOST, card);
        assertThat(isChanged(path, token)).isFalse();
        Future<HttpResponse<Buffer>> waiting = request(HOST, HttpMethod.GET, path)
                .putHeader("prefer", "wait=25")
                .send();

        commit("clinic", card, observation("pulse", patient));

        assertThat(await(waiting).bodyAsJsonObject()).isEqualTo(JsonObject.of("changed", true));
        assertThat(auditedReads(HOST, card))
                .filteredOn(what -> !what.equals("reads"))
                .isEqualTo(reads);
    }

    @Test
    void changeOutsideTheScopesIsNotReported() {
        String card = open(patient);
        String limited = consortium.tokenWithScopes(HOST, "user/Patient.rs");
        String own = consortium.patientToken(HOST, patient);
        String limitedPath = changedPath(card, limited);
        String ownPath = changedPath(card, own);

        commit(HOST, card, observation("pulse", patient));

        assertThat(isChanged(ownPath, own)).isTrue();
        assertThat(isChanged(limitedPath, limited)).isFalse();
    }

    @Test
    void patientCannotWatchAnotherPatientsCard() {
        open(patient);
        String path = changedPath(open(UUID.randomUUID().toString()), consortium.token(HOST));

        expect(404, getWith(path, consortium.patientToken(HOST, patient)));
    }

    @Test
    void signaturesNameOnlyOrganizationsAndOnlyToTheAuthor() {
        String card = open(patient);
        String change = submit(HOST, changes(card), observation("stray", "somebody-else"))
                .getString("change");
        String path = "/v1/proposals/%s/signatures".formatted(change);
        assertThat(proposal("clinic", change).getString("state")).isEqualTo("rejected");

        JsonObject signatures = until(
                () -> read(HOST, path),
                body -> body.getBoolean("final", false)
                        && body.getJsonArray("refusals").size() == 2);

        assertThat(signatures.fieldNames()).containsOnly("author", "final", "approvals", "refusals", "awaiting");
        assertThat(signatures.getJsonArray("refusals"))
                .containsOnly(JsonObject.of("organization", "clinic"), JsonObject.of("organization", "hospital-b"));
        assertThat(auditedReads(HOST, card)).doesNotContain("proposal " + change);
        expect(404, get("clinic", path));
    }

    private static String changedPath(String card, String token) {
        String revision = expect(200, getWith("/v1/cards/" + card, token)).getHeader("card-revision");
        return "/v1/cards/%s/changed?since=%s".formatted(card, revision);
    }

    private static boolean isChanged(String path, String token) {
        return expect(200, getWith(path, token)).bodyAsJsonObject().getBoolean("changed");
    }

    private static HttpResponse<Buffer> getWith(String path, String token) {
        return await(consortium
                .anonymous(HOST, HttpMethod.GET, path)
                .bearerTokenAuthentication(token)
                .send());
    }
}

package health.countersign.member;

import static health.countersign.member.Laptop.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import health.countersign.domain.CardId;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Proposal;
import health.countersign.domain.Signature;
import health.countersign.member.store.Database;
import health.countersign.member.store.reads.ReadAudit;
import health.countersign.platform.log.Topic;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpResponse;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class MemberIT extends Ward {
    @Test
    void anObservationGoesFromPostThroughReviewAndSealToTheCard() throws Exception {
        String patient = UUID.randomUUID().toString();
        String card = open(patient);
        JsonObject sent = submit("hospital-a", changes(card), observation("obs-1", patient));

        JsonObject proposal = proposal("hospital-a", sent.getString("change"));

        assertThat(proposal.getString("state")).as(proposal.encodePrettily()).isEqualTo("committed");
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(
                                proposal("hospital-a", sent.getString("change")).getJsonArray("approvals").stream()
                                        .map(approval -> ((JsonObject) approval).getString("basis")))
                        .contains("content", "header"));
        await().atMost(PATIENCE).untilAsserted(() -> {
            JsonArray entries = section("clinic", card, "medical");
            assertThat(entries).hasSize(1);
            assertThat(entries.getJsonObject(0).getString("version")).isEqualTo(sent.getString("change"));
        });
        assertThat(section("insurer", card, "medical")).isEmpty();
        assertThat(section("insurer", card, "identity")).hasSize(1);
        JsonObject history = await(laptop.get("clinic", "clinic", "/v1/cards/" + card + "/history"))
                .bodyAsJsonObject();
        assertThat(history.getJsonArray("changes")).hasSize(2);
        assertThat(history.getJsonArray("changes").getJsonObject(1).getJsonArray("sealedBy"))
                .hasSize(3);
    }

    @Test
    void aRefusedChangeSaysWhoRefusedAndWhy() throws Exception {
        String patient = UUID.randomUUID().toString();
        String card = open(patient);
        JsonObject second = submit("hospital-b", changes(card), patient("another"));

        JsonObject proposal = proposal("hospital-b", second.getString("change"));

        assertThat(proposal.getString("state")).as(proposal.encodePrettily()).isEqualTo("rejected");
        JsonObject reason = proposal.getJsonArray("refusals")
                .getJsonObject(0)
                .getJsonArray("reasons")
                .getJsonObject(0);
        assertThat(reason.getString("code")).isEqualTo("patient-second");
        assertThat(reason.getString("sentence")).isNotEmpty();
    }

    @Test
    void twoOrganizationsThatStartASectionAtOnceBothGetTheirChangesIn() throws Exception {
        String patient = UUID.randomUUID().toString();
        String card = open(patient);
        await().atMost(PATIENCE)
                .until(() -> section("hospital-b", card, "identity").size() == 1);
        Future<HttpResponse<Buffer>> one = laptop.post("hospital-a", changes(card), change(observation("a", patient)));
        Future<HttpResponse<Buffer>> two = laptop.post("hospital-b", changes(card), change(observation("b", patient)));
        assertThat(await(one).statusCode()).isEqualTo(202);
        assertThat(await(two).statusCode()).isEqualTo(202);

        await().atMost(PATIENCE)
                .untilAsserted(
                        () -> assertThat(section("clinic", card, "medical")).hasSize(2));
    }

    @Test
    void whatAnotherOrganizationWroteStaysUntilItsVersionIsNamed() throws Exception {
        String patient = UUID.randomUUID().toString();
        String card = open(patient);
        JsonObject theirs = submit("hospital-a", changes(card), observation("1", patient));
        assertThat(proposal("clinic", theirs.getString("change")).getString("state"))
                .isEqualTo("committed");
        JsonObject another = observation("1", patient).put("status", "preliminary");

        HttpResponse<Buffer> refused = await(laptop.post("clinic", changes(card), change(another)));

        assertThat(refused.statusCode()).as(refused.bodyAsString()).isEqualTo(409);
        assertThat(refused.bodyAsJsonObject().getString("code")).isEqualTo("base-missing");
        JsonObject current = refused.bodyAsJsonObject().getJsonArray("current").getJsonObject(0);
        assertThat(current)
                .isEqualTo(new JsonObject()
                        .put("entry", "Observation/1")
                        .put("version", theirs.getString("change"))
                        .put("author", "hospital-a"));
        assertThat(reads("clinic", card).encode()).contains("\"what\":\"refused change\"");
        assertThat(section("clinic", card, "medical").getJsonObject(0).getJsonObject("resource"))
                .isEqualTo(observation("1", patient));
        JsonObject correction = correct("clinic", card, another, current.getString("version"));
        assertThat(proposal("clinic", correction.getString("change")).getString("state"))
                .isEqualTo("committed");
    }

    @Test
    void theSameKeyGetsTheSameAnswerAndAnotherRequestUnderItDoesNot() throws Exception {
        String patient = UUID.randomUUID().toString();
        String key = UUID.randomUUID().toString();
        JsonObject first = await(withKey(key, change(patient(patient)))).bodyAsJsonObject();

        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(
                                await(withKey(key, change(patient(patient)))).bodyAsJsonObject())
                        .isEqualTo(first));
        assertThat(await(withKey(key, change(patient("another")))).statusCode()).isEqualTo(422);
    }

    @Test
    void callersOfOtherOrganizationsAreNotAnswered() throws Exception {
        String card = open(UUID.randomUUID().toString());

        assertThat(await(laptop.get("hospital-a", "insurer", "/v1/cards/" + card))
                        .statusCode())
                .isEqualTo(403);
        assertThat(await(laptop.get("hospital-a", "hospital-a", "/v1/cards/" + CardId.random()))
                        .statusCode())
                .isEqualTo(404);
    }

    @Test
    void aBodyThatDoesNotSayThatItIsJsonIsNotRead() throws Exception {
        String opening = change(patient(UUID.randomUUID().toString())).encode();

        for (String type : List.of("text/plain", "application/xml", "application/x-www-form-urlencoded")) {
            HttpResponse<Buffer> answer = await(
                    laptop.request(laptop.client().post(laptop.port("clinic"), "127.0.0.1", "/v1/cards"), "clinic")
                            .putHeader("content-type", type)
                            .sendBuffer(Buffer.buffer(opening)));

            assertThat(answer.statusCode()).as(type).isEqualTo(415);
            assertThat(answer.bodyAsString()).contains("unsupported-media-type");
        }
    }

    @Test
    void aForgedProposalGoesToTheDeadLettersAndTheHonestOneIsAnswered() throws Exception {
        String patient = UUID.randomUUID().toString();
        String card = open(patient);
        JsonObject sent = submit("hospital-a", changes(card), observation("honest", patient));
        ProposalSubmitted honest = logged(Topic.PROPOSALS).stream()
                .filter(ProposalSubmitted.class::isInstance)
                .map(ProposalSubmitted.class::cast)
                .filter(each -> each.proposal().id().hex().equals(sent.getString("change")))
                .findFirst()
                .orElseThrow();
        Proposal forged = new Proposal(honest.proposal().header(), Signature.of(new byte[64]));
        int lane = new CardId(card).lane(4);

        await(laptop.log.append(
                Topic.PROPOSALS,
                lane,
                card,
                List.of(new ProposalSubmitted(forged, honest.ciphertext(), honest.wraps()))));

        assertThat(proposal("hospital-a", sent.getString("change")).getString("state"))
                .isEqualTo("committed");
        JsonObject after = submit("hospital-a", changes(card), observation("after", patient));
        assertThat(proposal("hospital-a", after.getString("change")).getString("state"))
                .isEqualTo("committed");
    }

    /** With the usual settings, of which a store's patience was as long as a caller's. */
    @Test
    void whoMeetsABusyStoreIsToldToTryAgain() throws Exception {
        String card = open(UUID.randomUUID().toString());
        CountDownLatch free = new CountDownLatch(1);
        CountDownLatch taken = new CountDownLatch(1);
        try (Database other = Database.open(stores().apply(new OrganizationId("hospital-a")))) {
            CompletableFuture<Boolean> busy = other.write(session -> {
                taken.countDown();
                return waitFor(free);
            });
            waitFor(taken);
            try {
                HttpResponse<Buffer> answer = await(laptop.get("hospital-a", "hospital-a", "/v1/cards/" + card));

                assertThat(answer.statusCode()).as(answer.bodyAsString()).isEqualTo(503);
                assertThat(answer.getHeader("retry-after")).isEqualTo("1");
                HttpResponse<Buffer> urgent = await(getFor("ETREAT", "hospital-a", "/v1/cards/" + card));
                assertThat(urgent.statusCode()).as(urgent.bodyAsString()).isEqualTo(200);
            } finally {
                free.countDown();
            }
            assertThat(busy.get()).isTrue();
        }
        await().atMost(PATIENCE)
                .untilAsserted(
                        () -> assertThat(reads("hospital-a", card).encode()).containsOnlyOnce("\"reason\":\"ETREAT\""));
    }

    @Test
    void whateverTellsOfAPatientIsRecordedWithItsPurpose() throws Exception {
        String card = open(UUID.randomUUID().toString());
        String change = history("hospital-a", card)
                .getJsonArray("changes")
                .getJsonObject(0)
                .getString("change");
        List<String> paths = List.of(
                "/v1/cards?limit=999",
                "/v1/cards/" + card,
                "/v1/cards/" + card + "/history",
                "/v1/cards/" + card + "/proposals",
                "/v1/cards/" + card + "/proof",
                "/v1/cards/" + card + "/lane",
                "/v1/cards/" + card + "/reads",
                "/v1/cards/" + card + "/changes/" + change + "/proof",
                "/v1/cards/" + card + "/changes/" + change + "/citation",
                "/v1/proposals/" + change);
        for (String path : paths) {
            HttpResponse<Buffer> answer = await(getFor("HPAYMT", "hospital-a", path));
            assertThat(answer.statusCode()).as(answer.bodyAsString()).isEqualTo(200);
        }

        JsonArray reads = reads("hospital-a", card);

        assertThat(reads.stream()
                        .map(JsonObject.class::cast)
                        .filter(read -> "HPAYMT".equals(read.getString("reason")))
                        .map(read -> read.getString("what"))
                        .collect(Collectors.joining(", ")))
                .isEqualTo(
                        "list, card, history, proposals, proof, lane, reads, proof %1$s, citation %1$s, proposal %1$s"
                                .formatted(change));
        assertThat(ReadAudit.of(stores().apply(new OrganizationId("hospital-a")), Optional.empty())
                        .isWhole())
                .isTrue();
    }

    @Test
    void longRecordsComeInPagesAndPurposesAreShort() throws Exception {
        String card = open(UUID.randomUUID().toString());
        String path = "/v1/cards/" + card + "/reads?limit=2";
        reads("hospital-a", card);
        reads("hospital-a", card);
        JsonArray paged = new JsonArray();
        for (String next = path; next != null; ) {
            HttpResponse<Buffer> page = await(laptop.get("hospital-a", "hospital-a", next));
            paged.addAll(page.bodyAsJsonObject().getJsonArray("reads"));
            String link = page.getHeader("link");
            next = link == null || paged.size() > 3 ? null : link.substring(1, link.indexOf('>'));
        }

        assertThat(paged)
                .isEqualTo(new JsonArray(reads("hospital-a", card).getList().subList(0, 4)));
        assertThat(await(getFor("x".repeat(201), "hospital-a", "/v1/cards/" + card))
                        .statusCode())
                .isEqualTo(400);
    }

    private static Future<HttpResponse<Buffer>> getFor(String purpose, String organization, String path) {
        return laptop.request(laptop.client().get(laptop.port(organization), "127.0.0.1", path), organization)
                .putHeader("x-purpose-of-use", purpose)
                .send();
    }

    private static boolean waitFor(CountDownLatch latch) {
        try {
            latch.await();
            return true;
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Future<HttpResponse<Buffer>> withKey(String key, JsonObject body) {
        return laptop.request(laptop.client().post(laptop.port("clinic"), "127.0.0.1", "/v1/cards"), "clinic")
                .putHeader("idempotency-key", key)
                .sendJsonObject(body);
    }
}

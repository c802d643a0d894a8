package health.countersign.server;

import static health.countersign.platform.http.JsonTemplates.at;
import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.platform.http.JsonTemplates.objects;
import static health.countersign.platform.http.JsonTemplates.textAt;
import static health.countersign.platform.http.JsonTemplates.texts;
import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.eventually;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpResponse;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the life of a payer's check: its readers, the assignment of its amounts, and the erasure of its patients. */
class CheckIT extends MemberApiTestBase {
    private static final String PAYER = "insurer";
    private static final String OFFICE = "billing-office";
    private static final String HOSPITAL = "hospital-a";
    private static final List<String> PARTIES = List.of(PAYER, OFFICE, HOSPITAL);
    private static final List<String> MEMBERS = List.of(PAYER, OFFICE, HOSPITAL, "hospital-b", "clinic");

    private String check;
    private String npi;
    private String card;
    private String claim;

    @BeforeAll
    void connectParties() {
        PARTIES.forEach(consortium::keepPort);
        PARTIES.forEach(MemberApiTestBase::restart);
    }

    @BeforeEach
    void nextCheck() {
        check = "/v1/checks/" + UUID.randomUUID();
        npi = UUID.randomUUID().toString();
    }

    @Test
    void refusesChecksThatCannotBeStored() {
        assertProblem(store(PAYER, body(adjustment(5, "A"))), 422, "payee-unknown");
        expect(400, store(PAYER, named(body(adjustment(5, "A"))).put("total", 6)));
        expect(400, store(PAYER, named(body(adjustment(5, "A"))).put("date", "soon")));
        expect(403, store(OFFICE, named(body(adjustment(5, "A")))));
    }

    @Test
    void onlyPayerPayeeAndOfficeReadACheck() {
        bill();
        JsonObject body = body(ownLine(), line("PAPER1", "Stranger"), adjustment(-40, "OLD77"), adjustment(0, "NIL"));
        expect(200, store(PAYER, body));
        expect(200, store(PAYER, body));
        assertProblem(store(PAYER, body(adjustment(1, "A"))), 409, "check-differs");

        awaitStatuses("unmatched", "unmatched", "unmatched", "unmatched");
        JsonObject stored = read(OFFICE, check);
        assertThat(stored.getJsonObject("payee").getMap())
                .containsEntry("member", HOSPITAL)
                .containsEntry("office", OFFICE);
        assertThat(stored.getDouble("total")).isEqualTo(190);
        expect(404, get("hospital-b", check));
        assertThat(workList(OFFICE)).containsExactly(1, 2, 3);
        assertThat(workList(PAYER)).isEmpty();

        commit(PAYER, card, response());
        awaitStatuses("matched", "unmatched", "unmatched", "unmatched");
        assertThat(workList(HOSPITAL)).containsExactly(2, 3);
        assertThat(auditedReads(OFFICE, card)).contains("check");
        for (String query : List.of(
                "number=" + claim,
                "response=" + patient,
                "since=" + stored.getString("received"),
                "since=" + stored.getString("received").replace("Z", "+00:00"))) {
            assertThat(texts(read(OFFICE, "/v1/checks?" + query).getJsonArray("checks"), "id"))
                    .containsExactly(stored.getString("id"));
        }
        assertThat(get(OFFICE, "/v1/cards").bodyAsString()).doesNotContain(CardId.CHECK_PREFIX);
        assertThat(get(OFFICE, "/fhir/PaymentReconciliation").bodyAsString()).doesNotContain("health/check\"");
        expect(404, get(OFFICE, "/v1/cards/" + checkCard()));

        check = "/v1/checks/" + UUID.randomUUID();
        expect(200, store(PAYER, body(adjustment(1500, "APRIL"))));
        awaitStatuses("unmatched");
    }

    @Test
    void assignsALineOnceAndUndoesIt() {
        bill();
        expect(200, store(PAYER, named(body(line("MISTYPED", "Stranger"), adjustment(-40, "OLD77 STRANGER")))));
        awaitStatuses("unmatched", "unmatched");
        JsonObject toClaim = JsonObject.of("claim", "Claim/" + claim);
        expect(403, await(assign(PAYER, 1, toClaim)));
        assertProblem(await(assign(OFFICE, 1, JsonObject.of("claim", "Claim/none"))), 422, "claim-unknown");

        expect(200, await(assign(HOSPITAL, 1, toClaim)));
        List<Future<HttpResponse<Buffer>>> race = List.of(assign(OFFICE, 2, toClaim), assign(HOSPITAL, 2, toClaim));
        assertThat(race.stream().map(each -> await(each).statusCode())).containsExactlyInAnyOrder(200, 409);
        awaitStatuses("assigned", "assigned");
        awaitPaid(75);
        assertThat(workList(OFFICE)).isEmpty();
        assertThat(get(OFFICE, "/v1/cards/" + card).bodyAsString()).doesNotContain("OLD77", "MISTYPED", "Stranger");

        expect(
                200,
                await(request(OFFICE, HttpMethod.DELETE, check + "/lines/1/assignment")
                        .putHeader("Prefer", "wait=25")
                        .send()));
        awaitPaid(-40);
        expect(200, await(assign(OFFICE, 1, JsonObject.of("note", "posted on paper"))));
        assertThat(at(read(OFFICE, check), "/lines/0/assignment/note")).isEqualTo("posted on paper");
    }

    @Test
    void erasureRemovesThePatientButNoAmount() throws Exception {
        bill();
        commit(PAYER, card, response());
        JsonObject body = named(body(
                ownLine(),
                line("PAPER2", "Stranger"),
                line("PAPER3", "Other"),
                adjustment(-40, claim + " X"),
                adjustment(-1, "ERIN " + family()),
                adjustment(7, "APRIL")));
        expect(200, store(PAYER, body));
        awaitStatuses("matched", "unmatched", "unmatched", "unmatched", "unmatched", "unmatched");
        expect(200, await(assign(OFFICE, 3, JsonObject.of("claim", "Claim/" + claim, "note", family()))));
        JsonObject before = read(OFFICE, check);

        erase();
        String[] statuses = {"erased", "unmatched", "erased", "erased", "erased", "unmatched"};
        awaitStatuses(statuses);
        until(() -> !read(OFFICE, check).getString("change").equals(before.getString("change")));
        assertThat(read(OFFICE, check).getMap())
                .containsEntry("total", before.getValue("total"))
                .containsEntry("received", before.getValue("received"));
        PARTIES.forEach(party -> eventually(() -> assertThat(files(party)).isEqualTo(1)));
        assertProblem(await(assign(OFFICE, 1, JsonObject.of("note", "late"))), 409, "line-closed");

        consortium.stop(HOSPITAL);
        deleteView(HOSPITAL);
        consortium.start(HOSPITAL);
        awaitStatuses(statuses);

        check = "/v1/checks/" + UUID.randomUUID();
        expect(200, store(PAYER, named(body(ownLine(), adjustment(-3, claim), line("PAPER4", "Stranger")))));
        awaitStatuses("erased", "erased", "unmatched");
        assertThat(get(OFFICE, "/v1/checks").bodyAsString()).doesNotContain(family(), claim);
    }

    @Test
    void storesFiveThousandClaims() {
        JsonObject body = named(body(IntStream.range(0, 5_000)
                .mapToObj(i -> line("BULK" + i, "Bulk"))
                .toArray(JsonObject[]::new)));
        until(() -> store(PAYER, body).statusCode() == 200);
        until(() -> get(OFFICE, check).statusCode() == 200);

        assertThat(workList(OFFICE)).hasSize(5_000).isSorted();
    }

    private void bill() {
        card = committed(
                        HOSPITAL,
                        submit(
                                HOSPITAL,
                                "/v1/cards",
                                patient(patient).put("name", List.of(json("{family: ?, given: ['Erin']}", family())))))
                .getString("card");
        committed(OFFICE, submit(HOSPITAL, changes(card), encounter(patient)).getString("change"));
        claim = UUID.randomUUID().toString();
        JsonObject money = json("{value: 200, currency: 'USD'}");
        committed(
                PAYER,
                commit(
                        OFFICE,
                        card,
                        json(
                                """
                {resourceType: 'Claim', id: ?, identifier: [{value: ?}], status: 'active', use: 'claim', patient: ?,
                 type: {text: 'professional'}, created: '2026-03-10', provider: {identifier: {value: ?}},
                 priority: {text: 'normal'}, insurance: [{sequence: 1, focal: true, coverage: {display: 'Plan'}}],
                 item: [{sequence: 1, productOrService: {text: 'visit'}, net: ?, encounter: [?]}], total: ?}
                """,
                                claim,
                                claim,
                                reference("Patient/" + patient),
                                npi,
                                money,
                                reference("Encounter/e1"),
                                money)));
    }

    private String family() {
        return "Family" + patient.substring(0, 8);
    }

    private JsonObject response() {
        return json("""
                {resourceType: 'ClaimResponse', id: ?, status: 'active', use: 'claim', type: {text: 'professional'},
                 patient: ?, created: '2026-04-20', insurer: {display: 'Plan'}, request: ?, outcome: 'complete',
                 payment: {type: {text: 'complete'}, amount: {value: 115, currency: 'USD'}}}
                """, patient, reference("Patient/" + patient), reference("Claim/" + claim));
    }

    private JsonObject ownLine() {
        return line(claim, family()).put("response", patient);
    }

    private static JsonObject line(String number, String family) {
        return json("""
                {kind: 'claim', amount: 115, charge: 200, number: ?, patient: {family: ?, given: 'Erin'}, response: ?,
                 adjustments: [{group: 'CO', reason: '45', amount: 60}, {group: 'PR', reason: '3', amount: 25}],
                 segments: [?]}
                """, number, family, UUID.randomUUID().toString(), "CLP*" + number + "*1*200*115");
    }

    private static JsonObject adjustment(int amount, String reference) {
        return json("{kind: 'adjustment', amount: ?, reason: 'WO', reference: ?, segments: []}", amount, reference);
    }

    private JsonObject body(JsonObject... lines) {
        return json(
                """
                {number: 'K1', date: '2026-04-20', currency: 'USD', total: ?, payer: {id: '70001', name: 'Plan'},
                 payee: {npi: ?, name: 'Practice'}, segments: ['TRN*1*K1'], lines: ?}
                """,
                Stream.of(lines).mapToInt(line -> line.getInteger("amount")).sum(),
                npi,
                List.of(lines));
    }

    private static JsonObject named(JsonObject body) {
        body.getJsonObject("payee").put("member", HOSPITAL).put("office", OFFICE);
        return body;
    }

    private HttpResponse<Buffer> store(String organization, JsonObject body) {
        return await(request(organization, HttpMethod.PUT, check)
                .putHeader("Prefer", "wait=25")
                .sendJsonObject(body));
    }

    private Future<HttpResponse<Buffer>> assign(String organization, int line, JsonObject target) {
        return request(organization, HttpMethod.POST, check + "/lines/" + line + "/assignment")
                .putHeader("Prefer", "wait=25")
                .sendJsonObject(target);
    }

    private void erase() {
        String erasure = expect(
                        202, post(HOSPITAL, "/v1/cards/" + card + "/erasures", JsonObject.of("wholeCard", true)))
                .bodyAsJsonObject()
                .getString("change");
        MEMBERS.stream()
                .filter(member -> !member.equals(HOSPITAL))
                .forEach(member ->
                        until(() -> post(member, "/v1/erasures/" + erasure + "/answer", JsonObject.of("approve", true))
                                        .statusCode()
                                < 300));
    }

    private void awaitStatuses(String... statuses) {
        PARTIES.forEach(party -> eventually(() -> assertThat(
                        texts(expect(200, get(party, check)).bodyAsJsonObject().getJsonArray("lines"), "status"))
                .as(party)
                .containsExactly(statuses)));
    }

    private void awaitPaid(double amount) {
        eventually(() -> assertThat(objects(read(OFFICE, "/v1/receivables?list=all&patient=" + patient), "/receivables")
                        .get(0)
                        .getDouble("paid"))
                .isEqualTo(amount));
    }

    /** Returns the lines of the current check on all pages of the work list. */
    private List<Integer> workList(String organization) {
        List<Integer> lines = new ArrayList<>();
        String query = "";
        while (query != null) {
            JsonObject page = read(organization, "/v1/unmatched-amounts?limit=999" + query);
            objects(page, "/amounts").stream()
                    .filter(row -> check.endsWith(textAt(row, "/check")))
                    .forEach(row -> lines.add(row.getInteger("line")));
            query = page.containsKey("next") ? "&after=" + page.getString("next") : null;
        }
        return lines;
    }

    private CardId checkCard() {
        return CardId.checkOf(new OrganizationId(PAYER), UUID.fromString(check.substring("/v1/checks/".length())));
    }

    /** Returns the number of the current check's files that an organization serves or would fetch. */
    private long files(String organization) throws SQLException {
        Path view = EmbeddedConsortium.file(directory, new OrganizationId(organization));
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + view);
                PreparedStatement query = connection.prepareStatement(
                        "SELECT count(*) FROM attachments a JOIN proposals p ON p.ord = a.ord"
                                + " WHERE p.card = ? AND p.state = 'committed'")) {
            query.setString(1, checkCard().value());
            try (ResultSet rows = query.executeQuery()) {
                return rows.next() ? rows.getLong(1) : 0;
            }
        }
    }

    private static void assertProblem(HttpResponse<Buffer> response, int status, String code) {
        assertThat(expect(status, response).bodyAsJsonObject().getString("code"))
                .isEqualTo(code);
    }
}

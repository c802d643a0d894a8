package health.countersign.app.command.card;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.command.CommandResult;
import health.countersign.app.command.FakeMemberService;
import health.countersign.app.console.ExitCode;
import health.countersign.consortium.keys.KeyDirectory;
import health.countersign.domain.ChangeId;
import health.countersign.domain.ErasureReceipt;
import health.countersign.domain.OrganizationId;
import health.countersign.ledger.ConsortiumFile;
import health.countersign.ledger.Ed25519;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the erasure commands, in a directory created by {@code consortium init}. */
class ErasureCommandTest {
    private static final String CARD = "6f1c2f0e-0000-4000-8000-000000000001";
    private static final String CHANGE = "81".repeat(32);
    private static final String ANSWER = "/v1/erasures/%s/answer".formatted(CHANGE);
    private static final String PROPOSE = "/v1/cards/%s/erasures".formatted(CARD);

    @TempDir
    private static Path root;

    @AutoClose
    private static FakeMemberService service;

    @BeforeAll
    static void initConsortium() throws IOException {
        CommandResult.runAt(root, "consortium init @data").ok();
        service = new FakeMemberService(ConsortiumFile.read(root.resolve("data/consortium.json"), Ed25519.preferred()));
    }

    @BeforeEach
    void resetService() {
        service.requests.clear();
        service.overrides.put(ANSWER, "{}");
    }

    @Test
    void aSectionOrAWholeCardIsProposed() {
        service.overrides.put(PROPOSE, JsonObject.of("change", CHANGE).encode());

        assertThat(erasure(ExitCode.OK, "propose " + CARD + " --section medical"))
                .contains("erasure status " + CHANGE);
        assertThat(service.requests).containsEntry(PROPOSE, "{\"section\":\"medical\"}");
        erasure(ExitCode.OK, "propose " + CARD + " --whole-card");
        assertThat(service.requests).containsEntry(PROPOSE, "{\"wholeCard\":true}");
    }

    @Test
    void proposeAndStatusNameTheLinkedCardsThatAreNotErased() {
        JsonObject linked = JsonObject.of(
                "linked",
                JsonArray.of(
                        JsonObject.of("card", "second", "state", "proposed", "change", "c2"),
                        JsonObject.of("card", "third", "state", "not-erased")),
                "flags",
                JsonArray.of("linked-card-unavailable"));
        service.overrides.put(PROPOSE, linked.copy().put("change", CHANGE).encode());
        JsonObject report = report("pending");
        report.getJsonObject("erasure").mergeIn(linked);
        stubReport(report);

        assertThat(new String[] {
                    erasure(ExitCode.OK, "propose " + CARD + " --whole-card"),
                    erasure(ExitCode.NOT_YET, "status " + CHANGE)
                })
                .allSatisfy(text -> assertThat(text)
                        .contains(
                                "second: not erased yet",
                                "approve erasure c2",
                                "third: NOT ERASED",
                                "a linked card that this organization cannot access"));
    }

    @Test
    void ownCopyPassesTheConfirmationAndNamesWhatIsLostOrNotCovered() {
        String path = "/v1/cards/%s/own-copy/erasure".formatted(CARD);
        service.overrides.put(path, """
                {"card":"%s","changes":3,"parties":["clinic","insurer"],"lost":["%s"],"linkedCards":["second"],
                "flags":["possibly-same-person"]}""".formatted(CARD, CHANGE));

        erasure(ExitCode.OK, "own-copy " + CARD);
        assertThat(service.requests).containsEntry(path, "{\"acceptLoss\":false}");
        assertThat(erasure(ExitCode.OK, "own-copy " + CARD + " --accept-loss"))
                .contains("clinic, insurer", "restricted change " + CHANGE, "linked card second", "same-person");
        assertThat(service.requests).containsEntry(path, "{\"acceptLoss\":true}");
    }

    @Test
    void badArgumentsReachNoService() {
        assertThat(erasure(ExitCode.USAGE, "propose " + CARD)).contains("either --section or");
        assertThat(erasure(ExitCode.USAGE, "propose " + CARD + " --section medical --whole-card"))
                .contains("either");
        assertThat(erasure(ExitCode.USAGE, "propose " + CARD + " --section dental"))
                .contains("is not one of");
        assertThat(erasure(ExitCode.USAGE, "propose " + CARD + " --section identity"))
                .contains("only with --whole-card");
        assertThat(erasure(ExitCode.USAGE, "approve 81")).contains("is not a valid id for a change");
        assertThat(erasure(ExitCode.USAGE, "refuse " + CHANGE + " --keep-until 2036-02-30"))
                .contains("is not a valid date");

        assertThat(service.requests).isEmpty();
    }

    @Test
    void listsPendingErasuresAndExplainsEffectOfApproval() {
        service.overrides.put(
                "/v1/erasures",
                JsonObject.of("erasures", JsonArray.of(report("pending"))).encode());
        stubReport(report("pending"));

        assertThat(erasure(ExitCode.OK, "list"))
                .contains(CHANGE, "proposed by hospital-a")
                .containsPattern("clinic +has not responded");
        assertThat(erasure(ExitCode.OK, "approve " + CHANGE))
                .contains("the medical section of card " + CARD, "destroys the affected entries", "cannot be undone");
        assertThat(service.requests).containsEntry(ANSWER, "{\"approve\":true}");
        erasure(ExitCode.NOT_YET, "status " + CHANGE);
    }

    @Test
    void doesNotApproveChangeThatIsNotAnErasure() {
        stubReport(JsonObject.of("change", CHANGE));

        assertThat(erasure(ExitCode.USAGE, "approve " + CHANGE)).contains("is not an erasure");

        assertThat(service.requests).doesNotContainKey(ANSWER);
    }

    @Test
    void refusalIncludesRetentionDate() {
        JsonObject report = report("rejected");
        report.getJsonObject("erasure").put("keepUntil", JsonObject.of("clinic", "2036-12-31"));
        stubReport(report);

        erasure(ExitCode.OK, "refuse " + CHANGE + " --keep-until 2036-12-31");

        assertThat(service.requests).containsEntry(ANSWER, "{\"keepUntil\":\"2036-12-31\"}");
        assertThat(erasure(ExitCode.NO, "status " + CHANGE))
                .containsPattern("clinic +refused: must retain the data until 2036-12-31");
    }

    @Test
    void acceptsOnlyReceiptsSignedByTheirHolder() throws IOException {
        JsonObject authorReceipt = receipt("hospital-a", "hospital-a");

        stubReport(report("committed", authorReceipt));
        assertThat(erasure(ExitCode.NOT_YET, "status " + CHANGE + " --wait 1"))
                .containsPattern("clinic .*no receipt yet");
        stubReport(report("committed", authorReceipt, receipt("clinic", "hospital-a")));
        assertThat(erasure(ExitCode.NO, "status " + CHANGE)).containsPattern("clinic .*INVALID RECEIPT SIGNATURE");
        stubReport(report("committed", authorReceipt, JsonObject.of("organization", "clinic", "signature", "none")));
        assertThat(erasure(ExitCode.NO, "status " + CHANGE)).containsPattern("clinic .*INVALID RECEIPT SIGNATURE");
        stubReport(report("committed", authorReceipt, receipt("clinic", "clinic")));
        assertThat(erasure(ExitCode.OK, "status " + CHANGE)).containsPattern("clinic .*receipt verified");
    }

    private static JsonObject receipt(String holder, String signer) throws IOException {
        Path keys = root.resolve("data/organizations/%s/keys".formatted(signer));
        byte[] statement = ErasureReceipt.signedBytes(new ChangeId(CHANGE), new OrganizationId(holder));
        String signature = new KeyDirectory(keys, Ed25519.preferred())
                .read()
                .approval()
                .sign(statement)
                .base64();
        return JsonObject.of("organization", holder, "signature", signature);
    }

    private static JsonObject report(String state, Object... receipts) {
        return JsonObject.of("change", CHANGE, "card", CARD, "section", "medical", "author", "hospital-a")
                .put("state", state)
                .put("final", !state.equals("pending"))
                .put("deadline", "2030-01-01T00:00:00Z")
                .put("approvals", JsonArray.of())
                .put("refusals", JsonArray.of())
                .put(
                        "erasure",
                        JsonObject.of(
                                "wholeCard",
                                false,
                                "holders",
                                JsonArray.of("clinic", "hospital-a"),
                                "receipts",
                                JsonArray.of(receipts)));
    }

    private static void stubReport(JsonObject report) {
        service.overrides.put("/v1/proposals/" + CHANGE, report.encode());
    }

    private static String erasure(int exit, String command) {
        String line = "erasure %s --as clinic --url http://127.0.0.1:%d --dir @data".formatted(command, service.port());
        return CommandResult.runAt(root, line).is(exit).text();
    }
}

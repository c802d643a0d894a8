package health.countersign.app.command.card;

import static health.countersign.platform.http.JsonTemplates.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.app.command.FakeMemberService;
import health.countersign.app.command.option.CallerOptions;
import health.countersign.app.console.Console;
import health.countersign.app.proof.ContentFetcher;
import health.countersign.app.proof.DisclosedContent;
import health.countersign.client.RestClient;
import health.countersign.domain.Bytes;
import health.countersign.domain.CanonicalJson;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Citation;
import health.countersign.domain.DisclosableField;
import health.countersign.domain.EndorsedChange;
import health.countersign.domain.MalformedException;
import health.countersign.ledger.LedgerConsortiumFixture;
import health.countersign.ledger.RestrictedLaneFixture;
import health.countersign.ledger.TestEpoch;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests which contents an export includes if a card has restricted changes. */
class RestrictedExportTest {
    private final CardId card = LedgerConsortiumFixture.card(1);
    private final RestrictedLaneFixture changes = new RestrictedLaneFixture(card);
    private final EndorsedChange ordinary = changes.change(Map.of("section", "medical"));
    private final EndorsedChange onlyLabeled = changes.change(Map.of("section", "medical"));
    private final EndorsedChange restricted = changes.restricted();
    private final StringWriter output = new StringWriter();
    private final Vertx vertx = Vertx.vertx();

    @AutoClose
    private final FakeMemberService service = new FakeMemberService(TestEpoch.FIRST.consortium());

    @BeforeEach
    void serveCard() {
        JsonObject withheld =
                json("{change: ?, entries: []}", changes.restricted().id().hex());
        List<JsonObject> history =
                List.of(serve(ordinary, "N"), serve(onlyLabeled, "R"), serve(restricted, "V"), withheld);
        service.overrides.put(
                "/v1/cards/%s/history".formatted(card),
                JsonObject.of("changes", history).encode());
    }

    @AfterEach
    void stopClient() {
        vertx.close().await();
    }

    @Test
    void leavesOutRestrictedContentAndReportsIt() throws IOException {
        assertThat(export(false)).containsExactly(ordinary.id(), onlyLabeled.id());
        assertThat(output.toString())
                .contains("2 changes exported with content, 1 not readable")
                .contains("restricted changes exported without content: 1", "--restricted");
        assertThat(service.requests).doesNotContainKey(path(restricted, "citation"));
    }

    @Test
    void leavesOutAConfidentialClaimThatHasNoLabel() throws IOException {
        JsonObject claim = serve(restricted, "N").put("confidential", json("{level: 'V', readers: []}"));
        service.overrides.put(
                "/v1/cards/%s/history".formatted(card),
                JsonObject.of("changes", List.of(claim)).encode());

        assertThat(export(false)).isEmpty();
        assertThat(export(true)).containsExactly(restricted.id());
    }

    @Test
    void includesRestrictedContentOnRequest() throws IOException {
        assertThat(export(true)).containsExactly(ordinary.id(), onlyLabeled.id(), restricted.id());
        assertThat(output.toString()).doesNotContain("--restricted");
    }

    @Test
    void failsIfTheHeaderOfALabeledChangeIsUnavailable() {
        service.overrides.put(path(restricted, "proof"), "{}");

        assertThatThrownBy(() -> export(false)).isInstanceOf(MalformedException.class);
    }

    @Test
    void exportsTheOtherEntriesOfAChangeWithAMaskedEntry() throws IOException {
        List<Object> leaves = new ArrayList<>(Collections.nCopies(7, List.of("0".repeat(64))));
        leaves.addAll(Collections.nCopies(
                7, List.of(Bytes.random(32).base64(), Bytes.random(1).base64())));
        Citation ofFirst = citation(ordinary);
        service.overrides.put(
                path(ordinary, "citation"),
                CanonicalJson.text(new Citation(ordinary.id(), 14, ofFirst.opened()).tree()));
        service.overrides.put(
                path(ordinary, "proof"),
                CanonicalJson.text(Map.of("changes", List.of(Map.of("maskedLeaves", leaves)))));

        assertThat(export(false)).containsExactly(ordinary.id(), onlyLabeled.id());
        assertThat(output.toString()).contains("entries masked because they are withheld from this organization: 1");
    }

    private List<ChangeId> export(boolean includesRestricted) throws IOException {
        RestClient client = CallerOptions.client(vertx, URI.create("http://127.0.0.1:" + service.port()), () -> "t");
        Console console = new Console(new PrintWriter(output), new PrintWriter(new StringWriter()), false);
        List<DisclosedContent> exported = new ArrayList<>();
        new LinkedCardExport(
                        console,
                        new ContentFetcher(client, includesRestricted)::fetch,
                        (id, fetched) -> exported.addAll(fetched.contents()))
                .export(new TreeSet<>(List.of(card)));
        return exported.stream().map(DisclosedContent::change).toList();
    }

    /** Serves the proof and the citation of a change with one labeled entry, and returns its item in the history. */
    private JsonObject serve(EndorsedChange change, String label) {
        List<Object> batch = List.of(ordinary.tree(), onlyLabeled.tree(), restricted.tree());
        Object transaction = Map.of("metadata", Map.of("changes", batch));
        service.overrides.put(path(change, "proof"), CanonicalJson.text(Map.of("transactions", List.of(transaction))));
        service.overrides.put(
                path(change, "citation"), CanonicalJson.text(citation(change).tree()));
        return json(
                "{change: ?, entries: [{resource: {meta: {security: [{code: ?}]}}}]}",
                change.id().hex(),
                label);
    }

    private String path(EndorsedChange change, String last) {
        return "/v1/cards/%s/changes/%s/%s".formatted(card, change.id(), last);
    }

    private static Citation citation(EndorsedChange change) {
        List<Citation.Leaf> leaves = Stream.of(DisclosableField.values())
                .map(field -> new Citation.Leaf(0, field, Bytes.random(32), Bytes.random(1), List.of()))
                .toList();
        return new Citation(change.id(), leaves.size(), leaves);
    }
}

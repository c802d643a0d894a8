package health.countersign.app.proof;

import static health.countersign.ledger.TestEpoch.FIRST;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.console.ExitCode;
import health.countersign.domain.Amendment;
import health.countersign.domain.Batch;
import health.countersign.domain.CanonicalJson;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.json.JsonLimits;
import health.countersign.json.StrictJson;
import health.countersign.ledger.LedgerConsortiumFixture;
import health.countersign.ledger.RelationshipLaneFixture;
import health.countersign.ledger.TestLaneBuilder;
import health.countersign.ledger.Transaction;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the CLI verifier and the standalone verifier agree on valid and forged changes with relationships. */
@Tag("campaign")
class RelationshipPackTest {
    private final CardId card = LedgerConsortiumFixture.card(1);
    private final TestLaneBuilder lane = new TestLaneBuilder(FIRST, 1);
    private final InMemoryPackEditor files = new InMemoryPackEditor();
    private final Map<ChangeId, String> flaws = new RelationshipLaneFixture(card, lane).addHistory();
    private final List<Amendment> amendments = lane.epoch().epoch().amendments();

    @TempDir
    private Path directory;

    @BeforeEach
    void addCommonFiles() {
        files.put("consortium.json", CanonicalJson.bytes(FIRST.consortium().tree()));
        files.put("cards/%s.jsonl".formatted(card), new byte[0]);
    }

    @Test
    void laneRevealsEveryForgeryAndMalformedRelationship() throws Exception {
        String claim = CanonicalJson.text(lane.transactions().getLast().metadata());
        List<String> expected = new ArrayList<>(flaws.values());
        Map.of("\"v\":4", "\"v\":3", "\"payer\":\"insurer\",", "", ":\"billing\"", ":\"medical\"")
                .forEach((valid, invalid) -> {
                    lane.add(lane.sealed(parse(claim.replace(valid, invalid))));
                    expected.add("metadata");
                });
        TestLaneBuilder first = new TestLaneBuilder(FIRST, 0).enter(amendments.toArray(Amendment[]::new));
        for (TestLaneBuilder each :
                List.of(first, lane, new TestLaneBuilder(FIRST, 2), new TestLaneBuilder(FIRST, 3))) {
            files.putLines(
                    "lanes/%d.jsonl".formatted(each.state().lane()),
                    each.transactions().stream().map(Transaction::bytes).toList());
        }
        files.describe();

        assertThat(flawCodes()).isEqualTo(expected);
    }

    @Test
    void excerptRevealsEveryForgeryExceptAMissingSectionKey() throws Exception {
        files.putLines(
                "amendments.jsonl",
                amendments.stream()
                        .map(each -> CanonicalJson.bytes(each.tree()))
                        .toList());
        files.putLines(
                "changes.jsonl",
                lane.transactions().stream()
                        .skip(1)
                        .flatMap(transaction -> excerptLines(Batch.of(transaction.metadata())))
                        .toList());
        Map<String, Object> description =
                Map.of("v", 4L, "kind", "countersign-pack", "lanes", 0L, "cards", List.of(card.value()));
        files.put("pack.json", CanonicalJson.bytes(description));
        flaws.values().remove("section-keys");

        assertThat(flawCodes()).containsExactlyElementsOf(flaws.values());
    }

    private static Stream<byte[]> excerptLines(Batch batch) {
        long version = batch.consortium().version();
        return batch.changes().stream()
                .map(change -> CanonicalJson.bytes(Map.of("change", change.tree(), "version", version)));
    }

    private static Map<String, Object> parse(String json) {
        Map<String, Object> tree = new HashMap<>();
        ((Map<?, ?>) StrictJson.read(json.getBytes(UTF_8), JsonLimits.BODY))
                .forEach((key, value) -> tree.put((String) key, value));
        return tree;
    }

    private List<String> flawCodes() throws Exception {
        Path pack = files.write(directory.resolve("pack.zip"));
        return IndependentVerifier.load().verifyWithBoth(ExitCode.NO, pack).stream()
                .filter(line -> line.startsWith(" "))
                .map(line -> line.split(": |, ", -1)[1])
                .toList();
    }
}

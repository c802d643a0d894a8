package health.countersign.page;

import static health.countersign.ledger.LedgerConsortiumFixture.BILLING;
import static health.countersign.ledger.LedgerConsortiumFixture.CLINIC;
import static health.countersign.ledger.LedgerConsortiumFixture.HOSPITAL_A;
import static health.countersign.ledger.LedgerConsortiumFixture.HOSPITAL_B;
import static health.countersign.ledger.LedgerConsortiumFixture.INSURER;
import static health.countersign.ledger.TestEpoch.FIRST;
import static health.countersign.ledger.TestEpoch.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.CanonicalJson;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Digest;
import health.countersign.domain.EndorsedChange;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.Proposal;
import health.countersign.domain.Section;
import health.countersign.domain.TouchKey;
import health.countersign.ledger.LedgerConsortiumFixture;
import health.countersign.ledger.TestEpoch;
import health.countersign.ledger.TestLaneBuilder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that the patient record web page and the Java verifier accept the same transactions. Covers data erasure,
 * atomic groups of changes, and organizations that read a card with the patient's consent.
 */
@Tag("campaign")
class ErasedRecordTest {
    private static final TestEpoch LIMITED_EPOCH =
            FIRST.next(FIRST.amend().features("handover", "numbers").agreed());
    private static final Parties PARTIES = Parties.of(List.of(BILLING, HOSPITAL_A, HOSPITAL_B, INSURER));
    private static final Map<String, Object> MEDICAL = Map.of("section", "medical");
    private static final Map<String, Object> READ = Map.of("readers", List.of("clinic"));

    private final CardId card = LedgerConsortiumFixture.card(1);
    private final EndorsedChange opening = FIRST.endorsed(FIRST.opening(card, PARTIES, HOSPITAL_A));
    private final EndorsedChange medical = change(MEDICAL, starting(Section.MEDICAL));

    @TempDir
    private Path directory;

    @Test
    void browserVerifiesReadersGroupsAndErasuresLikeVerifier() throws Exception {
        Map<String, Object> input = Map.of(
                "consortium", FIRST.consortium().tree(),
                "card", card.value(),
                "honest", withVerdicts(honest()),
                "erased",
                        withVerdicts(
                                startLane(SECOND).add(erasure("identity", true, BILLING, CLINIC, HOSPITAL_B, INSURER))),
                "dishonest", withVerdicts(dishonest()),
                "switchedOff", withVerdicts(switchedOff()));
        Files.write(directory.resolve("told.json"), CanonicalJson.bytes(input));

        assertThat(NodeJsModuleRunner.withVerifier(directory, "erasures.mjs").run("erasures.mjs", List.of()))
                .isEmpty();
    }

    /**
     * Builds a valid lane. It starts with two setup changes, followed by:
     *
     * <ul>
     *   <li>a change that the clinic may read with the patient's consent
     *   <li>an erasure of the medical section
     *   <li>a change that depends on that erasure
     *   <li>two changes that must be committed together
     * </ul>
     */
    private TestLaneBuilder honest() {
        EndorsedChange erasure = erasure("medical", false, CLINIC, HOSPITAL_B);
        return startLane(SECOND)
                .add(change(MEDICAL, READ))
                .add(erasure)
                .add(change(MEDICAL, Map.of("requires", List.of(erasure.id().hex()))))
                .add(change(grouped(0)), change(grouped(1)));
    }

    /**
     * Builds a lane that starts with valid batches, continues with a series of invalid ones, and ends with a valid one.
     */
    private TestLaneBuilder dishonest() {
        Map<String, Object> lost =
                Map.of("requires", List.of(ChangeId.of(change().header()).hex()));
        TestLaneBuilder lane = addInvalidBatches(
                startLane(SECOND),
                List.of(
                        List.of(erasure("medical", false, HOSPITAL_B)),
                        List.of(erasure("medical", false, CLINIC, INSURER)),
                        List.of(erasure("medical", true, BILLING, CLINIC, HOSPITAL_B, INSURER)),
                        List.of(erasure("identity", true, CLINIC, HOSPITAL_B, INSURER)),
                        List.of(signed(change(READ).header(), CLINIC, HOSPITAL_B)),
                        List.of(change(grouped(0))),
                        List.of(change(grouped(1)), change(grouped(0))),
                        List.of(change(grouped(0)), signed(change(grouped(1)).header())),
                        List.of(change(grouped(0), starting(Section.CONSENT)), change(grouped(1), lost))));
        return lane.add(change(starting(Section.CONSENT)));
    }

    private TestLaneBuilder switchedOff() {
        return addInvalidBatches(
                startLane(LIMITED_EPOCH),
                List.of(
                        List.of(change(READ)),
                        List.of(change(grouped(0)), change(grouped(1))),
                        List.of(erasure("medical", false, CLINIC, HOSPITAL_B))));
    }

    private TestLaneBuilder startLane(TestEpoch epoch) {
        return new TestLaneBuilder(FIRST, 1).add(opening).add(medical).enter(epoch.amendment());
    }

    private static TestLaneBuilder addInvalidBatches(TestLaneBuilder lane, List<List<EndorsedChange>> batches) {
        TestEpoch epoch = lane.epoch();
        batches.forEach(batch -> lane.add(epoch.seal(epoch.draft(lane.batch(batch.toArray(EndorsedChange[]::new))))));
        return lane;
    }

    private Map<String, Object> starting(Section section) {
        TouchKey keys = TouchKey.structural(card, TouchKey.keys(section));
        return Map.of("touches", List.of(Arrays.asList(keys.hex(), null)));
    }

    private static Map<String, Object> grouped(int index) {
        List<String> group = List.of(
                Digest.of(new byte[] {7}).hex(), Digest.of(new byte[] {8}).hex());
        return Map.of("group", group, "commitment", group.get(index));
    }

    /**
     * Builds a change that erases a section or the whole card. The clinic has read the card with the patient's consent,
     * so the change lists the clinic among the organizations that may hold a copy of the data.
     */
    private EndorsedChange erasure(String section, boolean wholeCard, OrganizationId... approving) {
        Map<String, Object> scope = Map.of("card", wholeCard, "others", List.of("clinic"));
        return signed(change(Map.of("section", section, "erasure", scope)).header(), approving);
    }

    @SafeVarargs
    private EndorsedChange change(Map<String, Object>... fields) {
        Map<String, Object> tree = FIRST.addition(card, PARTIES, HOSPITAL_A).tree();
        for (Map<String, Object> extra : fields) {
            tree.putAll(extra);
        }
        tree.put("v", Stream.of("readers", "group", "erasure").anyMatch(tree::containsKey) ? 2L : 1L);
        return FIRST.endorsed(Header.of(tree));
    }

    private static EndorsedChange signed(Header header, OrganizationId... approving) {
        Proposal proposal = FIRST.endorsed(header).proposal();
        return new EndorsedChange(
                proposal,
                Stream.of(approving).map(each -> FIRST.approval(proposal, each)).toList(),
                List.of());
    }

    private static Object withVerdicts(TestLaneBuilder lane) {
        Map<String, Object> input = new HashMap<>(AmendedRecordTest.withVerdicts(lane, lane.epoch()));
        input.put("amendment", lane.epoch().amendment().tree());
        return input;
    }
}

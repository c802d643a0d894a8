package health.countersign.page;

import static health.countersign.ledger.LedgerConsortiumFixture.BILLING;
import static health.countersign.ledger.LedgerConsortiumFixture.CLINIC;
import static health.countersign.ledger.LedgerConsortiumFixture.HOSPITAL_A;
import static health.countersign.ledger.LedgerConsortiumFixture.HOSPITAL_B;
import static health.countersign.ledger.LedgerConsortiumFixture.INSURER;
import static health.countersign.ledger.LedgerConsortiumFixture.PHARMACY;
import static health.countersign.ledger.TestEpoch.FIRST;
import static health.countersign.ledger.TestEpoch.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.Amendment;
import health.countersign.domain.Batch;
import health.countersign.domain.BlockchainTrustAnchor;
import health.countersign.domain.CanonicalJson;
import health.countersign.domain.CardId;
import health.countersign.domain.CardSequenceNumber;
import health.countersign.domain.EndorsedChange;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.Section;
import health.countersign.domain.TouchKey;
import health.countersign.json.JsonLimits;
import health.countersign.json.StrictJson;
import health.countersign.ledger.AmendmentSignatureCounter;
import health.countersign.ledger.FoundingFeaturesFixture;
import health.countersign.ledger.LedgerConsortiumFixture;
import health.countersign.ledger.LedgerVerifier;
import health.countersign.ledger.SigningKey;
import health.countersign.ledger.TestEpoch;
import health.countersign.ledger.TestLaneBuilder;
import health.countersign.ledger.TransactionVerificationResult;
import health.countersign.ledger.tendermint.SingleValidatorChain;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests how the patient record web page verifies the ledger after the consortium's members and keys have changed. No
 * server runs: the page's JavaScript reads prepared responses from a file.
 */
@Tag("campaign")
class AmendedRecordTest {
    private static final TestEpoch THIRD = SECOND.next(SECOND.amend()
            .joining(PHARMACY, "medical")
            .without(HOSPITAL_B)
            .rotatingKeys(CLINIC)
            .agreed());

    private final CardId card = LedgerConsortiumFixture.card(1);
    private final Header opening = FIRST.opening(card, Parties.ALL, HOSPITAL_A);

    @TempDir
    private Path directory;

    @Test
    void browserVerifiesAmendmentsNumbersAndLanesLikeVerifier() throws Exception {
        Map<String, Object> input = Map.of(
                "consortium", FIRST.consortium().tree(),
                "amendments",
                        List.of(SECOND.amendment().tree(), THIRD.amendment().tree()),
                "fingerprint", THIRD.amendment().fingerprint().hex(),
                "candidates", candidates().map(AmendedRecordTest::withVerdicts).toList(),
                "card", card.value(),
                "honest", withVerdicts(handedOver(false)),
                "withHistory", withVerdicts(handedOver(true)),
                "dishonest", List.of(withVerdicts(dishonest()), withVerdicts(rival())));
        Files.write(directory.resolve("told.json"), CanonicalJson.bytes(input));

        assertThat(NodeJsModuleRunner.withVerifier(directory, "epochs.mjs").run("epochs.mjs", List.of()))
                .isEmpty();
    }

    @Test
    void browserAppliesTheFeaturesOfTheFoundingDocument() throws Exception {
        TestLaneBuilder lane = FoundingFeaturesFixture.lane();
        Map<String, Object> input = Map.of(
                "consortium", lane.epoch().consortium().tree(),
                "amendment", lane.epoch().amendment().tree(),
                "unknown", FoundingFeaturesFixture.UNKNOWN.consortium().tree(),
                "transactions",
                        lane.transactions().stream()
                                .map(tx -> StrictJson.read(tx.bytes(), JsonLimits.BODY))
                                .toList());
        Files.write(directory.resolve("founded.json"), CanonicalJson.bytes(input));

        assertThat(NodeJsModuleRunner.withVerifier(directory, "founding.mjs").run("founding.mjs", List.of()))
                .isEmpty();
    }

    @Test
    void browserAcceptsANewChainOrKafkaClusterOnlyWithTheFeature() throws Exception {
        SigningKey node = FIRST.fixture().key(CLINIC, "node");
        TestEpoch first = TestEpoch.first(FIRST.fixture(), new SingleValidatorChain(node).chain());
        BlockchainTrustAnchor rebuilt = new SingleValidatorChain("rebuilt", node).chain();
        List<Object> histories = new ArrayList<>();
        for (TestEpoch second : List.of(
                first.amended(), first.next(first.amend().features("numbers").agreed()))) {
            Stream.of(second.amend().onChain(rebuilt), second.amend().movingKafka())
                    .forEach(third -> histories.add(
                            List.of(second.amendment().tree(), third.agreed().tree())));
        }
        Files.write(
                directory.resolve("histories.json"),
                CanonicalJson.bytes(Map.of("consortium", first.consortium().tree(), "histories", histories)));

        assertThat(NodeJsModuleRunner.withVerifier(directory, "relocation.mjs").run("relocation.mjs", List.of()))
                .isEmpty();
    }

    /**
     * Returns several candidate amendments for version 4 of the consortium document. Each one carries a different set
     * of signatures.
     */
    private static Stream<Amendment> candidates() {
        Amendment renewal = THIRD.accepted(THIRD.amend().rotatingKeys(INSURER).unsigned(), INSURER);
        Amendment byMost = THIRD.signed(renewal, BILLING, CLINIC, HOSPITAL_A);
        Amendment expulsion = THIRD.signed(THIRD.amend().without(PHARMACY).unsigned(), BILLING, INSURER);
        return Stream.of(
                byMost.plusSignatures(List.of(TestEpoch.signature(renewal, INSURER, THIRD.key(INSURER, "approval")))),
                THIRD.signed(byMost, INSURER),
                THIRD.signed(byMost, PHARMACY),
                THIRD.signed(expulsion, CLINIC),
                SECOND.signed(expulsion, CLINIC, HOSPITAL_B),
                THIRD.amend().joining(HOSPITAL_B, "medical").agreed(),
                THIRD.amend()
                        .with(FIRST.epoch().currentOrFormerMember(CLINIC).orElseThrow())
                        .agreed(),
                THIRD.amend().features().agreed(),
                THIRD.amend().withContact(CLINIC).agreed(),
                THIRD.amendment());
    }

    /**
     * Builds a lane with six changes to one card. Change 1 creates the card, change 2 writes to its medical section,
     * and change 5 replaces its parties. Per-card sequence numbers are enabled from change 3 on.
     */
    private TestLaneBuilder handedOver(boolean history) {
        TestLaneBuilder lane =
                new TestLaneBuilder(FIRST, 1).add(FIRST.endorsed(opening)).add(FIRST.endorsed(medical()));
        lane.enter(SECOND.amendment()).add(addition(SECOND, HOSPITAL_B)).enter(THIRD.amendment());
        Batch waited = lane.batch(THIRD.endorsed(FIRST.addition(card, Parties.ALL, CLINIC)));
        lane.add(lane.batch(waited.changes(), List.of(THIRD.refusal(opening, CLINIC)), waited.numbers(), null));
        Map<String, Object> tree = THIRD.handover(opening, CLINIC, PHARMACY).tree();
        tree.put(
                "handover",
                Map.of("parties", List.of("billing-office", "clinic", "insurer", "pharmacy"), "history", history));
        Header handover = Header.of(tree);
        Header next = THIRD.addition(card, handover.newParties().orElseThrow(), PHARMACY);
        return lane.add(THIRD.endorsed(handover)).add(THIRD.endorsed(next));
    }

    private Header medical() {
        Map<String, Object> tree = FIRST.addition(card, Parties.ALL, HOSPITAL_A).tree();
        TouchKey keys = TouchKey.structural(card, TouchKey.keys(Section.MEDICAL));
        tree.put("section", "medical");
        tree.put("touches", List.of(Arrays.asList(keys.hex(), null)));
        return Header.of(tree);
    }

    private TestLaneBuilder dishonest() {
        TestLaneBuilder lane = new TestLaneBuilder(FIRST, 1).add(FIRST.endorsed(opening));
        lane.add(FIRST.seal(FIRST.draft(lane.batch(FIRST.endorsed(FIRST.handover(opening, CLINIC, CLINIC))))));
        lane.add(lane.sealed(
                lane.batch(List.of(), List.of(), List.of(), FIRST.amend().unsigned())
                        .tree()));
        lane.enter(SECOND.amendment());
        lane.add(lane.sealed(
                lane.batch(List.of(), List.of(), List.of(), THIRD.amendment()).tree()));
        lane.add(lane.batch(List.of(), List.of(SECOND.refusal(opening, CLINIC)), List.of(), THIRD.amendment()));
        List<EndorsedChange> good = List.of(addition(THIRD, CLINIC));
        Stream.of(List.<CardSequenceNumber>of(), List.of(CardSequenceNumber.FIRST))
                .forEach(numbers -> lane.add(THIRD.seal(THIRD.draft(lane.batch(good, List.of(), numbers, null)))));
        Stream.of(addition(SECOND, CLINIC), addition(SECOND, HOSPITAL_B), addition(THIRD, PHARMACY))
                .forEach(change -> lane.add(THIRD.seal(THIRD.draft(lane.batch(change)))));
        lane.add(SECOND.seal(SECOND.draft(lane.batch(good.get(0)))));
        return lane.add(good.get(0));
    }

    private TestLaneBuilder rival() {
        return new TestLaneBuilder(FIRST, 1)
                .enter(SECOND.amendment(), SECOND.amend().rotatingKeys(INSURER).agreed());
    }

    private EndorsedChange addition(TestEpoch epoch, OrganizationId author) {
        return epoch.endorsed(epoch.addition(card, Parties.ALL, author));
    }

    private static Object withVerdicts(Amendment amendment) {
        return List.of(
                amendment.tree(),
                AmendmentSignatureCounter.isValid(
                        THIRD.epoch(), amendment, FIRST.fixture().ed25519()));
    }

    private static Object withVerdicts(TestLaneBuilder lane) {
        return withVerdicts(lane, THIRD);
    }

    /**
     * Runs the Java verifier on a lane. Returns a map with the lane's transactions, and with the ids of the
     * transactions that the verifier found invalid. The verifier is given all versions of the consortium document up to
     * {@code latest}.
     */
    static Map<String, Object> withVerdicts(TestLaneBuilder lane, TestEpoch latest) {
        LedgerVerifier verifier =
                new LedgerVerifier(FIRST.consortium(), FIRST.fixture().ed25519());
        latest.epoch().amendments().forEach(verifier.epochs()::enter);
        List<String> faults = verifier.verifyLane(1, lane.transactions()).transactions().stream()
                .filter(verdict -> !verdict.isValid())
                .map(TransactionVerificationResult::transaction)
                .toList();
        List<Object> transactions = lane.transactions().stream()
                .map(tx -> StrictJson.read(tx.bytes(), JsonLimits.BODY))
                .toList();
        return Map.of("transactions", transactions, "faults", faults);
    }
}

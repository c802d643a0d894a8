package health.countersign.app.proof;

import static health.countersign.ledger.LedgerConsortiumFixture.CLINIC;
import static health.countersign.ledger.LedgerConsortiumFixture.HOSPITAL_A;
import static health.countersign.ledger.LedgerConsortiumFixture.HOSPITAL_B;
import static health.countersign.ledger.LedgerConsortiumFixture.INSURER;
import static health.countersign.ledger.RestrictedLaneFixture.WITH_FEATURE;
import static health.countersign.ledger.TestEpoch.FIRST;
import static health.countersign.ledger.TestEpoch.SECOND;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.console.ExitCode;
import health.countersign.domain.Amendment;
import health.countersign.domain.Batch;
import health.countersign.domain.CanonicalJson;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.ErasureScope;
import health.countersign.domain.Header;
import health.countersign.domain.HeaderExtensions;
import health.countersign.domain.Parties;
import health.countersign.domain.ReviewScope;
import health.countersign.json.JsonLimits;
import health.countersign.json.StrictJson;
import health.countersign.ledger.Ed25519;
import health.countersign.ledger.LedgerConsortiumFixture;
import health.countersign.ledger.RestrictedLaneFixture;
import health.countersign.ledger.TestEpoch;
import health.countersign.ledger.TestLaneBuilder;
import health.countersign.ledger.Transaction;
import health.countersign.ledger.tendermint.SingleValidatorChain;
import health.countersign.ledger.tendermint.TransactionProof;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests packs of a consortium whose members or keys have changed. The CLI verifier and the standalone verifier must
 * produce identical output.
 */
@Tag("campaign")
class AmendedPackTest {
    @TempDir
    private static Path directory;

    private static IndependentVerifier independent;
    private static Path trusted;

    @BeforeAll
    static void setUp() throws Exception {
        independent = IndependentVerifier.load();
        trusted = Files.write(
                directory.resolve("consortium.json"),
                CanonicalJson.bytes(FIRST.consortium().tree()));
    }

    @Test
    void theFoundingFileIsEnoughToVerifyThroughAllEpochs() throws Exception {
        List<String> lines =
                verifyWithBoth(new AmendedConsortiumFixture().withHistory().pack(), ExitCode.OK);

        assertThat(lines.subList(1, 5))
                .containsExactly(
                        "amendment to version 2 (%s): the same members and keys"
                                .formatted(SECOND.amendment().fingerprint()),
                        "amendment to version 3 (%s): pharmacy joined; hospital-b left; clinic, insurer got new keys"
                                .formatted(AmendedConsortiumFixture.THIRD
                                        .amendment()
                                        .fingerprint()),
                        "lane 0: valid, 3 transactions, 0 changes",
                        "lane 1: valid, 7 transactions, 6 changes");
        assertThat(lines).anyMatch(line -> line.contains("identity by pharmacy; approved by billing-office"));
        assertThat(lines).anyMatch(line -> line.contains("refused too late by clinic"));
    }

    @Test
    void bothVerifiersReportErasures() throws Exception {
        AmendedConsortiumFixture fixture = new AmendedConsortiumFixture().enterSecond();
        Header erasure = TestEpoch.with(
                fixture.addition(SECOND, CLINIC).header(), HeaderExtensions.of(new ErasureScope(true, List.of())));
        fixture.lane.add(SECOND.endorsed(erasure));

        assertThat(verifyWithBoth(fixture.pack(), ExitCode.OK))
                .anyMatch(line -> line.contains(ChangeId.of(fixture.opening).hex())
                        && line.endsWith("; erased by " + ChangeId.of(erasure)))
                .anyMatch(line -> line.endsWith("; without content; erases the card"));
    }

    @Test
    void bothVerifiersAcceptRestrictionsAndReportWithheldContent() throws Exception {
        AmendedConsortiumFixture fixture = advancedTo(WITH_FEATURE);
        Amendment hiding = WITH_FEATURE.amend().hidingWithheld().agreed();
        fixture.first.enter(hiding);
        fixture.restrictions
                .startSections(fixture.lane)
                .add(RestrictedLaneFixture.withHeaderApprovalsOnly(fixture.restrictions.restricted()))
                .enter(hiding)
                .add(fixture.restrictions.restricted(), fixture.restrictions.exclusion());

        assertThat(verifyWithBoth(fixture.pack(), ExitCode.OK))
                .filteredOn(line -> line.endsWith("; restricted (V) to clinic, hospital-a; content withheld"))
                .hasSize(2)
                .allMatch(line -> line.contains("hospital-b (header)"));
        assertThat(CanonicalJson.text(tree(fixture.pack())))
                .contains("\"restricted\":{\"audience\":[\"clinic\",\"hospital-a\"],\"level\":\"V\"}")
                .contains("\"withheld\":true");
    }

    @Test
    void bothVerifiersRejectApprovalsWhoseBasisContradictsTheAudience() throws Exception {
        AmendedConsortiumFixture fixture = advancedTo(WITH_FEATURE);
        RestrictedLaneFixture.addUnchecked(
                fixture.restrictions.startSections(fixture.lane),
                fixture.restrictions.approvedOnlyBy(HOSPITAL_B, ReviewScope.CONTENT),
                fixture.restrictions.approvedOnlyBy(CLINIC, ReviewScope.HEADER));

        assertThat(flawCodes(fixture)).containsExactly("answers", "answers");
    }

    @Test
    void bothVerifiersRejectRestrictionsBeforeTheFeatureIsEnabled() throws Exception {
        TestEpoch epoch = RestrictedLaneFixture.WITHOUT_FEATURE;
        AmendedConsortiumFixture fixture = advancedTo(epoch);
        Amendment hiding = epoch.amend().hidingWithheld().agreed();
        fixture.first.add(epoch.seal(epoch.draft(fixture.first.batch(List.of(), List.of(), List.of(), hiding))));
        RestrictedLaneFixture.addUnchecked(
                fixture.restrictions.startSections(fixture.lane),
                fixture.restrictions.restricted(),
                fixture.restrictions.exclusion());

        assertThat(flawCodes(fixture)).containsExactly("amendment", "form", "form");
    }

    @Test
    void bothVerifiersAcceptARestrictedClaimFromAHospital() throws Exception {
        AmendedConsortiumFixture fixture = advancedTo(RestrictedLaneFixture.WITHOUT_FEATURE);
        fixture.first.enter(fixture.restrictions
                .addHospitalClaim(fixture.lane)
                .epoch()
                .epoch()
                .amendment()
                .orElseThrow());

        assertThat(verifyWithBoth(fixture.pack(), ExitCode.OK)).anyMatch(line -> line.contains("restricted (N)"));
    }

    @ParameterizedTest
    @CsvSource({"true, quorum", "false, form form"})
    void confidentialClaimNeedsTheFeatureAndTheApprovalOfAReader(boolean enabled, String flaws) throws Exception {
        AmendedConsortiumFixture fixture = advancedTo(RestrictedLaneFixture.WITHOUT_FEATURE);
        TestLaneBuilder lane = fixture.restrictions.addConfidentialClaims(fixture.lane, enabled);
        fixture.first.enter(lane.epoch().epoch().amendment().orElseThrow());

        assertThat(String.join(" ", flawCodes(fixture))).isEqualTo(flaws);
    }

    @Test
    void restrictedPaymentNeedsTheApprovalOfAReaderOnlyOnceChecksAreEnabled() throws Exception {
        assertThat(flawCodes(withUnreadPayment(true))).containsExactly("quorum");
        assertThat(verifyWithBoth(withUnreadPayment(false).pack(), ExitCode.OK)).contains("verified");
    }

    private static AmendedConsortiumFixture withUnreadPayment(boolean checks) {
        AmendedConsortiumFixture fixture = advancedTo(RestrictedLaneFixture.WITHOUT_FEATURE);
        TestLaneBuilder lane = fixture.restrictions.addUnreadPayment(fixture.lane, checks);
        fixture.first.enter(lane.epoch().epoch().amendment().orElseThrow());
        return fixture;
    }

    @Test
    void bothVerifiersRejectMalformedRestrictions() throws Exception {
        AmendedConsortiumFixture fixture = advancedTo(WITH_FEATURE);
        TestLaneBuilder lane = fixture.restrictions.startSections(fixture.lane);
        Batch restricted = lane.batch(fixture.restrictions.restricted());
        corrupt(lane, restricted, "\"v\":3", "\"v\":2", "\"level\":\"V\"", "\"level\":\"N\"");
        corrupt(lane, restricted, "[\"clinic\",\"hospital-a\"]", "[\"clinic\"]", ":\"medical\"", ":\"consent\"");
        Batch exclusion = lane.batch(fixture.restrictions.exclusion());
        corrupt(lane, exclusion, "\"from\":0", "\"from\":253402300800000", "253402300800000", "253402300800001");
        corrupt(lane, exclusion, "\"touch\":\"c", "\"touch\":\"d", ":\"consent\"", ":\"medical\"");
        Amendment hiding = WITH_FEATURE.amend().hidingWithheld().agreed();
        Batch epoch = fixture.first.batch(List.of(), List.of(), List.of(), hiding);
        corrupt(fixture.first, epoch, "\"hidden\"", "\"shown\"", "\"v\":2,\"withheld", "\"v\":1,\"withheld");

        assertThat(flawCodes(fixture)).hasSize(10).containsOnly("metadata");
    }

    @Test
    void bothVerifiersAcceptOnlyTheOwnerAsAuthorOfADirectory() throws Exception {
        AmendedConsortiumFixture fixture = new AmendedConsortiumFixture().enterSecond();
        CardId ofClinic = CardId.directoryOf(CLINIC);
        fixture.lane.add(SECOND.endorsed(SECOND.opening(ofClinic, Parties.ALL, CLINIC)));
        RestrictedLaneFixture.addUnchecked(
                fixture.lane,
                SECOND.endorsed(SECOND.addition(ofClinic, Parties.ALL, LedgerConsortiumFixture.HOSPITAL_A)));

        assertThat(ofClinic.value()).isEqualTo("00000000-f7e3-86c6-8d97-166889e8567a");
        assertThat(flawCodes(fixture)).containsExactly("author");
    }

    @Test
    void bothVerifiersRequireThatPayerAndPayeeCountersignACheck() throws Exception {
        AmendedConsortiumFixture fixture = new AmendedConsortiumFixture().enterSecond();
        RestrictedLaneFixture.addChecks(fixture.lane, CardId.directoryOf(CLINIC));

        assertThat(flawCodes(fixture)).containsExactly("quorum", "quorum", "quorum");
    }

    private static AmendedConsortiumFixture advancedTo(TestEpoch epoch) {
        AmendedConsortiumFixture fixture = new AmendedConsortiumFixture();
        RestrictedLaneFixture.advance(fixture.first, epoch);
        RestrictedLaneFixture.advance(fixture.lane, epoch);
        return fixture;
    }

    private static List<String> flawCodes(AmendedConsortiumFixture fixture) throws Exception {
        return verifyWithBoth(fixture.pack(), ExitCode.NO).stream()
                .filter(line -> line.startsWith(" "))
                .map(line -> line.split(": |, ", -1)[1])
                .toList();
    }

    @ParameterizedTest
    @MethodSource("health.countersign.app.proof.EpochTamperingCase#all")
    void reportsCodeForEveryTampering(EpochTamperingCase tampering) throws Exception {
        AmendedConsortiumFixture fixture = new AmendedConsortiumFixture();
        tampering.forge().accept(fixture);

        List<String> lines = verifyWithBoth(fixture.pack(), tampering.codes().isEmpty() ? ExitCode.OK : ExitCode.NO);

        assertThat(lines.stream().filter(line -> line.startsWith(" ")).map(line -> line.split(": |, ", -1)[1]))
                .containsExactlyElementsOf(tampering.codes());
    }

    @Test
    void singleCardUsesAmendmentsOfLaneZeroButIgnoresItsFlaws() throws Exception {
        AmendedConsortiumFixture fixture = new AmendedConsortiumFixture().withHistory();
        fixture.first.add(fixture.first.sealed(Map.of("anything", "else")));
        Path flawed = fixture.pack().write(directory.resolve("flawed.zip"));
        Path cut = fixture.pack()
                .edit("lanes/0.jsonl", lines -> lines.subList(2, 4).clear())
                .write(directory.resolve("cut.zip"));

        assertThat(CliPackVerifier.run(flawed, fixture.card, trusted).lines())
                .anyMatch(line -> line.startsWith("amendment to version 3"))
                .endsWith("verified");
        assertThat(CliPackVerifier.run(cut, fixture.card, trusted).lines())
                .anyMatch(line -> line.contains("epoch-early, "))
                .endsWith("NOT VERIFIED");
    }

    @Test
    void jsonListsAmendmentsOnlyIfThereAreAny() throws Exception {
        assertThat(tree(new AmendedConsortiumFixture().pack()))
                .containsOnlyKeys("stands", "consortium", "ledger", "lanes", "cards");
        assertThat(CanonicalJson.text(
                        tree(new AmendedConsortiumFixture().withHistory().pack())
                                .get("amendments")))
                .endsWith("\"joined\":[\"pharmacy\"],\"left\":[\"hospital-b\"],"
                        + "\"newKeys\":[\"clinic\",\"insurer\"],\"version\":3}]");
    }

    /**
     * Checks that verification tolerates a ledger that replaces its Tendermint validators slightly early or late.
     * Version 3 of the consortium document introduces the new validator, so the replacement may happen while version 2,
     * 3 or 4 is in force. The five transactions of lane 0 belong to versions 1, 1, 2, 3 and 4.
     */
    @ParameterizedTest
    @CsvSource({"0, 5", "1, 1", "2, 0", "3, 0", "4, 0", "5, 1"})
    void theLedgerMayChangeItsValidatorsOneVersionEarlyOrLate(int firstOfNew, int flaws) throws Exception {
        SingleValidatorChain old = new SingleValidatorChain(FIRST.fixture().key(CLINIC, "node"));
        SingleValidatorChain next = new SingleValidatorChain(FIRST.fixture().key(INSURER, "node"));
        TestEpoch first = TestEpoch.first(FIRST.fixture(), old.chain());
        TestLaneBuilder lane = new TestLaneBuilder(first, 0).enter(first.amend().agreed());
        lane.enter(lane.epoch().amend().onChain(next.chain()).agreed());
        lane.enter(lane.epoch().amend().agreed()).enter(lane.epoch().amend().agreed());
        Path pack = directory.resolve("proven.zip");
        try (PackWriter writer = new PackWriter(pack, LedgerConsortiumFixture.LANES)) {
            writer.openProofs();
            for (int other = 1; other < LedgerConsortiumFixture.LANES; other++) {
                commit(writer, other, first.fixture().genesis(other), firstOfNew == 0 ? next : old, other);
            }
            for (int at = 0; at < lane.transactions().size(); at++) {
                commit(writer, 0, lane.transactions().get(at), at < firstOfNew ? old : next, 10 + at);
            }
            writer.finish(CanonicalJson.bytes(first.consortium().tree()));
        }

        assertThat(independent.verifyWithBoth(pack).lines())
                .contains("ledger lone: 8 valid blocks, signed by more than two thirds of the validators of their time")
                .filteredOn(line -> line.startsWith(" "))
                .hasSize(flaws)
                .allMatch(line -> line.contains("proof-validators, "));
    }

    /** Version 4 names the chain of a rebuilt ledger, whose validator has committed all transactions again. */
    @Test
    void rebuiltLedgerProvesTheTransactionsOfAllVersions() throws Exception {
        SingleValidatorChain lost = new SingleValidatorChain(FIRST.fixture().key(CLINIC, "node"));
        SingleValidatorChain rebuilt =
                new SingleValidatorChain("rebuilt", FIRST.fixture().key(INSURER, "node"));
        TestEpoch first = TestEpoch.first(FIRST.fixture(), lost.chain());
        TestLaneBuilder lane = new TestLaneBuilder(first, 0).enter(first.amend().agreed());
        lane.enter(lane.epoch().amend().agreed());
        assertThat(verifyProvenBy(lost, lane)).endsWith("verified");
        assertThat(verifyProvenBy(rebuilt, lane)).anyMatch(line -> line.contains("proof-chain, "));

        lane.enter(lane.epoch().amend().onChain(rebuilt.chain()).agreed());

        assertThat(verifyProvenBy(rebuilt, lane))
                .contains("ledger rebuilt: 7 valid blocks, signed by more than two thirds of 1 validators; rebuilt, so"
                        + " block times before version 4 can be those of the rebuild")
                .endsWith("verified");
        assertThat(verifyProvenBy(lost, lane)).anyMatch(line -> line.contains("proof-chain, "));
        assertThat(verifyProvenBy(new SingleValidatorChain("rebuilt", lost.key()), lane))
                .anyMatch(line -> line.contains("proof-validators, "));
    }

    @Test
    void bothVerifiersAcceptOnlyAWellFormedMoveOfKafka() throws Exception {
        AmendedConsortiumFixture fixture = new AmendedConsortiumFixture().enterSecond();
        Amendment move = SECOND.amend().movingKafka().hidingWithheld().agreed();
        Batch epoch = fixture.first.batch(List.of(), List.of(), List.of(), move);
        corrupt(fixture.first, epoch, "\"v\":3", "\"v\":2", "new-cluster", "new cluster", ":9092", "");
        corrupt(fixture.first, epoch, "[\"k1.example:9092\"]", "[]", "\"servers\":", "\"more\":1,\"servers\":");
        fixture.first.enter(move);

        assertThat(flawCodes(fixture)).hasSize(5).doesNotContain("amendment");
        assertThat(verifyWithBoth(fixture.pack(), ExitCode.NO))
                .anyMatch(line -> line.startsWith("amendment to version 3 (" + move.fingerprint()));
    }

    @Test
    void bothVerifiersRejectAMoveOfKafkaBeforeTheFeatureIsEnabled() throws Exception {
        TestEpoch epoch = RestrictedLaneFixture.WITHOUT_FEATURE;
        AmendedConsortiumFixture fixture = advancedTo(epoch);
        Amendment move = epoch.amend().movingKafka().agreed();
        fixture.first.add(epoch.seal(epoch.draft(fixture.first.batch(List.of(), List.of(), List.of(), move))));

        assertThat(flawCodes(fixture)).containsExactly("amendment");
    }

    @Test
    void bothVerifiersRejectANewChainBeforeTheFeatureIsEnabled() throws Exception {
        SingleValidatorChain chain = new SingleValidatorChain(FIRST.fixture().key(CLINIC, "node"));
        TestEpoch first = TestEpoch.first(FIRST.fixture(), chain.chain());
        TestLaneBuilder lane = new TestLaneBuilder(first, 0)
                .enter(first.amend().features("numbers").agreed());
        Amendment early = lane.epoch()
                .amend()
                .onChain(new SingleValidatorChain("rebuilt", chain.key()).chain())
                .agreed();
        lane.add(lane.epoch().seal(lane.epoch().draft(lane.batch(List.of(), List.of(), List.of(), early))));

        assertThat(verifyProvenBy(chain, lane)).anyMatch(line -> line.contains(": amendment, "));
    }

    /** Verifies a pack with the given lane 0, in which the validator has committed every transaction. */
    private static List<String> verifyProvenBy(SingleValidatorChain validator, TestLaneBuilder lane) throws Exception {
        Path pack = directory.resolve("proven.zip");
        try (PackWriter writer = new PackWriter(pack, LedgerConsortiumFixture.LANES)) {
            writer.openProofs();
            for (int other = 1; other < LedgerConsortiumFixture.LANES; other++) {
                commit(writer, other, FIRST.fixture().genesis(other), validator, other);
            }
            for (int at = 0; at < lane.transactions().size(); at++) {
                commit(writer, 0, lane.transactions().get(at), validator, 10 + at);
            }
            writer.finish(CanonicalJson.bytes(lane.epoch().consortium().tree()));
        }
        return independent.verifyWithBoth(pack).lines();
    }

    private static void commit(PackWriter writer, int lane, Transaction tx, SingleValidatorChain validator, long height)
            throws IOException {
        TransactionProof proof = SingleValidatorChain.proof(height, tx);
        writer.add(lane, tx);
        writer.add(lane, proof);
        writer.add(validator.commit(proof));
    }

    /**
     * Checks that the CLI verifier and the standalone verifier report the same errors for corrupted batches. The
     * batches carry valid signatures, so the test compares how the verifiers parse a batch, not how they check its
     * signatures.
     */
    @Test
    void bothVerifiersAgreeOnEachCorruptedValue() throws Exception {
        AmendedConsortiumFixture fixture = new AmendedConsortiumFixture().enterSecond();
        corruptEpochs(fixture);
        corruptHandovers(fixture);

        assertThat(verifyWithBoth(fixture.pack(), ExitCode.NO))
                .filteredOn(line -> line.startsWith(" "))
                .hasSize(16);
    }

    private static void corruptEpochs(AmendedConsortiumFixture fixture) {
        Batch epoch = fixture.first.batch(
                List.of(),
                List.of(),
                List.of(),
                SECOND.amend().withContact(CLINIC).agreed());
        corrupt(
                fixture.first,
                epoch,
                "\"v\":2",
                "\"v\":1",
                "\"v\":1",
                "\"v\":2",
                "\"handover\",",
                "1,",
                "\"handover\",",
                "\"z\",");
        corrupt(fixture.first, epoch, "[\"clinic\",\"https", "[\"C\",\"https", "\"ledger\":null", "\"ledger\":1");
        corrupt(fixture.first, epoch, "\"lanes\":4", "\"lanes\":5", "\"lanes\":4", "\"lanes\":0", "3 of (", "3 of  (");
        corrupt(fixture.first, epoch, "\"embedded\"", "\"other\"", "\"forms\":", "\"more\":[],\"forms\":");
    }

    private static void corruptHandovers(AmendedConsortiumFixture fixture) {
        Header handover = SECOND.handover(fixture.opening, HOSPITAL_A, CLINIC, HOSPITAL_A, INSURER);
        Batch numbered = fixture.lane.batch(SECOND.endorsed(handover));
        corrupt(
                fixture.lane,
                numbered,
                "\"v\":2",
                "\"v\":1",
                "\"history\":true",
                "\"history\":1",
                "\"numbers\":[[2",
                "\"numbers\":[[1");
        corrupt(
                fixture.lane,
                numbered,
                "\"numbers\":[",
                "\"numbers\":[[1,null],",
                "[\"clinic\",\"hospital-a\",\"insurer\"]",
                "[]");
    }

    /**
     * Appends corrupted copies of the batch to the lane, each in its own transaction. {@code pairs} holds pairs of
     * strings: a string to find in the batch's JSON, followed by its replacement. Each pair produces one copy.
     */
    private static void corrupt(TestLaneBuilder lane, Batch batch, String... pairs) {
        for (int i = 0; i < pairs.length; i += 2) {
            String text = CanonicalJson.text(batch.tree());
            assertThat(text).contains(pairs[i]);
            byte[] json =
                    text.replaceFirst(Pattern.quote(pairs[i]), pairs[i + 1]).getBytes(UTF_8);
            Map<String, Object> metadata = new HashMap<>();
            ((Map<?, ?>) StrictJson.read(json, JsonLimits.BODY))
                    .forEach((key, value) -> metadata.put((String) key, value));
            lane.add(lane.sealed(metadata));
        }
    }

    private static Map<String, Object> tree(InMemoryPackEditor files) throws IOException {
        try (PackReader pack = PackReader.open(files.write(directory.resolve("json.zip")))) {
            return new PackVerifier(pack, Ed25519.preferred(), Optional.empty())
                    .run(Optional.empty(), () -> {})
                    .tree();
        }
    }

    private static List<String> verifyWithBoth(InMemoryPackEditor files, int exit) throws Exception {
        return independent.verifyWithBoth(exit, files.write(directory.resolve("pack.zip")), trusted);
    }
}

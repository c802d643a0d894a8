package health.countersign.page;

import static health.countersign.ledger.LedgerConsortiumFixture.CLINIC;
import static health.countersign.ledger.LedgerConsortiumFixture.HOSPITAL_A;
import static health.countersign.ledger.LedgerConsortiumFixture.HOSPITAL_B;
import static health.countersign.ledger.RestrictedLaneFixture.CONSENT_KEY;
import static health.countersign.ledger.RestrictedLaneFixture.WITHOUT_FEATURE;
import static health.countersign.ledger.RestrictedLaneFixture.WITH_FEATURE;
import static health.countersign.ledger.RestrictedLaneFixture.addChecks;
import static health.countersign.ledger.RestrictedLaneFixture.addUnchecked;
import static health.countersign.ledger.RestrictedLaneFixture.audience;
import static health.countersign.ledger.TestEpoch.FIRST;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.Amendment;
import health.countersign.domain.CanonicalJson;
import health.countersign.domain.CardId;
import health.countersign.domain.ContentCommitmentCalculator;
import health.countersign.domain.EndorsedChange;
import health.countersign.domain.MerkleTree;
import health.countersign.domain.Parties;
import health.countersign.domain.ReviewScope;
import health.countersign.ledger.LedgerConsortiumFixture;
import health.countersign.ledger.RelationshipLaneFixture;
import health.countersign.ledger.RestrictedLaneFixture;
import health.countersign.ledger.TestEpoch;
import health.countersign.ledger.TestLaneBuilder;
import health.countersign.member.card.EvidenceEntryCodec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the browser's verification modules on cards with restricted changes and exclusions. */
@Tag("campaign")
class RestrictedRecordVerificationTest {
    private static final CardId CARD = LedgerConsortiumFixture.card(1);
    private static final RestrictedLaneFixture CHANGES = new RestrictedLaneFixture(CARD);
    private static final String SCRIPT = "restrictions.mjs";
    private static final String ENTRY_KEY = "a".repeat(32);
    private static final byte[] SALT = new byte[32];

    @TempDir
    private Path directory;

    @Test
    void browserVerifiesRestrictionsLikeVerifier() throws Exception {
        Map<String, Object> input = Map.of(
                "consortium",
                FIRST.consortium().tree(),
                "card",
                CARD.value(),
                "lanes",
                lanes(),
                "checks",
                withVerdicts(addChecks(start(WITH_FEATURE), CardId.directoryOf(CLINIC))),
                "unread",
                List.of(unreadPayment(true), unreadPayment(false)),
                "leaves",
                leaves(values()),
                "evidence",
                evidence(),
                "hidingTooEarly",
                WITHOUT_FEATURE.amend().hidingWithheld().agreed().tree());
        Files.write(directory.resolve("input.json"), CanonicalJson.bytes(input));
        assertThat(NodeJsModuleRunner.withVerifier(directory, SCRIPT).run(SCRIPT, List.of()))
                .isEmpty();
    }

    @Test
    void browserVerifiesRelationshipsLikeVerifier() throws Exception {
        TestLaneBuilder lane = new TestLaneBuilder(FIRST, 1);
        Map<String, Object> flaws = new HashMap<>();
        new RelationshipLaneFixture(CARD, lane).addHistory().forEach((change, code) -> flaws.put(change.hex(), code));
        Map<String, Object> input = Map.of(
                "consortium",
                FIRST.consortium().tree(),
                "card",
                CARD.value(),
                "lane",
                withVerdicts(lane),
                "flaws",
                flaws);
        Files.write(directory.resolve("input.json"), CanonicalJson.bytes(input));
        String script = "relationships.mjs";

        assertThat(NodeJsModuleRunner.withVerifier(directory, script).run(script, List.of()))
                .isEmpty();
    }

    private static Map<String, Object> lanes() {
        EndorsedChange exclusion = CHANGES.exclusion();
        return Map.of(
                "relabeled",
                withVerdicts(relabeled()),
                "hiding",
                withVerdicts(
                        relabeled().enter(WITH_FEATURE.amend().hidingWithheld().agreed())),
                "excluded",
                withVerdicts(start(WITH_FEATURE).add(exclusion)),
                "lifted",
                withVerdicts(start(WITH_FEATURE).add(exclusion).add(lifting(exclusion))),
                "hospitalClaim",
                withVerdicts(CHANGES.addHospitalClaim(start(WITHOUT_FEATURE))),
                "confidentialClaims",
                withVerdicts(CHANGES.addConfidentialClaims(start(WITHOUT_FEATURE), true)),
                "earlyConfidentialClaims",
                withVerdicts(CHANGES.addConfidentialClaims(start(WITHOUT_FEATURE), false)),
                "misstated",
                withVerdicts(misstated()),
                "directory",
                withVerdicts(directoryWithForeignChange()),
                "switchedOff",
                withVerdicts(addUnchecked(start(WITHOUT_FEATURE), CHANGES.restricted(), exclusion)));
    }

    private static TestLaneBuilder misstated() {
        return addUnchecked(
                start(WITH_FEATURE),
                CHANGES.approvedOnlyBy(HOSPITAL_B, ReviewScope.CONTENT),
                CHANGES.approvedOnlyBy(CLINIC, ReviewScope.HEADER));
    }

    private static Object unreadPayment(boolean checks) {
        return withVerdicts(CHANGES.addUnreadPayment(start(WITHOUT_FEATURE), checks));
    }

    private static EndorsedChange lifting(EndorsedChange exclusion) {
        return CHANGES.change(Map.of(
                "section",
                "consent",
                "touches",
                List.of(List.of(CONSENT_KEY, exclusion.id().hex()))));
    }

    private static TestLaneBuilder directoryWithForeignChange() {
        CardId ofClinic = CardId.directoryOf(CLINIC);
        return addUnchecked(
                start(WITH_FEATURE).add(WITH_FEATURE.endorsed(WITH_FEATURE.opening(ofClinic, Parties.ALL, CLINIC))),
                WITH_FEATURE.endorsed(WITH_FEATURE.addition(ofClinic, Parties.ALL, HOSPITAL_A)));
    }

    /** Builds a lane with a change that has two entries, followed by a restricted version of one of them. */
    private static TestLaneBuilder relabeled() {
        EndorsedChange shared = CHANGES.change(Map.of(
                "section",
                "medical",
                "commitment",
                ContentCommitmentCalculator.of(values().map(value -> MerkleTree.leaf(SALT, value))
                                .toList())
                        .hex(),
                "touches",
                List.of(Arrays.asList(ENTRY_KEY, null), Arrays.asList("b".repeat(32), null))));
        EndorsedChange relabeled = CHANGES.change(Map.of(
                "v",
                3L,
                "section",
                "medical",
                "audience",
                audience(),
                "touches",
                List.of(List.of(ENTRY_KEY, shared.id().hex()))));
        return start(WITH_FEATURE).add(shared).add(relabeled);
    }

    /** Builds a lane whose change has an authorization's evidence and an ordinary entry of the same type. */
    private static Object evidence() {
        List<byte[]> values = Stream.of(EvidenceEntryCodec.nameFor("q1"), "CoverageEligibilityRequest/a")
                .map(name -> name.split("/", 2))
                .flatMap(name -> Stream.of("{}", name[0], name[1], "", "", "", ""))
                .map(value -> value.getBytes(UTF_8))
                .toList();
        String commitment = ContentCommitmentCalculator.of(values.stream()
                        .map(value -> MerkleTree.leaf(SALT, value))
                        .toList())
                .hex();
        EndorsedChange change = CHANGES.change(Map.of(
                "section", "medical", "commitment", commitment, "touches", List.of(Arrays.asList(ENTRY_KEY, null))));
        return Map.of("lane", withVerdicts(start(WITH_FEATURE).add(change)), "leaves", leaves(values.stream()));
    }

    /** Returns the Merkle leaves for the given values, each with its salt. */
    private static List<List<String>> leaves(Stream<byte[]> values) {
        Base64.Encoder base64 = Base64.getUrlEncoder().withoutPadding();
        return values.map(value -> List.of(base64.encodeToString(SALT), base64.encodeToString(value)))
                .toList();
    }

    private static Stream<byte[]> values() {
        return Stream.of("a", "b")
                .flatMap(id -> Stream.of("{}", "Observation", id, "", "", "", ""))
                .map(value -> value.getBytes(UTF_8));
    }

    private static TestLaneBuilder start(TestEpoch epoch) {
        TestLaneBuilder lane =
                new TestLaneBuilder(FIRST, 1).add(FIRST.endorsed(FIRST.opening(CARD, Parties.ALL, HOSPITAL_A)));
        return CHANGES.startSections(RestrictedLaneFixture.advance(lane, epoch));
    }

    private static Object withVerdicts(TestLaneBuilder lane) {
        Map<String, Object> input = new HashMap<>(AmendedRecordTest.withVerdicts(lane, lane.epoch()));
        input.put(
                "amendments",
                lane.epoch().epoch().amendments().stream().map(Amendment::tree).toList());
        return input;
    }
}

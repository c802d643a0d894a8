package health.countersign.app.proof;

import static health.countersign.ledger.LedgerConsortiumFixture.BILLING;
import static health.countersign.ledger.LedgerConsortiumFixture.HOSPITAL_B;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.CountersignMain;
import health.countersign.app.console.ExitCode;
import health.countersign.app.proof.IndependentVerifier.VerifierOutput;
import health.countersign.domain.CanonicalJson;
import health.countersign.domain.EndorsedChange;
import health.countersign.domain.Parties;
import health.countersign.ledger.LedgerConsortiumFixture;
import health.countersign.ledger.Transaction;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that two independently written verifiers produce identical output for valid and tampered packs. */
@Tag("campaign")
class PackVerificationTest {
    private static final int FLIPS = 60;

    @TempDir
    private static Path directory;

    private static IndependentVerifier independent;
    private static PackFixture fixture;
    private static Path trusted;

    @BeforeAll
    static void setUp() throws Exception {
        independent = IndependentVerifier.load();
        fixture = new PackFixture("laptop", 7);
        trusted = Files.write(
                directory.resolve("consortium.json"),
                CanonicalJson.bytes(fixture.members.consortium().tree()));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void aGoodPackIsVerified(long seed) throws Exception {
        InMemoryPackEditor good = new PackFixture("laptop", seed).validPack();

        List<String> lines = verifyWithBoth(good, ExitCode.OK);

        assertThat(lines).contains("lane 1: valid, 4 transactions, 3 changes", "verified");
        assertThat(lines).anyMatch(line -> line.endsWith(": valid, 3 contents"));
    }

    @ParameterizedTest
    @MethodSource("health.countersign.app.proof.PackTamperingCase#all")
    void reportsCodeForEveryTampering(PackTamperingCase tampering) throws Exception {
        InMemoryPackEditor tampered = tampering.forge().apply(fixture);

        List<String> lines = verifyWithBoth(tampered, ExitCode.NO);

        assertThat(lines).contains("NOT VERIFIED").anyMatch(line -> line.contains(tampering.code() + ", "));
    }

    /**
     * Checks that a change is invalid if none of its approvers can read its content. In this test, only the author and
     * an insurer share the card. The insurer is thus the only approver, and insurers cannot read the medical section.
     */
    @Test
    void rejectsEndorsementWithoutAnyReaderOfTheContent() throws Exception {
        PackFixture small = new PackFixture(
                LedgerConsortiumFixture.endorsing("laptop", "all(role:medical, role:insurance)"),
                Parties.of(List.of(LedgerConsortiumFixture.HOSPITAL_A, LedgerConsortiumFixture.INSURER)),
                5);
        Path read =
                small.pack(small.sealed(small.opening), small.openingContent).write(directory.resolve("read.zip"));
        Path unread = small.pack(
                        small.sealed(small.opening, small.endorsed(small.medicalStart())), small.openingContent)
                .write(directory.resolve("unread.zip"));

        independent.verifyWithBoth(ExitCode.OK, read);
        assertThat(independent.verifyWithBoth(ExitCode.NO, unread)).anyMatch(line -> line.contains("quorum, "));
    }

    /**
     * Checks {@code verify --card}: tampering with the selected card fails verification, but tampering with other cards
     * does not.
     */
    @ParameterizedTest
    @CsvSource({"a card not open, 0", "too few approvals, 1", "a transaction dropped, 1", "a leaf changed, 1"})
    void singleCardVerdictDependsOnlyOnThatCard(String tampering, int exit) throws Exception {
        Path pack = PackTamperingCase.named(tampering).forge().apply(fixture).write(directory.resolve("asked.zip"));

        VerifierOutput output = CliPackVerifier.run(pack, fixture.card, trusted);

        assertThat(output.exit()).as(String.join("\n", output.lines())).isEqualTo(exit);
        assertThat(output.lines()).endsWith(exit == ExitCode.OK ? "verified" : "NOT VERIFIED");
    }

    /**
     * Documents a limit of pack verification: it cannot detect that a lane's newest transactions were left out of the
     * pack.
     */
    @Test
    void truncatedLaneIsNotDetectable() throws Exception {
        InMemoryPackEditor shorter =
                fixture.pack(fixture.sealed(fixture.opening, fixture.first), fixture.openingContent);

        assertThat(verifyWithBoth(shorter, ExitCode.OK)).contains("verified");
    }

    /**
     * Checks that verification reports changes whose content was left out of the pack. An exporter can omit content,
     * but cannot hide the omission.
     */
    @Test
    void reportsOmittedContent() throws Exception {
        InMemoryPackEditor fewer = fixture.pack(
                fixture.sealed(fixture.opening, fixture.first, fixture.second),
                fixture.openingContent,
                fixture.secondContent);

        List<String> lines = verifyWithBoth(fewer, ExitCode.OK);

        assertThat(lines)
                .contains(
                        "card %s: valid, 2 contents".formatted(fixture.card),
                        "evidence on card %s: 2 of 3 changes with content".formatted(fixture.card),
                        "evidence on change %s: identity by hospital-a; ".formatted(fixture.first.id())
                                + "approved by clinic (content), insurer (content); no block time; without content")
                .endsWith("verified");
    }

    @Test
    void reportsRefusalsWithReasonsIncludingLateOnes() throws Exception {
        EndorsedChange disputed = new EndorsedChange(
                fixture.first.proposal(),
                fixture.first.approvals(),
                List.of(fixture.refusal(fixture.first.id(), HOSPITAL_B)));
        List<Transaction> chain = fixture.sealed(fixture.opening, disputed);
        chain.add(fixture.next(chain, fixture.second, fixture.refusal(fixture.first.id(), BILLING)));

        assertThat(verifyWithBoth(fixture.pack(chain, fixture.firstContent), ExitCode.OK))
                .anyMatch(line -> line.endsWith("; refused by hospital-b (amount-differs)"
                        + "; refused too late by billing-office (amount-differs); no block time; with content"));
    }

    /**
     * Checks that {@code countersign verify} and the standalone verifier both ignore whitespace in the consortium file.
     * Editors and Git can reformat the file without altering the signed data.
     */
    @ParameterizedTest
    @ValueSource(strings = {"%s\n", "%s\r\n", "\n  %s"})
    void bothAcceptReformattedConsortiumFile(String format) throws Exception {
        String file = Files.readString(trusted);

        assertThat(exitCodesWith(format.formatted(file))).containsOnly(ExitCode.OK);
        assertThat(exitCodesWith(
                        format.formatted(file.replace(",\"", ",\r\n\t\"").replace("\":", "\" : "))))
                .containsOnly(ExitCode.OK);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"any(role:medical) | any( role:medical )", "\"insurance\",\"medical\" | \"medical\",\"insurance\""
            })
    void bothRejectNonCanonicalConsortiumFile(String signed, String other) throws Exception {
        String file = Files.readString(trusted);

        assertThat(file).contains(signed);
        assertThat(exitCodesWith(file.replace(signed, other))).containsOnly(ExitCode.USAGE, ExitCode.NO);
    }

    /**
     * Verifies a pack twice, each time with the given text in place of a consortium file, and returns both exit codes.
     * In the first run, the text replaces the trusted consortium file that the user supplies, so invalid text causes a
     * usage error. In the second run, the text replaces the consortium file inside the pack.
     */
    private static List<Integer> exitCodesWith(String consortium) throws Exception {
        Path file = Files.writeString(directory.resolve("edited.json"), consortium);
        Path good = fixture.validPack().write(directory.resolve("good.zip"));
        Path holding = fixture.validPack()
                .put("consortium.json", Files.readAllBytes(file))
                .write(directory.resolve("holding.zip"));
        return List.of(
                independent.verifyWithBoth(good, file).exit(),
                independent.verifyWithBoth(holding, trusted).exit());
    }

    @Test
    void foreignConsortiumIsUndetectedWithoutTrustedFile() throws Exception {
        Path foreign = new PackFixture("mallory", 1).validPack().write(directory.resolve("foreign.zip"));

        assertThat(independent.verifyWithBoth(ExitCode.OK, foreign).get(0))
                .contains("mallory", "from the pack itself, compare it");
    }

    @Test
    void noFlippedBitIsOverlooked() throws Exception {
        Random random = new Random(11);
        for (int i = 0; i < FLIPS; i++) {
            InMemoryPackEditor flipped = fixture.validPack();
            List<Map.Entry<String, byte[]>> files =
                    new ArrayList<>(flipped.files().entrySet());
            Map.Entry<String, byte[]> file = files.get(random.nextInt(files.size()));
            file.getValue()[random.nextInt(file.getValue().length)] ^= (byte) (1 << random.nextInt(8));
            Path pack = flipped.write(directory.resolve("flipped.zip"));

            assertThat(independent.verifyWithBoth(pack).exit())
                    .as("%d: %s", i, file.getKey())
                    .isIn(ExitCode.NO, ExitCode.USAGE);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"lanes/4.jsonl", "lanes/00.jsonl", "../lanes/1.jsonl", "cards/x.jsonl", "tendermint/1"})
    void rejectsPackWithUnexpectedFile(String name) throws Exception {
        InMemoryPackEditor more = fixture.validPack().put(name, new byte[0]);

        verifyWithBoth(more.describe(), ExitCode.USAGE);
    }

    @Test
    void rejectsFileThatIsNotAZip() throws Exception {
        Path file = Files.writeString(directory.resolve("none.zip"), "PK but no more");

        assertThat(CliPackVerifier.run(file).exit()).isEqualTo(ExitCode.USAGE);
        assertThat(independent.verify(file).exit()).isEqualTo(ExitCode.USAGE);
    }

    @Test
    void theSingleFileRunsAsAScript() throws Exception {
        Path good = fixture.validPack().write(directory.resolve("good.zip"));
        Path bad = PackTamperingCase.named("too few approvals")
                .forge()
                .apply(fixture)
                .write(directory.resolve("bad.zip"));

        assertThat(IndependentVerifier.launch(good, trusted)).isEqualTo(CliPackVerifier.run(good, trusted));
        assertThat(IndependentVerifier.launch(bad).exit()).isEqualTo(ExitCode.NO);
    }

    /**
     * Checks that a pack can be verified without the Kafka libraries, which auditors do not have. The CLI loads the
     * classes of all commands at startup, so a Kafka dependency in any command could break verification.
     */
    @Test
    void verifyingNeedsNoKafka() throws Exception {
        Path good = fixture.validPack().write(directory.resolve("good.zip"));
        String classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !Path.of(entry).getFileName().toString().contains("kafka"))
                .collect(Collectors.joining(File.pathSeparator));
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "--enable-native-access=ALL-UNNAMED",
                        "--sun-misc-unsafe-memory-access=allow",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        classPath,
                        CountersignMain.class.getName(),
                        "verify",
                        "--pack",
                        good.toString(),
                        "--consortium",
                        trusted.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);

        assertThat(new VerifierOutput(process.waitFor(), output.lines().toList()))
                .isEqualTo(CliPackVerifier.run(good, trusted));
    }

    @Test
    void equalContentsMakeEqualPacks() throws Exception {
        assertThat(writePack("one.zip")).hasSameBinaryContentAs(writePack("two.zip"));
        assertThat(verifyWithBoth(InMemoryPackEditor.read(writePack("three.zip")), ExitCode.OK))
                .contains("verified");
    }

    private static Path writePack(String name) throws IOException {
        Path target = directory.resolve(name);
        try (PackWriter writer =
                new PackWriter(target, fixture.members.consortium().lanes().size())) {
            for (int lane = 0; lane < fixture.members.consortium().lanes().size(); lane++) {
                writer.add(lane, fixture.members.genesis(lane));
            }
            writer.open(fixture.card);
            writer.finish(Files.readAllBytes(trusted));
        }
        return target;
    }

    private static List<String> verifyWithBoth(InMemoryPackEditor files, int exit) throws Exception {
        return independent.verifyWithBoth(exit, files.write(directory.resolve("pack.zip")), trusted);
    }
}

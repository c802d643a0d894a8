package health.countersign.app.command;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.console.ExitCode;
import health.countersign.consortium.keys.LocalConsortiumCreator;
import health.countersign.domain.Consortium;
import health.countersign.domain.ProtocolFeature;
import health.countersign.ledger.ConsortiumFile;
import health.countersign.ledger.Ed25519;
import health.countersign.ledger.Transaction;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.io.function.Uncheck;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests how three organizations found a consortium. Each founder has its own directory, which simulates a separate
 * machine.
 */
@Tag("campaign")
class FoundingApartTest {
    private static final List<String> FOUNDERS = List.of("desk", "lab", "ward");

    @TempDir
    private Path root;

    private Path draft;
    private String fingerprint;

    @BeforeEach
    void prepareFoundersAndDraft() {
        FOUNDERS.forEach(id -> prepare(id, id, "medical").ok());
        draft = root.resolve("draft.json");
        fingerprint = draft(draft).ok().fingerprint();
    }

    @Test
    void parallelSigningYieldsSameConsortiumForAll() throws IOException {
        FOUNDERS.forEach(id -> sign(id, draft).ok());
        Path[] firstRound = FOUNDERS.stream().map(this::sentCopy).toArray(Path[]::new);
        FOUNDERS.forEach(id -> sign(id, firstRound).ok());
        Path[] secondRound = FOUNDERS.stream().map(this::sentCopy).toArray(Path[]::new);

        FOUNDERS.forEach(id -> run("finish", root.resolve(id), secondRound).ok());

        Consortium founded = consortium("ward");
        assertThat(List.of(consortium("desk"), consortium("lab"))).containsOnly(founded);
        assertThat(founded.document().features()).isEqualTo(ProtocolFeature.supportedNames());
        assertThat(founded.document().sealPolicy().text()).isEqualTo("2 of (desk, lab, ward)");
        assertThat(LocalConsortiumCreator.readGenesis(root.resolve("lab/genesis.json")))
                .extracting(Transaction::id)
                .isEqualTo(founded.lanes());
    }

    @Test
    void draftWithoutProtocolFeaturesIsNotSigned() throws IOException {
        JsonObject file = new JsonObject(read(draft));
        JsonObject document = file.getJsonObject("draft").getJsonObject("document");
        document.put("v", 1).getMap().keySet().removeAll(List.of("forms", "sharing", "partners"));
        Files.writeString(draft, file.encode());
        fingerprint = run("sign", root.resolve("ward"), draft)
                .is(1, "Protocol features: none")
                .fingerprint();

        sign("ward", draft).is(2, "does not enable all protocol features", "'consortium draft' again");

        assertThat(root.resolve("ward/founding.json")).doesNotExist();
    }

    @Test
    void operatorWithoutKeysCanFinishSequentiallySignedFile() throws IOException {
        run("finish", root.resolve("operator"), signInTurn()).ok();

        assertThat(consortium("operator").signedByAll(Ed25519.preferred())).isTrue();
        assertThat(root.resolve("operator/organizations")).doesNotExist();
    }

    @Test
    void privateKeysStayInTheirOwnersDirectory() throws IOException {
        Path signed = signInTurn();
        FOUNDERS.forEach(id -> run("finish", root.resolve(id), signed).ok());

        for (String id : FOUNDERS) {
            assertThat(root.resolve(id).resolve("organizations").toFile().list())
                    .containsExactly(id);
            for (Path key : files(root.resolve(id)).stream()
                    .filter(file -> file.toString().endsWith(".key"))
                    .toList()) {
                String text = Files.readString(key);
                String secret = text.startsWith("{")
                        ? new JsonObject(text).getString("private")
                        : text.lines().findFirst().orElseThrow();
                assertThat(files(root))
                        .filteredOn(file -> read(file).contains(secret))
                        .containsExactly(key);
            }
        }
    }

    @Test
    void settingsUseSignedAddressesAndTokenKeys() {
        run("finish", root.resolve("ward"), signInTurn(), "--port", 18_000).ok();

        assertThat(read(root.resolve("ward/organizations/ward/medical.yaml")))
                .contains("lab: https://lab.example", "desk: https://desk.example", "port: 18000");
        assertThat(new JsonObject(read(root.resolve("ward/organizations/ward/jwks-lab-service.json"))))
                .isEqualTo(new JsonObject(read(member("lab"))).getJsonObject("tokenKeys"));
    }

    @Test
    void secondFinishReplacesOnlyUneditedSettings() throws IOException {
        Path ward = root.resolve("ward");
        Path service = ward.resolve("organizations/ward/medical.yaml");
        Path notification = service.resolveSibling("notification.yaml");
        Path vault =
                Files.writeString(root.resolve("vault.yaml"), "vault: {url: 'http://127.0.0.1:1', token-file: token}");
        run("finish", ward, signInTurn(), "--vault", vault).ok();
        assertThat(run("finish", ward, "--port", 18_000).ok().text()).doesNotContain("not replaced");
        String edited = read(service).replace("port: 18000", "port: 443");
        String withoutChecksum = read(notification).replaceFirst("#.*\n", "");
        Files.writeString(service, edited);
        Files.writeString(notification, withoutChecksum);

        run("finish", ward, "--kafka", "127.0.0.1:19092", "--vault", vault)
                .is(ExitCode.OK, "not replaced: " + service, "not replaced: " + notification);

        assertThat(read(service)).contains("port: 443").isEqualTo(edited);
        assertThat(read(notification)).isEqualTo(withoutChecksum);
        assertThat(read(service.resolveSibling("medical.yaml.new"))).contains("127.0.0.1:19092", "vault.token");
        assertThat(read(service.resolveSibling("validator.yaml"))).contains("127.0.0.1:19092");
    }

    @Test
    void signingRequiresMatchingFingerprint() {
        CommandResult shown = run("sign", root.resolve("ward"), draft);
        CommandResult other = run("sign", root.resolve("ward"), draft, "--fingerprint", "0".repeat(64));

        assertThat(shown.text())
                .contains(
                        "lab (medical), at https://lab.example",
                        "written by desk, lab, ward",
                        "--fingerprint " + fingerprint);
        assertThat(List.of(shown.exit(), other.exit())).containsOnly(ExitCode.NO);
        assertThat(root.resolve("ward/founding.json")).doesNotExist();
    }

    @Test
    void refusesToSignValidatorsAddedBetweenRounds() throws IOException {
        FOUNDERS.forEach(id -> sign(id, draft).ok());
        sign("desk", sentCopy("lab"), sentCopy("ward")).ok();
        JsonObject file = new JsonObject(read(sentCopy("desk")));
        String key = new JsonObject(read(member("desk")))
                .getJsonObject("organization")
                .getJsonObject("keys")
                .getString("seal");
        file.getJsonObject("draft")
                .put("annexSignatures", new JsonObject())
                .put("ledger", new JsonObject().put("chain", "mine").put("validators", List.of(List.of(key, 1))));

        CommandResult result = sign("ward", Files.writeString(root.resolve("changed.json"), file.encode()));

        assertThat(result.text()).contains("not signed: --fingerprint does not match the founding file");
    }

    @Test
    void aDraftWithOtherKeysInOurNameIsNotSigned() {
        prepare("impostor", "ward", "medical").ok();
        Path forged = root.resolve("forged.json");
        fingerprint = run(
                        "draft",
                        "--id",
                        "valley",
                        "--out",
                        forged,
                        member("lab"),
                        root.resolve("impostor/ward.member.json"))
                .ok()
                .fingerprint();

        sign("ward", forged)
                .is(
                        ExitCode.USAGE,
                        "the draft of the consortium does not include your organization's current details;"
                                + " send your member file " + member("ward"));
    }

    @Test
    void detectsTamperingInTransit() throws IOException {
        sign("desk", draft).ok();
        Path lowered = Files.writeString(
                root.resolve("lowered.json"), read(sentCopy("desk")).replace("2 of (", "1 of ("));
        Files.writeString(member("lab"), read(member("lab")).replace("lab.example", "evil.example"));

        sign("ward", lowered)
                .is(
                        ExitCode.USAGE,
                        "a signature of desk in the founding file is invalid: it does not match the file's content");
        draft(draft).is(ExitCode.USAGE, "the signature of lab does not match the file's content");
    }

    @Test
    void acceptsFilesReformattedByAnEditor() throws IOException {
        for (Path file : List.of(member("lab"), draft)) {
            Files.writeString(
                    file, "\uFEFF" + new JsonObject(read(file)).encodePrettily().replace("\n", "\r\n"));
        }

        sign("lab", draft).ok();
        assertThat(draft(draft).ok().fingerprint()).isEqualTo(fingerprint);
    }

    @Test
    void prematureFinishListsMissingSigners() {
        sign("lab", draft).ok();

        run("finish", root.resolve("lab")).is(ExitCode.USAGE, "round 1 of 2 is waiting for desk, ward");
        assertThat(root.resolve("lab/consortium.json")).doesNotExist();
    }

    @Test
    void aCorrectedNameKeepsTheKeysAndMakesAnotherDraft() {
        String key = read(root.resolve("ward/organizations/ward/keys/seal.key"));

        prepare("ward", "ward", "Station~Süd", "medical").ok();

        Path second = root.resolve("second.json");
        assertThat(draft(second).ok().text()).contains("Station Süd");
        assertThat(read(root.resolve("ward/organizations/ward/keys/seal.key"))).isEqualTo(key);
        sign("lab", draft, second).is(ExitCode.USAGE, "their terms or members differ");
    }

    @Test
    void emptyNameLeavesNoKeysBehind() {
        prepare("new", "new", "~", "medical").is(ExitCode.USAGE, "the organization name must not be empty");

        prepare("new", "new", "medical").ok();
    }

    @Test
    void missingMemberFileIsReportedWithRemedy() throws IOException {
        Path signed = signInTurn();
        Files.delete(member("ward"));

        String remedy = "restore the file named <organization id>.member.json";
        prepare("ward", "ward", "medical").is(ExitCode.USAGE, remedy);
        sign("ward", signed).is(ExitCode.USAGE, remedy);
        run("finish", root.resolve("ward"), signed).is(ExitCode.USAGE, remedy);
    }

    @Test
    void initGivesTheInsurerNoPayersOfTheSampleData() {
        run("init", root.resolve("trial")).ok();

        assertThat(root.resolve("trial/consortium.json"))
                .content()
                .contains("hospital-a")
                .doesNotContain("Medicaid", "60054");
    }

    @Test
    void noCommandPutsASecondOrganizationOrConsortiumIntoADirectory() {
        Path signed = signInTurn();
        run("init", root.resolve("trial")).ok();

        prepare("ward", "clinic", "medical").is(ExitCode.USAGE, "already contains another organization's keys");
        prepare("trial", "clinic", "medical").is(ExitCode.USAGE, "already contains a consortium");
        run("init", root.resolve("ward")).is(ExitCode.USAGE, "contains the keys of only one organization");
        run("finish", root.resolve("trial"), signed).is(ExitCode.USAGE, "already contains a different consortium");
        draft(root.resolve("trial/consortium.json")).is(ExitCode.USAGE, "is not a founding file");
    }

    @Test
    void aDraftNeedsEachFounderOnceAndTermsThatTheyCanSatisfy() throws IOException {
        prepare("payer", "payer", "insurance").ok();
        prepare("typo", "typo", "medicl").ok();
        Path agreement = Files.writeString(root.resolve("agreement.json"), """
                {"id": "valley", "lanes": 1, "ledger": "embedded", "seal": "2 of (lab, ward)",
                 "sections": {"identity": {"writers": ["medical"], "readers": ["medical"],
                                           "policy": "any(role:medical)"}},
                 "founders": [{"id": "lab", "name": "lab", "roles": ["medical"]},
                              {"id": "ward", "name": "ward", "roles": ["medical"]}]}""");
        Object[] customTerms = {"--consortium", agreement, "--out", draft, member("lab")};
        Object[] defaultTerms = {"--id", "valley", "--out", draft, member("lab")};

        assertThat(run("draft", customTerms, member("ward")).ok().text()).contains("with 1 lanes");
        assertThat(run("draft", defaultTerms, member("ward")).ok().text()).contains("with 1 lanes");
        assertThat(run("draft", defaultTerms, member("ward"), "--lanes", "3")
                        .ok()
                        .text())
                .contains("with 3 lanes ");
        run("draft", defaultTerms, member("ward"), "--lanes", "0").is(ExitCode.USAGE, "a number from 1 to 256");
        run("draft", customTerms, member("ward"), "--lanes", "3")
                .is(ExitCode.USAGE, "--lanes cannot be used with --consortium");
        run("draft", customTerms).is(ExitCode.USAGE, "the member file of founder ward is missing");
        run("draft", customTerms, member("ward"), member("desk"))
                .is(ExitCode.USAGE, "the agreement has no founder desk");
        run("draft", defaultTerms, member("lab")).is(ExitCode.USAGE, "more than one member file was given for lab");
        run("draft", defaultTerms, member("payer")).is(ExitCode.USAGE, "cannot be satisfied");
        run("draft", defaultTerms, member("typo"))
                .is(ExitCode.USAGE, "typo has a role that the default terms do not support");
        run("draft", defaultTerms, draft).is(ExitCode.USAGE, "is not a member file");
    }

    /** Passes the founding file from founder to founder until it has all signatures, and returns it. */
    private Path signInTurn() {
        Path file = draft;
        for (String id : List.of("desk", "lab", "ward", "desk", "lab")) {
            sign(id, file).ok();
            file = sentCopy(id);
        }
        return file;
    }

    private CommandResult prepare(String directory, String id, String role) {
        return prepare(directory, id, id, role);
    }

    private CommandResult prepare(String directory, String id, String name, String role) {
        String command = "consortium prepare @%s --id %s --name %s --role %s --url https://%2$s.example";
        return CommandResult.runAt(root, command.formatted(directory, id, name, role));
    }

    private CommandResult draft(Path out) {
        return run(
                "draft",
                "--id",
                "valley",
                "--lanes",
                "4",
                "--out",
                out,
                FOUNDERS.stream().map(this::member).toArray());
    }

    private CommandResult sign(String id, Path... copies) {
        return run("sign", root.resolve(id), copies, "--fingerprint", fingerprint);
    }

    private Path member(String id) {
        return root.resolve(id).resolve(id + ".member.json");
    }

    /** Returns a copy of a founder's current founding file, as it would be sent to the others. */
    private Path sentCopy(String id) {
        return Uncheck.get(() -> Files.writeString(
                Files.createTempFile(root, id, ".json"), read(root.resolve(id).resolve("founding.json"))));
    }

    private Consortium consortium(String directory) throws IOException {
        return ConsortiumFile.read(root.resolve(directory).resolve("consortium.json"), Ed25519.preferred());
    }

    private static List<Path> files(Path directory) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            return all.filter(Files::isRegularFile).toList();
        }
    }

    private static String read(Path file) {
        return Uncheck.get(() -> Files.readString(file));
    }

    /** Runs {@code countersign consortium}. An array argument is expanded into its elements. */
    private static CommandResult run(Object... words) {
        String[] arguments = Stream.concat(Stream.of("consortium"), Stream.of(words))
                .flatMap(word -> word instanceof Object[] several ? Arrays.stream(several) : Stream.of(word))
                .map(String::valueOf)
                .toArray(String[]::new);
        return CommandResult.run(arguments);
    }
}

package health.countersign.app.command;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.console.ExitCode;
import health.countersign.consortium.founding.FoundingDraftFile;
import health.countersign.consortium.founding.LedgerNode;
import health.countersign.domain.BlockchainTrustAnchor;
import health.countersign.ledger.ConsortiumFile;
import health.countersign.ledger.Ed25519;
import health.countersign.ledger.tendermint.TendermintRpcClient;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how founders create their ledger nodes' keys and configuration. */
@Tag("campaign")
class FoundingLedgerNodesTest {
    private static final String DRAFT =
            "draft --id valley --out @founding.json @lab/lab.member.json @ward/ward.member.json";
    private static final String VERSION_1_FINGERPRINT =
            "16728dd9dbd9316963049a498212916e1bd118405aa11896110dc60f4db11940";

    @TempDir
    private Path root;

    @Test
    void foundersGetTheSameGenesisFileAndSignItsValidators() throws IOException {
        prepareBothWithNodes();
        CommandResult draft = found("");

        BlockchainTrustAnchor chain =
                TendermintRpcClient.chain(Files.readAllBytes(root.resolve("ward/ledger-node/genesis.json")));
        assertThat(draft.text())
                .contains("at lab.example:26656", "commits nothing while any node is down")
                .doesNotContain("warning");
        assertThat(read("lab/ledger-node/genesis.json")).isEqualTo(read("ward/ledger-node/genesis.json"));
        assertThat(ConsortiumFile.read(root.resolve("lab/consortium.json"), Ed25519.preferred())
                        .chain())
                .contains(chain);
        assertThat(chain.validators())
                .extracting(BlockchainTrustAnchor.Validator::key)
                .containsExactlyInAnyOrder(
                        node("lab").validatorKey(), node("ward").validatorKey());
        assertThat(read("ward/ledger-node/peers.txt").lines())
                .containsExactly(node("lab").peer(), node("ward").peer());
        assertThat(read("ward/organizations/ward/validator.yaml")).contains("min-interval: 500ms");
    }

    @Test
    void privateNodeKeysStayInOwnerOnlyFiles() throws IOException {
        prepareBothWithNodes();
        found("");

        for (String name : List.of("priv_validator_key.json", "node_key.json")) {
            String file = "ward/ledger-node/" + name;
            String secret = new JsonObject(read(file)).getJsonObject("priv_key").getString("value");
            assertThat(read("ward/founding.json") + read("ward/ledger-node/node.json"))
                    .doesNotContain(secret.substring(0, 40));
            assertThat(Files.getPosixFilePermissions(root.resolve(file)))
                    .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        }
    }

    @Test
    void founderWithoutNodeGetsNoNodeDirectory() throws IOException {
        prepare("lab", "").ok();
        prepare("ward", "--ledger-node ward.example:26656").ok();
        found("");

        assertThat(root.resolve("lab/ledger-node")).doesNotExist();
        assertThat(new JsonObject(read("lab/lab.member.json")).getLong("v")).isEqualTo(1);
        assertThat(new JsonObject(read("ward/ward.member.json")).getLong("v")).isEqualTo(2);
    }

    @Test
    void repeatedFinishPreservesEditedPeers() throws IOException {
        prepareBothWithNodes();
        found("");
        Files.writeString(root.resolve("ward/ledger-node/peers.txt"), "# edited");

        run("finish @ward").ok();

        assertThat(read("ward/ledger-node/peers.txt")).isEqualTo("# edited");
    }

    @Test
    void repeatedPrepareKeepsTheKeysAndNoticesTheirLoss() throws IOException {
        prepare("ward", "--ledger-node typo.example:26656").ok();
        LedgerNode first = node("ward");

        prepare("ward", "--ledger-node ward.example:26656").ok();

        assertThat(node("ward"))
                .isEqualTo(new LedgerNode("ward", first.validatorKey(), first.id(), "ward.example:26656"));
        prepare("ward", "").is(ExitCode.OK, "warning: the member file omits the ledger node");
        Files.delete(root.resolve("ward/ledger-node/node_key.json"));
        prepare("ward", "--ledger-node ward.example:26656").is(ExitCode.USAGE, "lacks its keys");
    }

    @Test
    void invalidAddressCreatesNoKeys() {
        for (String address : List.of("ward.example", "tcp://ward.example:26656", "ward.example:70000", "a,b:1")) {
            prepare("ward", "--ledger-node " + address).is(ExitCode.USAGE, "must have the form HOST:PORT");
        }

        assertThat(root.resolve("ward")).doesNotExist();
    }

    @Test
    void draftRejectsContradictoryLedgers() throws IOException {
        prepareBothWithNodes();
        run("draft-network --id valley --out @other @lab/ledger-node/node.json").ok();
        Files.writeString(root.resolve("agreement.json"), """
                {"id": "valley", "lanes": 1, "ledger": "embedded",
                 "sections": {"identity": {"writers": ["medical"], "readers": ["medical"],
                                           "policy": "any(role:medical)"}},
                 "founders": [{"id": "lab", "name": "lab", "roles": ["medical"]},
                              {"id": "ward", "name": "ward", "roles": ["medical"]}]}""");

        run(DRAFT + " --chain @other/genesis.json").is(ExitCode.USAGE, "--chain names an existing ledger");
        run(DRAFT.replace("--id valley", "--consortium @agreement.json"))
                .is(ExitCode.USAGE, "names the embedded ledger");
        prepare("lab", "--ledger-node ward.example:26656").ok();
        run(DRAFT).is(ExitCode.USAGE, "the ledger nodes lab and ward have the same address");
    }

    @Test
    void changedNodesAreDetectedBeforeSigning() throws IOException {
        prepareBothWithNodes();
        String fingerprint = run(DRAFT).ok().fingerprint();

        signChanged(
                        fingerprint,
                        file -> file.getJsonArray("members")
                                .getJsonObject(0)
                                .getJsonObject("ledgerNode")
                                .put("address", "other.example:26656"))
                .is(ExitCode.USAGE, "the signature of lab does not match");
        signChanged(
                        fingerprint,
                        file -> file.getJsonObject("draft")
                                .getJsonObject("ledger")
                                .getJsonArray("validators")
                                .remove(0))
                .is(ExitCode.USAGE, "its ledger nodes differ");
        signChanged(fingerprint, file -> file.remove("genesisTime")).is(ExitCode.USAGE, "its ledger nodes differ");
        signChanged(fingerprint, file -> file.put("genesisTime", "soon")).is(ExitCode.USAGE, "cannot be used");
        signChanged(fingerprint, file -> file.put("genesisTime", "2099-01-01T00:00:00Z"))
                .is(ExitCode.NO, "--fingerprint does not match");
        signChanged(fingerprint, file -> file.put("v", 99)).is(ExitCode.USAGE, "written by a newer release");
    }

    @Test
    void draftWithoutNodesWarnsOnStandardErrorThatItIsForTrials() {
        prepare("lab", "").ok();
        prepare("ward", "").ok();

        CommandResult draft = run(DRAFT).is(ExitCode.OK, "only for trials");

        assertThat(draft.lines()).noneMatch(line -> line.contains("warning"));
        run("sign @ward @founding.json").is(ExitCode.NO, "only for trials");
    }

    @Test
    void filesOfFormatVersion1KeepTheirFingerprintAndFormat() throws IOException {
        for (String file : List.of("lab/lab.member.json", "ward/ward.member.json", "signed/founding.json")) {
            Path target = root.resolve(file);
            Files.createDirectories(target.getParent());
            try (InputStream stored = getClass().getResourceAsStream("/founding-v1/" + target.getFileName())) {
                Files.copy(stored, target);
            }
        }

        run(DRAFT).is(ExitCode.OK, "lab (medical), at https://lab.example");
        run("finish @operator @signed/founding.json").ok();

        assertThat(FoundingDraftFile.read(List.of(root.resolve("signed/founding.json")), Ed25519.preferred())
                        .fingerprint())
                .isEqualTo(VERSION_1_FINGERPRINT);
        assertThat(read("operator/founding.json")).isEqualTo(read("signed/founding.json"));
    }

    @Test
    void newNetworkHasItsOwnChainIdAndNeverOverwritesAnother() throws IOException {
        run("prepare-node @a --name ward --address ward.example:26656").ok();
        run("prepare-node @b --name lab --address [2001:db8::1]:26656").ok();
        String draft = "draft-network --id valley @a/node.json @b/node.json --out ";

        run(draft + "@first").ok();
        run(draft + "@second").ok();

        assertThat(new JsonObject(read("first/genesis.json")).getString("chain_id"))
                .startsWith("valley-")
                .isNotEqualTo(new JsonObject(read("second/genesis.json")).getString("chain_id"));
        run(draft + "@first").is(ExitCode.USAGE, "the genesis file of another ledger network");
        run(draft + "@third @a/node.json").is(ExitCode.USAGE, "have the same name");
    }

    @Test
    void eachProgramGetsItsOwnKafkaCertificate() throws IOException {
        prepareBothWithNodes();
        Files.createFile(root.resolve("ca.pem"));

        found("--kafka-certificates @.");

        assertThat(read("ward/organizations/ward/medical.yaml"))
                .contains(
                        "security.protocol: SSL",
                        root.resolve("ward.member.pem").toString());
        assertThat(read("ward/organizations/ward/validator.yaml")).contains("ward.validator.pem");
        assertThat(read("ward/organizations/ward/notification.yaml")).contains("ward.notification.pem");
        run("finish @ward --kafka-certificates @missing").is(ExitCode.USAGE, "missing/ca.pem");
    }

    @Test
    void unencryptedConnectionsToOtherMachinesNeedAnExplicitChoice() throws IOException {
        String kafka = "--kafka 127.0.0.1:9092,k2.example:9092";
        String postgres = "--postgres jdbc:postgresql://db.example:5432";
        for (String command : List.of("init @trial ", "finish @trial ", "join @trial @amendment.json ")) {
            run(command + kafka).is(ExitCode.USAGE, "--kafka-plaintext");
            run(command + postgres).is(ExitCode.USAGE, "sslmode=verify-full");
            run(command + "--kafka-plaintext --kafka-certificates @.").is(ExitCode.USAGE, "not both");
        }
        assertThat(root.resolve("trial")).doesNotExist();
        prepareBothWithNodes();

        found("%s --kafka-plaintext %s?sslmode=disable".formatted(kafka, postgres));

        assertThat(read("ward/organizations/ward/medical.yaml"))
                .contains("allow-plaintext: true", "db.example:5432/ward?sslmode=disable");
        assertThat(read("ward/organizations/ward/validator.yaml")).contains("allow-plaintext: true");
    }

    private void prepareBothWithNodes() {
        for (String id : List.of("lab", "ward")) {
            prepare(id, "--ledger-node " + id + ".example:26656").ok();
        }
    }

    private CommandResult prepare(String id, String options) {
        return run("prepare @%1$s --id %1$s --name %1$s --role medical --url https://%1$s.example %2$s"
                .formatted(id, options));
    }

    /** Drafts, signs and finishes, and returns the result of drafting. */
    private CommandResult found(String finishOptions) {
        CommandResult draft = run(DRAFT).ok();
        for (String turn : List.of("@ward @founding.json", "@lab @ward/founding.json", "@ward @lab/founding.json")) {
            run("sign " + turn + " --fingerprint " + draft.fingerprint()).ok();
        }
        run("finish @lab @ward/founding.json " + finishOptions).ok();
        run("finish @ward " + finishOptions).ok();
        return draft;
    }

    private CommandResult signChanged(String fingerprint, Consumer<JsonObject> change) throws IOException {
        JsonObject file = new JsonObject(read("founding.json"));
        change.accept(file);
        Files.writeString(root.resolve("changed.json"), file.encode());
        return run("sign @ward @changed.json --fingerprint " + fingerprint);
    }

    private LedgerNode node(String id) {
        return LedgerNode.read(root.resolve(id).resolve("ledger-node/node.json"));
    }

    private String read(String file) throws IOException {
        return Files.readString(root.resolve(file));
    }

    private CommandResult run(String command) {
        return CommandResult.runAt(root, "consortium " + command);
    }
}

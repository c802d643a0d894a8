package health.countersign.app.proof;

import static health.countersign.ledger.LedgerConsortiumFixture.CLINIC;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.console.ExitCode;
import health.countersign.domain.BlockchainTrustAnchor;
import health.countersign.domain.BlockchainTrustAnchor.Validator;
import health.countersign.domain.CanonicalJson;
import health.countersign.domain.CardId;
import health.countersign.domain.Consortium;
import health.countersign.json.JsonLimits;
import health.countersign.json.StrictJson;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests the CLI verifier and the standalone verifier on real ledger blocks and on tampered copies. {@code ProvenPackIT}
 * recorded the blocks from four Tendermint nodes.
 */
@Tag("campaign")
class ProvenPackTest {
    private static final int FLIPS = 60;
    private static final String PROOFS = "proofs/1.jsonl";
    private static final String BLOCKS = "blocks.jsonl";

    @TempDir
    private static Path directory;

    private static IndependentVerifier independent;
    private static Path recorded;

    @BeforeAll
    static void setUp() throws Exception {
        independent = IndependentVerifier.load();
        recorded = directory.resolve("recorded.zip");
        try (InputStream pack = ProvenPackTest.class.getResourceAsStream("/proven.zip")) {
            Files.copy(pack, recorded);
        }
    }

    /** A way to tamper with the pack, and the error code that verification must report for it. */
    record Forgery(String code, String name, Consumer<InMemoryPackEditor> forge) {
        @Override
        public String toString() {
            return name;
        }
    }

    private static final List<Forgery> FORGERIES = List.of(
            new Forgery("proof-link", "a time", block("\"time\":[1", "\"time\":[2")),
            new Forgery("proof-link", "another application's hash", block("\"app_hash\":\"3", "\"app_hash\":\"4")),
            new Forgery("proof-votes", "a later round", block("\"round\":0", "\"round\":1")),
            new Forgery("proof-votes", "votes exchanged", blockTree(ProvenPackTest::exchangeVotes)),
            new Forgery("proof-power", "two votes taken away", blockTree(tree -> dropVotes(tree, 2))),
            new Forgery(
                    "proof-validators",
                    "a vote too many",
                    blockTree(tree -> votes(tree).add(null))),
            new Forgery("proof-height", "a header twice", blockTree(tree -> tree.put("next", tree.get("header")))),
            new Forgery("proof-chain", "another chain's header", block("\"chain_id\":\"", "\"chain_id\":\"x")),
            new Forgery("proof-block", "a block taken away", files -> files.edit(BLOCKS, lines -> lines.remove(1))),
            new Forgery("proof-block", "blocks in disorder", files -> files.edit(BLOCKS, Collections::reverse)),
            new Forgery("proof-block", "a number that is none", block("\"num_txs\":", "\"num_txs\":-")),
            new Forgery("proof-data", "another place", proof("\"index\":0", "\"index\":1")),
            new Forgery("proof-data", "a longer path", proof("\"data\":[", "\"data\":[\"" + "0".repeat(64) + "\"")),
            new Forgery("proof-data", "a space in the raw bytes", proof("\"transaction\":\"{", "\"transaction\":\"{ ")),
            new Forgery("proof-results", "another code", proof("\"result\":[0", "\"result\":[1")),
            new Forgery("proof-results", "other data", proof("\"result\":[0,\"", "\"result\":[0,\"AAAA")),
            new Forgery("proof-unreadable", "a code that is none", proof("\"result\":[0", "\"result\":[-1")),
            new Forgery("proof-transaction", "proofs exchanged", files -> files.edit(PROOFS, ProvenPackTest::swap)),
            new Forgery("proof-transaction", "lanes' proofs exchanged", f -> f.swap("proofs/0.jsonl", PROOFS)),
            new Forgery("proof-missing", "a proof taken away", f -> f.edit(PROOFS, lines -> lines.remove(3))),
            new Forgery("proof-surplus", "a tail cut off", f -> f.edit("lanes/1.jsonl", lines -> lines.remove(3))),
            new Forgery("proof-missing", "all proofs taken away", ProvenPackTest::withoutProofs));

    static Stream<Forgery> forgeries() {
        return FORGERIES.stream();
    }

    @Test
    void verifiesBlocksCommittedByFourValidators() throws Exception {
        List<String> lines = verifyWithBoth(InMemoryPackEditor.read(recorded), ExitCode.OK);

        assertThat(lines.get(1)).endsWith(" 5 valid blocks, signed by more than two thirds of 4 validators");
        assertThat(lines).contains("lane 1: valid, 4 transactions, 3 changes", "verified");
    }

    @Test
    void reportsBlockTimeOnlyForProvenChanges() throws Exception {
        InMemoryPackEditor files = InMemoryPackEditor.read(recorded);
        CardId card = new PackFixture("laptop", 7).card;
        files.put("cards/%s.jsonl".formatted(card), new byte[0]).describe();
        files.edit(PROOFS, lines -> lines.set(3, "{}"));

        List<String> lines = verifyWithBoth(files, ExitCode.NO);

        assertThat(lines).contains("evidence on card %s: 0 of 3 changes with content".formatted(card));
        assertThat(lines)
                .filteredOn(line -> line.matches(".*; block time 20[0-9TZ:.-]+; without content"))
                .hasSize(2);
        assertThat(lines)
                .filteredOn(line -> line.endsWith("; no block time; without content"))
                .hasSize(1);
    }

    @Test
    void requiredCommitNeedsABlockForEveryChange() throws Exception {
        InMemoryPackEditor files = InMemoryPackEditor.read(recorded);
        files.put("cards/%s.jsonl".formatted(new PackFixture("laptop", 7).card), new byte[0])
                .describe();
        Path pack = directory.resolve("pack.zip");

        assertThat(independent.requireCommitWithBoth(ExitCode.OK, files.write(pack)))
                .endsWith(
                        "commit proof: valid, 3 of 3 changes",
                        "checked: signatures and integrity, which prove who recorded what;"
                                + " this is not a clinical review",
                        "verified");
        files.edit(PROOFS, lines -> lines.set(3, "{}"));
        assertThat(independent.requireCommitWithBoth(ExitCode.NO, files.write(pack)))
                .contains("commit proof: INVALID, 2 of 3 changes");
    }

    @ParameterizedTest
    @MethodSource("forgeries")
    void reportsCodeForEveryForgery(Forgery forgery) throws Exception {
        InMemoryPackEditor forged = InMemoryPackEditor.read(recorded);
        forgery.forge().accept(forged);

        List<String> lines = verifyWithBoth(forged.describe(), ExitCode.NO);

        assertThat(lines).contains("NOT VERIFIED").anyMatch(line -> line.contains(": " + forgery.code() + ", "));
    }

    @Test
    void oneOfFourVotesMayBeMissing() throws Exception {
        InMemoryPackEditor fewer = InMemoryPackEditor.read(recorded);
        blockTree(tree -> dropVotes(tree, 1)).accept(fewer);

        verifyWithBoth(fewer, ExitCode.OK);
    }

    @Test
    void verifiesBlocksAgainstTheAgreedChain() throws Exception {
        assertThat(verifyWithChain(chain -> new BlockchainTrustAnchor("another", chain.validators())))
                .anyMatch(line -> line.contains("proof-chain, "));
        assertThat(verifyWithChain(ProvenPackTest::moreValidators))
                .anyMatch(line -> line.contains("proof-validators, "));
        assertThat(verifyWithChain(ProvenPackTest::strongerFirst))
                .anyMatch(line -> line.contains("proof-validators, "));
    }

    @Test
    void reportsPackAsForeignIfTrustedChainDiffers() throws Exception {
        Consortium own = consortium(InMemoryPackEditor.read(recorded));
        Consortium other = new PackFixture("laptop", 7)
                .members.onChain(new BlockchainTrustAnchor(
                        "another", own.chain().orElseThrow().validators()));
        Path trusted = Files.write(directory.resolve("other.json"), CanonicalJson.bytes(other.tree()));

        assertThat(independent.verifyWithBoth(recorded, trusted).lines()).anyMatch(line -> line.contains("foreign, "));
    }

    @Test
    void rejectsProofsIfConsortiumNamesNoChain() throws Exception {
        InMemoryPackEditor files = InMemoryPackEditor.read(recorded);
        byte[] chainless = CanonicalJson.bytes(
                new PackFixture("laptop", 7).members.consortium().tree());

        verifyWithBoth(files.put("consortium.json", chainless), ExitCode.USAGE);
    }

    @Test
    void bothVerifiersAgreeOnEveryFlippedBit() throws Exception {
        Random random = new Random(5);
        for (int i = 0; i < FLIPS; i++) {
            InMemoryPackEditor flipped = InMemoryPackEditor.read(recorded);
            String name = List.of(BLOCKS, PROOFS, "proofs/0.jsonl").get(i % 3);
            byte[] bytes = flipped.files().get(name);
            bytes[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(8));

            Path pack = flipped.write(directory.resolve("flipped.zip"));
            assertThat(independent.verifyWithBoth(pack).exit())
                    .as("%d: %s", i, name)
                    .isIn(ExitCode.NO, ExitCode.USAGE);
        }
    }

    private static List<String> verifyWithChain(UnaryOperator<BlockchainTrustAnchor> other) throws Exception {
        InMemoryPackEditor files = InMemoryPackEditor.read(recorded);
        BlockchainTrustAnchor own = consortium(files).chain().orElseThrow();
        Consortium agreed = new PackFixture("laptop", 7).members.onChain(other.apply(own));
        return verifyWithBoth(files.put("consortium.json", CanonicalJson.bytes(agreed.tree())), ExitCode.NO);
    }

    private static BlockchainTrustAnchor moreValidators(BlockchainTrustAnchor chain) {
        List<Validator> more = new ArrayList<>(chain.validators());
        more.set(
                0,
                new Validator(
                        new PackFixture("laptop", 7).members.key(CLINIC, "seal").publicKey(), 10));
        return new BlockchainTrustAnchor(chain.chain(), more);
    }

    private static BlockchainTrustAnchor strongerFirst(BlockchainTrustAnchor chain) {
        List<Validator> other = new ArrayList<>(chain.validators());
        other.set(0, new Validator(other.get(0).key(), other.get(0).power() + 1));
        return new BlockchainTrustAnchor(chain.chain(), other);
    }

    private static Consortium consortium(InMemoryPackEditor files) {
        return Consortium.of(tree(files.files().get("consortium.json")));
    }

    private static void withoutProofs(InMemoryPackEditor files) {
        files.files().keySet().removeIf(name -> name.startsWith("proofs/") || name.equals(BLOCKS));
    }

    private static void swap(List<String> lines) {
        Collections.swap(lines, 1, 2);
    }

    private static Consumer<InMemoryPackEditor> proof(String text, String other) {
        return files -> files.edit(PROOFS, lines -> replace(lines, text, other));
    }

    private static Consumer<InMemoryPackEditor> block(String text, String other) {
        return files -> files.edit(BLOCKS, lines -> replace(lines, text, other));
    }

    private static void replace(List<String> lines, String text, String other) {
        for (int i = 0; i < lines.size(); i++) {
            lines.set(i, lines.get(i).replaceFirst(Pattern.quote(text), other));
        }
    }

    private static Consumer<InMemoryPackEditor> blockTree(Consumer<Map<String, Object>> edit) {
        return files -> files.edit(
                BLOCKS,
                lines -> lines.replaceAll(line -> {
                    Map<String, Object> tree = tree(line.getBytes(UTF_8));
                    edit.accept(tree);
                    return CanonicalJson.text(tree);
                }));
    }

    /** Parses JSON into a mutable map. The nested {@code commit} object and its {@code votes} list are mutable too. */
    @SuppressWarnings("unchecked")
    private static Map<String, Object> tree(byte[] json) {
        Map<String, Object> tree = new TreeMap<>((Map<String, Object>) StrictJson.read(json, JsonLimits.BODY));
        if (tree.get("commit") instanceof Map<?, ?> given) {
            Map<String, Object> commit = new TreeMap<>((Map<String, Object>) given);
            commit.put("votes", new ArrayList<>((List<Object>) given.get("votes")));
            tree.put("commit", commit);
        }
        return tree;
    }

    @SuppressWarnings("unchecked")
    private static List<Object> votes(Map<String, Object> block) {
        return (List<Object>) ((Map<?, ?>) block.get("commit")).get("votes");
    }

    private static void exchangeVotes(Map<String, Object> block) {
        Collections.swap(votes(block), 0, 1);
    }

    /**
     * Removes Tendermint validator votes from the block. {@code missing} is how many of the four votes should be absent
     * afterward.
     */
    private static void dropVotes(Map<String, Object> block, int missing) {
        List<Object> votes = votes(block);
        for (int i = 0; Collections.frequency(votes, null) < missing; i++) {
            votes.set(i, null);
        }
    }

    private static List<String> verifyWithBoth(InMemoryPackEditor files, int exit) throws Exception {
        return independent.verifyWithBoth(exit, files.write(directory.resolve("pack.zip")));
    }
}

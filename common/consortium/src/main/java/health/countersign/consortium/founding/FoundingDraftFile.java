package health.countersign.consortium.founding;

import health.countersign.consortium.keys.ConsortiumDraft;
import health.countersign.consortium.keys.FoundingTerms;
import health.countersign.consortium.keys.PlannedFoundingMember;
import health.countersign.domain.BlockchainTrustAnchor;
import health.countersign.domain.CanonicalJson;
import health.countersign.domain.Digest;
import health.countersign.domain.Epoch;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.SignatureVerifier;
import health.countersign.domain.StrictObjectReader;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The draft of a new consortium, as a file that the founders pass to each other for signing. It holds their agreement
 * and the signatures collected so far. Copies that were signed in parallel can be merged.
 *
 * @param members each founder's public keys and details, in the order in which the consortium document lists the
 *     founders
 * @param genesisTime the time of the ledger's first block; present exactly if a founder runs a ledger node
 */
public record FoundingDraftFile(List<MemberFile> members, ConsortiumDraft draft, Optional<Instant> genesisTime) {
    private static final String KIND = "founding";
    private static final String GENESIS_TIME = "genesisTime";

    public FoundingDraftFile {
        members = List.copyOf(members);
        if (!organizations(members).equals(draft.document().organizations())) {
            throw new IllegalArgumentException(
                    "the founding file is inconsistent: the organizations in its consortium document differ"
                            + " from those in its member files");
        }
        Optional<BlockchainTrustAnchor> ownChain =
                network(members, draft.document().ledger(), genesisTime).map(LedgerNetwork::trustAnchor);
        if (hasLedgerNodes(members) != ownChain.isPresent()
                || (ownChain.isPresent() && !ownChain.equals(draft.chain()))) {
            throw new IllegalArgumentException(
                    "the founding file is inconsistent: its ledger nodes differ from those in its member files");
        }
    }

    /**
     * Creates an unsigned founding file for a ledger that is not made of the founders' nodes. The members must be
     * exactly the founders that the agreement lists.
     *
     * @param chain an existing Tendermint chain, or empty for the embedded ledger
     */
    public static FoundingDraftFile of(
            FoundingTerms agreement, List<MemberFile> members, Optional<BlockchainTrustAnchor> chain) {
        requireFounders(agreement, members);
        return unsigned(agreement, members, chain, Optional.empty());
    }

    /**
     * Creates an unsigned founding file for a new ledger network, which consists of the nodes in the member files. The
     * agreement's ledger name becomes the chain id.
     */
    public static FoundingDraftFile withNewNetwork(FoundingTerms agreement, List<MemberFile> members, Instant now) {
        requireFounders(agreement, members);
        LedgerNetwork network = new LedgerNetwork(agreement.ledger(), now, ledgerNodes(members));
        return unsigned(agreement, members, Optional.of(network.trustAnchor()), Optional.of(network.created()));
    }

    private static FoundingDraftFile unsigned(
            FoundingTerms agreement,
            List<MemberFile> members,
            Optional<BlockchainTrustAnchor> chain,
            Optional<Instant> genesisTime) {
        List<MemberFile> sorted = members.stream()
                .sorted(Comparator.comparing(member -> member.organization().id()))
                .toList();
        try {
            return new FoundingDraftFile(
                    sorted, ConsortiumDraft.of(agreement.document(organizations(members)), chain), genesisTime);
        } catch (IllegalArgumentException unusable) {
            throw new FoundingException(
                    "the agreement's terms are invalid for these founders: " + unusable.getMessage(), unusable);
        }
    }

    private static void requireFounders(FoundingTerms agreement, List<MemberFile> members) {
        Set<OrganizationId> seen = new HashSet<>();
        for (MemberFile member : members) {
            PlannedFoundingMember founder = member.founder();
            if (!seen.add(founder.id())) {
                throw new FoundingException("more than one member file was given for " + founder.id());
            }
            if (!agreement.founders().contains(founder)) {
                throw new FoundingException(("a member file does not match the founding agreement:"
                                + " the agreement has no founder %s with the name '%s' and the roles %s")
                        .formatted(founder.id(), founder.name(), founder.roles()));
            }
        }
        for (PlannedFoundingMember founder : agreement.founders()) {
            if (!seen.contains(founder.id())) {
                throw new FoundingException("the member file of founder %s is missing".formatted(founder.id()));
            }
        }
    }

    private static List<Organization> organizations(List<MemberFile> members) {
        return members.stream().map(MemberFile::organization).toList();
    }

    /** Returns whether any of the founders runs a ledger node. */
    public static boolean hasLedgerNodes(List<MemberFile> members) {
        return !ledgerNodes(members).isEmpty();
    }

    private static List<LedgerNode> ledgerNodes(List<MemberFile> members) {
        return members.stream().flatMap(member -> member.ledgerNode().stream()).toList();
    }

    /** Returns the network of the founders' ledger nodes, or empty if no founder runs a node. */
    public Optional<LedgerNetwork> network() {
        return network(members, draft.document().ledger(), genesisTime);
    }

    private static Optional<LedgerNetwork> network(List<MemberFile> members, String chainId, Optional<Instant> time) {
        return time.map(created -> new LedgerNetwork(chainId, created, ledgerNodes(members)));
    }

    /** Reads one or more copies of a founding file, verifies every signature in them, and merges them. */
    public static FoundingDraftFile read(List<Path> copies, SignatureVerifier verifier) {
        FoundingDraftFile all = read(copies.get(0), verifier);
        for (Path file : copies.subList(1, copies.size())) {
            FoundingDraftFile next = read(file, verifier);
            if (!next.isCopyOf(all)) {
                throw new FoundingException("cannot merge the founding files %s and %s: their terms or members differ"
                        .formatted(copies.get(0), file));
            }
            all = all.merge(next);
        }
        return all;
    }

    private static FoundingDraftFile read(Path file, SignatureVerifier verifier) {
        return ConsortiumExchangeFileCodec.read(
                file,
                KIND,
                fields -> new FoundingDraftFile(
                        fields.list("members", each -> StrictObjectReader.read(each, MemberFile::of)).stream()
                                .map(member -> member.verify(verifier))
                                .toList(),
                        ConsortiumDraft.read(fields.raw("draft"), verifier),
                        fields.optionalObject(GENESIS_TIME, text -> parseTime((String) text))),
                FoundingDraftFile::formatVersion);
    }

    private static Instant parseTime(String text) {
        try {
            return Instant.parse(text);
        } catch (DateTimeParseException invalid) {
            throw new IllegalArgumentException("the genesis time must be an ISO 8601 instant", invalid);
        }
    }

    /** The format version follows from the content: 2 adds the ledger nodes. */
    private long formatVersion() {
        return genesisTime.isPresent() ? 2 : 1;
    }

    /**
     * Returns a hash of the new consortium's members and policies. The hash does not cover the founders' signatures. To
     * detect tampering, the founders compare this hash over a second channel, such as the phone.
     */
    public String fingerprint() {
        List<Object> all = new ArrayList<>(List.of(
                members.stream().map(MemberFile::tree).toList(),
                draft.document().tree(),
                draft.chain().map(BlockchainTrustAnchor::tree).orElse(Map.of())));
        genesisTime.ifPresent(time -> all.add(time.toString()));
        return Digest.of(CanonicalJson.bytes(all)).hex();
    }

    /** Returns the service address of each member. */
    public Map<OrganizationId, URI> services() {
        return members.stream()
                .collect(Collectors.toMap(member -> member.organization().id(), MemberFile::service));
    }

    /**
     * Checks that the draft enables all protocol features. A draft by release 0.5.0 enables none.
     *
     * @throws FoundingException if a feature is missing
     */
    public void requireAllFeatures() {
        if (!Epoch.first(draft.document()).missingFeatures().isEmpty()) {
            throw new FoundingException("the founding file does not enable all protocol features, so the consortium"
                    + " would refuse writes; ask its author to run 'consortium draft' again with this release");
        }
    }

    /** Describes which founders have yet to sign. Returns empty if all have signed. */
    public Optional<String> describePending() {
        return Optional.of(draft.pendingSigners())
                .filter(founders -> !founders.isEmpty())
                .map(founders -> "signing round %d of 2 is waiting for %s"
                        .formatted(
                                draft.round(),
                                founders.stream().map(OrganizationId::value).collect(Collectors.joining(", "))));
    }

    /** Returns whether both files describe the same new consortium, regardless of which founders have signed it. */
    boolean isCopyOf(FoundingDraftFile other) {
        return fingerprint().equals(other.fingerprint());
    }

    FoundingDraftFile merge(FoundingDraftFile copy) {
        try {
            return new FoundingDraftFile(members, draft.merge(copy.draft), genesisTime);
        } catch (IllegalArgumentException conflict) {
            throw new FoundingException(conflict.getMessage(), conflict);
        }
    }

    /** Writes the founding file. The target must either not exist or be an earlier founding file. */
    public void write(Path file, SignatureVerifier verifier) throws IOException {
        if (Files.exists(file)) {
            read(file, verifier);
        }
        Map<String, Object> fields = new HashMap<>(
                Map.of("members", members.stream().map(MemberFile::tree).toList(), "draft", draft.tree()));
        genesisTime.ifPresent(time -> fields.put(GENESIS_TIME, time.toString()));
        ConsortiumExchangeFileCodec.write(file, KIND, formatVersion(), fields);
    }
}

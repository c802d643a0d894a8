package health.countersign.ledger;

import static java.nio.charset.StandardCharsets.UTF_8;

import health.countersign.domain.Batch;
import health.countersign.domain.BlockchainTrustAnchor;
import health.countersign.domain.CardId;
import health.countersign.domain.Consortium;
import health.countersign.domain.ConsortiumDocument;
import health.countersign.domain.ConsortiumVersion;
import health.countersign.domain.Digest;
import health.countersign.domain.EndorsedChange;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.PolicyParser;
import health.countersign.domain.PublicKey;
import health.countersign.domain.Role;
import health.countersign.domain.Section;
import health.countersign.domain.SectionAccessRules;
import health.countersign.domain.Signature;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A test consortium that creates signed changes and transactions. By default it has five organizations. Each
 * organization's keys are derived from its name.
 */
public final class LedgerConsortiumFixture {
    public static final OrganizationId BILLING = new OrganizationId("billing-office");
    public static final OrganizationId CLINIC = new OrganizationId("clinic");
    public static final OrganizationId HOSPITAL_A = new OrganizationId("hospital-a");
    public static final OrganizationId HOSPITAL_B = new OrganizationId("hospital-b");
    public static final OrganizationId INSURER = new OrganizationId("insurer");
    public static final OrganizationId PHARMACY = new OrganizationId("pharmacy");
    public static final int LANES = 4;
    public static final String CLINICAL = "all(any(role:medical), any(role:billing, role:insurance))";

    private static final String MAJORITY = "3 of (billing-office, clinic, hospital-a, hospital-b, insurer)";
    private static final List<Founder> DEFAULT_FOUNDERS = List.of(
            new Founder(BILLING, "billing"),
            new Founder(CLINIC, "medical"),
            new Founder(HOSPITAL_A, "medical"),
            new Founder(HOSPITAL_B, "medical"),
            new Founder(INSURER, "insurance"));

    /** A founding member. Founders must be listed in ascending order of id. */
    public record Founder(OrganizationId id, String name, String role) {
        Founder(OrganizationId id, String role) {
            this(id, id.value(), role);
        }
    }

    private final Ed25519 ed25519 = Ed25519.preferred();
    private final Map<String, SigningKey> keys = new ConcurrentHashMap<>();
    private final String name;
    private final List<OrganizationId> founders;
    private final Consortium consortium;
    private final LaneTransactionBuilder transactions;
    private final List<Transaction> geneses;

    /** Creates a consortium with the given name. Different names result in different lane ids. */
    public LedgerConsortiumFixture(String name) {
        this(name, MAJORITY);
    }

    /** Creates a consortium with the given seal policy. */
    public LedgerConsortiumFixture(String name, String sealPolicy) {
        this(name, LANES, DEFAULT_FOUNDERS, sections(CLINICAL), sealPolicy);
    }

    public LedgerConsortiumFixture(
            String name,
            int laneCount,
            List<Founder> founders,
            Map<Section, SectionAccessRules> sections,
            String sealPolicy) {
        this(name, laneCount, founders, sections, sealPolicy, List.of());
    }

    private LedgerConsortiumFixture(
            String name,
            int laneCount,
            List<Founder> founders,
            Map<Section, SectionAccessRules> sections,
            String sealPolicy,
            List<String> features) {
        this.name = name;
        this.founders = founders.stream().map(Founder::id).toList();
        ConsortiumDocument document = new ConsortiumDocument(
                new ConsortiumVersion(name, 1),
                Optional.empty(),
                laneCount,
                founders.stream().map(this::organization).toList(),
                sections,
                PolicyParser.parse(sealPolicy),
                "embedded",
                Map.of(),
                features,
                Map.of(),
                Optional.empty());
        this.transactions = new LaneTransactionBuilder(document);
        this.geneses =
                IntStream.range(0, laneCount).mapToObj(this::createGenesis).toList();
        List<String> lanes = geneses.stream().map(Transaction::id).toList();
        this.consortium = new Consortium(
                document,
                signByAll(document.signedBytes()),
                lanes,
                Optional.empty(),
                signByAll(Consortium.annexBytes(document, lanes, Optional.empty())));
    }

    /** Creates a consortium whose sections use the given endorsement policy. */
    public static LedgerConsortiumFixture endorsing(String name, String policy) {
        return new LedgerConsortiumFixture(name, LANES, DEFAULT_FOUNDERS, sections(policy), MAJORITY);
    }

    /** Creates a consortium whose founding document enables the given protocol features. */
    public static LedgerConsortiumFixture withFeatures(List<String> features) {
        return new LedgerConsortiumFixture("laptop", LANES, DEFAULT_FOUNDERS, sections(CLINICAL), MAJORITY, features);
    }

    public static LedgerConsortiumFixture withLanes(int lanes) {
        return new LedgerConsortiumFixture("laptop", lanes, DEFAULT_FOUNDERS, sections(CLINICAL), MAJORITY);
    }

    public Ed25519 ed25519() {
        return ed25519;
    }

    public Consortium consortium() {
        return consortium;
    }

    /**
     * Returns a copy of this consortium's file that also names the given blockchain. All members have signed the copy.
     */
    public Consortium onChain(BlockchainTrustAnchor chain) {
        Optional<BlockchainTrustAnchor> agreed = Optional.of(chain);
        byte[] annex = Consortium.annexBytes(consortium.document(), consortium.lanes(), agreed);
        return new Consortium(
                consortium.document(), consortium.signatures(), consortium.lanes(), agreed, signByAll(annex));
    }

    public LaneTransactionBuilder transactions() {
        return transactions;
    }

    /** Returns the first transaction of a lane. */
    public Transaction genesis(int lane) {
        return geneses.get(lane);
    }

    /**
     * Returns an organization's key for one use: {@code approval}, {@code seal}, {@code recovery} or {@code wrapping}.
     */
    public SigningKey key(OrganizationId organization, String use) {
        return keys.computeIfAbsent(
                "%s/%s/%s".formatted(name, organization, use),
                label -> ed25519.signingKey(Digest.of(label.getBytes(UTF_8)).bytes()));
    }

    /** Returns a random card id on the given lane. */
    public static CardId card(int lane) {
        CardId card = CardId.random();
        return card.lane(LANES) == lane ? card : card(lane);
    }

    /** Returns a fully approved change that creates the card. */
    public EndorsedChange opening(CardId card) {
        TestEpoch first = TestEpoch.first(this);
        return first.endorsed(first.opening(card, Parties.ALL, HOSPITAL_A));
    }

    /** Returns the unsigned transaction for a batch at the given position in a lane. */
    public UnsignedTransaction draft(int lane, long seq, String parent, List<EndorsedChange> changes) {
        Batch batch = new Batch(consortium.document().version(), lane, seq, parent, 1, changes, List.of());
        return transactions.draft(consortium.lanes().get(lane), batch);
    }

    /** Seals the unsigned transaction with the given organizations' keys, and returns the signed transaction. */
    public Transaction seal(UnsignedTransaction draft, OrganizationId... organizations) {
        return transactions
                .assemble(draft, seals(draft, organizations), ed25519)
                .transaction()
                .orElseThrow();
    }

    public Map<OrganizationId, Signature> seals(UnsignedTransaction draft, OrganizationId... organizations) {
        Map<OrganizationId, Signature> seals = new TreeMap<>();
        for (OrganizationId each : organizations) {
            seals.put(each, key(each, "seal").sign(draft.message()));
        }
        return seals;
    }

    /**
     * Returns a lane's first (genesis) transaction, followed by the given number of batches. Each batch has one change
     * to the same card, and the first change creates that card.
     */
    public List<Transaction> chain(int lane, int batches) {
        List<Transaction> chain = new ArrayList<>(List.of(genesis(lane)));
        CardId card = card(lane);
        TestEpoch first = TestEpoch.first(this);
        for (int seq = 1; seq <= batches; seq++) {
            EndorsedChange change =
                    seq == 1 ? opening(card) : first.endorsed(first.addition(card, Parties.ALL, HOSPITAL_A));
            String parent = chain.get(seq - 1).id();
            chain.add(seal(draft(lane, seq, parent, List.of(change)), BILLING, HOSPITAL_B, INSURER));
        }
        return chain;
    }

    private Transaction createGenesis(int lane) {
        byte[] message = transactions.genesis(lane).message(0);
        return transactions.signedGenesis(
                lane,
                founders.stream()
                        .collect(
                                Collectors.toMap(id -> id, id -> key(id, "seal").sign(message))));
    }

    private List<Consortium.MemberSignature> signByAll(byte[] bytes) {
        return founders.stream()
                .map(member -> new Consortium.MemberSignature(
                        member, key(member, "approval").sign(bytes)))
                .toList();
    }

    /**
     * Returns the access rules for the identity and medical sections. Only medical organizations can write to these
     * sections.
     *
     * @param policy the expression that defines who must approve a change
     */
    public static Map<Section, SectionAccessRules> sections(String policy) {
        Set<Role> medical = Set.of(new Role("medical"));
        Set<Role> all = Set.of(new Role("medical"), new Role("billing"), new Role("insurance"));
        return Map.of(
                Section.IDENTITY,
                new SectionAccessRules(medical, all, PolicyParser.parse(policy)),
                Section.MEDICAL,
                new SectionAccessRules(medical, medical, PolicyParser.parse(policy)));
    }

    private Organization organization(Founder founder) {
        Function<String, PublicKey> key = use -> key(founder.id(), use).publicKey();
        return new Organization(
                founder.id(),
                founder.name(),
                Set.of(new Role(founder.role())),
                new Organization.Keys(
                        key.apply("approval"), key.apply("seal"), key.apply("recovery"), key.apply("wrapping")));
    }
}

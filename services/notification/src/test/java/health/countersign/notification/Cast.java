package health.countersign.notification;

import static java.nio.charset.StandardCharsets.UTF_8;

import health.countersign.domain.Amendment;
import health.countersign.domain.Consortium;
import health.countersign.domain.ConsortiumDocument;
import health.countersign.domain.ConsortiumVersion;
import health.countersign.domain.Digest;
import health.countersign.domain.Epoch;
import health.countersign.domain.EpochWitness;
import health.countersign.domain.Event;
import health.countersign.domain.Event.EpochEntered;
import health.countersign.domain.Form;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.PolicyText;
import health.countersign.domain.Role;
import health.countersign.domain.Section;
import health.countersign.domain.SectionTerms;
import health.countersign.domain.SignatureVerifier;
import health.countersign.ledger.Ed25519;
import health.countersign.ledger.LaneTransactions;
import health.countersign.ledger.SigningKey;
import health.countersign.ledger.Transaction;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Two hospitals, a clinic, a billing office and an insurer, with keys made from their names. */
public final class Cast {
    public static final OrganizationId RIVERSIDE = new OrganizationId("riverside");
    public static final OrganizationId ST_MARY = new OrganizationId("st-mary");
    public static final OrganizationId LAKESIDE = new OrganizationId("lakeside");
    public static final OrganizationId MERIDIAN = new OrganizationId("meridian");
    public static final OrganizationId NORTHSTAR = new OrganizationId("northstar");
    public static final int LANES = 4;

    private static final List<String> USES = List.of("approval", "seal", "recovery", "wrapping");
    private static final String CLINICAL = "all(any(role:medical), any(role:billing, role:insurance))";
    private static final Map<OrganizationId, List<String>> MEMBERS = new TreeMap<>(Map.of(
            RIVERSIDE, List.of("Riverside Hospital", "medical"),
            ST_MARY, List.of("St. Mary Hospital", "medical"),
            LAKESIDE, List.of("Lakeside Clinic", "medical"),
            MERIDIAN, List.of("Meridian Billing", "billing"),
            NORTHSTAR, List.of("Northstar Insurance", "insurance")));

    private final Ed25519 ed25519 = Ed25519.preferred();
    private final Map<String, SigningKey> keys;
    private final Consortium consortium;
    private final LaneTransactions transactions;
    private final Epoch epoch;

    public Cast() {
        keys = MEMBERS.keySet().stream()
                .flatMap(id -> USES.stream().map(use -> id + "/" + use))
                .collect(Collectors.toMap(Function.identity(), this::newKey));
        ConsortiumDocument document = newDocument();
        transactions = new LaneTransactions(document);
        List<String> lanes = IntStream.range(0, LANES).mapToObj(this::genesis).toList();
        consortium = new Consortium(
                document,
                signed(document.signedBytes()),
                lanes,
                Optional.empty(),
                signed(Consortium.annexBytes(document, lanes, Optional.empty())));
        epoch = Epoch.first(consortium);
    }

    private Cast(Cast before, Map<String, SigningKey> keys, Amendment amendment) {
        this.keys = keys;
        this.consortium = before.consortium;
        this.epoch = before.epoch.next(amendment);
        this.transactions = new LaneTransactions(amendment.document());
    }

    /**
     * The cast after an amendment that everybody has signed who stays or comes.
     *
     * @param renewed get new keys; who is no member joins as a hospital
     */
    public Cast amended(Set<OrganizationId> renewed, Set<OrganizationId> leaving, String sealPolicy) {
        Map<String, SigningKey> next = new HashMap<>(keys);
        Map<OrganizationId, Organization> members = new TreeMap<>();
        document().organizations().forEach(member -> members.put(member.id(), member));
        members.keySet().removeAll(leaving);
        for (OrganizationId id : renewed) {
            USES.forEach(use -> next.put(id + "/" + use, newKey(id + "/" + use + "/" + epoch.version())));
            List<String> who = MEMBERS.getOrDefault(id, List.of("Hospital " + id, "medical"));
            members.put(id, organization(id, who, next));
        }
        ConsortiumDocument document = new ConsortiumDocument(
                new ConsortiumVersion(document().version().id(), epoch.version() + 1),
                Optional.of(document().hash()),
                LANES,
                List.copyOf(members.values()),
                document().sections(),
                PolicyText.parse(sealPolicy),
                document().ledger(),
                Map.of());
        Amendment amendment = new Amendment(document, Optional.empty(), Form.known(), List.of(), List.of());
        List<Consortium.MemberSignature> signatures = members.keySet().stream()
                .flatMap(id -> Stream.of(keys, next)
                        .flatMap(some -> Stream.ofNullable(some.get(id + "/recovery")))
                        .map(key -> new Consortium.MemberSignature(id, key.sign(amendment.signedBytes()))))
                .toList();
        return new Cast(this, next, amendment.signedBy(signatures));
    }

    /** After the first amendment, which changes nothing. */
    public Cast amended() {
        return amended(Set.of(), Set.of(), document().sealPolicy().text());
    }

    public Epoch epoch() {
        return epoch;
    }

    public Amendment amendment() {
        return epoch.amendment().orElseThrow();
    }

    /** A member's word that a lane has entered this version. */
    public Event entered(int lane) {
        Digest fingerprint = amendment().fingerprint();
        byte[] bytes = EpochWitness.signedBytes(lane, fingerprint, ST_MARY);
        return new EpochEntered(new EpochWitness(
                lane, fingerprint, ST_MARY, key(ST_MARY, "approval").sign(bytes)));
    }

    private SigningKey newKey(String label) {
        return ed25519.signingKey(Digest.of(label.getBytes(UTF_8)).bytes());
    }

    private String genesis(int lane) {
        byte[] message = transactions.genesis(lane).message(0);
        Transaction genesis = transactions.found(
                lane,
                MEMBERS.keySet().stream()
                        .collect(Collectors.toMap(
                                Function.identity(), id -> key(id, "seal").sign(message))));
        return genesis.id();
    }

    private List<Consortium.MemberSignature> signed(byte[] bytes) {
        return MEMBERS.keySet().stream()
                .map(id ->
                        new Consortium.MemberSignature(id, key(id, "approval").sign(bytes)))
                .toList();
    }

    public Consortium consortium() {
        return consortium;
    }

    public ConsortiumDocument document() {
        return epoch.document();
    }

    LaneTransactions transactions() {
        return transactions;
    }

    public SignatureVerifier verifier() {
        return ed25519;
    }

    public SigningKey key(OrganizationId organization, String use) {
        return keys.get(organization + "/" + use);
    }

    private ConsortiumDocument newDocument() {
        Set<Role> medical = roles("medical");
        Set<Role> all = roles("medical", "billing", "insurance");
        return new ConsortiumDocument(
                new ConsortiumVersion("lake-county", 1),
                Optional.empty(),
                LANES,
                MEMBERS.keySet().stream()
                        .map(id -> organization(id, MEMBERS.get(id), keys))
                        .toList(),
                Map.of(
                        Section.IDENTITY, terms(medical, all, CLINICAL),
                        Section.MEDICAL, terms(medical, medical, CLINICAL),
                        Section.BILLING, terms(roles("billing"), all, "all(role:insurance, any(role:medical))"),
                        Section.INSURANCE, terms(roles("insurance"), all, "all(role:billing, any(role:medical))"),
                        Section.CONSENT, terms(medical, all, CLINICAL)),
                PolicyText.parse("3 of (lakeside, meridian, northstar, riverside, st-mary)"),
                "embedded",
                Map.of());
    }

    private static SectionTerms terms(Set<Role> writers, Set<Role> readers, String policy) {
        return new SectionTerms(writers, readers, PolicyText.parse(policy));
    }

    private static Set<Role> roles(String... names) {
        return List.of(names).stream().map(Role::new).collect(Collectors.toSet());
    }

    private static Organization organization(OrganizationId id, List<String> who, Map<String, SigningKey> keys) {
        return new Organization(
                id,
                who.get(0),
                roles(who.get(1)),
                new Organization.Keys(
                        keys.get(id + "/approval").publicKey(),
                        keys.get(id + "/seal").publicKey(),
                        keys.get(id + "/recovery").publicKey(),
                        keys.get(id + "/wrapping").publicKey()));
    }
}

package health.countersign.member;

import static health.countersign.member.InMemoryAmendments.enter;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import health.countersign.consortium.keys.FoundingTerms;
import health.countersign.consortium.keys.LocalConsortiumCreator;
import health.countersign.consortium.keys.LocalConsortiumCreator.FoundingResult;
import health.countersign.consortium.keys.OnlinePrivateKeys;
import health.countersign.domain.Amendment;
import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.ChangeRef;
import health.countersign.domain.ConsortiumDocument;
import health.countersign.domain.EndorsedChange;
import health.countersign.domain.Event;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.Header;
import health.countersign.domain.LedgerTransactionPosition;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.PolicyParser;
import health.countersign.domain.Proposal;
import health.countersign.domain.ProtocolFeature;
import health.countersign.domain.Rejection;
import health.countersign.domain.ReviewResponse;
import health.countersign.domain.Role;
import health.countersign.domain.Section;
import health.countersign.domain.SectionAccessRules;
import health.countersign.ledger.Ed25519;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.billing.BilledCare;
import health.countersign.member.card.ParsedEntryCache;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.readmodel.ChangeApplier;
import health.countersign.member.reviewer.ProposalDelivery;
import health.countersign.member.reviewer.Reviewer;
import health.countersign.member.reviewer.StaleProposalExpiryPolicy;
import health.countersign.member.submit.CompanionChanges;
import health.countersign.member.submit.ProposalSigner;
import health.countersign.member.submit.Resubmitter;
import health.countersign.member.submit.SiteAttributor;
import health.countersign.member.submit.Submission;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.auth.SmartScopeOperation;
import health.countersign.platform.log.EventCodec;
import health.countersign.platform.tracing.Tracer;
import health.countersign.rules.resource.MemberReferenceResolver;
import health.countersign.rules.resource.ResourceSectionTable;
import health.countersign.store.Database;
import health.countersign.store.TestStoreFactory;
import health.countersign.store.content.Content;
import health.countersign.store.engine.ReadModelDatabaseSettings;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.ledger.CommittedChange;
import health.countersign.store.ledger.EpochTable;
import health.countersign.store.proposal.ProposalOutbox.OutboxRecord;
import health.countersign.store.proposal.ProposalTable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A test consortium of several organizations, each with its own database. There is no Kafka, ledger or network, so each
 * test delivers proposals to the organizations itself.
 */
public final class InMemoryConsortium implements AutoCloseable {
    public static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");
    private static final int INDEX_IN_BATCH = 0;
    private static final Ed25519 ED25519 = Ed25519.preferred();

    /** One organization of the test consortium, with its database, signer and reviewer. */
    public record MemberNode(LocalMember self, Database database, ProposalSigner signer, Reviewer reviewer) {
        public <T> T write(Function<SqlSession, T> work) {
            return database.write(work).join();
        }

        /** Returns the access of this organization's staff with the scope {@code cards:read}. */
        public ResourceAccessPolicy staffAccess(SqlSession session) {
            Caller staff = new Caller(self.id(), Set.of("cards:read"), "staff", Instant.now());
            return ResourceAccessPolicy.of(new ResourceRepository(session), staff, SmartScopeOperation.READ);
        }

        /** Runs a write that has no result. */
        public void run(Consumer<SqlSession> work) {
            TestStoreFactory.run(database, work);
        }

        public <T> T read(Function<SqlSession, T> work) {
            return database.read(work);
        }

        /** Signs a submission and returns its event as it would appear in the event log. */
        public ProposalSubmitted sign(Submission submission) {
            return decode(write(
                    session -> signer.sign(session, List.of(submission), true).get(0)));
        }

        /** Signs a submission without requiring that its FHIR references resolve. */
        public ProposalSubmitted signUnresolved(Submission submission) {
            return decode(write(
                    session -> signer.sign(session, List.of(submission), false).get(0)));
        }

        /** Signs a submission whose references need not resolve, together with the companions of its labels. */
        public List<ProposalSubmitted> signWith(CompanionChanges companions, Submission submission) {
            List<Submission> group = List.of(submission);
            return write(session -> companions.sign(session, signer, SiteAttributor.NONE, group, false)).all().stream()
                    .map(MemberNode::decode)
                    .toList();
        }

        /** Signs a group of changes that commit together. */
        public List<ProposalSubmitted> signGroup(Submission... group) {
            return write(session -> signer.sign(session, List.of(group), true)).stream()
                    .map(MemberNode::decode)
                    .toList();
        }

        /**
         * Returns a copy of the proposal in which the given header fields are replaced. This organization signs the
         * copy again.
         */
        public ProposalSubmitted resign(ProposalSubmitted submitted, Map<String, Object> fields) {
            Map<String, Object> tree = submitted.proposal().header().tree();
            tree.putAll(fields);
            Header header = Header.of(tree);
            Proposal proposal = new Proposal(header, keys().approval().sign(Proposal.signedBytes(header)));
            return new ProposalSubmitted(proposal, submitted.ciphertext(), submitted.wraps());
        }

        /**
         * Records a proposal's outcome, such as its rejection or expiry. Returns the proposals that this organization
         * resubmits as a result.
         */
        public List<ProposalSubmitted> resubmit(Event outcome) {
            Resubmitter resubmitter = new Resubmitter(self, signer, InstantSource.fixed(NOW), Tracer.OFF);
            return write(session -> resubmitter.resubmit(session, new ProposalTable(session).recordOutcome(outcome)))
                    .stream()
                    .map(MemberNode::decode)
                    .toList();
        }

        /** Returns the entries of a card that this organization can read, as {@code Type/id}. */
        public List<String> names(CardId card) {
            return write(session -> new EntryTable(session).current(card)).stream()
                    .map(EntryTable.EntryVersion::name)
                    .toList();
        }

        /** Decodes the proposal in an outbox record. */
        public static ProposalSubmitted decode(OutboxRecord outboxRecord) {
            return (ProposalSubmitted)
                    EventCodec.decode(outboxRecord.record().array()).get(0);
        }

        /** Returns this organization's keys in the latest epoch. */
        public OnlinePrivateKeys keys() {
            return self.keys(self.epoch()).orElseThrow();
        }

        /** Receives a proposal as if from Kafka, and returns this organization's approval or refusal. */
        public Optional<ReviewResponse> receive(ProposalSubmitted submitted) {
            return receive(submitted, NOW);
        }

        private Optional<ReviewResponse> receive(ProposalSubmitted submitted, Instant time) {
            return write(session -> ProposalDelivery.deliver(reviewer, session, submitted, time));
        }
    }

    private final Path directory;
    private final Function<OrganizationId, ReadModelDatabaseSettings> stores;
    private final LocalConsortiumCreator founding;
    private Instant now = NOW;
    private final FoundingResult foundingResult;
    private final Map<String, MemberNode> nodes = new HashMap<>();
    private final StaleProposalExpiryPolicy retention = new StaleProposalExpiryPolicy(Duration.ZERO);
    private final SortedSet<String> features = new TreeSet<>();
    private long seq;

    /** Creates a consortium whose members store their read models in files under this directory. */
    public InMemoryConsortium(Path directory) throws Exception {
        this(directory, FoundingTerms.localExample());
    }

    /** Creates a consortium with other founders, which must include hospital-a. */
    public InMemoryConsortium(Path directory, FoundingTerms terms) throws Exception {
        this(directory, terms, id -> assertDoesNotThrow(() -> TestStoreFactory.empty(directory.resolve(id.value()))));
    }

    /** Creates a consortium whose members use the store settings that the function returns. */
    public InMemoryConsortium(Path directory, Function<OrganizationId, ReadModelDatabaseSettings> stores)
            throws Exception {
        this(directory, FoundingTerms.localExample(), stores);
    }

    private InMemoryConsortium(
            Path directory, FoundingTerms terms, Function<OrganizationId, ReadModelDatabaseSettings> stores)
            throws Exception {
        this.directory = directory;
        this.stores = stores;
        founding = new LocalConsortiumCreator(directory.resolve("consortium"), ED25519);
        foundingResult = founding.found(terms.withLanes(4));
        features.addAll(foundingResult.consortium().document().features());
        for (var organization : foundingResult.consortium().document().organizations()) {
            build(organization.id(), stores.apply(organization.id()));
        }
    }

    private MemberNode build(OrganizationId id, ReadModelDatabaseSettings store) throws Exception {
        LocalMember self = identity(id);
        ParsedEntryCache resources = new ParsedEntryCache();
        MemberNode node = new MemberNode(
                self,
                Database.open(store),
                DefaultRuleFixture.signer(self, resources, () -> now),
                new Reviewer(self, DefaultRuleFixture.rules(), resources, retention, () -> now));
        node.run(session -> new EpochTable(session).begin(self.consortium().document()));
        nodes.put(id.value(), node);
        return node;
    }

    /** Replaces an organization's database with one that has only the ledger's data about the given changes. */
    public void loseDatabase(String organization, List<ProposalSubmitted> committed) throws Exception {
        MemberNode before = member(organization);
        before.database().close();
        MemberNode node = build(before.self().id(), stores.apply(new OrganizationId("rebuilt")));
        before.self().epoch().amendments().forEach(amendment -> enter(node, amendment));
        committed.forEach(change -> commit(change, Set.of(organization)));
    }

    /** Records that all organizations have just read a card's lane from the ledger. */
    public void recordLedgerRead(CardId card) {
        retention.recordLedgerRead(member("hospital-a").self().lane(card), NOW);
    }

    /** Creates a medical organization that has keys and an empty read model, but is not a member yet. */
    public Organization newcomer(String name) throws Exception {
        OrganizationId id = new OrganizationId(name);
        Organization.Keys keys = founding.keys(id).generate(directory.resolve("offline-" + name));
        MemberNode node = build(id, stores.apply(id));
        member("hospital-a").self().epoch().amendments().forEach(amendment -> enter(node, amendment));
        return new Organization(id, name, Set.of(new Role("medical")), keys);
    }

    /** Generates new keys for a member, and returns the member with those keys. */
    public Organization rotateKeys(String name) throws IOException {
        Organization before = member(name)
                .self()
                .document()
                .organization(new OrganizationId(name))
                .orElseThrow();
        Organization.Keys keys = founding.keys(before.id()).rotate(directory.resolve("offline-" + name));
        return new Organization(before.id(), before.name(), before.roles(), keys);
    }

    /**
     * Changes the consortium's membership, and starts the resulting epoch on all lanes at every organization. The given
     * function receives the current members, and returns the new members with their keys.
     */
    public void amend(UnaryOperator<Stream<Organization>> members) {
        amend(members, member("hospital-a").self().document().sections());
    }

    /** Applies an amendment that also replaces the rules of the sections. */
    public void amend(UnaryOperator<Stream<Organization>> members, Map<Section, SectionAccessRules> sections) {
        amend(members, sections, List.copyOf(features));
    }

    /** Starts an epoch without relationships, or with them. Later amendments do not change that. */
    public void useRelationships(boolean enabled) {
        features.addAll(ProtocolFeature.supportedNames());
        features.removeIf(name -> !enabled && name.equals(ProtocolFeature.RELATIONSHIPS.wire()));
        amend(members -> members);
    }

    /** Applies an amendment that replaces the policy of one section. */
    public void amendPolicy(Section section, String policy) {
        Map<Section, SectionAccessRules> sections =
                new HashMap<>(member("hospital-a").self().document().sections());
        sections.compute(
                section,
                (key, rules) -> new SectionAccessRules(rules.writers(), rules.readers(), PolicyParser.parse(policy)));
        amend(members -> members, sections);
    }

    /**
     * Starts an epoch of an earlier release, without relationships and some other features. A later {@link #amend}
     * enables the others. In between, {@link MemberNode#sign} is refused, unless {@link #signRegardless} is called.
     */
    public void disableFeatures(ProtocolFeature... disabled) {
        features.remove(ProtocolFeature.RELATIONSHIPS.wire());
        List<String> enabled = new ArrayList<>(features);
        Stream.of(disabled).map(ProtocolFeature::wire).forEach(enabled::remove);
        amend(members -> members, member("hospital-a").self().document().sections(), enabled);
    }

    /** Lets all members sign as if the disabled features were enabled. Reviewers and readers know the real ones. */
    public void signRegardless() {
        nodes.replaceAll((name, node) -> {
            LocalMember forger = assertDoesNotThrow(() -> identity(node.self().id()));
            for (Amendment real : node.self().epoch().amendments()) {
                forger.epochs().enter(InMemoryAmendments.of(real.document(), List.copyOf(features)));
            }
            return new MemberNode(
                    node.self(),
                    node.database(),
                    DefaultRuleFixture.signer(forger, new ParsedEntryCache()),
                    node.reviewer());
        });
    }

    private LocalMember identity(OrganizationId id) throws Exception {
        return new LocalMember(id, founding.keys(id).ring(), foundingResult.consortium(), ED25519);
    }

    private void amend(
            UnaryOperator<Stream<Organization>> members,
            Map<Section, SectionAccessRules> sections,
            List<String> enabled) {
        ConsortiumDocument before = member("hospital-a").self().document();
        ConsortiumDocument next =
                InMemoryAmendments.next(before, members.apply(before.organizations().stream()), sections);
        nodes.values().forEach(node -> enter(node, InMemoryAmendments.of(next, enabled)));
    }

    /** Signs a submission at one organization and delivers it to all. */
    public ProposalSubmitted propose(String organization, Submission submission) {
        ProposalSubmitted change = member(organization).sign(submission);
        deliver(change);
        return change;
    }

    /** Signs a submission at one organization, delivers it to all, and commits it. */
    public ProposalSubmitted proposeAndCommit(String organization, Submission submission) {
        ProposalSubmitted change = propose(organization, submission);
        commit(change);
        return change;
    }

    public MemberNode member(String organization) {
        return nodes.get(organization);
    }

    /** Delivers a proposal to all organizations, and returns their responses by organization. */
    public Map<String, ReviewResponse> deliver(ProposalSubmitted submitted) {
        Map<String, ReviewResponse> responses = new HashMap<>();
        nodes.forEach((id, node) -> node.receive(submitted, now).ifPresent(response -> responses.put(id, response)));
        return responses;
    }

    /** Sets the time at which all organizations sign, review and commit the following changes. */
    public void setTime(Instant time) {
        now = time;
    }

    /** Commits a change at every organization, as if it were on the ledger. */
    public void commit(ProposalSubmitted submitted) {
        commit(submitted, nodes.keySet());
    }

    /** Commits a change at the given organizations only. The others lag behind the ledger. */
    public void commit(ProposalSubmitted submitted, Set<String> organizations) {
        commit(submitted, organizations, List.of());
    }

    /** Commits a change at the given organizations, as if the ledger had recorded it with the given approvals. */
    public void commit(
            ProposalSubmitted submitted, Set<String> organizations, List<ReviewResponse.Approval> approvals) {
        seq++;
        var evidence = new EndorsedChange(submitted.proposal(), approvals, List.of());
        organizations.stream()
                .map(nodes::get)
                .forEach(node -> node.run(session -> {
                    LedgerTransactionPosition position = new LedgerTransactionPosition(
                            node.self().lane(evidence.header().card()), seq, "ab".repeat(32), seq);
                    new ChangeApplier(node.self(), session)
                            .apply(new CommittedChange(evidence, position, INDEX_IN_BATCH), now);
                }));
    }

    /** Delivers the validator's rejection of a refused change to every organization. */
    public void reject(ProposalSubmitted submitted, List<OrganizationId> refusing) {
        Event rejected =
                new Event.ProposalRejected(ChangeRef.of(submitted.proposal()), new Rejection.Refused(refusing));
        nodes.values().forEach(node -> node.run(session -> new ProposalTable(session).recordOutcome(rejected)));
    }

    /** Creates and commits a card, with hospital-a as the author. */
    public CardId openCard() {
        return openCard("hospital-a", patient());
    }

    /** Creates and commits a card that holds the given Patient. The given organization is the author. */
    public CardId openCard(String organization, Content.Entry patient) {
        CardId card = CardId.random();
        write(organization, opening(card, patient));
        return card;
    }

    /** Has all organizations review a change, commits it regardless of their responses, and returns the responses. */
    public Map<String, ReviewResponse> write(String organization, Submission submission) {
        ProposalSubmitted change = member(organization).sign(submission);
        Map<String, ReviewResponse> responses = deliver(change);
        commit(change);
        return responses;
    }

    public static Submission opening(CardId card) {
        return opening(card, patient());
    }

    private static Submission opening(CardId card, Content.Entry patient) {
        return opening(card, Parties.ALL, patient);
    }

    public static Submission opening(CardId card, Parties parties, Content.Entry... entries) {
        return submission(card, Optional.of(parties), Map.of(), entries);
    }

    public static Submission change(CardId card, Content.Entry... entries) {
        return submission(card, Optional.empty(), Map.of(), entries);
    }

    /**
     * Returns a submission that updates an entry, with explicit base versions (the versions that the author last saw).
     */
    public static Submission change(CardId card, Map<String, Optional<ChangeId>> bases, Content.Entry entry) {
        return submission(card, Optional.empty(), bases, entry);
    }

    private static Submission submission(
            CardId card, Optional<Parties> opens, Map<String, Optional<ChangeId>> bases, Content.Entry... entries) {
        return new Submission(
                card,
                opens,
                ResourceSectionTable.r4().sectionOf(entries[0].type()),
                opens.isPresent() ? "opened" : "a reason",
                List.of(entries),
                Stream.of(entries).map(Content.Entry::resource).toList(),
                Set.of(),
                BilledCare.NONE,
                bases,
                Set.of(),
                Duration.ofHours(1),
                Optional.empty());
    }

    public static Content.Entry patient() {
        return entry("Patient", "p1", "\"birthDate\":\"1980-01-01\"");
    }

    public static Content.Entry observation(String id, String status) {
        return entry(
                "Observation",
                id,
                "\"status\":\"" + status + "\",\"code\":{\"text\":\"x\"},\"subject\":{\"reference\":\"Patient/p1\"},"
                        + "\"effectiveDateTime\":\"2026-01-02T10:00:00Z\"");
    }

    /** Returns a Consent entry with the fixed id {@code c1} that names a member as a reader of the card. */
    public static Content.Entry consent(String status, String reader) {
        return entry("Consent", "c1", """
                "status":"%s","patient":{"reference":"Patient/p1"},"category":[{"text":"x"}],
                "scope":{"coding":[{"code":"patient-privacy"}]},"policyRule":{"coding":[{"code":"OPTIN"}]},
                "provision":{"type":"permit","actor":[{"role":{"coding":[{"code":"IRCP"}]},
                "reference":{"identifier":{"system":"%s","value":"%s"}}}]}
                """.formatted(status, MemberReferenceResolver.SYSTEM, reader));
    }

    public static Content.Entry entry(String type, String id, String fields) {
        String body = "{\"resourceType\":\"%s\",\"id\":\"%s\",%s}".formatted(type, id, fields);
        return new Content.Entry(type, id, Bytes.of(body.getBytes(UTF_8)));
    }

    @Override
    public void close() {
        nodes.values().forEach(node -> node.database().close());
    }
}

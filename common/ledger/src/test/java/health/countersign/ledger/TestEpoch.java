package health.countersign.ledger;

import health.countersign.domain.Amendment;
import health.countersign.domain.Batch;
import health.countersign.domain.BlockchainTrustAnchor;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Consortium;
import health.countersign.domain.Consortium.MemberSignature;
import health.countersign.domain.ContentReference;
import health.countersign.domain.Digest;
import health.countersign.domain.EndorsedChange;
import health.countersign.domain.Epoch;
import health.countersign.domain.EpochStartAttestation;
import health.countersign.domain.Handover;
import health.countersign.domain.Header;
import health.countersign.domain.HeaderExtensions;
import health.countersign.domain.KeyId;
import health.countersign.domain.Nonce;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.Proposal;
import health.countersign.domain.ReviewFinding;
import health.countersign.domain.ReviewResponse.Approval;
import health.countersign.domain.ReviewResponse.Refusal;
import health.countersign.domain.ReviewScope;
import health.countersign.domain.Section;
import health.countersign.domain.Signature;
import health.countersign.domain.Touch;
import health.countersign.domain.TouchKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * A {@link LedgerConsortiumFixture} under one version of its consortium document. The methods of this immutable class
 * sign with the keys that the members have in that version.
 */
public final class TestEpoch {
    /** The default test consortium in its first epoch. {@code SECOND} is the same consortium in its second epoch. */
    public static final TestEpoch FIRST = first(new LedgerConsortiumFixture("laptop"));

    public static final TestEpoch SECOND = FIRST.amended();

    private final LedgerConsortiumFixture fixture;
    private final Consortium consortium;
    private final EpochTransactionRules context;

    private TestEpoch(LedgerConsortiumFixture fixture, Consortium consortium, Epoch epoch) {
        this.fixture = fixture;
        this.consortium = consortium;
        this.context = EpochTransactionRules.of(epoch, fixture.ed25519());
    }

    /** Returns the founding epoch. */
    public static TestEpoch first(LedgerConsortiumFixture fixture) {
        return new TestEpoch(fixture, fixture.consortium(), Epoch.first(fixture.consortium()));
    }

    /**
     * Returns the first epoch of the fixture's consortium, with the given blockchain recorded in the consortium file.
     */
    public static TestEpoch first(LedgerConsortiumFixture fixture, BlockchainTrustAnchor chain) {
        Consortium agreed = fixture.onChain(chain);
        return new TestEpoch(fixture, agreed, Epoch.first(agreed));
    }

    /** Returns the epoch that results from the amendment, without validating it. */
    public TestEpoch next(Amendment amendment) {
        return new TestEpoch(fixture, consortium, epoch().next(amendment));
    }

    /** Returns the next epoch, in which all protocol features are enabled and nothing else has changed. */
    public TestEpoch amended() {
        return next(amend().agreed());
    }

    /** Returns a builder for the next amendment. */
    public TestAmendmentBuilder amend() {
        return new TestAmendmentBuilder(this);
    }

    public LedgerConsortiumFixture fixture() {
        return fixture;
    }

    /** Returns the founding consortium file. */
    public Consortium consortium() {
        return consortium;
    }

    public Epoch epoch() {
        return context.epoch();
    }

    public EpochTransactionRules context() {
        return context;
    }

    /** Returns the amendment that started this epoch. */
    public Amendment amendment() {
        return epoch().amendment().orElseThrow();
    }

    // ---- keys and amendments ----------------------------------------------------------------------------------------

    /**
     * Returns an organization's current key of the given kind, such as {@code seal}. For a former member, returns its
     * last key.
     */
    public SigningKey key(OrganizationId organization, String use) {
        return key(epoch().currentOrFormerMember(organization).orElseThrow(), use);
    }

    private SigningKey key(Organization member, String use) {
        Object named = member.keys().tree().get(use);
        return LongStream.rangeClosed(1, epoch().version() + 1)
                .mapToObj(version -> keyOfVersion(member.id(), use, version))
                .filter(key -> key.publicKey().base64().equals(named))
                .findFirst()
                .orElseThrow();
    }

    /**
     * Returns a deterministic test key for an organization. An organization gets new keys when it joins the consortium
     * or rotates its keys. {@code version} is the version of the consortium document in which the organization got the
     * key.
     */
    SigningKey keyOfVersion(OrganizationId organization, String use, long version) {
        return fixture.key(organization, version == 1 ? use : use + "/" + version);
    }

    /** Returns the amendment after the given members have signed it with their current recovery keys. */
    public Amendment signed(Amendment amendment, OrganizationId... members) {
        return amendment.plusSignatures(Stream.of(members)
                .map(id -> signature(amendment, id, key(id, "recovery")))
                .toList());
    }

    /**
     * Returns the amendment with the given members' signatures added. Each member signs with the new recovery key that
     * the amendment assigns to it.
     */
    public Amendment accepted(Amendment amendment, OrganizationId... members) {
        return amendment.plusSignatures(Stream.of(members)
                .map(id -> amendment.document().organization(id).orElseThrow())
                .map(member -> signature(amendment, member.id(), key(member, "recovery")))
                .toList());
    }

    /**
     * Returns a signature on the amendment that claims to come from the named organization. It is made with the given
     * key, which need not belong to that organization.
     */
    public static MemberSignature signature(Amendment amendment, OrganizationId name, SigningKey key) {
        return new MemberSignature(name, key.sign(amendment.signedBytes()));
    }

    /** Returns a member's signed statement that a lane has entered this epoch. */
    public EpochStartAttestation witness(int lane, OrganizationId member) {
        Digest fingerprint = amendment().fingerprint();
        byte[] bytes = EpochStartAttestation.signedBytes(lane, fingerprint, member);
        return new EpochStartAttestation(
                lane, fingerprint, member, key(member, "approval").sign(bytes));
    }

    // ---- changes ----------------------------------------------------------------------------------------------------

    /** Returns the header of a change that creates a card. */
    public Header opening(CardId card, Parties parties, OrganizationId author) {
        Stream<Touch> touches = Stream.of(TouchKey.CARD, TouchKey.keys(Section.IDENTITY))
                .map(name -> new Touch(TouchKey.structural(card, name), Optional.empty()));
        return header(card, parties, author, touches, Optional.empty());
    }

    /** Returns the header of a change that adds a resource to the identity section of an existing card. */
    public Header addition(CardId card, Parties parties, OrganizationId author) {
        Touch entry = new Touch(TouchKey.of(Ed25519.newSeed(), "Patient/1"), Optional.empty());
        return header(card, parties, author, Stream.of(entry), Optional.empty());
    }

    /**
     * Returns the header of a change that replaces a card's parties (a handover). {@code base} is the change that set
     * the current parties.
     */
    public Header handover(Header base, OrganizationId author, OrganizationId... next) {
        Touch card = new Touch(TouchKey.structural(base.card(), TouchKey.CARD), Optional.of(ChangeId.of(base)));
        Handover handover = new Handover(Stream.of(next).sorted().toList(), true);
        return header(base.card(), base.newParties().orElseThrow(), author, Stream.of(card), Optional.of(handover));
    }

    /**
     * Returns copies of the headers, marked as one group that must be committed atomically. Each copy gets a random
     * content hash, and lists the previous copy as a dependency.
     */
    public static List<Header> asGroup(Header... headers) {
        List<Digest> group =
                Stream.of(headers).map(header -> Digest.of(Ed25519.newSeed())).toList();
        HeaderExtensions extensions = new HeaderExtensions(Optional.empty(), List.of(), group, Optional.empty());
        List<Header> all = new ArrayList<>();
        for (Header header : headers) {
            List<ChangeId> before = all.isEmpty() ? List.of() : List.of(ChangeId.of(all.get(all.size() - 1)));
            all.add(with(header, group.get(all.size()), before, extensions));
        }
        return all;
    }

    /**
     * Returns a copy of the header with the given extensions, which are the fields that version 2 of the header format
     * added.
     */
    public static Header with(Header header, HeaderExtensions extensions) {
        return with(header, header.commitment(), header.requires(), extensions);
    }

    private static Header with(Header of, Digest commitment, List<ChangeId> requires, HeaderExtensions extensions) {
        return new Header(
                of.consortium(),
                of.card(),
                of.section(),
                of.author(),
                of.parties(),
                of.touches(),
                requires,
                commitment,
                of.content(),
                of.policy(),
                of.deadline(),
                of.nonce(),
                extensions);
    }

    private Header header(
            CardId card, Parties parties, OrganizationId author, Stream<Touch> touches, Optional<Handover> handover) {
        return new Header(
                context.document().version(),
                card,
                Section.IDENTITY,
                author,
                parties,
                touches.sorted(Comparator.comparing(Touch::key)).toList(),
                List.of(),
                Digest.of(new byte[] {1}),
                new ContentReference(Digest.of(new byte[] {2}), KeyId.of(new byte[32])),
                context.document()
                        .terms(Section.IDENTITY)
                        .orElseThrow()
                        .policy()
                        .text(),
                Instant.ofEpochMilli(1_767_225_600_000L),
                Nonce.of(Arrays.copyOf(Ed25519.newSeed(), 16)),
                new HeaderExtensions(handover, List.of(), List.of(), Optional.empty()));
    }

    /**
     * Builds a change from the header, approved by every party except the author. The parties sign with their current
     * keys, even if the header specifies an earlier consortium version.
     */
    public EndorsedChange endorsed(Header header) {
        Proposal proposal = proposal(header);
        List<Approval> approvals = epoch().members(header.parties()).stream()
                .filter(party -> !party.equals(header.author()))
                .map(party -> approval(proposal, party))
                .toList();
        return new EndorsedChange(proposal, approvals, List.of());
    }

    public Proposal proposal(Header header) {
        return new Proposal(header, key(header.author(), "approval").sign(Proposal.signedBytes(header)));
    }

    public Approval approval(Proposal proposal, OrganizationId organization, ReviewFinding... findings) {
        Header header = proposal.header();
        List<ReviewFinding> remarks = List.of(findings);
        ReviewScope basis =
                context.document().reads(organization, header.section()) && !header.isWithheldFrom(organization)
                        ? ReviewScope.CONTENT
                        : ReviewScope.HEADER;
        byte[] bytes = Approval.signedBytes(header.consortium(), proposal.id(), organization, basis, remarks);
        return new Approval(
                proposal.id(),
                organization,
                basis,
                remarks,
                key(organization, "approval").sign(bytes));
    }

    public Refusal refusal(Header header, OrganizationId organization) {
        ChangeId change = ChangeId.of(header);
        List<ReviewFinding> reasons = List.of(ReviewFinding.of("amount-differs"));
        byte[] bytes = Refusal.signedBytes(header.consortium(), change, organization, reasons);
        return new Refusal(
                change, organization, reasons, key(organization, "approval").sign(bytes));
    }

    // ---- transactions -----------------------------------------------------------------------------------------------

    /** Returns the unsigned transaction of a batch. */
    public UnsignedTransaction draft(Batch batch) {
        return context.transactions().draft(consortium.lanes().get(batch.lane()), batch);
    }

    /** Signs an unsigned transaction with the members' seal keys. */
    public Transaction seal(UnsignedTransaction draft) {
        return context.transactions()
                .assemble(draft, seals(draft, "seal"), fixture.ed25519())
                .transaction()
                .orElseThrow();
    }

    /** Signs an unsigned transaction with the members' offline recovery keys instead of their seal keys. */
    public Transaction recover(UnsignedTransaction draft) {
        return context.transactions()
                .recover(draft, seals(draft, "recovery"), fixture.ed25519())
                .transaction()
                .orElseThrow();
    }

    private Map<OrganizationId, Signature> seals(UnsignedTransaction draft, String use) {
        byte[] message = draft.message();
        return epoch().members().stream()
                .collect(Collectors.toMap(id -> id, id -> key(id, use).sign(message)));
    }
}

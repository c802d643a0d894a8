package health.countersign.member.identity;

import health.countersign.accounts.authorization.DeadlinePolicy;
import health.countersign.consortium.keys.KeyRing;
import health.countersign.consortium.keys.OnlinePrivateKeys;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Consortium;
import health.countersign.domain.ConsortiumDocument;
import health.countersign.domain.ConsortiumVersion;
import health.countersign.domain.Epoch;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.ProtocolFeature;
import health.countersign.domain.ReviewFinding;
import health.countersign.domain.ReviewResponse;
import health.countersign.domain.ReviewScope;
import health.countersign.domain.Section;
import health.countersign.domain.Signature;
import health.countersign.domain.SignatureVerifier;
import health.countersign.domain.Wrap;
import health.countersign.ledger.CachingSignatureVerifier;
import health.countersign.ledger.EpochRegistry;
import health.countersign.ledger.EpochTransactionRules;
import health.countersign.ledger.LedgerVerifier;
import health.countersign.store.ErasureTable;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.erased.ErasedCopyTable;
import health.countersign.store.ledger.CardTable;
import health.countersign.store.ledger.EpochTable;
import health.countersign.store.ledger.PartialCardTable;
import java.util.List;
import java.util.Optional;

/**
 * The organization that runs this service. Holds its id, its signing keys, and the known versions of the consortium
 * document.
 */
public final class LocalMember {
    private static final int SIGNATURE_CACHE_SIZE = 50_000;

    private final OrganizationId id;
    private final KeyRing keys;
    private final Consortium consortium;
    private final CachingSignatureVerifier signatures;
    private final LedgerVerifier verifier;
    private final DeadlinePolicy deadlines;
    private final SearchIndexCache searchIndexCache = new SearchIndexCache();

    /**
     * Creates the identity of a member, or of an organization that is about to join the consortium.
     *
     * @throws IllegalArgumentException if the given keys do not match the organization's public keys in the consortium
     *     document. This is checked only for a founding member that has never rotated its keys.
     */
    public LocalMember(OrganizationId id, KeyRing keys, Consortium consortium, SignatureVerifier verifier) {
        this(id, keys, consortium, verifier, DeadlinePolicy.DEFAULT);
    }

    /** Creates the identity of a member that has configured the deadlines of prior authorizations. */
    public LocalMember(
            OrganizationId id,
            KeyRing keys,
            Consortium consortium,
            SignatureVerifier verifier,
            DeadlinePolicy deadlines) {
        this.deadlines = deadlines;
        this.id = id;
        this.keys = keys;
        this.consortium = consortium;
        this.signatures = new CachingSignatureVerifier(verifier, SIGNATURE_CACHE_SIZE);
        this.verifier = new LedgerVerifier(consortium, signatures);
        if (consortium.document().organization(id).isPresent() && keys(epoch()).isEmpty() && !keys.hasRotatedKeys()) {
            throw new IllegalArgumentException(
                    "the keys of " + id + " do not match its public keys in the consortium document");
        }
    }

    public OrganizationId id() {
        return id;
    }

    /** Returns the time that this organization allows a payer for deciding a prior authorization. */
    public DeadlinePolicy deadlines() {
        return deadlines;
    }

    /** Returns the consortium as it was founded. */
    public Consortium consortium() {
        return consortium;
    }

    public EpochRegistry epochs() {
        return verifier.epochs();
    }

    /**
     * Returns the latest epoch, which is the one in force on lane 0. The other lanes enter each new epoch shortly after
     * lane 0 does.
     */
    public Epoch epoch() {
        return epochs().latest().epoch();
    }

    /** Returns the consortium document of the latest epoch. */
    public ConsortiumDocument document() {
        return epoch().document();
    }

    /**
     * Loads the epochs that are stored in the database. They may have been stored by an earlier run of this service or
     * by another replica.
     */
    public void loadEpochs(SqlSession session) {
        new EpochTable(session).amendmentsAfter(epoch().version()).forEach(epochs()::enter);
    }

    /**
     * Returns the rules for building and validating the lane's transactions. The rules depend on the lane's current
     * consortium version, which is read from the database.
     */
    public EpochTransactionRules epochContext(SqlSession session, int lane) {
        return epochContextAt(session, new EpochTable(session).version(lane));
    }

    /**
     * Returns the rules for building and validating ledger transactions under the given version of the consortium
     * document. The local database must already show that this version has taken effect on at least one lane.
     */
    public EpochTransactionRules epochContextAt(SqlSession session, long version) {
        if (version > epoch().version()) {
            loadEpochs(session);
        }
        return epochs().at(version);
    }

    /**
     * Returns this organization's keys for an epoch. Returns empty if the organization is not a member in that epoch,
     * or lacks the private keys that match the epoch's public keys.
     */
    public Optional<OnlinePrivateKeys> keys(Epoch epoch) {
        return epoch.document().organization(id).flatMap(own -> keys.of(own.keys()));
    }

    /**
     * Decrypts a wrap (an encrypted key of a card section). Returns empty unless the wrap was encrypted for one of this
     * organization's current or former keys.
     */
    public Optional<byte[]> unwrap(Wrap wrap) {
        return keys.unwrap(wrap);
    }

    /**
     * Signs a statement with this organization's approval key. The signature is cached as valid, so that this service
     * need not verify it later.
     */
    public Signature sign(OnlinePrivateKeys own, byte[] statement) {
        Signature signature = own.approval().sign(statement);
        signatures.markValid(own.approval().publicKey(), statement, signature);
        return signature;
    }

    /** Fails with {@code SignerUnavailableException} if the key service cannot sign with the current keys. Blocks. */
    public void requireSigner() {
        keys(epoch()).ifPresent(own -> {
            own.approval().requireAvailable();
            own.seal().requireAvailable();
        });
    }

    public ReviewResponse approve(
            OnlinePrivateKeys own,
            ConsortiumVersion version,
            ChangeId change,
            ReviewScope basis,
            List<ReviewFinding> remarks) {
        byte[] bytes = ReviewResponse.Approval.signedBytes(version, change, id, basis, remarks);
        return new ReviewResponse.Approval(change, id, basis, remarks, sign(own, bytes));
    }

    public ReviewResponse refuse(
            OnlinePrivateKeys own, ConsortiumVersion version, ChangeId change, List<ReviewFinding> reasons) {
        byte[] bytes = ReviewResponse.Refusal.signedBytes(version, change, id, reasons);
        return new ReviewResponse.Refusal(change, id, reasons, sign(own, bytes));
    }

    /** Returns a signature verifier that caches its results. */
    public SignatureVerifier signatures() {
        return signatures;
    }

    public SearchIndexCache searchIndexCache() {
        return searchIndexCache;
    }

    public LedgerVerifier verifier() {
        return verifier;
    }

    /**
     * Returns whether this organization can read a section. A former member can still read the data that it already
     * has.
     */
    public boolean reads(Section section) {
        long version = epoch().version();
        while (version > 1 && epochs().at(version).document().organization(id).isEmpty()) {
            version--;
        }
        return epochs().at(version).document().reads(id, section);
    }

    /** Returns whether a change is encrypted for this organization. */
    public boolean reads(Header header) {
        return receivesSectionKeys(header) && !header.isWithheldFrom(id);
    }

    /**
     * Returns whether this organization may read the content of a change. The content must be encrypted for this
     * organization and must not have been erased.
     */
    public boolean reads(SqlSession session, Header header) {
        return reads(header) && !isErased(session, header);
    }

    /** Returns whether this organization is among those that hold the section keys with which a change is encrypted. */
    public boolean receivesSectionKeys(Header header) {
        return isAddressed(header)
                && reads(header.section())
                && header.erasure().isEmpty();
    }

    /**
     * Returns whether a change's content falls under an erasure of patient data. The check works even if this
     * organization has not stored that content yet.
     */
    public boolean isErased(SqlSession session, Header header) {
        return header.erasure().isEmpty()
                && new ErasureTable(session).affects(header.card())
                && (new ErasureTable(session).cover(header) || new ErasedCopyTable(session).covers(header));
    }

    /** Returns whether a change names this organization as a party or a reader by consent, or in its relationship. */
    public boolean isAddressed(Header header) {
        return isAmong(header.parties()) || header.readers().contains(id) || header.isInRelationship(id);
    }

    /**
     * Returns whether a change involves this organization in any way. The change may name it as a party, as a new
     * party, as a reader with the patient's consent, or as an approver of an erasure. This organization ignores all
     * changes that do not involve it.
     */
    public boolean isInvolved(Header header) {
        return isAddressed(header)
                || header.handover().filter(next -> next.parties().contains(id)).isPresent()
                || header.erasure()
                        .filter(erasure -> erasure.others().contains(id))
                        .isPresent();
    }

    public boolean writes(Section section) {
        return document().writes(id, section);
    }

    /** Returns this organization's provider directory, or empty if it cannot write one. It may not exist yet. */
    public Optional<CardId> directory(SqlSession session) {
        CardId card = CardId.directoryOf(id);
        Epoch epoch = epochContext(session, lane(card)).epoch();
        // Before the feature was enabled, the ledger accepted a card with this id from any member.
        boolean usable = epoch.allows(ProtocolFeature.DIRECTORY)
                && epoch.mayWrite(id, card, Section.IDENTITY)
                && epoch.canApprove(Section.IDENTITY, epoch.allMemberParties(), id)
                && new CardTable(session).opener(card).orElse(id).equals(id);
        return usable ? Optional.of(card) : Optional.empty();
    }

    public boolean isAmong(Parties parties) {
        return epoch().isParty(parties, id);
    }

    /**
     * Returns the parties of a card, according to the ledger. Returns empty unless this organization has read access to
     * the card, or had it in the past.
     */
    public Optional<Parties> visibleParties(SqlSession session, CardId card) {
        return new CardTable(session)
                .parties(card)
                .filter(parties -> isAmong(parties)
                        || !new PartialCardTable(session).of(card).isEmpty());
    }

    /** Returns whether this organization is a former member. */
    public boolean hasLeft() {
        Epoch epoch = epoch();
        return epoch.document().organization(id).isEmpty()
                && epoch.currentOrFormerMember(id).isPresent();
    }

    /**
     * Returns whether this organization may share a card's data with {@code other}. Both of these conditions must hold:
     *
     * <ul>
     *   <li>This organization can see the card.
     *   <li>{@code other} is one of the card's parties, or is this organization.
     * </ul>
     */
    public boolean shares(SqlSession session, CardId card, OrganizationId other) {
        return visibleParties(session, card)
                .filter(parties -> other.equals(id) || epoch().members(parties).contains(other))
                .isPresent();
    }

    public int lane(CardId card) {
        return card.lane(document().lanes());
    }
}

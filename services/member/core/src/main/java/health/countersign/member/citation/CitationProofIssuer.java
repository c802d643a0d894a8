package health.countersign.member.citation;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Citation;
import health.countersign.domain.DisclosableField;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Proposal;
import health.countersign.domain.Section;
import health.countersign.fhir.value.FhirReference;
import health.countersign.member.access.AuthoredEntry;
import health.countersign.member.access.LateLabelFilter;
import health.countersign.member.billing.RestrictedCareBillingPolicy;
import health.countersign.member.billing.RestrictedCareFinder;
import health.countersign.member.card.ChangeContentDecryptor;
import health.countersign.member.card.PeerDisclosurePolicy;
import health.countersign.member.card.PeerHistoryAccessPolicy;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.submit.WriteGate;
import health.countersign.platform.http.Problem;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.Problems;
import health.countersign.rules.resource.ResourceSectionTable;
import health.countersign.store.content.CitationProver;
import health.countersign.store.content.ContentMerkleTree;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.EntryTable.EntryVersion;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.ledger.CommittedChangeTable;
import health.countersign.store.proposal.ProposalTable;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Issues citations. A citation discloses selected fields of a committed change, with Merkle proofs.
 *
 * <p>Restricted entries, and other organizations' entries on a locked card, are treated as if they did not exist.
 * The exception is {@link #forConfidentialClaims}.
 *
 * <p>The requester must be one of the organizations that share the card. For selected fields, it needs permission
 * either to write claims or to read the change's section. For the whole content, it needs permission to read the
 * section.
 *
 * <p>An instance serves one request, and must not outlive its database session.
 */
public final class CitationProofIssuer {
    private final LocalMember self;
    private final SqlSession session;
    private final CitedContentCache contents;
    private final PeerDisclosurePolicy disclosure;
    private final LateLabelFilter labels;
    private boolean citesRestricted;
    /** The results of the history check, which parses a whole change if the requester joined the card later. */
    private final Map<HistoryAccess, Boolean> granted = new HashMap<>();

    private record HistoryAccess(ChangeId change, OrganizationId requester) {}

    /**
     * Creates an issuer.
     *
     * @param contents the cache that all requests share
     * @param now the time of the request
     */
    public CitationProofIssuer(LocalMember self, SqlSession session, CitedContentCache contents, Instant now) {
        this.disclosure = new PeerDisclosurePolicy(self, session, now);
        this.labels = new LateLabelFilter(session, self.id());
        this.self = self;
        this.session = session;
        this.contents = contents;
    }

    /**
     * Lets this organization and its billing office cite its own restricted entries, and returns this issuer. Reviewers
     * refuse such a citation in any claim that is not confidential.
     */
    public CitationProofIssuer forConfidentialClaims() {
        citesRestricted = true;
        return this;
    }

    /**
     * Returns whether an entry is restricted, and the requester may cite it in a confidential claim.
     *
     * @throws ProblemException 422 if only the missing protocol feature prevents that
     */
    boolean mayCiteRestricted(EntryVersion entry, OrganizationId requester) {
        Header header = proposal(entry.change()).orElseThrow().header();
        boolean entitled = citesRestricted
                && RestrictedCareFinder.mayBill(
                        new RestrictedCareBillingPolicy(self, session, disclosure.now()), requester, header);
        if (entitled && !self.epoch().allowsConfidentialClaims()) {
            throw confidentialClaimsMissing();
        }
        return entitled;
    }

    /** Refuses restricted care to a member of release 0.5.0, which would state it in an ordinary claim. */
    static ProblemException confidentialClaimsMissing() {
        return new ProblemException(
                422,
                WriteGate.AMENDMENT_MISSING,
                "Restricted care cannot be billed yet",
                "The billed care is restricted, and the consortium lacks the protocol feature 'confidential-claims'."
                        + " A member must run 'countersign consortium amend'.");
    }

    /** Returns the committed version of the entry that a reference points to. */
    public EntryVersion find(CardId card, OrganizationId requester, FhirReference reference) {
        disclosure.requireShared(card, requester);
        reference
                .type()
                .filter(ResourceSectionTable.r4()::supports)
                .map(ResourceSectionTable.r4()::sectionOf)
                .ifPresent(section -> requireEntitled(requester, section));
        return new EntryTable(session)
                .current(card, reference.type(), reference.id())
                .or(() -> findByGlobalId(card, reference))
                .filter(entry -> isEntitled(requester, entry.section())
                        && (mayDisclose(entry) || mayCiteRestricted(entry, requester)))
                .orElseThrow(() -> notConfirmed().exception());
    }

    /** Returns whether any fields of a committed version of an entry may be disclosed. */
    public boolean mayDisclose(EntryVersion entry) {
        return disclosure.mayDisclose(proposal(entry.change()).orElseThrow().header(), entry);
    }

    /**
     * Finds an entry by its consortium-wide id, on this card or on a linked card of the same patient. Organizations
     * that cannot read medical data refer to medical entries by this kind of id.
     */
    private Optional<EntryVersion> findByGlobalId(CardId card, FhirReference reference) {
        return reference
                .type()
                .filter(type -> FhirReference.isGloballyUnique(reference.id()))
                .flatMap(type -> new ResourceRepository(session).find(type, reference.id()))
                .filter(resource -> new LinkedCardFinder(session).of(card).contains(resource.card()))
                .flatMap(resource ->
                        new EntryTable(session).current(resource.card(), Optional.of(resource.type()), resource.id()));
    }

    /** Returns a citation (selected fields with Merkle proofs) of the entry that a reference points to. */
    public Citation cite(CardId card, OrganizationId requester, FhirReference reference, Set<DisclosableField> fields) {
        EntryVersion entry = find(card, requester, reference);
        return cite(
                proposal(entry.change()).orElseThrow().header().card(),
                requester,
                entry.change(),
                entry.position(),
                fields);
    }

    /**
     * Returns a citation (selected fields with Merkle proofs) of one entry of a committed change.
     *
     * @param entry the entry's name, or its index in the change
     */
    public Citation cite(
            CardId card, OrganizationId requester, ChangeId change, String entry, Set<DisclosableField> fields) {
        Proposal proposal = proposal(card, requester, change);
        return cite(proposal, requester, indexOf(change, entry), fields);
    }

    /**
     * Returns a citation (selected fields with Merkle proofs) of the entry at the given index of a committed change.
     */
    public Citation cite(
            CardId card, OrganizationId requester, ChangeId change, int index, Set<DisclosableField> fields) {
        return cite(proposal(card, requester, change), requester, index, fields);
    }

    private Citation cite(Proposal proposal, OrganizationId requester, int index, Set<DisclosableField> fields) {
        ChangeId change = proposal.id();
        if (!new CommittedChangeTable(session).isCommitted(change)) {
            throw notConfirmed().exception();
        }
        Optional<EntryVersion> entry = new EntryTable(session).at(change, index);
        requireDisclosable(proposal.header(), requester, entry, fields);
        if (!requester.equals(self.id()) && !grantsAccess(proposal, requester)) {
            throw Problems.forbidden("The requesting organization is not allowed to read this change. The organization"
                    + " received access to the card after the change was made, and that access does"
                    + " not include earlier changes.");
        }
        boolean reader = self.document().reads(requester, proposal.header().section());
        if (fields.contains(DisclosableField.CONTENT) && !reader) {
            throw Problems.forbidden(
                    "Only organizations with read access to the section may request the full content.");
        }
        return entry.filter(version -> !self.isErased(session, proposal.header()))
                .flatMap(version -> contents.prover(change, () -> open(change))
                        .map(prover -> prover.cite(change, index, version.body(), fields)))
                .orElseThrow(Problems::notFound);
    }

    private boolean grantsAccess(Proposal proposal, OrganizationId requester) {
        return granted.computeIfAbsent(
                new HistoryAccess(proposal.id(), requester),
                key -> new PeerHistoryAccessPolicy(
                                self, session, proposal.header().card())
                        .grantsAccess(proposal, requester));
    }

    /**
     * Fails with 404 if the entry must not be disclosed. The organization's own users may still fetch the full content
     * of a restricted entry that they can read anyway, because the export of a card needs its proof.
     */
    private void requireDisclosable(
            Header header, OrganizationId requester, Optional<EntryVersion> entry, Set<DisclosableField> fields) {
        boolean export = requester.equals(self.id()) && fields.contains(DisclosableField.CONTENT);
        if (disclosure.isLocked(header)
                || entry.map(version -> AuthoredEntry.of(header, version))
                        .filter(labels::hides)
                        .isPresent()
                || (!export
                        && entry.filter(version -> disclosure.isConfidential(header, version)
                                        && !mayCiteRestricted(version, requester))
                                .isPresent())) {
            throw Problems.notFound();
        }
    }

    private Optional<CitationProver> open(ChangeId change) {
        return new ProposalTable(session)
                .find(change)
                .flatMap(stored -> new ChangeContentDecryptor(self, session)
                        .read(stored.header(), stored.ciphertext())
                        .merkleTree())
                .map(ContentMerkleTree::prover);
    }

    private Optional<Proposal> proposal(ChangeId change) {
        return contents.proposal(change, () -> new ProposalTable(session).proposal(change));
    }

    private Proposal proposal(CardId card, OrganizationId requester, ChangeId change) {
        disclosure.requireShared(card, requester);
        Proposal proposal = proposal(change)
                .filter(found -> found.header().card().equals(card))
                .orElseThrow(Problems::notFound);
        requireEntitled(requester, proposal.header().section());
        return proposal;
    }

    /** Resolves the name or index of an entry to its index in the change. */
    private int indexOf(ChangeId change, String entry) {
        return new EntryTable(session)
                .keys(change).stream()
                        .filter(each -> each.name().equals(entry)
                                || String.valueOf(each.position()).equals(entry))
                        .map(EntryTable.EntryKey::position)
                        .findFirst()
                        .orElseThrow(Problems::notFound);
    }

    /**
     * Checks that the requester is allowed either to write insurance claims or to read the section. Call this before
     * looking up an entry, so that an unauthorized requester cannot learn which entries exist.
     */
    private void requireEntitled(OrganizationId requester, Section section) {
        if (!isEntitled(requester, section)) {
            throw Problems.forbidden("Only organizations that write claims or have read access to the " + section
                    + " section may request citations (proofs of its entries).");
        }
    }

    private boolean isEntitled(OrganizationId requester, Section section) {
        return self.document().reads(requester, section) || self.document().writes(requester, Section.BILLING);
    }

    private static Problem notConfirmed() {
        return Problem.of(
                        409,
                        "not-confirmed",
                        "Entry not committed",
                        "No proof of this entry is available, because the entry is not committed on the ledger.")
                .asRetryable();
    }
}

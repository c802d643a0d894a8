package health.countersign.member.erasure;

import health.countersign.consortium.keys.OnlinePrivateKeys;
import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.ConsortiumVersion;
import health.countersign.domain.ContentReference;
import health.countersign.domain.Epoch;
import health.countersign.domain.ErasureScope;
import health.countersign.domain.Event;
import health.countersign.domain.Header;
import health.countersign.domain.HeaderExtensions;
import health.countersign.domain.KeyId;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.Proposal;
import health.countersign.domain.ReviewResponse;
import health.countersign.domain.ReviewScope;
import health.countersign.domain.Section;
import health.countersign.domain.Touch;
import health.countersign.domain.TouchKey;
import health.countersign.member.card.MandatoryRefusalReason;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.submit.DirectorySubmissionGuard;
import health.countersign.member.submit.ProposalEligibilityCheck;
import health.countersign.member.submit.ProposalSigner;
import health.countersign.member.submit.WriteGate;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.Problems;
import health.countersign.platform.log.EventCodec;
import health.countersign.store.ErasureTable;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.proposal.ContentState;
import health.countersign.store.proposal.ProposalOutbox;
import health.countersign.store.proposal.ProposalOutbox.OutboxRecord;
import health.countersign.store.proposal.ProposalState;
import health.countersign.store.proposal.ProposalTable;
import health.countersign.store.proposal.ReviewResponseTable;
import health.countersign.store.proposal.StoredProposal;
import health.countersign.store.proposal.TouchVersionTable;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Signs erasure proposals, and responses to them, on behalf of this organization's users. */
public record ErasureProposalAndResponseSigner(LocalMember self, SqlSession session) {

    private static final Bytes EMPTY = Bytes.of(new byte[0]);

    /**
     * How long reviewers have to respond to a request to erase data. People review these requests by hand, so they get
     * almost the longest deadline that a change can have.
     */
    private static final Duration DEADLINE = Header.MAX_DEADLINE.minusHours(1);

    /**
     * Signs an erasure proposal and stores it in the outbox.
     *
     * @param section the section to erase; pass {@link Section#IDENTITY} to erase the whole card
     * @throws health.countersign.platform.http.ProblemException if the erasure cannot be proposed
     */
    public OutboxRecord propose(CardId card, Section section, Instant now) {
        Epoch epoch = self.epochContext(session, self.lane(card)).epoch();
        OnlinePrivateKeys own = ProposalSigner.keys(self, epoch);
        WriteGate.require(self, epoch);
        Parties parties = self.visibleParties(session, card).orElseThrow(Problems::notFound);
        if (card.isDirectory()) {
            throw DirectorySubmissionGuard.misused(
                    "A provider directory cannot be erased, because patients' records refer to it. Mark"
                            + " its entries as inactive instead.");
        }
        ProposalEligibilityCheck.requireWriter(self, epoch, section, parties);
        ProposalEligibilityCheck.requireNotErased(session, card);
        Header header = header(epoch, card, section, parties, now);
        if (!epoch.canApprove(header)) {
            throw new ProblemException(
                    422,
                    "policy-unsatisfiable",
                    "Approval policy cannot be satisfied",
                    "An erasure needs the approval of another member that holds the data, but no other"
                            + " member holds it.");
        }
        Proposal proposal = new Proposal(header, self.sign(own, Proposal.signedBytes(header)));
        byte[] record = EventCodec.encode(List.of(new Event.ProposalSubmitted(proposal, EMPTY, List.of())));
        OutboxRecord outboxRecord = new OutboxRecord(proposal.id(), self.lane(card), card, Bytes.of(record));
        new ProposalOutbox(session).add(outboxRecord);
        new ProposalTable(session)
                .add(proposal, ProposalState.SUBMITTED, ContentState.CLOSED, Optional.empty(), Optional.empty());
        return outboxRecord;
    }

    /**
     * Returns a proposal to erase the section. If this organization already has a valid pending proposal, that proposal
     * is reused. Otherwise a new one is signed.
     *
     * <p>A request to erase one card also creates proposals for the patient's linked cards. The reuse prevents a
     * duplicate if erasure of one of those cards is later requested directly.
     */
    OutboxRecord proposeOnce(CardId card, Section section, Instant now) {
        return new TouchVersionTable(session)
                .latest(card, TouchKey.structural(card, TouchKey.erasure(section)))
                .flatMap(new ProposalTable(session)::find)
                .filter(open -> isReusable(open, now))
                .flatMap(open -> new ProposalOutbox(session).find(open.change()))
                .orElseGet(() -> propose(card, section, now));
    }

    private boolean isReusable(StoredProposal open, Instant now) {
        Header header = open.header();
        ReviewResponseTable responses = new ReviewResponseTable(session);
        if (open.state().isFinal()
                || !header.author().equals(self.id())
                || responses.own(open.change()).isPresent()
                || responses.of(open.change()).stream().anyMatch(ReviewResponse.Refusal.class::isInstance)) {
            return false;
        }
        Epoch epoch = self.epochContext(session, self.lane(header.card())).epoch();
        Header current = header(epoch, header.card(), header.section(), header.parties(), now);
        return current.consortium().equals(header.consortium())
                && current.requires().equals(header.requires())
                && current.erasure().equals(header.erasure());
    }

    private Header header(Epoch epoch, CardId card, Section section, Parties parties, Instant now) {
        TouchVersionTable touches = new TouchVersionTable(session);
        Set<ChangeId> requires = new TreeSet<>();
        requires.add(
                touches.current(card, TouchKey.structural(card, TouchKey.CARD)).orElseThrow());
        if (!new ErasureApplier(self, session).wasWritten(card, section)) {
            throw new ProblemException(
                    422,
                    "nothing-to-erase",
                    "Nothing to erase",
                    "No data has been written to this section of the card.");
        }
        touches.current(card, TouchKey.structural(card, TouchKey.keys(section))).ifPresent(requires::add);
        new ErasureTable(session).of(card).forEach(earlier -> requires.add(earlier.change()));
        TouchKey key = TouchKey.structural(card, TouchKey.erasure(section));
        boolean whole = section == Section.IDENTITY;
        Set<Section> sections = whole ? EnumSet.allOf(Section.class) : EnumSet.of(section);
        return new Header(
                epoch.document().version(),
                card,
                section,
                self.id(),
                parties,
                List.of(new Touch(key, touches.current(card, key))),
                List.copyOf(requires),
                EMPTY.digest(),
                new ContentReference(EMPTY.digest(), KeyId.of(EMPTY.array())),
                epoch.document().terms(section).orElseThrow().policy().text(),
                now.plus(DEADLINE),
                ProposalSigner.nonce(),
                HeaderExtensions.of(new ErasureScope(
                        whole, new ErasureApplier(self, session).otherHolders(card, parties, sections))));
    }

    /**
     * Signs and stores this organization's approval or refusal of a proposed erasure. A repeated call with the same
     * arguments returns the stored response.
     *
     * @param keepUntil for a refusal, the date until which the organization must retain the data; empty for an approval
     * @throws health.countersign.platform.http.ProblemException if the organization cannot give this response
     */
    public ReviewResponse respond(ChangeId change, Optional<LocalDate> keepUntil) {
        StoredProposal stored = new ProposalTable(session)
                .find(change)
                .filter(found -> found.header().erasure().isPresent())
                .orElseThrow(Problems::notFound);
        Header header = stored.header();
        Epoch epoch = self.epochContext(session, self.lane(header.card())).epoch();
        if (header.author().equals(self.id())) {
            throw Problems.forbidden("This organization cannot approve or refuse its own erasure request. It can"
                    + " withdraw the request instead.");
        }
        if (!epoch.holders(header).contains(self.id())) {
            throw Problems.forbidden("This organization cannot approve or refuse the erasure request, because it"
                    + " does not hold the data.");
        }
        ReviewResponse response = signResponse(ProposalSigner.keys(self, epoch), stored, keepUntil);
        Optional<ReviewResponse> existing = new ReviewResponseTable(session).own(change);
        if (existing.isPresent()) {
            return existing.filter(response::equals)
                    .orElseThrow(() -> new ProblemException(
                            409,
                            "already-answered",
                            "Already responded",
                            "This organization has already responded to the erasure request and"
                                    + " cannot change its response."));
        }
        if (stored.state().isFinal()) {
            throw new ProblemException(
                    409,
                    "already-decided",
                    "Already decided",
                    "The erasure request has already been decided. See its report for the outcome.");
        }
        if (keepUntil.isEmpty()) {
            requireAllAsked(header);
        }
        new ReviewResponseTable(session).addOwn(response);
        return response;
    }

    private void requireAllAsked(Header header) {
        List<OrganizationId> missing = new ArrayList<>(
                new ErasureApplier(self, session).otherHolders(header.card(), header.parties(), header.erases()));
        missing.removeAll(header.erasure().orElseThrow().others());
        if (!missing.isEmpty()) {
            throw new ProblemException(
                    409,
                    "holders-missing",
                    "Erasure omits data holders",
                    ("The erasure request omits these organizations, which also hold the data: %s."
                                    + " The request's author must submit a new request.")
                            .formatted(missing));
        }
    }

    private ReviewResponse signResponse(OnlinePrivateKeys own, StoredProposal stored, Optional<LocalDate> keepUntil) {
        ConsortiumVersion version = stored.header().consortium();
        ChangeId change = stored.change();
        if (keepUntil.isPresent()) {
            return self.refuse(
                    own, version, change, List.of(MandatoryRefusalReason.MUST_KEEP.at("/" + keepUntil.get())));
        }
        ReviewScope basis = self.reads(stored.header().section()) ? ReviewScope.CONTENT : ReviewScope.HEADER;
        return self.approve(own, version, change, basis, List.of());
    }
}

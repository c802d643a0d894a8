package health.countersign.member.reviewer;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.Bytes;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Epoch;
import health.countersign.domain.Event;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.Header;
import health.countersign.domain.Proposal;
import health.countersign.domain.ProtocolFeature;
import health.countersign.domain.ReviewFinding;
import health.countersign.domain.ReviewResponse;
import health.countersign.domain.ReviewScope;
import health.countersign.ledger.EpochTransactionRules;
import health.countersign.member.card.ChangeContentDecryptor;
import health.countersign.member.card.CommittedContentApplier;
import health.countersign.member.card.ConsentAccessEvaluator;
import health.countersign.member.card.ContentDecryptionResult;
import health.countersign.member.card.MandatoryRefusalReason;
import health.countersign.member.card.ParsedEntryCache;
import health.countersign.member.identity.LocalMember;
import health.countersign.platform.http.SignerUnavailableException;
import health.countersign.rules.ReviewVerdict;
import health.countersign.rules.RuleFailedException;
import health.countersign.rules.RuleSet;
import health.countersign.store.backup.PendingRestore;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.AttachmentTable;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.erased.ErasedCopyTable;
import health.countersign.store.ledger.CommittedChangeTable;
import health.countersign.store.ledger.MissingContentTable;
import health.countersign.store.proposal.ContentState;
import health.countersign.store.proposal.ProposalState;
import health.countersign.store.proposal.ProposalTable;
import health.countersign.store.proposal.ReviewResponseTable;
import health.countersign.store.proposal.StoredProposal;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/**
 * Reviews the proposals that arrive from Kafka. It stores each proposal that has not been tampered with, and approves
 * or refuses it if this organization is one of its reviewers.
 */
public final class Reviewer {

    /**
     * The remark code that a reviewer attaches to its approval if it reviewed the change while part of the card's
     * history was missing.
     */
    public static final String HISTORY_INCOMPLETE = "history-incomplete";

    private final LocalMember self;
    private final RuleSet ruleSet;
    private final ParsedEntryCache resources;
    private final StaleProposalExpiryPolicy retention;
    private final InstantSource clock;
    private final DeferredReviewTracker deferred;
    private final EscrowRecorder escrow;
    private final VerdictSigner signer;
    private final AtomicBoolean filesNeeded = new AtomicBoolean();

    /**
     * Creates the reviewer.
     *
     * @param resources the cache of parsed entries that reviews share; only the store's writer thread uses it
     */
    public Reviewer(
            LocalMember self,
            RuleSet ruleSet,
            ParsedEntryCache resources,
            StaleProposalExpiryPolicy retention,
            InstantSource clock) {
        this.self = self;
        this.ruleSet = ruleSet;
        this.resources = resources;
        this.retention = retention;
        this.clock = clock;
        this.signer = new VerdictSigner(self);
        this.deferred = new DeferredReviewTracker(self, clock);
        this.escrow = new EscrowRecorder(self);
    }

    public EscrowRecorder escrow() {
        return escrow;
    }

    /**
     * Stores a proposal that was read from Kafka. If this organization is one of the proposal's reviewers, returns its
     * approval or refusal. If the same proposal arrives again, nothing changes and the earlier response is returned.
     */
    Optional<ReviewResponse> onProposal(SqlSession session, PreparedProposal prepared) {
        ProposalSubmitted submitted = prepared.submitted();
        ChangeId change = submitted.proposal().id();
        ProposalTable proposals = new ProposalTable(session);
        Optional<ProposalState> knownState = proposals.state(change);
        if (knownState.isEmpty()) {
            return onNewProposal(session, prepared);
        }
        Header header = submitted.proposal().header();
        if (!retention.hasEnded(self.lane(header.card()), header)) {
            proposals.markLogged(submitted.proposal(), prepared.appended());
        }
        if (proposals.state(change).filter(ProposalState::isFinal).isPresent()) {
            return Optional.empty();
        }
        return currentResponse(session, change);
    }

    /**
     * Returns this organization's approval or refusal of a pending proposal, signed with a key that is valid in the
     * lane's current epoch.
     *
     * <ul>
     *   <li>If the organization has already responded, that response is reused. It is signed again if the signing key
     *       has changed.
     *   <li>If it has not responded yet, for example because a decryption key was missing, it reviews the proposal now.
     * </ul>
     */
    public Optional<ReviewResponse> currentResponse(SqlSession session, ChangeId change) {
        StoredProposal stored = new ProposalTable(session).find(change).orElseThrow();
        Header header = stored.header();
        EpochTransactionRules epochContext = epochContext(session, header);
        Optional<ReviewResponse> previous = new ReviewResponseTable(session).own(change);
        if (previous.isPresent()) {
            return epochContext.validator().hasValidSignature(previous.get())
                    ? previous
                    : signer.signAgain(session, epochContext.epoch(), header, previous.get());
        }
        HeaderReview review = new HeaderReview(self, epochContext, session);
        if (!isReviewer(header) || review.isOvertaken(header, clock.instant())) {
            return Optional.empty();
        }
        VerdictSigner.Unsigned reviewed = signer.findUnsigned(change).orElse(null);
        if (reviewed != null) {
            return respond(session, stored.proposal(), reviewed.basis(), reviewed.verdict());
        }
        List<ReviewFinding> findings =
                review.review(header, stored.appended().orElseGet(clock::instant), clock.instant());
        return findings.isEmpty()
                ? readAndReview(session, stored.proposal(), stored.ciphertext(), Optional.empty())
                : refuse(session, stored.proposal(), review, findings);
    }

    /**
     * Refuses a proposal, unless this organization may lack the data to judge it.
     *
     * <p>The review is postponed if the proposal depends on a handover that this organization has not yet seen on the
     * ledger. That handover may be adding this organization to the card. If so, the organization lacks the card's
     * earlier proposals, and a valid proposal could look invalid.
     */
    private Optional<ReviewResponse> refuse(
            SqlSession session, Proposal proposal, HeaderReview review, List<ReviewFinding> findings) {
        return review.followsHandover(proposal.header())
                ? defer(proposal)
                : respond(session, proposal, ReviewScope.HEADER, new ReviewVerdict(findings, List.of()));
    }

    /**
     * Returns the rules for validating a proposal. The rules normally come from the version of the consortium document
     * that is in force on the proposal's lane. If the proposal names a newer version that this organization already
     * knows, the rules of that version are used instead.
     */
    private EpochTransactionRules epochContext(SqlSession session, Header header) {
        EpochTransactionRules lane = self.epochContext(session, self.lane(header.card()));
        long version = Math.min(header.consortium().version(), self.epoch().version());
        return version > lane.version() ? self.epochs().at(version) : lane;
    }

    private Optional<ReviewResponse> onNewProposal(SqlSession session, PreparedProposal prepared) {
        ProposalSubmitted submitted = prepared.submitted();
        Instant appended = prepared.appended();
        Proposal proposal = submitted.proposal();
        Header header = proposal.header();
        boolean erased = self.isErased(session, header);
        boolean reader = !erased && (self.reads(header) || new MissingContentTable(session).contains(proposal.id()));
        SectionKeyImporter importer = new SectionKeyImporter(self, session, prepared.keys());
        if (!erased) {
            importer.importIndexKeys(submitted);
        }
        Optional<Bytes> ciphertext = reader ? Optional.of(submitted.ciphertext()) : Optional.empty();
        boolean getsKeys = reader || (!erased && self.receivesSectionKeys(header));
        List<ReviewFinding> keys = getsKeys ? importer.importKeys(submitted) : List.of();
        ContentState content = erased ? ContentState.ERASED : reader ? ContentState.WAITING : ContentState.CLOSED;
        if (new CommittedChangeTable(session).isCommitted(proposal.id())) {
            store(session, prepared, ProposalState.COMMITTED, content);
            new CommittedContentApplier(self, session, clock.instant()).materialize(proposal);
            return respondAfterCommit(session, proposal, content);
        }
        HeaderReview review = new HeaderReview(self, epochContext(session, header), session);
        List<ReviewFinding> findings = review.review(header, appended, clock.instant());
        store(session, prepared, ProposalState.PENDING, content);
        if (hasEnded(new ProposalTable(session), proposal) || review.isOvertaken(header, clock.instant())) {
            return Optional.empty();
        }
        if (!findings.isEmpty()) {
            return refuse(session, proposal, review, findings);
        }
        return keys.isEmpty()
                ? readAndReview(session, proposal, ciphertext, prepared.content())
                : respond(session, proposal, ReviewScope.CONTENT, new ReviewVerdict(keys, List.of()));
    }

    /**
     * Responds to a change that was committed before its review. The commit proves that the header is valid. A reviewer
     * that checks content sends no response, because it would need the card as it was before the change.
     */
    private Optional<ReviewResponse> respondAfterCommit(SqlSession session, Proposal proposal, ContentState content) {
        Header header = proposal.header();
        return content == ContentState.CLOSED && retention.isRecent(self.lane(header.card()), header)
                ? respond(session, proposal, ReviewScope.HEADER, new ReviewVerdict(List.of(), List.of()))
                : Optional.empty();
    }

    /** Resumes a review that was waiting for attachment files. Other approvals may have committed the change. */
    public Optional<ReviewResponse> resumeAfterDownload(SqlSession session, ChangeId change) {
        StoredProposal stored = new ProposalTable(session).find(change).orElseThrow();
        if (stored.state() == ProposalState.PENDING || stored.state() == ProposalState.ENDORSED) {
            return currentResponse(session, change);
        }
        boolean unanswered = new ReviewResponseTable(session).own(change).isEmpty();
        return unanswered && stored.state() == ProposalState.COMMITTED
                ? respondAfterCommit(session, stored.proposal(), stored.content())
                : Optional.empty();
    }

    private void store(SqlSession session, PreparedProposal prepared, ProposalState state, ContentState content) {
        ProposalSubmitted submitted = prepared.submitted();
        Optional<Bytes> readable = Optional.of(submitted.ciphertext()).filter(bytes -> content == ContentState.WAITING);
        new ProposalTable(session)
                .add(submitted.proposal(), state, content, Optional.of(prepared.appended()), readable);
        if (content != ContentState.ERASED) {
            escrow.record(session, submitted);
        }
    }

    /**
     * Returns whether a proposal arrived too late, because it has already been rejected or has expired. If so, this
     * method also stores that outcome with the proposal.
     */
    private boolean hasEnded(ProposalTable proposals, Proposal proposal) {
        Optional<Event> early = proposals.takeEarlyOutcome(proposal.id());
        if (early.isPresent()) {
            proposals.recordOutcome(early.get());
            return true;
        }
        boolean outcomeLost = retention.hasEnded(self.lane(proposal.header().card()), proposal.header());
        if (outcomeLost) {
            proposals.expireWithoutOutcome(proposal.id());
        }
        return outcomeLost;
    }

    /**
     * Resumes a review that was waiting for decryption keys. Does nothing if this organization has already approved or
     * refused the proposal.
     */
    public Optional<ReviewResponse> resume(SqlSession session, StoredProposal waiting) {
        return new ReviewResponseTable(session).own(waiting.change()).isPresent()
                ? Optional.empty()
                : readAndReview(session, waiting.proposal(), waiting.ciphertext(), Optional.empty());
    }

    private Optional<ReviewResponse> readAndReview(
            SqlSession session,
            Proposal proposal,
            Optional<Bytes> ciphertext,
            Optional<ContentDecryptionResult.Opened> decrypted) {
        ContentDecryptionResult result =
                new ChangeContentDecryptor(self, session).read(proposal.header(), ciphertext, decrypted);
        ProposalTable proposals = new ProposalTable(session);
        if (result instanceof ContentDecryptionResult.Waiting) {
            return Optional.empty();
        }
        if (result instanceof ContentDecryptionResult.Closed) {
            return reviewWithoutContent(session, proposal);
        }
        if (result instanceof ContentDecryptionResult.Damaged damaged) {
            proposals.setContentState(proposal.id(), ContentState.DAMAGED);
            return respond(session, proposal, ReviewScope.CONTENT, refusal(damaged.reason()));
        }
        ContentDecryptionResult.Opened opened = (ContentDecryptionResult.Opened) result;
        if (!self.isAmong(proposal.header().parties()) && !proposal.header().isInRelationship(self.id())) {
            // This organization only reads the card with the patient's consent, and has no say in its changes. It
            // therefore neither approves nor refuses the change, and imports the content only after the commit.
            return Optional.empty();
        }
        proposals.setContentState(proposal.id(), ContentState.OPEN);
        return reviewContent(session, proposal, opened);
    }

    /**
     * Responds to a change that this organization cannot read, after its header has passed the review. Nobody may be
     * able to review the content of a restricted change, so every reviewer checks who receives such a change.
     */
    private Optional<ReviewResponse> reviewWithoutContent(SqlSession session, Proposal proposal) {
        RescueReview rescue =
                new RescueReview(self, epochContext(session, proposal.header()), session, proposal.header());
        if (rescue.isSubstitute()) {
            return rescue.verdict(proposal.id(), clock.instant())
                    .map(verdict -> respond(session, proposal, ReviewScope.HEADER, verdict))
                    .orElseGet(() -> defer(proposal));
        }
        if (escrow.awaitsFiles(session, proposal)) {
            filesNeeded.set(true);
            return Optional.empty();
        }
        if (proposal.header().audience().isEmpty() || isConsented(session, proposal, List.of())) {
            return respond(session, proposal, ReviewScope.HEADER, new ReviewVerdict(List.of(), List.of()));
        }
        return ReviewReadiness.of(self, session, proposal.header()) == ReviewReadiness.READY
                ? respond(session, proposal, ReviewScope.HEADER, refusal(MandatoryRefusalReason.CONSENT_MISSING))
                : Optional.empty();
    }

    private Optional<ReviewResponse> reviewContent(
            SqlSession session, Proposal proposal, ContentDecryptionResult.Opened opened) {
        ReviewReadiness readiness = ReviewReadiness.of(self, session, proposal.header());
        if (isReviewer(proposal.header()) && deferred.mustWait(proposal.header(), readiness)) {
            return defer(proposal);
        }
        ReviewVerdict findings = applyRules(session, proposal, opened);
        if (readiness != ReviewReadiness.READY && !findings.approves()) {
            // Do not refuse the proposal. This organization lacks part of the card's data, and the review may have
            // failed only for that reason. The proposal is reviewed again each time it is resent.
            return Optional.empty();
        }
        ReviewVerdict verdict = readiness == ReviewReadiness.READY ? findings : withIncompleteHistory(findings);
        if (verdict.approves()) {
            new EntryTable(session)
                    .add(proposal, opened.content(), opened.storedBodies().get());
        }
        return (verdict.approves() && opened.content().hasAttachments()
                        ? withFiles(session, proposal, verdict)
                        : Optional.of(verdict))
                .flatMap(whole -> respond(session, proposal, ReviewScope.CONTENT, whole));
    }

    private static ReviewVerdict withIncompleteHistory(ReviewVerdict verdict) {
        return new ReviewVerdict(
                List.of(),
                Stream.concat(Stream.of(ReviewFinding.of(HISTORY_INCOMPLETE)), verdict.remarks().stream())
                        .toList());
    }

    /**
     * Checks the change's attachment files and returns the final review result. An organization may approve a change
     * only after verifying its own copy of each file. The result is therefore empty while any file is still missing.
     */
    private Optional<ReviewVerdict> withFiles(SqlSession session, Proposal proposal, ReviewVerdict approval) {
        return switch (new AttachmentTable(session).worstState(proposal.id())) {
            case HELD -> Optional.of(approval);
            case UNREADABLE -> Optional.of(refusal(MandatoryRefusalReason.ATTACHMENT_UNREADABLE));
            case UNKEPT -> Optional.of(refusal(MandatoryRefusalReason.ATTACHMENT_NOT_KEPT));
            case WANTED -> {
                filesNeeded.set(true);
                yield Optional.empty();
            }
        };
    }

    /** Returns whether any review has started waiting for an attachment file since this method was last called. */
    public boolean pollFilesNeeded() {
        return filesNeeded.getAndSet(false);
    }

    private Optional<ReviewResponse> defer(Proposal proposal) {
        if (isReviewer(proposal.header())) {
            deferred.add(proposal);
        }
        return Optional.empty();
    }

    /**
     * Rebuilds the in-memory queue of postponed reviews. Call this at startup. A pending proposal is queued unless this
     * organization has already approved or refused it.
     */
    public void deferUnanswered(SqlSession session) {
        ProposalTable proposals = new ProposalTable(session);
        proposals.undecided().stream()
                .filter(open ->
                        new ReviewResponseTable(session).own(open.change()).isEmpty())
                .flatMap(open -> proposals.find(open.change()).stream())
                .forEach(open -> defer(open.proposal()));
    }

    /** Returns whether any review is postponed because this organization lacks content that the review needs. */
    public boolean hasDeferred() {
        return !deferred.isEmpty();
    }

    /** Reviews the deferred proposals that can be checked now, in the order of their arrival. */
    public List<ReviewResponse> resumeDeferred(SqlSession session) {
        if (isRestoring(session)) {
            return List.of();
        }
        List<ReviewResponse> responses = new ArrayList<>();
        for (ChangeId change : deferred.changes()) {
            if (deferred.release(session, change)) {
                currentResponse(session, change).ifPresent(responses::add);
            }
        }
        return List.copyOf(responses);
    }

    /**
     * Runs the review rules. If a rule throws, the change is refused, so that malicious content cannot block the lane.
     */
    private ReviewVerdict applyRules(SqlSession session, Proposal proposal, ContentDecryptionResult.Opened opened) {
        if (opened.content().hasAttachments()
                && !epochContext(session, proposal.header()).epoch().allows(ProtocolFeature.ATTACHMENTS)) {
            return refusal(MandatoryRefusalReason.FORM_NOT_AGREED);
        }
        try {
            return isConsented(session, proposal, opened.resources())
                    ? new ContentReview(self, ruleSet, session, resources)
                            .review(proposal.header(), opened, clock.instant())
                    : refusal(MandatoryRefusalReason.CONSENT_MISSING);
        } catch (RuleFailedException e) {
            return ReviewFailureHandler.refuse(proposal, e.rule(), e.getCause());
        } catch (RuntimeException e) {
            return ReviewFailureHandler.refuse(proposal, "none", e);
        }
    }

    private boolean isConsented(SqlSession session, Proposal proposal, List<JsonNode> written) {
        if (!self.epoch().allows(ProtocolFeature.CONSENT)) {
            return true;
        }
        Instant now = clock.instant();
        Instant appended = new ProposalTable(session)
                .summary(proposal.id())
                .flatMap(StoredProposal.Summary::appended)
                .orElse(now);
        return new ConsentAccessEvaluator(self, session, proposal.header().card())
                .permitsReaders(proposal, written, appended, now);
    }

    private static ReviewVerdict refusal(MandatoryRefusalReason reason) {
        return new ReviewVerdict(List.of(reason.finding()), List.of());
    }

    /**
     * Signs and stores this organization's approval or refusal. Returns empty if the organization is not a reviewer,
     * has erased its own copy of the change, or lacks its signing keys. Also returns empty if the response would
     * approve an erasure, because only a user can approve an erasure.
     */
    private Optional<ReviewResponse> respond(
            SqlSession session, Proposal proposal, ReviewScope basis, ReviewVerdict verdict) {
        if (!isReviewer(proposal.header())
                || new ErasedCopyTable(session).covers(proposal.header())
                || (verdict.approves() && proposal.header().erasure().isPresent())) {
            return Optional.empty();
        }
        if (isRestoring(session)) {
            return deferUnlessCommitted(session, proposal);
        }
        try {
            Epoch epoch = epochContext(session, proposal.header()).epoch();
            return signer.sign(session, epoch, proposal, basis, verdict);
        } catch (SignerUnavailableException outage) {
            // Store the proposal anyway, so that it is readable if the other parties commit it.
            return deferUnlessCommitted(session, proposal);
        }
    }

    private Optional<ReviewResponse> deferUnlessCommitted(SqlSession session, Proposal proposal) {
        return new CommittedChangeTable(session).isCommitted(proposal.id()) ? Optional.empty() : defer(proposal);
    }

    /**
     * Returns whether this organization reviews the change. The parties of the card, or the members of the change's
     * relationship, review it, except its author. The endorsement policy determines which reviews count.
     */
    private boolean isReviewer(Header header) {
        return self.epoch().mayRespond(header, self.id());
    }

    /**
     * Returns whether the database was restored from a backup and has not caught up yet. Until then, it does not know
     * which responses this organization signed after the backup, and a new response could contradict one of them.
     */
    private static boolean isRestoring(SqlSession session) {
        return new PendingRestore(session).backupTime().isPresent();
    }
}

package health.countersign.member.submit;

import health.countersign.consortium.keys.KeyWrapper;
import health.countersign.consortium.keys.OnlinePrivateKeys;
import health.countersign.consortium.keys.SectionKeySet;
import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Confidentiality;
import health.countersign.domain.ContentReference;
import health.countersign.domain.Digest;
import health.countersign.domain.Epoch;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.Header;
import health.countersign.domain.HeaderExtensions;
import health.countersign.domain.InvalidChangeException;
import health.countersign.domain.Nonce;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.Proposal;
import health.countersign.domain.ProtocolFeature;
import health.countersign.domain.Relationship;
import health.countersign.domain.RestrictedAudience;
import health.countersign.domain.SiteId;
import health.countersign.domain.Touch;
import health.countersign.domain.TouchKey;
import health.countersign.domain.Wrap;
import health.countersign.member.billing.LimitedWriterCheck;
import health.countersign.member.billing.RequestEvidenceCheck;
import health.countersign.member.card.ParsedEntryCache;
import health.countersign.member.card.StoredCardView;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.reviewer.RestrictionCheck;
import health.countersign.member.submit.RelationshipSelector.Selection;
import health.countersign.member.submit.SectionKeyResolver.ResolvedKeys;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.Problems;
import health.countersign.platform.log.EventCodec;
import health.countersign.platform.log.EventLog;
import health.countersign.platform.log.RecordTooLargeException;
import health.countersign.rules.resource.SiteTag;
import health.countersign.store.content.CompressedContentCodec;
import health.countersign.store.content.Content;
import health.countersign.store.content.ContentMerkleTree;
import health.countersign.store.content.SectionKeyContentCipher;
import health.countersign.store.content.StoredBodyCodec;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.ledger.SectionKeyTable;
import health.countersign.store.proposal.ContentState;
import health.countersign.store.proposal.ProposalOutbox;
import health.countersign.store.proposal.ProposalOutbox.OutboxRecord;
import health.countersign.store.proposal.ProposalState;
import health.countersign.store.proposal.ProposalTable;
import health.countersign.store.proposal.TouchVersionTable;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Turns a submission into a signed proposal. Signing runs on the database's writer thread, so that each proposal can
 * build on all earlier proposals.
 *
 * @param logClock the Kafka brokers' clock. It is used together with the local clock to compute review deadlines,
 *     because a local clock that runs behind could produce a deadline that has already passed.
 */
public record ProposalSigner(
        LocalMember self,
        ParsedEntryCache resources,
        SecurityLabelPolicy labels,
        InstantSource clock,
        InstantSource logClock) {
    private static final byte[] EMPTY = {};

    /**
     * Signs a group of changes to one card, and stores them in the outbox. The changes will be committed in order, and
     * either all of them are committed or none.
     *
     * @param complete whether every FHIR reference must resolve; if false, unresolved references are accepted
     * @throws DependencyPendingException if a dependency is missing but may still arrive
     * @throws ProblemException if the changes cannot be proposed
     */
    public List<OutboxRecord> sign(SqlSession session, List<Submission> submissions, boolean complete) {
        try {
            return new ProviderTagger(session).sign(submissions, tagged -> proposeAll(session, tagged, complete));
        } catch (InvalidChangeException e) {
            throw new ProblemException(
                    422, "change-malformed", "Invalid change", "The change is invalid: " + e.getMessage() + ".");
        }
    }

    private List<OutboxRecord> proposeAll(SqlSession session, List<Submission> submissions, boolean complete) {
        List<Draft> drafts =
                submissions.stream().map(each -> draft(session, each)).toList();
        List<Digest> group = drafts.size() == 1
                ? List.of()
                : drafts.stream().map(Draft::commitment).toList();
        List<OutboxRecord> records = new ArrayList<>();
        for (Draft draft : drafts) {
            Optional<ChangeId> previous =
                    records.stream().map(OutboxRecord::change).reduce((earlier, later) -> later);
            records.add(propose(session, draft, group, previous, complete));
        }
        return records;
    }

    /**
     * A change that is not signed yet, with its content and the content's hash ({@code commitment}). Changes that are
     * committed together as a group are all drafted before any of them is signed, because each header lists the content
     * hashes of the whole group.
     */
    private record Draft(Submission submission, Content content, Digest commitment) {}

    private Draft draft(SqlSession session, Submission requested) {
        Submission submission =
                new DerivedConsentPlanner(self, session, requested.card(), clock.instant()).complete(requested);
        Epoch epoch = self.epochContext(session, self.lane(submission.card())).epoch();
        // In a relationship, all concurrent changes conflict, and the touch of a fact would be shared with competitors.
        Set<String> facts = submission.needsRelationship(epoch)
                ? Set.of()
                : dependencies(session, submission).facts();
        Content content = Content.of(submission.reason(), submission.entries(), facts, submission.citations());
        return new Draft(
                submission,
                content,
                ContentMerkleTree.of(content, submission.resources()).commitment());
    }

    private SubmissionDependencyResolver dependencies(SqlSession session, Submission submission) {
        return new SubmissionDependencyResolver(
                self, session, StoredCardView.forAuthor(self, session, resources, submission.card()), submission);
    }

    private OutboxRecord propose(
            SqlSession session, Draft draft, List<Digest> group, Optional<ChangeId> previous, boolean complete) {
        Submission submission = draft.submission();
        CardId card = submission.card();
        Epoch epoch = self.epochContext(session, self.lane(card)).epoch();
        WriteGate.require(self, epoch);
        OnlinePrivateKeys own = keys(self, epoch);
        Parties parties = new ProposalEligibilityCheck(self, epoch).require(session, submission, clock.instant());
        Optional<Confidentiality> level = labels.level(submission);
        SubmissionDependencyResolver dependencies = dependencies(session, submission);
        Set<ChangeId> requires = dependencies.requires(complete);
        previous.ifPresent(requires::add);
        dependencies.requireBasesTouched(dependencies.facts());
        Instant now = clock.instant();
        Optional<Selection> selection = select(epoch, dependencies, parties, now);
        List<OrganizationId> readers =
                selection.isPresent() ? List.of() : dependencies.readers(epoch, parties, now, requires);
        KeyWrapper wrapper = new KeyWrapper(epoch.document().version(), self.id(), own.approval());
        SectionKeyResolver sections = new SectionKeyResolver(self, session, epoch, wrapper, card);
        ResolvedKeys resolved = selection.isPresent()
                ? sections.ofRelationship(submission.section())
                : sections.resolve(submission, parties, readers);
        Optional<RestrictedChangeKey> restricted = level.map(of -> new ChangeAudience(
                        of, dependencies.audience(epoch, epoch.withReaders(parties, readers), of, now, requires)))
                .or(() -> selection.map(Selection::audience))
                .or(() -> claimAudience(epoch, dependencies, parties, readers, now))
                .map(audience -> RestrictedChangeKey.generate(
                        audience.level(), audience.members(), card, submission.section(), resolved.keys(), wrapper));
        HeaderExtensions extensions = new HeaderExtensions(
                submission.handover(),
                readers,
                group,
                Optional.empty(),
                restricted.map(RestrictedChangeKey::audience),
                RestrictionCheck.statedIn(submission.resources(), resolved.keys(), epoch),
                selection.map(Selection::relationship));
        Header header = header(dependencies, draft, parties, resolved, requires, extensions);
        requireAllowed(session, epoch, header, submission, resolved.keys());
        return encryptAndStore(sections, own, header, draft, resolved, restricted);
    }

    /** Selects among a site's own claims only. The given context has cached those of other sites too. */
    private Optional<Selection> select(
            Epoch epoch, SubmissionDependencyResolver context, Parties parties, Instant now) {
        SqlSession session = context.session();
        Submission submission = context.submission();
        Optional<SiteId> site =
                SiteTag.authorOf(self.id(), submission.resources().getFirst()).site();
        Optional<Selection> selection = session.asSite(
                site,
                _ -> RelationshipSelector.select(
                        epoch, site.isPresent() ? dependencies(session, submission) : context, parties, now));
        selection.ifPresent(selected -> new ProviderTagger(session).require(submission, selected));
        return selection;
    }

    /** Encrypts, signs and stores a change. */
    private OutboxRecord encryptAndStore(
            SectionKeyResolver sections,
            OnlinePrivateKeys own,
            Header header,
            Draft draft,
            ResolvedKeys resolved,
            Optional<RestrictedChangeKey> restricted) {
        SqlSession session = sections.session();
        List<Wrap> wraps = new ArrayList<>(resolved.wraps());
        restricted.ifPresent(key -> wraps.addAll(key.wraps()));
        header.handover().ifPresent(handover -> wraps.addAll(sections.indexKeys(header.parties(), handover)));
        byte[] contentKey = resolved.keys().contentKey(restricted.map(RestrictedChangeKey::secret));
        byte[] plain = plaintext(sections.epoch(), draft.content());
        ProposalSubmitted signed = encryptAndSign(
                own, header, plain, contentKey, sections.wrapper().sign(wraps));
        restricted.ifPresent(key -> key.store(session, signed.proposal().id()));
        return store(session, signed, draft.content(), CompressedContentCodec.isCompressed(plain), resolved.keys());
    }

    /** Selects the readers of a claim until the consortium has enabled {@link ProtocolFeature#RELATIONSHIPS}. */
    private Optional<ChangeAudience> claimAudience(
            Epoch epoch,
            SubmissionDependencyResolver context,
            Parties parties,
            List<OrganizationId> readers,
            Instant now) {
        if (epoch.hasRelationships(context.submission().section())) {
            return Optional.empty();
        }
        Optional<ChangeAudience> ordinary = new ConfidentialAudienceSelector(epoch, context, now)
                .select(parties)
                .or(() -> new PayerAudienceSelector(epoch, context, false)
                        .select(parties, readers)
                        .map(members -> new ChangeAudience(Confidentiality.NORMAL, members)));
        return new SettlementAudienceSelector(epoch, context, now).narrow(ordinary, parties, readers);
    }

    private static byte[] plaintext(Epoch epoch, Content content) {
        return CompressedContentCodec.of(epoch).orElseThrow().encode(content).orElseGet(content::bytes);
    }

    /** Returns the error for a change that exceeds a Kafka record. Callers do not see the citations that fill it. */
    private RuntimeException tooLarge(int recordBytes, Content content) {
        if (content.citations().isEmpty()) {
            return new RecordTooLargeException(recordBytes);
        }
        return Problems.tooLarge(("The encrypted and encoded change is %d bytes, which exceeds the limit of %d bytes."
                        + " The change includes %d citations, one for each clinical resource that its claims refer to."
                        + " Send fewer or smaller resources in one change.")
                .formatted(
                        recordBytes,
                        EventLog.MAX_RECORD_BYTES,
                        content.citations().size()));
    }

    /** Returns the header of a change, without the digest of its ciphertext. */
    private Header header(
            SubmissionDependencyResolver dependencies,
            Draft draft,
            Parties parties,
            ResolvedKeys resolved,
            Set<ChangeId> requires,
            HeaderExtensions extensions) {
        Submission submission = draft.submission();
        Epoch epoch = self.epochContext(dependencies.session(), self.lane(submission.card()))
                .epoch();
        Optional<ChangeId> opening = opening(dependencies.session(), submission.card());
        NavigableSet<ChangeId> required = new TreeSet<>(requires);
        Stream.of(opening, resolved.latest()).flatMap(Optional::stream).forEach(required::add);
        List<Touch> structural = structural(submission, resolved, opening);
        extensions
                .relationship()
                .ifPresent(sides -> structural.add(relationshipTouch(
                        dependencies, sides, extensions.audience().orElseThrow())));
        return new Header(
                epoch.document().version(),
                submission.card(),
                submission.section(),
                self.id(),
                parties,
                dependencies.touches(resolved.keys(), Set.copyOf(draft.content().facts()), structural),
                List.copyOf(required),
                draft.commitment(),
                new ContentReference(Digest.of(EMPTY), resolved.keys().sectionKeyId()),
                policy(epoch, submission),
                deadline(submission.deadline()),
                nonce(),
                extensions);
    }

    /** Builds only on the pending changes of this change's readers, so that nobody else can hold it up. */
    private static Touch relationshipTouch(
            SubmissionDependencyResolver dependencies, Relationship relationship, RestrictedAudience audience) {
        SqlSession session = dependencies.session();
        CardId card = dependencies.submission().card();
        TouchKey key = relationship.touchKey(card);
        return new Touch(
                key,
                new TouchVersionTable(session)
                        .latest(
                                card,
                                key,
                                pending -> new ProposalTable(session)
                                        .summary(pending)
                                        .filter(summary -> audience.members().contains(summary.author()))
                                        .isPresent()));
    }

    private void requireAllowed(
            SqlSession session, Epoch epoch, Header header, Submission submission, SectionKeySet keys) {
        new SubmissionRestrictionGuard(self, epoch, session, clock.instant()).require(header, submission);
        new LimitedWriterCheck(epoch, self.id()).require(session, header, submission.resources(), keys);
        new RequestEvidenceCheck(epoch, session, header).require(submission.entries(), submission.resources(), keys);
        new OwnChangeReview(self, epoch, session, resources, labels, clock.instant()).require(header, submission, keys);
    }

    private static String policy(Epoch epoch, Submission submission) {
        return epoch.document()
                .terms(submission.section())
                .orElseThrow()
                .policy()
                .text();
    }

    private ProposalSubmitted encryptAndSign(
            OnlinePrivateKeys own, Header draft, byte[] plain, byte[] contentKey, List<Wrap> wraps) {
        Bytes ciphertext = SectionKeyContentCipher.encrypt(contentKey, draft, plain);
        Header header = draft.withContent(
                new ContentReference(ciphertext.digest(), draft.content().key()));
        return new ProposalSubmitted(
                new Proposal(header, self.sign(own, Proposal.signedBytes(header))), ciphertext, wraps);
    }

    /**
     * Returns this organization's signing keys in an epoch. Throws a {@code ProblemException} if the organization is
     * not a member in that epoch or does not have the keys.
     */
    public static OnlinePrivateKeys keys(LocalMember self, Epoch epoch) {
        if (epoch.document().organization(self.id()).isEmpty()) {
            throw Problems.forbidden(self.id() + " is not a member of the consortium.");
        }
        return self.keys(epoch)
                .orElseThrow(() -> Problems.unavailable(
                        "This service does not have the keys that the consortium document lists for " + self.id()
                                + "."));
    }

    /**
     * Returns the deadline for reviewing a change: the current time plus {@code reviewTime}. The current time is taken
     * from the local clock or Kafka's clock, whichever is ahead. Reviewers refuse deadlines that are too far away, so
     * the deadline is at most {@link Header#MAX_DEADLINE} after the local time.
     */
    private Instant deadline(Duration reviewTime) {
        Instant localTime = clock.instant();
        Instant logTime = logClock.instant();
        Instant deadline = (logTime.isAfter(localTime) ? logTime : localTime).plus(reviewTime);
        Instant latest = localTime.plus(Header.MAX_DEADLINE);
        return deadline.isBefore(latest) ? deadline : latest;
    }

    int lane(CardId card) {
        return self.lane(card);
    }

    /**
     * Withdraws one of this organization's proposals. If the proposal was resubmitted, the resubmitted proposal is
     * withdrawn instead.
     */
    ProposalWithdrawalSigner.WithdrawalResult withdraw(SqlSession session, ChangeId change) {
        return new ProposalWithdrawalSigner(self, session).withdraw(change);
    }

    private OutboxRecord store(
            SqlSession session, ProposalSubmitted submitted, Content content, boolean compressed, SectionKeySet keys) {
        Proposal proposal = submitted.proposal();
        Header header = proposal.header();
        byte[] record = EventCodec.encode(List.of(submitted));
        if (record.length > EventLog.MAX_RECORD_BYTES) {
            throw tooLarge(record.length, content);
        }
        OutboxRecord outboxRecord =
                new OutboxRecord(proposal.id(), self.lane(header.card()), header.card(), Bytes.of(record));
        new ProposalOutbox(session).add(outboxRecord);
        new ProposalTable(session)
                .add(
                        proposal,
                        ProposalState.SUBMITTED,
                        ContentState.OPEN,
                        Optional.empty(),
                        Optional.of(submitted.ciphertext()));
        new EntryTable(session).add(proposal, content, StoredBodyCodec.encode(content.entries(), compressed));
        if (header.createsKeys()) {
            new SectionKeyTable(session)
                    .add(header.card(), header.section(), new SectionKeyTable.SectionKeyRow(proposal.id(), keys));
        }
        return outboxRecord;
    }

    /**
     * Returns the latest committed change that determined which organizations share the card. If the card is not
     * committed yet, returns the pending change that creates the card.
     */
    private static Optional<ChangeId> opening(SqlSession session, CardId card) {
        TouchKey key = TouchKey.structural(card, TouchKey.CARD);
        TouchVersionTable touches = new TouchVersionTable(session);
        return touches.current(card, key).or(() -> touches.latest(card, key));
    }

    private static List<Touch> structural(Submission submission, ResolvedKeys resolved, Optional<ChangeId> opening) {
        CardId card = submission.card();
        List<Touch> touches = new ArrayList<>();
        if (resolved.isFresh()) {
            touches.add(new Touch(TouchKey.structural(card, TouchKey.keys(submission.section())), resolved.latest()));
        }
        if (submission.handover().isPresent()) {
            touches.add(new Touch(TouchKey.structural(card, TouchKey.CARD), opening));
        } else if ((submission.opens().isPresent() || card.isDirectory())
                && resolved.latest().isEmpty()) {
            // A directory is created by its first change, because concurrent requests cannot know which one is first.
            touches.add(new Touch(TouchKey.structural(card, TouchKey.CARD), Optional.empty()));
        }
        return touches;
    }

    /** Returns a new random nonce for a header. */
    public static Nonce nonce() {
        return Nonce.of(Bytes.random(16).array());
    }
}

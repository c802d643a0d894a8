package health.countersign.member.submit;

import health.countersign.domain.ChangeId;
import health.countersign.domain.Epoch;
import health.countersign.domain.Event.ProposalRejected;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.Rejection;
import health.countersign.domain.Touch;
import health.countersign.domain.TouchKey;
import health.countersign.member.billing.BilledCare;
import health.countersign.member.card.CardHandoverApplier;
import health.countersign.member.card.ChangeContentDecryptor;
import health.countersign.member.card.ConsentAccessEvaluator;
import health.countersign.member.card.ContentDecryptionResult;
import health.countersign.member.card.MandatoryRefusalReason;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.party.SubstituteFinder;
import health.countersign.member.reviewer.ResubmittableProposalDetector;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.tracing.SpanIds;
import health.countersign.platform.tracing.SpanType;
import health.countersign.platform.tracing.Tracer;
import health.countersign.store.ProposalGroupFinder;
import health.countersign.store.content.Content;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.SiteCardTable;
import health.countersign.store.proposal.AutoResubmissionTable;
import health.countersign.store.proposal.ProposalOutbox.OutboxRecord;
import health.countersign.store.proposal.ProposalState;
import health.countersign.store.proposal.ProposalTable;
import health.countersign.store.proposal.ReviewResponseTable;
import health.countersign.store.proposal.StoredProposal;
import health.countersign.store.proposal.TouchVersionTable;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Resubmits this organization's proposals that failed only because of timing. A proposal is resubmitted if one of these
 * things happened before it could be committed:
 *
 * <ul>
 *   <li>The proposal or one of its dependencies expired.
 *   <li>Another change created the section's keys first.
 *   <li>Another change took its place in its relationship, or its predecessor there failed.
 *   <li>A new epoch started.
 *   <li>The card's parties changed.
 *   <li>A consent ended.
 *   <li>The card's opening was withdrawn, because its approvers were silent.
 * </ul>
 *
 * <p>Changes that must be committed together are resubmitted together.
 */
public record Resubmitter(LocalMember self, ProposalSigner signer, InstantSource clock, Tracer tracer) {
    /** The refusals that concern only the order of changes. */
    private static final Set<String> ORDER_REFUSALS = Stream.of(
                    MandatoryRefusalReason.STALE_BASE,
                    MandatoryRefusalReason.UNKNOWN_BASE,
                    MandatoryRefusalReason.REQUIREMENT_REJECTED,
                    MandatoryRefusalReason.UNKNOWN_REQUIREMENT)
            .map(reason -> reason.finding().code())
            .collect(Collectors.toSet());
    /**
     * Resubmits a proposal that has just failed. If the proposal belongs to an atomic group, the whole group is
     * resubmitted. Returns the new proposals, or an empty list if a dependency is not available.
     *
     * <p>This method skips a proposal that has expired more than once, because the cause, such as a wrong clock, may
     * still be present. {@link #resubmitLater} resubmits such a proposal after a delay.
     */
    public List<OutboxRecord> resubmit(SqlSession session, ChangeId change) {
        return findFailed(session, change)
                .filter(failed -> cameTooLate(session, failed.cause())
                        || (failed.cause().state() == ProposalState.EXPIRED
                                && new AutoResubmissionTable(session).isFirstAttempt(failed.last())))
                .map(failed -> replace(session, failed))
                .orElse(List.of());
    }

    /**
     * Resubmits a failed proposal whose resubmission was postponed earlier. For example, the proposal may have had to
     * wait until other members resubmitted the changes that it depends on.
     */
    public List<OutboxRecord> resubmitLater(SqlSession session, ChangeId change) {
        Optional<FailedProposals> failed = findFailed(session, change)
                .filter(all -> new AutoResubmissionTable(session).find(change).isPresent())
                .filter(all -> ResubmittableProposalDetector.endedUndecided(session, all.cause())
                        || cameTooLate(session, all.cause()));
        boolean partlyOpen = new ProposalTable(session)
                .find(change)
                .filter(stored ->
                        new ProposalGroupFinder(session).endCause(stored).isEmpty())
                .isPresent();
        if (failed.isEmpty() && !partlyOpen) {
            new AutoResubmissionTable(session).remove(change);
        }
        return failed.map(all -> replace(session, all)).orElse(List.of());
    }

    /**
     * A rejected or expired proposal, together with the other proposals in its atomic group, if any.
     *
     * @param cause the proposal whose failure made the others fail
     */
    private record FailedProposals(List<StoredProposal> all, StoredProposal cause) {

        ChangeId last() {
            return all.get(all.size() - 1).change();
        }
    }

    /**
     * Returns a failed proposal together with the proposals that must be committed with it. Returns empty if they
     * cannot be resubmitted, for example because this organization withdrew one of them. A withdrawal is stored as the
     * author's refusal of its own proposal.
     */
    private Optional<FailedProposals> findFailed(SqlSession session, ChangeId change) {
        ProposalGroupFinder groups = new ProposalGroupFinder(session);
        return new ProposalTable(session)
                .find(change)
                .filter(stored -> stored.header().author().equals(self.id()))
                .flatMap(stored -> groups.endCause(stored).map(cause -> new FailedProposals(groups.of(stored), cause)))
                .filter(failed -> failed.all().stream()
                        .allMatch(stored -> stored.replacedBy().isEmpty()
                                && new ProposalTable(session).isSignedLocally(stored.change())
                                && (new ReviewResponseTable(session)
                                                .own(stored.change())
                                                .isEmpty()
                                        || ResubmittableProposalDetector.isWithdrawnForRescue(session, stored))));
    }

    private List<OutboxRecord> replace(SqlSession session, FailedProposals failed) {
        List<Submission> group = failed.all().stream()
                .flatMap(stored -> submission(session, stored, failed.last()).stream())
                .toList();
        List<OutboxRecord> records =
                group.size() == failed.all().size() ? sign(session, failed, group, true) : List.of();
        for (int index = 0; index < records.size(); index++) {
            ChangeId before = failed.all().get(index).change();
            new AutoResubmissionTable(session)
                    .replace(before, records.get(index).change());
            new ProposalTable(session).markReplaced(before, records.get(index).change());
            linkTraces(before, records.get(index).change());
        }
        return records;
    }

    /** Links the traces of two attempts in both directions. Each attempt has its own change id and trace. */
    private void linkTraces(ChangeId failed, ChangeId replacement) {
        if (tracer.isOn()) {
            tracer.start(SpanType.RESUBMIT, failed)
                    .link(SpanIds.rootOf(replacement))
                    .end();
            tracer.start(SpanType.RESUBMIT, replacement)
                    .link(SpanIds.rootOf(failed))
                    .end();
        }
    }

    private boolean cameTooLate(SqlSession session, StoredProposal stored) {
        Header header = stored.header();
        return lostItsKeys(session, stored)
                || lostItsPlace(session, stored)
                || isOvertaken(session, stored)
                || isReopened(session, stored)
                || (stored.isRefused()
                        && new ConsentAccessEvaluator(self, session, header.card())
                                .hasRevokedReader(header, clock.instant()));
    }

    /**
     * Returns whether a proposal was rejected only because it became outdated while it was pending. A proposal can
     * become outdated when the consortium is amended or the card's parties change. Returns false if the cause of the
     * rejection was a reviewer's refusal or a conflict with another change.
     */
    private boolean isOvertaken(SqlSession session, StoredProposal stored) {
        Header header = stored.header();
        boolean unopposed = stored.outcome()
                .filter(outcome -> outcome instanceof ProposalRejected rejected
                        && (rejected.rejection() instanceof Rejection.ConsortiumChanged
                                || rejected.rejection() instanceof Rejection.Unsealable))
                .isPresent();
        return unopposed
                && (self.epochContext(session, self.lane(header.card())).epoch().invalidates(header)
                        || CardHandoverApplier.hasOutdatedParties(session, header));
    }

    private static boolean isReopened(SqlSession session, StoredProposal stored) {
        return ResubmittableProposalDetector.isWithdrawnForRescue(session, stored)
                || (stored.endedUnopposed()
                        && stored.header().requires().stream()
                                .flatMap(need -> new ProposalTable(session).find(need).stream())
                                .anyMatch(need -> ResubmittableProposalDetector.isWithdrawnForRescue(session, need)));
    }

    /** The resubmission fails like any other if the change that came first has written the same entries. */
    private static boolean lostItsPlace(SqlSession session, StoredProposal stored) {
        return stored.state() == ProposalState.REJECTED
                && stored.header()
                        .relationshipTouch()
                        .filter(touch -> !touch.base()
                                .equals(new TouchVersionTable(session)
                                        .latest(stored.header().card(), touch.key())))
                        .isPresent()
                && new ReviewResponseTable(session)
                        .of(stored.change()).stream()
                                .allMatch(response -> response.fold(
                                        _ -> true,
                                        refusal -> refusal.reasons().stream()
                                                .allMatch(reason -> ORDER_REFUSALS.contains(reason.code()))));
    }

    private static boolean lostItsKeys(SqlSession session, StoredProposal stored) {
        Header header = stored.header();
        if (stored.state() != ProposalState.REJECTED || header.opensCard()) {
            return false;
        }
        Optional<Touch> keys = header.structuralTouch(TouchKey.keys(header.section()));
        return keys.filter(touch -> !keyChange(session, header).equals(touch.base()))
                        .isPresent()
                || (!header.startsSection()
                        && header.dependencies().stream().anyMatch(need -> isLostRequirement(session, need)));
    }

    /**
     * Returns the change that introduced the section's newest keys. The change may still be pending. If several pending
     * changes compete to replace the same keys, returns the one that was proposed first.
     */
    private static Optional<ChangeId> keyChange(SqlSession session, Header header) {
        TouchKey keys = TouchKey.structural(header.card(), TouchKey.keys(header.section()));
        return new TouchVersionTable(session).latest(header.card(), keys);
    }

    private static boolean isLostRequirement(SqlSession session, ChangeId need) {
        return new ProposalTable(session)
                .find(need)
                .filter(stored -> stored.state() == ProposalState.REJECTED)
                .filter(stored ->
                        stored.header().createsKeys() || stored.replacedBy().isPresent())
                .isPresent();
    }

    private Optional<Submission> submission(SqlSession session, StoredProposal stored, ChangeId last) {
        Header header = stored.header();
        Optional<Duration> repeated = new AutoResubmissionTable(session).find(last);
        Duration reviewTime = repeated.orElseGet(() -> timeLeft(header));
        ContentDecryptionResult result = new ChangeContentDecryptor(self, session).read(header, stored.ciphertext());
        if (reviewTime.isNegative()
                || reviewTime.isZero()
                || !(result instanceof ContentDecryptionResult.Opened opened)) {
            return Optional.empty();
        }
        Optional<Map<String, Optional<ChangeId>>> bases =
                new ResubmissionBaseResolver(self, session, header).of(opened);
        // Do not resubmit a proposal that has been overtaken since its first attempt. That is the case if another
        // change has modified the same data. For a handover, it is also the case if another change has already replaced
        // the card's parties.
        // The planner creates a new rescue if the card still needs one.
        if (bases.isEmpty()
                || header.substitute().isPresent()
                || (header.handover().isPresent() && CardHandoverApplier.hasOutdatedParties(session, header))) {
            new AutoResubmissionTable(session).remove(last);
            return Optional.empty();
        }
        Content content = opened.content();
        return Optional.of(new Submission(
                header.card(),
                header.opensCard() ? Optional.of(openingParties(session, header)) : Optional.empty(),
                header.section(),
                content.reason(),
                content.entries(),
                opened.resources(),
                Set.copyOf(content.facts()),
                BilledCare.of(header, content),
                bases.get(),
                requires(session, header),
                reviewTime,
                header.handover()));
    }

    /** Returns the parties of a new card without former members, and with a substitute if the card needs one. */
    private Parties openingParties(SqlSession session, Header header) {
        Epoch epoch = self.epochContext(session, self.lane(header.card())).epoch();
        Parties remaining = header.parties().equals(Parties.ALL)
                ? Parties.ALL
                : Parties.of(self.epoch().members(header.parties()));
        Optional<OrganizationId> substitute =
                new SubstituteFinder(self, epoch, session, clock.instant()).find(header.card(), remaining);
        return epoch.withReaders(remaining, substitute.stream().toList());
    }

    /**
     * Returns the time until the change's deadline, capped at {@link Header#MAX_DEADLINE}. The cap matters if the local
     * clock was set back.
     */
    private Duration timeLeft(Header header) {
        Duration left = Duration.between(clock.instant(), header.deadline());
        return left.compareTo(Header.MAX_DEADLINE) < 0 ? left : Header.MAX_DEADLINE;
    }

    private static Set<ChangeId> requires(SqlSession session, Header header) {
        ProposalTable proposals = new ProposalTable(session);
        Set<ChangeId> requires = new HashSet<>();
        for (ChangeId need : header.requires()) {
            Optional<StoredProposal> stored = proposals.find(need);
            Optional<ChangeId> replacement = stored.flatMap(StoredProposal::replacedBy);

            if (replacement.isPresent()) {
                requires.add(replacement.get());
            } else if (stored.filter(StoredProposal::hasFailed).isEmpty()) {
                requires.add(need);
            }
        }
        return requires;
    }

    /**
     * Signs the resubmissions of changes that must commit together. Nothing is stored unless all of them can be signed.
     *
     * @param complete whether every FHIR reference must resolve
     */
    private List<OutboxRecord> sign(
            SqlSession session, FailedProposals failed, List<Submission> group, boolean complete) {
        try {
            // Reviewers do not enforce the exclusion of a site, which may be newer than the first attempt.
            new SiteCardTable(session)
                    .siteOf(failed.last())
                    .ifPresent(site -> new SiteWriteGuard(session, site, clock.instant()).require(group));
            return session.inSavepoint(() -> signer.sign(session, group, complete));
        } catch (DependencyPendingException pending) {
            pending.remedy().ifPresent(remedy -> remedy.start(session));
            // A dependency is missing. Sign anyway if it is only the target of a FHIR reference that did not resolve in
            // the original proposal either. Sign nothing for now if it is a required change that has failed; the
            // scheduler will try again later if the resubmission is still needed.
            boolean neverExisted = complete
                    && pending.problem().isEmpty()
                    && group.get(0).requires().size()
                            == failed.all().get(0).header().requires().size();
            return neverExisted ? sign(session, failed, group, false) : List.of();
        } catch (ProblemException refused) {
            // After a 503, such as that of a closed WriteGate, the scheduler tries again later.
            if (refused.problem().status() != 503) {
                new AutoResubmissionTable(session).remove(failed.last());
            }
            return List.of();
        }
    }
}

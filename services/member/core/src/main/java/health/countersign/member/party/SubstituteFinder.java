package health.countersign.member.party;

import health.countersign.domain.CardId;
import health.countersign.domain.Epoch;
import health.countersign.domain.Handover;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.ResolvedPolicy;
import health.countersign.domain.Section;
import health.countersign.member.card.CardRestrictions;
import health.countersign.member.card.HandoverCause;
import health.countersign.member.card.PartyHistory;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.profile.ProfileRepository;
import health.countersign.member.profile.SiteDirectory;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.ledger.CardTable;
import health.countersign.store.ledger.CommittedChangeTable;
import health.countersign.store.ledger.SiteCardTable;
import health.countersign.store.proposal.ProposalState;
import health.countersign.store.proposal.ProposalTable;
import health.countersign.store.proposal.StoredProposal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides whether this organization's writes to a card are blocked, because the parties that must approve them are
 * silent or have left the consortium, and finds a member to approve instead. An instance serves one request.
 */
public final class SubstituteFinder {
    private static final Duration RELEASE_CHECK = Duration.ofMinutes(5);

    private final LocalMember self;
    private final Epoch epoch;
    private final SqlSession session;
    private final Instant now;
    private final SilenceDetector silence;

    public SubstituteFinder(LocalMember self, Epoch epoch, SqlSession session, Instant now) {
        this.self = self;
        this.epoch = epoch;
        this.session = session;
        this.now = now;
        this.silence = new SilenceDetector(epoch, session, now);
    }

    /**
     * Returns the member to add to a card, or empty if the card needs none or no member would help. The choice is the
     * first of these that is available: the substitutes in this organization's profile, its other partners, and the
     * members that follow it in the consortium's list, unless the card must not be discovered.
     */
    public Optional<OrganizationId> find(CardId card, Parties parties) {
        if (epoch.sharing().isEmpty()
                || card.isDirectory()
                || card.isCheck()
                || !epoch.document().writes(self.id(), Section.IDENTITY)
                || isApprovable(parties, Optional.empty())) {
            return Optional.empty();
        }
        List<CardRestrictions> restrictions = new LinkedCardFinder(session)
                .of(card).stream()
                        .map(linked -> CardRestrictions.forAuthor(session, linked, now, Set.of()))
                        .toList();
        List<OrganizationId> suitable = candidates(card)
                .filter(member -> !epoch.isParty(parties, member)
                        && epoch.document().writes(member, Section.IDENTITY)
                        && restrictions.stream().noneMatch(each -> each.applyTo(member)))
                .toList();
        // A member that once failed to respond looks silent until it is asked again, so it remains the last resort.
        return Stream.concat(suitable.stream().filter(member -> !silence.isSilent(member)), suitable.stream())
                .filter(member -> isApprovable(epoch.withReaders(parties, List.of(member)), Optional.of(member)))
                .findFirst();
    }

    /**
     * Returns the handover that rescues a committed card, if one of this organization's writes needs it. Only a
     * substitute that this organization has chosen gets the history.
     */
    public Optional<PlannedHandover> rescue(CardId card, Parties parties) {
        if (epoch.sharing().isEmpty()
                || (epoch.canApprove(Section.IDENTITY, parties, self.id()) && !hasWaitingWrite(card))) {
            return Optional.empty();
        }
        return find(card, parties)
                .map(substitute -> new PlannedHandover(
                        new Handover(
                                epoch.members(epoch.withReaders(parties, List.of(substitute))),
                                preferred().anyMatch(substitute::equals),
                                Optional.of(substitute)),
                        HandoverCause.of(HandoverCause.Kind.RESCUE),
                        "%s countersigns instead of an unavailable party".formatted(substitute)));
    }

    private boolean hasWaitingWrite(CardId card) {
        return new ProposalTable(session)
                .uncommittedSummaries(card).stream().anyMatch(change -> isWaiting(self, change));
    }

    /** Returns whether a proposal is a write of this organization that waits for approvals, and is not a claim. */
    public static boolean isWaiting(LocalMember self, StoredProposal.Summary change) {
        return change.state() == ProposalState.PENDING
                && change.author().equals(self.id())
                && change.section() != Section.BILLING;
    }

    private boolean isApprovable(Parties parties, Optional<OrganizationId> substitute) {
        if (!epoch.canApprove(Section.IDENTITY, parties, self.id())) {
            return false;
        }
        ResolvedPolicy policy = epoch.resolve(Section.IDENTITY, parties, self.id());
        return policy.reachableWithout(policy.organizations().stream()
                .filter(member -> !substitute.equals(Optional.of(member)) && silence.isSilent(member))
                .collect(Collectors.toSet()));
    }

    private Stream<OrganizationId> candidates(CardId card) {
        List<OrganizationId> following = new ArrayList<>(epoch.members());
        Collections.rotate(following, -following.indexOf(self.id()));
        ProfileRepository profiles = new ProfileRepository(epoch, session);
        boolean isDiscoverable = profiles.isDiscoverable(self.id())
                && (new CardTable(session).opener(card).isEmpty()
                        ? isOpenedByDiscoverable(card)
                        : profiles.isDiscoverable(card));
        return Stream.of(preferred(), following.stream().filter(_ -> isDiscoverable))
                .flatMap(members -> members)
                .distinct();
    }

    private Stream<OrganizationId> preferred() {
        Stream<OrganizationId> named = new ProfileRepository(epoch, session)
                .substitutesOf(self.id()).stream()
                        .flatMap(id -> epoch.members().stream()
                                .filter(member -> member.value().equals(id)));
        return Stream.concat(named, epoch.document().partners().getOrDefault(self.id(), List.of()).stream());
    }

    /** A card that is not on the ledger yet is this organization's own, or that of one of its sites. */
    private boolean isOpenedByDiscoverable(CardId card) {
        return new SiteCardTable(session)
                .of(card).stream().map(SiteCardTable.Row::site).allMatch(new SiteDirectory(session)::isDiscoverable);
    }

    /** Returns the substitute that this organization has added, if it has written nothing and is replaceable. */
    private Optional<OrganizationId> replaceable(CardId card, Parties parties) {
        PartyHistory history = new PartyHistory(self, session, card);
        return epoch.members(parties).stream()
                .filter(party -> history.lastStepOf(party)
                                .filter(step -> step.is(HandoverCause.Kind.RESCUE)
                                        && step.author().equals(self.id()))
                                .isPresent()
                        && !hasWritten(party, card)
                        && epoch.canApprove(Section.IDENTITY, without(parties, party), self.id()))
                .findFirst();
    }

    /** Returns the handover that removes a substitute once the other approvers respond again. */
    public Optional<PlannedHandover> release(CardId card, Parties parties) {
        return replaceable(card, parties)
                .map(substitute -> without(parties, substitute))
                .filter(others -> isApprovable(others, Optional.empty()))
                .map(others -> new PlannedHandover(
                        new Handover(epoch.members(others), false),
                        HandoverCause.of(HandoverCause.Kind.RESCUE),
                        "the substitute is no longer needed"));
    }

    /** Returns the time at which to check again whether a card's substitute can leave. */
    public Optional<Instant> nextRelease(CardId card, Parties parties) {
        return replaceable(card, parties).map(_ -> now.plus(RELEASE_CHECK));
    }

    private boolean hasWritten(OrganizationId member, CardId card) {
        return new CommittedChangeTable(session)
                .stream(card)
                        .map(change -> change.evidence().header())
                        .anyMatch(header -> header.author().equals(member)
                                && header.handover().isEmpty());
    }

    private Parties without(Parties parties, OrganizationId member) {
        return Parties.of(epoch.members(parties).stream()
                .filter(party -> !party.equals(member))
                .toList());
    }
}

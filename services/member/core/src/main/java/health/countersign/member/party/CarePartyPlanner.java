package health.countersign.member.party;

import health.countersign.domain.CardId;
import health.countersign.domain.Epoch;
import health.countersign.domain.Handover;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Participant;
import health.countersign.domain.Parties;
import health.countersign.domain.Section;
import health.countersign.member.card.CardRestrictions;
import health.countersign.member.card.HandoverCause;
import health.countersign.member.card.PartyHistory;
import health.countersign.member.card.PayerAudience;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.profile.OfficeFinder;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.LinkedCardGroup;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.ledger.CommittedChangeTable;
import health.countersign.store.ledger.MissingContentTable;
import health.countersign.store.ledger.SiteCardTable;
import health.countersign.store.ledger.SiteExclusionFinder;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Plans the handovers by which a card's parties follow the patient. A plan joins when its coverage is presented, and
 * leaves when it ends. A party leaves if it was added for another patient, and an office if the patient has excluded
 * the provider with which it was admitted. An instance serves one request.
 */
public final class CarePartyPlanner {
    private final LocalMember self;
    private final Epoch epoch;
    private final SqlSession session;
    private final Instant now;
    private final CardId card;
    private final LinkedCardGroup person;
    private final PartyHistory history;
    private final TreatingSiteFinder sites;
    private final List<CoverageStatement> statements;

    public CarePartyPlanner(LocalMember self, Epoch epoch, SqlSession session, CardId card, Instant now) {
        this.self = self;
        this.epoch = epoch;
        this.session = session;
        this.now = now;
        this.card = card;
        this.person = new LinkedCardFinder(session).person(card);
        this.history = new PartyHistory(self, session, card);
        this.sites = new TreatingSiteFinder(session, card);
        this.statements = new CoverageStatementReader(epoch, session).of(person.undisputed());
    }

    /** Returns the next handover, or empty if the card needs none. */
    public Optional<PlannedHandover> next(Parties parties) {
        List<OrganizationId> before = epoch.members(parties);
        return revocation(before)
                .or(() -> offices(before))
                .or(() -> lacksStatements() ? Optional.empty() : plans(before))
                .filter(planned -> epoch.canBeWritten(
                        Section.IDENTITY, Parties.of(planned.handover().parties())));
    }

    /** Returns the next time at which a coverage ends. */
    public Optional<Instant> nextEnd() {
        return statements.stream()
                .flatMap(statement -> statement.end().stream())
                .filter(now::isBefore)
                .min(Comparator.naturalOrder());
    }

    public Optional<PlanStatus> statusOf(OrganizationId plan) {
        return PlanStatus.of(plan, statements, now);
    }

    public boolean hasOwnCoverage(OrganizationId plan) {
        return statements.stream().anyMatch(each -> each.isOwn() && each.plan().equals(Optional.of(plan)));
    }

    private Optional<PlannedHandover> revocation(List<OrganizationId> before) {
        List<OrganizationId> after = before.stream()
                .filter(party -> !wasAdmittedForAnother(party) && !coversOnlyAnother(party))
                .toList();
        return Optional.of(after)
                .filter(next -> !next.equals(before))
                .map(next -> new PlannedHandover(
                        new Handover(next, false),
                        HandoverCause.of(HandoverCause.Kind.REVOCATION),
                        "a party was added for another patient"));
    }

    private Optional<PlannedHandover> offices(List<OrganizationId> before) {
        List<OrganizationId> after =
                before.stream().filter(party -> !worksOnlyForExcluded(party)).toList();
        return Optional.of(after)
                .filter(next -> !next.equals(before))
                .map(next -> new PlannedHandover(
                        new Handover(next, false),
                        HandoverCause.of(HandoverCause.Kind.RESTRICTION),
                        "the patient has excluded the provider of a billing office"));
    }

    /** Returns whether an admitted office works for some of her providers, and she has excluded them all. */
    private boolean worksOnlyForExcluded(OrganizationId party) {
        // The provider with which the office was admitted counts only once its card is linked.
        boolean isAdmitted = history.lastStepOf(party)
                .filter(step -> step.is(HandoverCause.Kind.ADMISSION))
                .flatMap(step -> step.cause().flatMap(HandoverCause::card))
                .filter(own -> person.cards().contains(own))
                .isPresent();
        if (!isAdmitted || epoch.document().writes(party, Section.IDENTITY)) {
            return false;
        }
        OfficeFinder offices = new OfficeFinder(epoch, session);
        List<Participant> clients = person.cards().stream()
                .flatMap(each -> new SiteCardTable(session).opener(each).stream())
                .filter(provider -> !offices.officesOf(provider, List.of(party)).isEmpty())
                .toList();
        return !clients.isEmpty() && clients.stream().allMatch(this::isExcluded);
    }

    private boolean isExcluded(Participant provider) {
        return CardRestrictions.committed(session, card, now).excludes(provider.member())
                || provider.site()
                        .filter(site -> new SiteExclusionFinder(session, now).excludes(card, site))
                        .isPresent();
    }

    private boolean wasAdmittedForAnother(OrganizationId party) {
        return history.lastStepOf(party)
                        .filter(step -> step.is(HandoverCause.Kind.ADMISSION))
                        .flatMap(step -> step.cause().flatMap(HandoverCause::card))
                        .filter(person::isDifferentFrom)
                        .isPresent()
                && !sites.hasTreatingSite(party);
    }

    private boolean coversOnlyAnother(OrganizationId party) {
        return history.lastStepOf(party)
                        .filter(step -> step.is(HandoverCause.Kind.COVERAGE))
                        .isPresent()
                && statusOf(party).isEmpty()
                && PlanStatus.of(party, new CoverageStatementReader(epoch, session).of(person.differentCards()), now)
                        .isPresent()
                && !lacksStatements();
    }

    private boolean lacksStatements() {
        MissingContentTable missing = new MissingContentTable(session);
        return !self.reads(Section.INSURANCE)
                || person.cards().stream()
                        .anyMatch(each -> missing.isAwaited(each, Section.IDENTITY)
                                || missing.isAwaited(each, Section.INSURANCE));
    }

    private Optional<PlannedHandover> plans(List<OrganizationId> before) {
        List<OrganizationId> after = epoch.document().organizations().stream()
                .filter(member -> before.contains(member.id()) ? !leaves(member) : joins(member))
                .map(Organization::id)
                .toList();
        boolean adds = !before.containsAll(after);
        return Optional.of(after)
                .filter(next -> !next.equals(before))
                .map(next -> new PlannedHandover(
                        new Handover(next, adds),
                        HandoverCause.of(HandoverCause.Kind.COVERAGE),
                        adds ? "the patient has presented a coverage" : "the patient's coverage has ended"));
    }

    /** Returns whether a presented coverage adds a plan. It adds no plan that would read the chart. */
    public static boolean joinsAutomatically(Epoch epoch, OrganizationId plan) {
        return new PayerAudience(epoch).isInsurer(plan) && !epoch.document().reads(plan, Section.MEDICAL);
    }

    private boolean joins(Organization member) {
        OrganizationId plan = member.id();
        return joinsAutomatically(epoch, plan)
                && statusOf(plan)
                        .filter(status -> status.covers() && isNews(plan, status))
                        .isPresent()
                && person.cards().stream()
                        .noneMatch(each -> CardRestrictions.forAuthor(session, each, now, Set.of())
                                .applyTo(plan));
    }

    private boolean leaves(Organization member) {
        return member.isInsurer()
                && !member.isProvider()
                && statusOf(member.id())
                        .map(status -> !status.covers() && isNews(member.id(), status))
                        .orElseGet(() -> mayReverse(member.id()));
    }

    /** A person's handover stands until a later statement. */
    private boolean isNews(OrganizationId plan, PlanStatus status) {
        return history.lastStepOf(plan).stream().allMatch(step -> step.height() <= status.since()) || mayReverse(plan);
    }

    /** Parties that hold different cards of the patient would reverse each other's handovers forever. */
    private boolean mayReverse(OrganizationId plan) {
        return history.lastStepOf(plan)
                        .filter(step -> step.is(HandoverCause.Kind.COVERAGE))
                        .isPresent()
                && !person.hasUnavailableCard()
                && person.cards().stream().noneMatch(new ResourceRepository(session)::isReadOnly);
    }

    /**
     * Returns the plans and billing offices among the parties that have nothing to do with the patient, or no longer.
     * A member that has written to one of her cards, or has a claim there, is related until its coverage ends.
     */
    public List<OrganizationId> unrelated(Parties parties) {
        if (lacksStatements()) {
            return List.of();
        }
        Set<OrganizationId> involved = new HashSet<>();
        person.cards().stream()
                .flatMap(new CommittedChangeTable(session)::stream)
                .map(change -> change.evidence().header())
                .filter(header -> header.handover().isEmpty())
                .forEach(header -> {
                    involved.add(header.author());
                    header.relationship().ifPresent(sides -> involved.addAll(sides.sides()));
                    header.audience()
                            .filter(_ -> header.section().holdsClaims())
                            .ifPresent(audience -> audience.members().stream()
                                    .filter(new PayerAudience(epoch)::isInsurer)
                                    .forEach(involved::add));
                });
        OfficeFinder offices = new OfficeFinder(epoch, session);
        return epoch.members(parties).stream()
                .filter(party -> !epoch.document().writes(party, Section.IDENTITY))
                .filter(party -> statusOf(party).map(status -> !status.covers()).orElse(!involved.contains(party)))
                .filter(party -> involved.stream()
                        .filter(member -> epoch.document().writes(member, Section.IDENTITY))
                        .noneMatch(provider ->
                                person.cards().stream().anyMatch(each -> offices.isOfficeOn(each, party, provider))))
                .filter(party -> !isNeeded(party, parties))
                .toList();
    }

    private boolean isNeeded(OrganizationId party, Parties parties) {
        Parties others = Parties.of(epoch.members(parties).stream()
                .filter(member -> !member.equals(party))
                .toList());
        return !DefaultPartySelector.approvable(epoch, others, self.id())
                .containsAll(DefaultPartySelector.approvable(epoch, parties, self.id()));
    }
}

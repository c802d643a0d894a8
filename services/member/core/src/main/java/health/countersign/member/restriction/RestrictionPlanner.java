package health.countersign.member.restriction;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.domain.Epoch;
import health.countersign.domain.Handover;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.Section;
import health.countersign.domain.SharingRestriction;
import health.countersign.member.billing.BilledCare;
import health.countersign.member.card.CardRestrictions;
import health.countersign.member.card.ConsentAccessEvaluator;
import health.countersign.member.card.HandoverCause;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.party.CarePartyPlanner;
import health.countersign.member.party.PlannedHandover;
import health.countersign.member.party.SubstituteFinder;
import health.countersign.member.submit.CardHandoverRequestParser;
import health.countersign.member.submit.DerivedConsentPlanner;
import health.countersign.member.submit.SiteAdmissionPlanner;
import health.countersign.member.submit.Submission;
import health.countersign.rules.resource.DerivedConsent;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.rules.resource.PermittingConsent;
import health.countersign.rules.resource.RestrictingConsent;
import health.countersign.store.content.Content;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.EntryTable.EntryVersion;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.ledger.CardTable;
import health.countersign.store.ledger.CommittedChangeTable;
import health.countersign.store.proposal.RestrictionTable;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Plans the next change that brings a card in line with the patient's restrictions and her care. That change does
 * one of these:
 *
 * <ul>
 *   <li>It rewrites a denying Consent that was recorded before the consortium enabled restrictions, so that a header
 *       publishes the restriction.
 *   <li>It writes or ends the {@link DerivedConsent}s of a Consent that release 0.5.0 wrote without them.
 *   <li>It hands the card over, to remove excluded parties or to restore those whose exclusion has ended.
 *   <li>Under a sharing term, it carries out a {@linkplain SubstituteFinder#rescue rescue}, or the handover that
 *       {@link CarePartyPlanner} computes.
 * </ul>
 */
public record RestrictionPlanner(LocalMember self, SqlSession session, CardId card) {

    private static final Duration DEADLINE = Duration.ofDays(1);

    /**
     * A change that this organization is allowed to propose.
     *
     * @param rank this organization's position among those that could propose the change; rank 0 goes first
     */
    public record PlannedChange(Submission submission, int rank) {}

    /** Returns the next change, or empty if the card needs none or if this organization cannot propose it. */
    public Optional<PlannedChange> next(Instant now) {
        Epoch epoch = self.epochContext(session, self.lane(card)).epoch();
        return new CardTable(session)
                .parties(card)
                .filter(parties -> epoch.isParty(parties, self.id()))
                .flatMap(parties -> {
                    CardRestrictions restrictions = CardRestrictions.committed(session, card, now);
                    SubstituteFinder substitutes = new SubstituteFinder(self, epoch, session, now);
                    return substitutes
                            .rescue(card, parties)
                            .map(rescue -> new PlannedChange(submission(rescue), 0))
                            .or(() -> unpublished(epoch, now)
                                    .or(() -> derived(epoch, now))
                                    .or(() -> handover(epoch, parties, restrictions))
                                    .flatMap(change -> rank(epoch, parties, restrictions, change)))
                            .or(() -> new SiteAdmissionPlanner(session, card)
                                    .nextRevocation(self.id())
                                    .map(revocation -> new PlannedChange(revocation, 0)))
                            .or(() -> care(now)
                                    .flatMap(planner ->
                                            planner.next(parties).or(() -> substitutes.release(card, parties)))
                                    .map(planned -> new PlannedChange(submission(planned), rank(planned))));
                });
    }

    private Optional<CarePartyPlanner> care(Instant now) {
        Epoch epoch = self.epochContext(session, self.lane(card)).epoch();
        return epoch.sharing()
                .filter(_ -> self.writes(Section.IDENTITY) && !card.isDirectory() && !card.isCheck())
                .filter(_ -> !new ResourceRepository(session).isReadOnly(card))
                .map(_ -> new CarePartyPlanner(self, epoch, session, card, now));
    }

    /** A provider removes itself, and the card's creator proposes the rest. Few others may see the linked cards. */
    private int rank(PlannedHandover planned) {
        boolean isFirst = planned.cause().kind() == HandoverCause.Kind.REVOCATION
                ? !planned.handover().parties().contains(self.id())
                : new CardTable(session).opener(card).equals(Optional.of(self.id()));
        return isFirst ? 0 : 1;
    }

    private Submission submission(PlannedHandover planned) {
        return CardHandoverRequestParser.submission(self, session, card, planned);
    }

    /** Returns the next time at which a restriction of the card starts or ends, or a party may have to leave. */
    Optional<Instant> nextBoundary(Instant now) {
        Stream<Instant> restrictions = new RestrictionTable(session)
                .current(card).stream()
                        .flatMap(stored ->
                                Stream.of(stored.terms().from(), stored.terms().until()));
        Stream<Instant> care = care(now).stream()
                .flatMap(planner -> Stream.of(
                        planner.nextEnd(),
                        new CardTable(session)
                                .parties(card)
                                .flatMap(parties -> new SubstituteFinder(self, self.epoch(), session, now)
                                        .nextRelease(card, parties))))
                .flatMap(Optional::stream);
        return Stream.concat(restrictions, care)
                .filter(time -> time.isAfter(now) && time.isBefore(SharingRestriction.NO_END))
                .min(Comparator.naturalOrder());
    }

    private Optional<Submission> unpublished(Epoch epoch, Instant now) {
        return new EntryTable(session)
                .current(card, PermittingConsent.TYPE).stream()
                        .filter(consent -> RestrictingConsent.of(FhirJsonCodec.read(consent.body()), epoch)
                                .filter(restriction -> restriction.until().isAfter(now))
                                .isPresent())
                        .filter(consent -> new CommittedChangeTable(session)
                                .find(consent.change())
                                .filter(change -> change.evidence()
                                        .header()
                                        .restrictions()
                                        .isEmpty())
                                .isPresent())
                        .findFirst()
                        .map(consent ->
                                write(List.of(new Content.Entry(consent.type(), consent.id(), consent.body()))));
    }

    private Optional<Submission> derived(Epoch epoch, Instant now) {
        if (new ConsentAccessEvaluator(self, session, card).isIncomplete()) {
            return Optional.empty();
        }
        List<EntryVersion> stored = new EntryTable(session).current(card, PermittingConsent.TYPE);
        Map<String, JsonNode> consents = stored.stream()
                .collect(Collectors.toMap(EntryVersion::id, consent -> FhirJsonCodec.read(consent.body())));
        DerivedConsentPlanner planner = new DerivedConsentPlanner(self, session, card, now);
        List<Content.Entry> updates = stored.stream()
                .flatMap(source -> planner.updates(consents.get(source.id()), consents).stream()
                        .filter(update -> !liftsOwnExclusion(epoch, source, update)))
                .limit(Content.MAX_ENTRIES)
                .toList();
        return updates.isEmpty() ? Optional.empty() : Optional.of(write(updates));
    }

    /**
     * Returns whether an update would let an excluded organization weaken its exclusion by rewriting the source.
     * Reviewers cannot refuse such a source, because its header publishes nothing.
     */
    private boolean liftsOwnExclusion(Epoch epoch, EntryVersion source, Content.Entry update) {
        OrganizationId author = author(source);
        return current(update)
                .filter(before -> !author(before).equals(author))
                .flatMap(before -> RestrictingConsent.of(FhirJsonCodec.read(before.body()), epoch))
                .filter(before -> before.excluded().contains(author))
                .filter(before -> RestrictingConsent.of(update.resource(), epoch)
                        .filter(after -> after.appliesTo(author, before.from())
                                && !after.until().isBefore(before.until()))
                        .isEmpty())
                .isPresent();
    }

    private OrganizationId author(EntryVersion version) {
        return new CommittedChangeTable(session)
                .find(version.change())
                .orElseThrow()
                .evidence()
                .header()
                .author();
    }

    private Optional<EntryVersion> current(Content.Entry entry) {
        return new EntryTable(session).current(card, Optional.of(entry.type()), entry.id());
    }

    private Submission write(List<Content.Entry> entries) {
        return new Submission(
                card,
                Optional.empty(),
                Section.CONSENT,
                "enforce the patient's restriction",
                entries,
                entries.stream().map(Content.Entry::resource).toList(),
                Set.of(),
                BilledCare.NONE,
                entries.stream()
                        .collect(Collectors.toMap(
                                Content.Entry::name, entry -> current(entry).map(EntryVersion::change))),
                Set.of(),
                DEADLINE,
                Optional.empty());
    }

    private Optional<Submission> handover(Epoch epoch, Parties parties, CardRestrictions restrictions) {
        if (!new RestrictionTable(session).hasAny(card)) {
            return Optional.empty();
        }
        ExcludedPartyHistory history = new ExcludedPartyHistory(
                epoch,
                new CommittedChangeTable(session)
                        .stream(card).map(change -> change.evidence().header()));
        // An opt-out keeps the parties, except those of a handover that it has overtaken.
        Set<OrganizationId> overtaken = history.addedDespite(restrictions);
        Predicate<OrganizationId> leaves = restrictions.isOptedOut() ? overtaken::contains : restrictions::excludes;
        List<OrganizationId> returning = epoch.members().stream()
                .filter(member -> history.removed().contains(member) && !restrictions.applyTo(member))
                .toList();
        // Those that must not get the history return in a handover of their own.
        boolean sharesHistory = returning.stream().anyMatch(history::mayShareHistory);
        List<OrganizationId> before = epoch.members(parties);
        List<OrganizationId> after = epoch.members().stream()
                .filter(member -> before.contains(member)
                        ? !leaves.test(member)
                        : returning.contains(member) && history.mayShareHistory(member) == sharesHistory)
                .toList();
        if (after.equals(before) || !epoch.canBeWritten(Section.IDENTITY, Parties.of(after))) {
            return Optional.empty();
        }
        boolean restores = !before.containsAll(after);
        return Optional.of(submission(new PlannedHandover(
                new Handover(after, sharesHistory),
                HandoverCause.of(HandoverCause.Kind.RESTRICTION),
                restores ? "the patient's restriction has ended" : "the patient has restricted sharing")));
    }

    private Optional<PlannedChange> rank(
            Epoch epoch, Parties parties, CardRestrictions restrictions, Submission change) {
        int rank = epoch.members(parties).stream()
                .filter(party -> epoch.document().writes(party, change.section())
                        && epoch.canApprove(change.section(), parties, party))
                .sorted(Comparator.comparing(restrictions::excludes))
                .toList()
                .indexOf(self.id());
        return rank < 0 ? Optional.empty() : Optional.of(new PlannedChange(change, rank));
    }
}

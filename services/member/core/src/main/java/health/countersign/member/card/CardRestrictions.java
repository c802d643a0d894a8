package health.countersign.member.card;

import health.countersign.domain.CardId;
import health.countersign.domain.Epoch;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.Section;
import health.countersign.domain.Touch;
import health.countersign.domain.TouchKey;
import health.countersign.platform.http.ProblemException;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.SectionKeyTable;
import health.countersign.store.proposal.RestrictionTable;
import health.countersign.store.proposal.RestrictionTable.StoredRestriction;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The patient's restrictions on sharing one card that apply at one moment. */
public record CardRestrictions(List<StoredRestriction> all) {

    private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(10);

    public CardRestrictions {
        all = List.copyOf(all);
    }

    /** Returns the committed restrictions that are in effect. */
    public static CardRestrictions committed(SqlSession session, CardId card, Instant now) {
        return inEffect(new RestrictionTable(session).current(card).stream(), now);
    }

    /**
     * Returns the restrictions that an organization obeys when it shares data. A restriction applies as soon as it is
     * proposed, and until its end is committed.
     *
     * @param replaced the entries, as {@code Type/id}, that the organization is about to replace; their restrictions
     *     are left out
     */
    public static CardRestrictions forAuthor(SqlSession session, CardId card, Instant now, Set<String> replaced) {
        RestrictionTable table = new RestrictionTable(session);
        if (!table.hasAny(card)) {
            return new CardRestrictions(List.of());
        }
        Set<TouchKey> ending = new SectionKeyTable(session)
                .index(card, Section.CONSENT).stream()
                        .flatMap(index -> replaced.stream().map(name -> TouchKey.of(index.array(), name)))
                        .collect(Collectors.toSet());
        return inEffect(
                Stream.concat(table.current(card).stream(), table.pending(card).stream())
                        .filter(stored -> !ending.contains(stored.terms().touch())),
                now);
    }

    /**
     * Returns the restrictions that a reviewer enforces on a change. The author may be ahead of the reviewer on the
     * ledger, or have a different clock. A restriction is therefore left out while its end is pending, and shortly
     * before and after the limits of its period.
     */
    public static CardRestrictions forReviewer(SqlSession session, CardId card, Instant now, List<Touch> touches) {
        RestrictionTable table = new RestrictionTable(session);
        return new CardRestrictions(table.current(card).stream()
                .filter(stored -> stored.terms().isInEffect(now.minus(MAX_CLOCK_SKEW))
                        && stored.terms().isInEffect(now.plus(MAX_CLOCK_SKEW))
                        && touches.stream()
                                .noneMatch(touch ->
                                        touch.key().equals(stored.terms().touch()))
                        && !table.isBeingReplaced(stored))
                .toList());
    }

    private static CardRestrictions inEffect(Stream<StoredRestriction> restrictions, Instant now) {
        return new CardRestrictions(
                restrictions.filter(stored -> stored.terms().isInEffect(now)).toList());
    }

    public boolean isOptedOut() {
        return all.stream().anyMatch(stored -> stored.terms().isOptOut());
    }

    /** Returns whether a restriction names the organization. An opt-out names nobody. */
    public boolean excludes(OrganizationId organization) {
        return all.stream().anyMatch(stored -> stored.terms().excluded().contains(organization));
    }

    /** Returns whether the card must not be shared with the organization, because of an exclusion or an opt-out. */
    public boolean applyTo(OrganizationId organization) {
        return all.stream().anyMatch(stored -> stored.terms().appliesTo(organization));
    }

    /** Returns whether a card with these parties is paused, which it is while a restriction applies to one of them. */
    public boolean pause(Epoch epoch, Parties parties) {
        return !all.isEmpty() && epoch.members(parties).stream().anyMatch(this::applyTo);
    }

    /** Returns whether a card with these parties is paused, and no automatic handover will end the pause. */
    public boolean pauseIndefinitely(Epoch epoch, Parties parties) {
        return pause(epoch, parties) && !leaveEnoughParties(epoch, parties);
    }

    /** Returns the error for a change that a paused card does not accept. */
    public static ProblemException paused() {
        return paused("The card accepts no new entries, except the responses and payments for this organization's"
                + " earlier claims. Either the patient has opted out of sharing, or too few parties remain to"
                + " countersign without the excluded organizations. Send the change again after the restriction"
                + " has ended or a replacement party has been added.");
    }

    /** Returns the error for a change to a paused card, with a specific explanation. */
    public static ProblemException paused(String detail) {
        return new ProblemException(409, "sharing-paused", "Sharing is paused", detail);
    }

    /** Returns whether the parties that are not restricted could go on countersigning changes without the others. */
    public boolean leaveEnoughParties(Epoch epoch, Parties parties) {
        List<OrganizationId> remaining =
                epoch.members(parties).stream().filter(party -> !applyTo(party)).toList();
        return epoch.canBeWritten(Section.IDENTITY, Parties.of(remaining));
    }
}

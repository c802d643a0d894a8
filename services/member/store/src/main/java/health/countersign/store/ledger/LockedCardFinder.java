package health.countersign.store.ledger;

import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.SiteId;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.proposal.RestrictionTable;
import java.time.Instant;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the cards that this organization holds but must not serve to its users. Of a locked card, the service serves
 * only what the organization wrote itself, and the financial record of its own claims.
 *
 * @param now the time at which the locks are evaluated
 */
public record LockedCardFinder(SqlSession session, OrganizationId self, Instant now) {

    /** The reason for a lock. If several apply, the first one is reported. */
    public enum Cause {
        /** The patient has excluded this organization. */
        EXCLUDED,
        /** The patient has opted out of sharing. */
        OPTED_OUT,
        /** This organization has received the card in an emergency, and has no access to it now. */
        EMERGENCY_ENDED,

        /** This organization was admitted to the card for a patient who has turned out to be another person. */
        ADMISSION_REVOKED;

        private final String wire = name().toLowerCase(Locale.ROOT).replace('_', '-');

        public String wire() {
            return wire;
        }
    }

    /** Returns why a card is locked, or empty if it is not. */
    public Optional<Cause> of(CardId card) {
        return new RestrictionTable(session)
                .current(card).stream()
                        .filter(stored ->
                                stored.terms().isInEffect(now) && stored.terms().appliesTo(self))
                        .map(LockedCardFinder::cause)
                        .min(Comparator.naturalOrder())
                        .or(() -> session.site().flatMap(site -> ofSite(site, card)))
                        .or(() -> Optional.of(Cause.EMERGENCY_ENDED).filter(cause -> hasEndedEmergency(card)))
                        .or(() -> Optional.of(Cause.ADMISSION_REVOKED)
                                .filter(_ -> new RevokedAdmissionTable(session).isRevoked(card)));
    }

    /** Returns all locked cards. Use {@link #of} if the cards of interest are known. */
    public Set<CardId> all() {
        Stream<CardId> restricted = new RestrictionTable(session)
                .applyingTo(self, now).stream().map(RestrictionTable.StoredRestriction::card);
        Stream<CardId> expired = new PartialCardTable(session)
                .cards(PartialCardTable.Cause.READER_ONLY).stream().filter(this::hasEndedEmergency);
        Stream<CardId> ofSite = session.site().stream()
                .flatMap(site -> Stream.concat(
                        new SiteCardTable(session).revoked(site).stream(),
                        new SiteExclusionFinder(session, now).cardsExcluding(site)));
        return Stream.of(restricted, expired, new RevokedAdmissionTable(session).all(), ofSite)
                .flatMap(cards -> cards)
                .collect(Collectors.toSet());
    }

    /** Returns why a card is locked for a site, although it may not be locked for the site's host. */
    public Optional<Cause> ofSite(SiteId site, CardId card) {
        if (new SiteExclusionFinder(session, now).excludes(card, site)) {
            return Optional.of(Cause.EXCLUDED);
        }
        return new SiteCardTable(session)
                .find(site, card)
                .filter(row -> !row.active())
                .map(_ -> Cause.ADMISSION_REVOKED);
    }

    private boolean hasEndedEmergency(CardId card) {
        return new EmergencyCopyCheck(session, self, now).hasEnded(card);
    }

    private static Cause cause(RestrictionTable.StoredRestriction stored) {
        return stored.terms().isOptOut() ? Cause.OPTED_OUT : Cause.EXCLUDED;
    }
}

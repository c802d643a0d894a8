package health.countersign.member.emergency;

import health.countersign.domain.CardId;
import health.countersign.domain.Section;
import health.countersign.member.card.CardRestrictions;
import health.countersign.member.card.ConsentCopyOrigin;
import health.countersign.member.identity.LocalMember;
import health.countersign.rules.resource.EmergencyConsent;
import health.countersign.rules.resource.PermittingConsent;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.CommittedVersionFinder;
import health.countersign.store.ledger.CommittedVersionFinder.CommittedVersion;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the emergencies of a card. Terms and reasons come from the first version of each entry, so a later update
 * cannot hide an emergency, not even one that an earlier release allowed.
 */
public record CardEmergencyFinder(LocalMember self, SqlSession session) {

    /**
     * One emergency access to a card.
     *
     * @param consent the id of the Consent on the card
     * @param reason the clinician's reason; empty if this organization does not have it
     */
    public record Emergency(EmergencyConsent terms, boolean active, String consent, Optional<String> reason) {}

    /** Returns the emergencies of a card, oldest first. */
    public List<Emergency> of(CardId card, Instant now) {
        Map<String, CommittedVersion> first = new LinkedHashMap<>();
        Set<String> active = new HashSet<>();
        for (CommittedVersion version : new CommittedVersionFinder(session).consents(card)) {
            if (EmergencyConsent.of(version.resource()).isPresent()) {
                first.putIfAbsent(version.id(), version);
            }
            if (version.current() && isInEffect(version, now)) {
                active.add(version.id());
            }
        }
        CardRestrictions restrictions = CardRestrictions.committed(session, card, now);
        return first.values().stream()
                .map(version -> {
                    EmergencyConsent terms =
                            EmergencyConsent.of(version.resource()).orElseThrow();
                    boolean ongoing = active.contains(version.id()) && !restrictions.applyTo(terms.reader());
                    return new Emergency(terms, ongoing, version.id(), reason(card, version));
                })
                .toList();
    }

    private boolean isInEffect(CommittedVersion version, Instant now) {
        return PermittingConsent.of(version.resource(), self.epoch())
                .filter(grant -> now.isBefore(grant.until()))
                .isPresent();
    }

    /** Returns the reason for an emergency. Release 0.3.0 wrote the reason into the Consent itself. */
    private Optional<String> reason(CardId card, CommittedVersion consent) {
        Optional<ConsentCopyOrigin> origin = ConsentCopyOrigin.of(consent.resource());
        return new CommittedVersionFinder(session)
                .first(
                        origin.map(ConsentCopyOrigin::card).orElse(card),
                        EmergencyAccessGrant.REASON_TYPE,
                        EmergencyAccessGrant.reasonId(
                                origin.map(ConsentCopyOrigin::id).orElse(consent.id())))
                .map(entry -> entry.resource().at("/payload/0/contentString").textValue())
                .or(() -> Optional.ofNullable(consent.resource()
                        .at("/provision/actor/0/reference/display")
                        .textValue()))
                .filter(reason -> self.reads(Section.MEDICAL));
    }
}

package health.countersign.member.access;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.Amendment;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.OrganizationId;
import health.countersign.member.card.CardRestrictions;
import health.countersign.rules.resource.GuardianConsent;
import health.countersign.rules.resource.PermittingConsent;
import health.countersign.rules.resource.RestrictingConsent;
import health.countersign.store.engine.SqlSession;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The effect that the current version of a Consent has now, as both APIs report it.
 *
 * @param readers the organizations that an enforced permit names
 * @param excluded the organizations that an enforced restriction names; an empty list for an opt-out
 */
public record ConsentEffect(
        boolean enforced, Optional<List<OrganizationId>> readers, Optional<List<OrganizationId>> excluded) {
    /**
     * Evaluates a Consent. A restriction is enforced only if a header has published it, which is not the case for a
     * Consent that was written before the consortium enabled restrictions.
     *
     * @param change the change that wrote the Consent
     */
    public static ConsentEffect of(
            SqlSession session,
            CardId card,
            ChangeId change,
            JsonNode consent,
            Optional<Amendment> amendment,
            Instant now) {
        Optional<List<OrganizationId>> readers = PermittingConsent.of(consent, amendment)
                .filter(permit -> permit.isInEffect(now))
                .map(PermittingConsent::readers);
        Optional<List<OrganizationId>> excluded = RestrictingConsent.of(consent, amendment)
                .filter(restriction -> CardRestrictions.committed(session, card, now).all().stream()
                        .anyMatch(stored -> stored.change().equals(change)
                                && stored.terms()
                                        .equals(restriction.at(stored.terms().touch()))))
                .map(RestrictingConsent::excluded);
        boolean namesGuardian = GuardianConsent.of(consent, amendment)
                .filter(grant -> grant.isInEffect(now))
                .isPresent();
        return new ConsentEffect(readers.isPresent() || excluded.isPresent() || namesGuardian, readers, excluded);
    }
}

package health.countersign.rules.resource;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.Amendment;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.ProtocolFeature;
import health.countersign.domain.SharingRestriction;
import health.countersign.domain.TouchKey;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/**
 * The restriction on sharing that a FHIR Consent states: it excludes some organizations, or opts out of sharing. It
 * exists only for a Consent whose terms Countersign can fully enforce.
 *
 * @param excluded the excluded members, in ascending order; empty for an opt-out
 * @param until the end of the period, exclusive
 */
public record RestrictingConsent(List<OrganizationId> excluded, Instant from, Instant until) {

    public RestrictingConsent {
        excluded = List.copyOf(excluded);
    }

    /**
     * Returns the restriction that a resource states, or empty if it is not a Consent that restricts sharing. A Consent
     * that denies access only to recipients outside the consortium restricts nothing.
     */
    public static Optional<RestrictingConsent> of(JsonNode resource, Optional<Amendment> amendment) {
        JsonNode provision = resource.path("provision");
        return amendment
                .filter(latest -> resource.path("resourceType").asText().equals(PermittingConsent.TYPE)
                        && latest.features().contains(ProtocolFeature.RESTRICTIONS.wire())
                        && ConsentEnforceabilityCheck.isEnforceableDenial(resource))
                .flatMap(latest -> ConsentProvision.of(provision, latest))
                .filter(terms -> !provision.has("actor") || !terms.members().isEmpty())
                .map(terms -> new RestrictingConsent(terms.members(), clamp(terms.from()), clamp(terms.until())))
                .filter(restriction -> restriction.from.isBefore(restriction.until));
    }

    /** Returns the restriction as the header of a change publishes it, given the touch key of the Consent. */
    public SharingRestriction at(TouchKey touch) {
        return new SharingRestriction(touch, excluded, from, until);
    }

    /** Returns whether the restriction denies the card to an organization at the given time. */
    public boolean appliesTo(OrganizationId organization, Instant now) {
        return !now.isBefore(from) && now.isBefore(until) && (excluded.isEmpty() || excluded.contains(organization));
    }

    private static Instant clamp(Instant time) {
        if (time.isBefore(SharingRestriction.NO_START)) {
            return SharingRestriction.NO_START;
        }
        return time.isAfter(SharingRestriction.NO_END)
                ? SharingRestriction.NO_END
                : time.truncatedTo(ChronoUnit.MILLIS);
    }
}

package health.countersign.rules.resource;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.Epoch;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.ProtocolFeature;
import health.countersign.domain.SharingRestriction;
import health.countersign.domain.TouchKey;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/**
 * A restriction on sharing the whole record: it excludes some organizations, or opts out of sharing.
 *
 * @param excluded the excluded members, in ascending order; empty for an opt-out
 * @param until the end of the period, exclusive
 */
public record RestrictingConsent(List<OrganizationId> excluded, Instant from, Instant until) {

    public RestrictingConsent {
        excluded = List.copyOf(excluded);
    }

    /**
     * Returns the restriction that a header publishes for a resource, or empty if the resource is not a denial in the
     * standard form. {@link RefusalInterpreter} returns the restrictions of any Consent.
     */
    public static Optional<RestrictingConsent> of(JsonNode resource, Epoch epoch) {
        JsonNode provision = resource.path("provision");
        return Optional.of(epoch)
                .filter(latest -> resource.path("resourceType").asText().equals(PermittingConsent.TYPE)
                        && latest.allows(ProtocolFeature.RESTRICTIONS)
                        && StandardConsentForm.isDenial(resource))
                .flatMap(latest -> ConsentProvision.of(provision, latest))
                .filter(terms -> !provision.has("actor") || !terms.members().isEmpty())
                .map(terms -> new RestrictingConsent(terms.members(), clamp(terms.from()), clamp(terms.until())))
                .filter(restriction -> restriction.from.isBefore(restriction.until));
    }

    /** Returns the restriction as the header of a change publishes it, given the touch key of the Consent. */
    public SharingRestriction at(TouchKey touch) {
        return new SharingRestriction(touch, excluded, from, until);
    }

    /** Returns the start of the period, if the patient set one. */
    public Optional<Instant> start() {
        return Optional.of(from).filter(SharingRestriction.NO_START::isBefore);
    }

    /** Returns the end of the period, if the patient set one. */
    public Optional<Instant> end() {
        return Optional.of(until).filter(SharingRestriction.NO_END::isAfter);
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

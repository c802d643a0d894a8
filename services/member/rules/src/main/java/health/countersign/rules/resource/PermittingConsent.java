package health.countersign.rules.resource;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.Confidentiality;
import health.countersign.domain.Epoch;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.ProtocolFeature;
import health.countersign.domain.Role;
import health.countersign.domain.Section;
import health.countersign.domain.SectionAccessRules;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The read access that a FHIR Consent grants: the listed organizations are allowed to read the card during a period. An
 * instance is created only for a Consent whose terms Countersign can fully enforce.
 *
 * @param until the end of the period, exclusive
 * @param level the highest confidentiality level of the restricted entries that the readers may read, if any
 */
public record PermittingConsent(
        List<OrganizationId> readers, Instant from, Instant until, Optional<Confidentiality> level) {

    /** The FHIR resource type that expresses a consent. */
    public static final String TYPE = "Consent";

    /**
     * The maximum duration of a Consent for emergency access. The limit keeps access from continuing long after the
     * emergency.
     */
    private static final Duration MAX_EMERGENCY = Duration.ofHours(24);

    public PermittingConsent {
        readers = List.copyOf(readers);
    }

    /** Returns the access that a Consent grants, or empty if Countersign does not enforce it in this epoch. */
    public static Optional<PermittingConsent> of(JsonNode consent, Epoch epoch) {
        return Optional.of(epoch)
                .filter(latest -> StandardConsentForm.isPermit(consent) && areEnforced(latest))
                .flatMap(latest -> read(consent.path("provision"), latest)
                        .filter(grant -> grant.level.isEmpty() || latest.allows(ProtocolFeature.RESTRICTIONS)))
                .filter(enforceableConsent -> !StandardConsentForm.isEmergencyOnly(consent)
                        || Duration.between(enforceableConsent.from, enforceableConsent.until)
                                        .compareTo(MAX_EMERGENCY)
                                <= 0);
    }

    /** Returns the status code of a Consent for API responses: {@code enforced} or {@code recorded-not-enforced}. */
    public static String effect(boolean enforced) {
        return enforced ? "enforced" : "recorded-not-enforced";
    }

    /**
     * Returns whether Consents are enforced in the given epoch. Two conditions must hold:
     *
     * <ul>
     *   <li>The consent feature is enabled.
     *   <li>All members are allowed to read the consent section. This is required because a member must read a card's
     *       Consents to write or review changes to that card.
     * </ul>
     */
    public static boolean areEnforced(Epoch latest) {
        Set<Role> readerRoles = latest.document()
                .terms(Section.CONSENT)
                .map(SectionAccessRules::readers)
                .orElse(Set.of());
        return latest.allows(ProtocolFeature.CONSENT)
                && latest.document().organizations().stream()
                        .noneMatch(member -> Collections.disjoint(member.roles(), readerRoles));
    }

    private static Optional<PermittingConsent> read(JsonNode provision, Epoch latest) {
        Optional<Confidentiality> level =
                SecurityLabels.highest(provision.path("securityLabel").valueStream());
        return ConsentProvision.of(provision, latest)
                .filter(terms -> !terms.members().isEmpty())
                .map(terms -> new PermittingConsent(terms.members(), terms.from(), terms.until(), level));
    }

    /** Returns whether the readers may also read restricted entries of the given level. */
    public boolean covers(Confidentiality entries) {
        return level.filter(highest -> highest.includes(entries)).isPresent();
    }

    /** Returns whether the permission is in effect at any time between the two instants. */
    public boolean isInEffect(Instant earliest, Instant latest) {
        return !latest.isBefore(from) && earliest.isBefore(until);
    }

    public boolean isInEffect(Instant now) {
        return isInEffect(now, now);
    }
}

package health.countersign.rules.resource;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.Confidentiality;
import health.countersign.domain.Epoch;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The access to restricted entries that a FHIR Consent grants to guardians. It exists only for a Consent whose terms
 * Countersign can fully enforce.
 *
 * @param guardians the token subjects of the guardians
 * @param level the highest confidentiality level that the guardians may read
 * @param until the end of the period, exclusive
 */
public record GuardianConsent(Set<String> guardians, Confidentiality level, Instant from, Instant until) {
    /** The identifier system with which a Consent names a guardian. */
    public static final String SYSTEM = "https://countersign.health/guardians";

    public GuardianConsent {
        guardians = Set.copyOf(guardians);
    }

    /** Returns the access that a Consent grants to guardians, or empty if it grants none. */
    public static Optional<GuardianConsent> of(JsonNode consent, Epoch epoch) {
        JsonNode provision = consent.path("provision");
        Set<String> guardians = provision
                .path("actor")
                .valueStream()
                .map(actor -> actor.at("/reference/identifier"))
                .filter(identifier -> identifier.path("system").asText().equals(SYSTEM))
                .map(identifier -> identifier.path("value").asText())
                .collect(Collectors.toSet());
        return Optional.of(epoch)
                .filter(latest ->
                        !latest.usesOriginalProtocol() && !guardians.isEmpty() && StandardConsentForm.isPermit(consent))
                .flatMap(latest -> ConsentProvision.of(provision, latest))
                .flatMap(terms -> SecurityLabels.highest(
                                provision.path("securityLabel").valueStream())
                        .map(level -> new GuardianConsent(guardians, level, terms.from(), terms.until())));
    }

    public boolean isInEffect(Instant now) {
        return !now.isBefore(from) && now.isBefore(until);
    }
}

package health.countersign.lab.canary;

import health.countersign.app.consortium.LocalKeyTokenIssuer;
import health.countersign.app.consortium.LocalTokenScopes;
import health.countersign.domain.OrganizationId;
import health.countersign.platform.auth.Guardianship;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A caller that probes routes.
 *
 * @param organization the organization that has a marker if this caller receives it
 * @param role the description of the caller in a report
 * @param isGuardian whether the caller acts for the patient without being her
 */
record Reader(OrganizationId organization, String role, ApiCaller api, boolean isGuardian) {
    private static final Set<String> PATIENT_SCOPES = Set.of("patient/*.read");

    static Reader staff(OrganizationId member, ApiCaller api) {
        return new Reader(member, "staff", api, false);
    }

    /** Returns a backend service that may run bulk exports. */
    static Reader exporter(CanaryConsortium consortium, OrganizationId member) {
        String token = consortium.issuer().token(member, "warehouse", Set.of("system/*.rs"));
        return new Reader(member, "backend", new ApiCaller(consortium.service(member), token), false);
    }

    /** Returns the service of a member, as the caller of another member's service. */
    static Reader peer(CanaryConsortium consortium, OrganizationId member, OrganizationId called) {
        Set<String> scopes = new HashSet<>(LocalTokenScopes.ALL);
        scopes.addAll(List.of("attachments:read", "emergencies:write"));
        String token = consortium.issuer().tokenAt(called, member, "service", scopes);
        return new Reader(member, "peer of " + called, new ApiCaller(consortium.service(called), token), false);
    }

    /** Returns a guardian, the patient, and a relative whose SMART token has her as its patient context. */
    static List<Reader> family(CanaryConsortium consortium, OrganizationId member, String patient) {
        LocalKeyTokenIssuer issuer = consortium.issuer();
        List<Guardianship> ward =
                List.of(new Guardianship(patient, Instant.now().plus(Duration.ofDays(1))));
        String guardian = issuer.guardianToken(member, "guardian", ward, PATIENT_SCOPES);
        String relative = issuer.withUserClaims(Map.of("fhirUser", "RelatedPerson/mother"))
                .patientToken(member, patient, PATIENT_SCOPES);
        URI service = consortium.service(member);
        return List.of(
                new Reader(member, "guardian", new ApiCaller(service, guardian), true),
                new Reader(member, "patient", new ApiCaller(service, issuer.patientToken(member, patient)), false),
                new Reader(member, "relative", new ApiCaller(service, relative), true));
    }
}

package health.countersign.fhirapi.audit;

import health.countersign.domain.CardId;
import health.countersign.member.access.ApiScopes;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.auth.FhirPermissionExtent;
import health.countersign.platform.auth.SmartScopeOperation;
import health.countersign.platform.http.Problems;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.LinkedCardFinder;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Decides whose AuditEvents a caller may read. Staff need {@code audit:read} or a SMART scope that names AuditEvent.
 * Patients and guardians read the events of their own patients.
 *
 * @param forPatient whether the caller is limited to the patients in its token
 */
public record AuditEventAccessPolicy(Caller caller, boolean forPatient) {
    /** The scopes that count. A staff wildcard does not, because it is meant for clinical data. */
    private static final Pattern ELIGIBLE_SCOPE = Pattern.compile("(\\w+/AuditEvent|patient/\\*)\\.[^?]*");

    /** Returns the caller's policy, or throws a 403 problem if the caller may not read any AuditEvent. */
    public static AuditEventAccessPolicy of(Caller caller, SmartScopeOperation permission) {
        Set<String> eligible = caller.scopes().stream()
                .filter(ELIGIBLE_SCOPE.asMatchPredicate())
                .collect(Collectors.toSet());
        FhirPermissionExtent level = caller.hasScope(ApiScopes.AUDIT)
                ? FhirPermissionExtent.ALL
                : new Caller(
                                caller.organization(),
                                eligible,
                                caller.subject(),
                                caller.patient(),
                                caller.guardianOf(),
                                caller.role(),
                                caller.site(),
                                caller.requestTime())
                        .access(permission, AuditEventRenderer.TYPE);
        if (level == FhirPermissionExtent.NONE) {
            throw Problems.forbidden(
                    "Reading AuditEvents requires the scope audit:read, or a SMART scope that names AuditEvent,"
                            + " such as user/AuditEvent.rs.");
        }
        return new AuditEventAccessPolicy(caller, level == FhirPermissionExtent.PATIENT);
    }

    /** Returns the cards to which the caller is limited, or empty if the caller may read the events of all cards. */
    public Optional<Set<CardId>> cards(SqlSession session) {
        return forPatient
                ? Optional.of(caller.patients().stream()
                        .flatMap(patient -> new LinkedCardFinder(session).ofPatient(patient).stream())
                        .collect(Collectors.toSet()))
                : Optional.empty();
    }
}

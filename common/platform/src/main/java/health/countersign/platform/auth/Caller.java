package health.countersign.platform.auth;

import health.countersign.domain.OrganizationId;
import health.countersign.domain.Participant;
import health.countersign.domain.SiteId;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The sender of a request, identified solely by its access token.
 *
 * @param scopes the scopes as they appear in the token
 * @param subject the person or system within the organization
 * @param patient the id of the Patient to which the token's {@code patient/} scopes apply; empty for a guardian
 * @param guardianOf the ids of the Patients for whom a guardian may act now; absent if the caller is not a guardian
 * @param site the site for which the caller works, unless it works for the organization itself
 * @param requestTime the time at which the request was authenticated. Every access decision for the request is made for
 *     this instant, so that a Consent cannot begin or end between two parts of one response.
 */
public record Caller(
        OrganizationId organization,
        Set<String> scopes,
        String subject,
        Optional<String> patient,
        Optional<Set<String>> guardianOf,
        CallerRole role,
        Optional<SiteId> site,
        Instant requestTime) {
    private static final Pattern STAFF_SCOPE = Pattern.compile("cards:|audit:|user/|system/");
    private static final Map<String, Set<SmartScopeOperation>> CARD_SCOPES = Map.of(
            "cards:read", Set.of(SmartScopeOperation.READ, SmartScopeOperation.SEARCH),
            "cards:write", Set.of(SmartScopeOperation.CREATE, SmartScopeOperation.UPDATE, SmartScopeOperation.DELETE));

    public Caller {
        scopes = Set.copyOf(scopes);
        guardianOf = guardianOf.map(Set::copyOf);
        if (patient.isPresent() && guardianOf.isPresent()) {
            throw new IllegalArgumentException("a caller cannot be both a patient and a guardian");
        }
        if (guardianOf.isPresent() != (role == CallerRole.GUARDIAN)) {
            throw new IllegalArgumentException("a caller must have guardianships if and only if it is a guardian");
        }
    }

    /** Creates a caller who is the given patient, or staff if there is no patient or there are staff scopes. */
    public Caller(
            OrganizationId organization,
            Set<String> scopes,
            String subject,
            Optional<String> patient,
            Instant requestTime) {
        this(
                organization,
                scopes,
                subject,
                patient,
                Optional.empty(),
                patient.isPresent() && !hasStaffScope(scopes) ? CallerRole.PATIENT : CallerRole.STAFF,
                Optional.empty(),
                requestTime);
    }

    public Caller(OrganizationId organization, Set<String> scopes, String subject, Instant requestTime) {
        this(organization, scopes, subject, Optional.empty(), requestTime);
    }

    /** Returns this caller as the sender of a later request with the same token. */
    public Caller at(Instant time) {
        return new Caller(organization, scopes, subject, patient, guardianOf, role, site, time);
    }

    /**
     * Returns a caller who works for a site. It has only the {@link SiteScopes}, which no route accepts until {@link
     * #withinSite} has replaced them.
     *
     * @param user the person or system within the site
     */
    public static Caller ofSite(SiteId site, Set<String> scopes, String user, Instant requestTime) {
        return new Caller(
                site.host(),
                scopes.stream().filter(SiteScopes.ALL::contains).collect(Collectors.toSet()),
                site.name() + "/" + user,
                Optional.empty(),
                Optional.empty(),
                CallerRole.STAFF,
                Optional.of(site),
                requestTime);
    }

    /** Returns this caller with the scopes of a member's staff. Use it only on routes that isolate its site. */
    public Caller withinSite() {
        return new Caller(
                organization, SiteScopes.toMemberScopes(scopes), subject, patient, guardianOf, role, site, requestTime);
    }

    /** Returns the site or the organization for which the caller works. */
    public Participant participant() {
        return new Participant(organization, site);
    }

    /** Returns this caller as the given patient, with only its {@code patient/} scopes. */
    public Caller asPatient(String id) {
        Set<String> own = scopes.stream().filter(Caller::isPatientScope).collect(Collectors.toSet());
        return new Caller(organization, own, subject, Optional.of(id), requestTime);
    }

    /** Returns whether the token is a patient's own, and not that of an app that someone else launched for her. */
    public boolean isPatient() {
        return role == CallerRole.PATIENT;
    }

    public boolean isStaff() {
        return role == CallerRole.STAFF;
    }

    /** Returns whether the token proves that its user is the patient or acts for her. */
    public boolean isPatientOrGuardian() {
        return isPatient() || isGuardian();
    }

    /** Returns whether the caller is or may be a guardian, from whom a patient can keep entries and decisions. */
    public boolean hasGuardianLimits() {
        return isGuardian() || role == CallerRole.UNIDENTIFIED;
    }

    /** Returns whether the token is meant for particular patients, even if it lacks the claim that names them. */
    public boolean isForPatients() {
        return isGuardian() || patient.isPresent() || scopes.stream().anyMatch(Caller::isPatientScope);
    }

    private static boolean isPatientScope(String scope) {
        return scope.startsWith("patient/");
    }

    static boolean hasStaffScope(Set<String> scopes) {
        return scopes.stream().anyMatch(scope -> STAFF_SCOPE.matcher(scope).lookingAt());
    }

    /** Returns whether the token is a guardian's, even if all of its guardianships have ended. */
    public boolean isGuardian() {
        return guardianOf.isPresent();
    }

    /** Returns the ids of the Patients to which the token's {@code patient/} scopes apply. */
    public Set<String> patients() {
        return guardianOf.orElseGet(() -> patient.map(Set::of).orElse(Set.of()));
    }

    /**
     * Returns whether the token grants the given scope. The scopes {@code cards:read} and {@code cards:write} also
     * count as granted if the token's SMART scopes give the equivalent access to all patients and all resource types. A
     * caller with a guardian's limits has no such scope, because it acts only through its {@code patient/} scopes.
     */
    public boolean hasScope(String scope) {
        return (!hasGuardianLimits() && scopes.contains(scope))
                || (CARD_SCOPES.containsKey(scope)
                        && CARD_SCOPES.get(scope).stream()
                                .allMatch(
                                        permission -> access(permission, SmartScope.ANY) == FhirPermissionExtent.ALL));
    }

    /** Returns whether the token grants read or write access to any FHIR resource. */
    public boolean hasResourceScope() {
        return scopes.stream().anyMatch(scope -> parse(scope).isPresent());
    }

    /**
     * Returns the extent of the token's access to all resources of a type. Scopes with search parameters are ignored.
     * If the result is {@link FhirPermissionExtent#PATIENT}, the request must be restricted to the {@link #patients}.
     *
     * @param type the resource type, such as {@code Observation}
     */
    public FhirPermissionExtent access(SmartScopeOperation permission, String type) {
        return widest(
                resourceScopes(permission).stream()
                        .filter(scope -> scope.query().isEmpty()),
                type);
    }

    /**
     * Returns the extent of the token's access to at least some resources of a type. Each resource must still be
     * checked against the search parameters of the scopes.
     */
    public FhirPermissionExtent partialAccess(SmartScopeOperation permission, String type) {
        return widest(resourceScopes(permission).stream(), type);
    }

    /** Returns the scopes that grant a permission, with {@code cards:read} and {@code cards:write} in SMART form. */
    public List<SmartScope> resourceScopes(SmartScopeOperation permission) {
        return scopes.stream()
                .flatMap(scope -> parse(scope).stream())
                .filter(scope -> scope.permissions().contains(permission))
                .filter(scope -> scope.access() == FhirPermissionExtent.PATIENT
                        ? !patients().isEmpty()
                        : !isGuardian())
                .toList();
    }

    private static FhirPermissionExtent widest(Stream<SmartScope> scopes, String type) {
        return scopes.filter(scope -> scope.covers(type))
                .map(SmartScope::access)
                .max(Comparator.naturalOrder())
                .orElse(FhirPermissionExtent.NONE);
    }

    private static Optional<SmartScope> parse(String scope) {
        return CARD_SCOPES.containsKey(scope)
                ? Optional.of(new SmartScope(FhirPermissionExtent.ALL, SmartScope.ANY, CARD_SCOPES.get(scope), ""))
                : SmartScope.parse(scope);
    }
}

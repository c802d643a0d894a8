package health.countersign.platform.auth;

import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The user that a SMART token names in its claim {@code fhirUser} (SMART App Launch 2.2, "Scopes for requesting
 * identity data").
 *
 * @param type the resource type, or an empty string if the claim is not a reference
 */
record TokenUser(String type, String id) {
    /** Matches a relative or absolute reference, with or without a version or a query. */
    private static final Pattern REFERENCE =
            Pattern.compile("(?:[^?#]*/)?([A-Z][A-Za-z]*)/([^/?#]+)(?:/_history/[^/?#]+)?/?(?:[?#].*)?");

    static final String CLAIM = "fhirUser";
    private static final String PATIENT = "Patient";
    private static final Set<String> STAFF = Set.of("Practitioner", "PractitionerRole");
    private static final Set<String> PRIVATE_PERSONS = Set.of(PATIENT, "RelatedPerson", "Person");
    private static final TokenUser UNKNOWN = new TokenUser("", "");

    /** Returns the user of a token, whose type is empty if the token names none. */
    static TokenUser of(UnverifiedJwt token) {
        Object claim = token.claims().get(CLAIM);
        if (claim != null && !claim.equals("")) {
            return token.singleValue(CLAIM).map(TokenUser::parse).orElse(UNKNOWN);
        }
        // Early versions of SMART name the user in "profile". Other issuers put the URL of a web page there.
        return token.claim("profile")
                .map(TokenUser::parse)
                .filter(user -> PRIVATE_PERSONS.contains(user.type()))
                .orElse(UNKNOWN);
    }

    private static TokenUser parse(String reference) {
        Matcher parts = REFERENCE.matcher(reference);
        return parts.matches() ? new TokenUser(parts.group(1), parts.group(2)) : UNKNOWN;
    }

    /** Returns the user's id if the user is a Patient. */
    Optional<String> patient() {
        return Optional.of(id).filter(any -> type.equals(PATIENT));
    }

    /**
     * Returns the user's role. A Person can be a relative or a member of staff, and is taken for a relative. SMART puts
     * {@code fhirUser} only in the ID token, so the absence of the claim does not make the user the patient.
     *
     * @param launchPatient the token's {@code patient} claim
     * @param hasStaffScope whether the token has a scope that is not limited to one patient
     */
    CallerRole role(Optional<String> launchPatient, boolean hasStaffScope) {
        if (PRIVATE_PERSONS.contains(type)) {
            return launchPatient.isPresent() && patient().equals(launchPatient)
                    ? CallerRole.PATIENT
                    : CallerRole.GUARDIAN;
        }
        return launchPatient.isEmpty() || STAFF.contains(type) || hasStaffScope
                ? CallerRole.STAFF
                : CallerRole.UNIDENTIFIED;
    }
}

package health.countersign.lab.signin;

import health.countersign.domain.OrganizationId;
import health.countersign.domain.SiteId;
import java.util.List;
import java.util.Optional;

/** The access that a user has authorized, for which the token endpoint issues tokens. */
sealed interface Grant {
    /**
     * Access for the record page or the dashboard.
     *
     * @param patient the ID of the Patient as whom the user is signed in; empty for staff
     * @param site the organization's site for which the user works, if any
     */
    record PageGrant(OrganizationId organization, Optional<String> patient, Optional<SiteId> site) implements Grant {}

    /**
     * Access for a SMART app.
     *
     * @param scopes the granted scopes
     * @param patient the ID of the Patient in the launch context
     */
    record AppGrant(AppRequest request, List<String> scopes, Person user, Optional<String> patient) implements Grant {
        AppGrant withScopes(List<String> narrowed) {
            return new AppGrant(request, narrowed, user, patient);
        }
    }
}

package health.countersign.platform.http;

import health.countersign.domain.OrganizationId;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.auth.FhirPermissionExtent;
import health.countersign.platform.auth.SiteScopes;
import health.countersign.platform.auth.SmartScopeOperation;
import java.util.Collection;
import java.util.List;

/** The access checks for FHIR subscriptions, which the member service and the gateway both apply. */
public final class SubscriptionAccess {
    /** The scope for managing webhooks and FHIR subscriptions. */
    public static final String SCOPE = "subscriptions:write";

    private SubscriptionAccess() {}

    /** Fails with 403 unless the caller is a staff member or system of this organization, and has {@link #SCOPE}. */
    public static void requireSubscriber(Caller caller, OrganizationId self) {
        BearerAuthHandler.ownCaller(caller, self);
        if (!caller.isStaff()) {
            throw Problems.forbidden("Only staff and systems can use subscriptions.");
        }
        if (!caller.hasScope(SCOPE)) {
            throw Problems.forbidden("The access token does not have the required scope %s."
                    .formatted(caller.site().isPresent() ? SiteScopes.SUBSCRIBE : SCOPE));
        }
    }

    /** Returns whether the caller may search all resources of each type, for all patients. */
    public static boolean maySearch(Caller caller, Collection<String> types) {
        return types.stream()
                .allMatch(type -> caller.access(SmartScopeOperation.SEARCH, type) == FhirPermissionExtent.ALL);
    }

    /** Fails with 403 unless the caller may search all resources of each type, for all patients. */
    public static void requireSearch(Caller caller, Collection<String> types) {
        List<String> missing = types.stream()
                .filter(type -> !maySearch(caller, List.of(type)))
                .sorted()
                .toList();
        if (!missing.isEmpty()) {
            throw Problems.forbidden("This subscription requires a scope to search all resources of these types: "
                    + String.join(", ", missing) + ".");
        }
    }
}

package health.countersign.member.access;

import health.countersign.domain.CardId;
import health.countersign.member.profile.ProfileResource;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.http.Problems;
import health.countersign.rules.resource.Site;

/** Requires a scope of its own for the profile, which decides where claims go, and for the list of sites. */
public final class ProfileWriteGuard {
    private ProfileWriteGuard() {}

    /** Fails with 403 if the entry is the profile or a site, and the caller lacks {@link ApiScopes#PROFILE}. */
    public static void require(Caller caller, CardId card, String type, String id) {
        if (card.isDirectory()
                && (ProfileResource.isProfile(caller.organization(), type, id) || Site.isEntry(type, id))
                && !caller.hasScope(ApiScopes.PROFILE)) {
            throw Problems.forbidden("Writing the organization's profile or one of its sites requires the scope "
                    + ApiScopes.PROFILE + ".");
        }
    }
}

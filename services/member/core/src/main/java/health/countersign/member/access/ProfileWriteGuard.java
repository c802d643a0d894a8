package health.countersign.member.access;

import health.countersign.domain.CardId;
import health.countersign.member.profile.ProfileResource;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.http.Problems;

/** Requires a scope of its own for writing the organization's profile, because the profile decides where claims go. */
public final class ProfileWriteGuard {
    private ProfileWriteGuard() {}

    /** Fails with 403 if the entry is the profile, and the caller lacks {@link ApiScopes#PROFILE}. */
    public static void require(Caller caller, CardId card, String type, String id) {
        if (card.isDirectory()
                && ProfileResource.isProfile(caller.organization(), type, id)
                && !caller.hasScope(ApiScopes.PROFILE)) {
            throw Problems.forbidden(
                    "Writing the organization's profile requires the scope " + ApiScopes.PROFILE + ".");
        }
    }
}

package health.countersign.platform.auth;

import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The scopes of a site's token. The previous release ignores the claim {@value #CLAIM}, but refuses these scopes. */
public final class SiteScopes {
    /** The claim that names the caller's site within its organization. */
    public static final String CLAIM = "hosted_site";

    /** The scope for managing a site's FHIR subscriptions. */
    public static final String SUBSCRIBE = "site:subscribe";

    private static final Map<String, String> MEMBER_SCOPES =
            Map.of("site:read", "cards:read", "site:write", "cards:write", SUBSCRIBE, "subscriptions:write");

    /** The scopes of a site's staff. */
    public static final Set<String> STAFF = Set.of("site:read", "site:write");

    public static final Set<String> ALL = MEMBER_SCOPES.keySet();

    private SiteScopes() {}

    static Set<String> toMemberScopes(Set<String> scopes) {
        return scopes.stream().filter(ALL::contains).map(MEMBER_SCOPES::get).collect(Collectors.toSet());
    }
}

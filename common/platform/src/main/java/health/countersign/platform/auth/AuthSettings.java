package health.countersign.platform.auth;

import health.countersign.domain.OrganizationId;
import health.countersign.platform.settings.Default;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Settings that define which access tokens the service accepts.
 *
 * @param audience the required {@code aud} claim, which identifies this service or the APIs of its organization
 * @param issuers the trusted issuers, keyed by a name that the operator chooses
 * @param outbound how this service obtains its own tokens to call the services of other organizations
 * @param privacy {@code strict} or absent. It has no effect, but the settings files of release 0.5.0 contain it.
 * @param gateway the gateway to which a member service forwards requests about stored messages, with their tokens
 */
public record AuthSettings(
        String audience,
        Map<String, Issuer> issuers,
        Optional<PeerServiceCallSettings> outbound,
        Optional<String> privacy,
        GatewayLocation gateway) {
    public AuthSettings {
        issuers = Map.copyOf(issuers);
        if (privacy.filter(mode -> !mode.equals("strict")).isPresent()) {
            throw new IllegalArgumentException("must not set 'privacy' to anything but 'strict', because the mode"
                    + " 'legacy' has been removed. Prepare your clients as described in"
                    + " docs/upgrade.md#from-050, and then delete 'auth.privacy'");
        }
        if (issuers.isEmpty()) {
            throw new IllegalArgumentException("must have at least one issuer under 'issuers'");
        }
        if (issuers.values().stream().map(Issuer::issuer).distinct().count() < issuers.size()) {
            throw new IllegalArgumentException("must not list the same token issuer more than once");
        }
        if (issuers.values().stream().flatMap(issuer -> issuer.smart().stream()).count() > 1) {
            throw new IllegalArgumentException("can have 'smart' settings for only one issuer");
        }
    }

    /**
     * Returns these settings with the local issuer limited to the program's own organization, unless its entry names
     * organizations. The entry that release 0.5.0 generated names none.
     */
    public AuthSettings withDefaultOrganization(OrganizationId own) {
        Map<String, Issuer> limited = new HashMap<>(issuers);
        limited.replaceAll((name, issuer) -> issuer.withDefaultOrganization(own));
        return new AuthSettings(audience, limited, outbound, privacy, gateway);
    }

    /**
     * A trusted token issuer and the location of its keys. Keys from any other location are not trusted.
     *
     * @param issuer the exact value of the {@code iss} claim in the issuer's tokens
     * @param jwks the file with the issuer's public keys (RFC 7517); an alternative to {@code jwksUri}
     * @param jwksUri the URL of the issuer's public keys ({@code jwks_uri} in OpenID Connect Discovery)
     * @param organizations the organizations for which the issuer may issue tokens; an alternative to {@code
     *     organization}
     * @param organization if set, every token from this issuer is attributed to this organization
     * @param organizationClaim the claim that names the organization; ignored if {@code organization} is set
     * @param audience the {@code aud} claim to require from this issuer instead of the service's default. Set it for
     *     issuers that choose their own value, such as Microsoft Entra ID.
     * @param maxLifetime the maximum accepted lifetime of the issuer's tokens. For example, Entra ID tokens live for 60
     *     to 90 minutes.
     * @param smart the details of this issuer that the service publishes to SMART apps
     * @param scopeClaim the name of the only claim from which scopes are read. For per-user permissions with Entra ID,
     *     set it to {@code roles}, because all users of an application get the same {@code scp} claim.
     * @param subjectClaim the name of the claim that identifies the caller instead of {@code sub}. For Entra ID, set it
     *     to {@code oid}, because its {@code sub} differs for each application and cannot be looked up.
     */
    public record Issuer(
            String issuer,
            Optional<Path> jwks,
            Optional<URI> jwksUri,
            Set<OrganizationId> organizations,
            Optional<OrganizationId> organization,
            @Default("organization") String organizationClaim,
            Optional<String> audience,
            @Default("2h") Duration maxLifetime,
            Optional<SmartSettings> smart,
            Optional<String> scopeClaim,
            Optional<String> subjectClaim) {
        private static final Set<String> LOOPBACK_HOSTS = Set.of("localhost", "127.0.0.1", "[::1]");

        public Issuer {
            organizations = Set.copyOf(organizations);
            requireKeyLocation(jwks, jwksUri);
            if (organization.isPresent() && !organizations.isEmpty()) {
                throw new IllegalArgumentException("can have 'organization' or 'organizations', not both");
            }
            if (organization.isEmpty() && organizations.isEmpty() && !LocalTokenIssuer.USER_ISSUER.equals(issuer)) {
                throw new IllegalArgumentException("must set 'organization' to the organization that this issuer's"
                        + " tokens act for," + " or list under 'organizations' those that its tokens may name."
                        + " See docs/upgrade.md#from-050");
            }
        }

        /** Requires either a key file or a URL from which the keys cannot be altered in transit. */
        static void requireKeyLocation(Optional<Path> jwks, Optional<URI> jwksUri) {
            if (jwks.isPresent() == jwksUri.isPresent()) {
                throw new IllegalArgumentException(
                        "must set exactly one of 'jwks' (a key file) and 'jwks-uri' (a URL)");
            }
            if (jwksUri.filter(uri -> !isSafe(uri)).isPresent()) {
                throw new IllegalArgumentException(
                        "has an invalid 'jwks-uri': it must use https, or http for localhost only");
            }
        }

        private static boolean isSafe(URI uri) {
            return "https".equals(uri.getScheme())
                    || ("http".equals(uri.getScheme())
                            && uri.getHost() != null
                            && LOOPBACK_HOSTS.contains(uri.getHost()));
        }

        String keyLocation() {
            return jwks.map(Path::toString).or(() -> jwksUri.map(URI::toString)).orElseThrow();
        }

        /**
         * Returns the only organization for which this issuer may issue tokens. Returns empty unless there is exactly
         * one.
         */
        Optional<OrganizationId> soleOrganization() {
            return organization.or(() -> organizations.stream().findFirst().filter(first -> organizations.size() == 1));
        }

        /** Returns whether this entry names organizations. Only the local issuer's entry may omit them. */
        public boolean namesOrganizations() {
            return organization.isPresent() || !organizations.isEmpty();
        }

        boolean mayIssueFor(OrganizationId organization) {
            return organizations.contains(organization);
        }

        private Issuer withDefaultOrganization(OrganizationId own) {
            return namesOrganizations()
                    ? this
                    : new Issuer(
                            issuer,
                            jwks,
                            jwksUri,
                            Set.of(own),
                            organization,
                            organizationClaim,
                            audience,
                            maxLifetime,
                            smart,
                            scopeClaim,
                            subjectClaim);
        }
    }
}

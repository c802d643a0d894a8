package health.countersign.lab.signin;

import health.countersign.app.consortium.LocalKeyTokenIssuer;
import health.countersign.app.consortium.LocalTokenScopes;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.SiteId;
import health.countersign.lab.signin.Grant.PageGrant;
import health.countersign.platform.auth.LocalTokenIssuer;
import health.countersign.platform.auth.SiteScopes;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Issues the tokens of the record page and the dashboard. Their keys are in the consortium directory, so users stay
 * signed in across restarts.
 */
final class PageTokenIssuer {
    private final Vertx vertx;
    private final LocalKeyTokenIssuer tokens;
    private final SignInSecret secret;
    private final SignInAddresses addresses;
    private final PersonLookup people;

    PageTokenIssuer(
            Vertx vertx,
            LocalKeyTokenIssuer tokens,
            SignInSecret secret,
            SignInAddresses addresses,
            PersonLookup people) {
        this.vertx = vertx;
        this.tokens = tokens;
        this.secret = secret;
        this.addresses = addresses;
        this.people = people;
    }

    /** Returns the token response for a grant. */
    Future<JsonObject> issue(PageGrant grant) {
        Future<String> token = grant.patient()
                .map(patient -> patientToken(grant.organization(), patient))
                .orElseGet(() -> staffToken(grant));
        String user = userOf(grant).map(id -> id + ":").orElse("");
        return token.map(issued -> new JsonObject()
                .put("access_token", issued)
                .put("token_type", "Bearer")
                .put("expires_in", LocalTokenIssuer.TOKEN_LIFETIME.toSeconds())
                .put("refresh_token", user + secret.derive(purpose(grant))));
    }

    /** Returns the grant for which a refresh token was issued. */
    Optional<PageGrant> findByRefreshToken(String token) {
        int separator = token.indexOf(':');
        Optional<String> user = separator < 0 ? Optional.empty() : Optional.of(token.substring(0, separator));
        // A site's id contains a slash, which the id of a Patient cannot.
        Optional<SiteId> site = user.flatMap(SiteId::parse);
        return addresses.organizations().stream()
                .map(organization -> new PageGrant(organization, user.filter(_ -> site.isEmpty()), site))
                .filter(grant -> secret.matches(token.substring(separator + 1), purpose(grant)))
                .findFirst();
    }

    private static String purpose(PageGrant grant) {
        return "refresh " + grant.organization()
                + userOf(grant).map(id -> " " + id).orElse("");
    }

    private static Optional<String> userOf(PageGrant grant) {
        return grant.patient().or(() -> grant.site().map(SiteId::value));
    }

    private Future<String> staffToken(PageGrant grant) {
        Person user = Person.localUser();
        Map<String, String> claims = new HashMap<>(Map.of("name", user.name()));
        grant.site().ifPresent(site -> claims.put(SiteScopes.CLAIM, site.name()));
        Set<String> scopes = grant.site().isPresent() ? SiteScopes.STAFF : LocalTokenScopes.ALL;
        return vertx.executeBlocking(
                () -> tokens.withUserClaims(claims).token(grant.organization(), user.subject(), scopes));
    }

    /** Issues a patient's token even if the Patient cannot be read, because the page then explains the problem. */
    private Future<String> patientToken(OrganizationId organization, String patient) {
        String reference = "Patient/" + patient;
        return people.self(organization, patient)
                .map(Person::name)
                .otherwise(reference)
                .map(name -> tokens.withUserClaims(Map.of("name", name)))
                .compose(issuer -> vertx.executeBlocking(() -> issuer.patientToken(organization, patient)));
    }
}

package health.countersign.lab.signin;

import health.countersign.domain.OrganizationId;
import health.countersign.domain.SiteId;
import health.countersign.lab.signin.Grant.PageGrant;
import health.countersign.platform.http.Problems;
import io.vertx.core.http.Cookie;
import io.vertx.core.http.CookieSameSite;
import io.vertx.ext.web.RoutingContext;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Keeps a browser's session in cookies. The only way to start a session is to open a link that contains the provider's
 * key. The session lasts until the user signs out, and the most recent link determines as whom the pages sign in.
 */
final class BrowserSession {
    private static final String ORGANIZATION_SUFFIX = "-as";
    private static final String PATIENT_SUFFIX = "-patient";
    private static final String SITE_SUFFIX = "-site";
    private static final Duration LIFETIME = Duration.ofDays(365);
    private static final Pattern FHIR_ID = Pattern.compile("[A-Za-z0-9.-]{1,64}");

    private final SignInSecret secret;
    private final SignInAddresses addresses;
    private final String cookieName;

    BrowserSession(SignInSecret secret, SignInAddresses addresses) {
        this.secret = secret;
        this.addresses = addresses;
        this.cookieName = "countersign-" + secret.derive("cookie").substring(0, 8);
    }

    /** Returns a link that {@link #enter} accepts. */
    URI link(OrganizationId organization, Map<String, String> parameters) {
        Map<String, String> query = new HashMap<>(parameters);
        query.values().removeIf(String::isEmpty);
        query.put("key", secret.derive("enter"));
        return URI.create(BrowserResponses.withQuery(addresses.provider() + "/enter/" + organization.value(), query));
    }

    /** Starts a session, and redirects to the dashboard or to a record page. */
    void enter(RoutingContext context) {
        RequestParameters parameters = RequestParameters.of(context);
        OrganizationId organization =
                addresses.organizationNamed(context.pathParam("organization")).orElseThrow(Problems::notFound);
        if (!secret.matches(parameters.optional("key").orElse(""), "enter")) {
            refuse(context);
            return;
        }
        Optional<String> patient = parameters.optional("patient");
        if (!patient.stream().allMatch(FHIR_ID.asMatchPredicate())) {
            throw Problems.malformed("'patient' must be the ID of a Patient resource.");
        }
        Optional<String> site = parameters.optional("site");
        if (site.isPresent()
                && (patient.isPresent()
                        || SiteId.parse(organization + "/" + site.get()).isEmpty())) {
            throw Problems.malformed("'site' must be the ID of a site, and cannot be used with 'patient'.");
        }
        context.response()
                .addCookie(cookie("", secret.derive("browser")))
                .addCookie(cookie(ORGANIZATION_SUFFIX, organization.value()))
                .addCookie(cookie(PATIENT_SUFFIX, patient.orElse("")))
                .addCookie(cookie(SITE_SUFFIX, site.orElse("")));
        // The fragment makes the record page discard the token of the tab's previous user.
        String recordPage = "%s/record/%s#sign-in"
                .formatted(
                        addresses.service(organization),
                        parameters.optional("query").map(query -> "?" + query).orElse(""));
        boolean toDashboard = parameters.optional("page").equals(Optional.of("dashboard"));
        BrowserResponses.redirect(context, toDashboard ? addresses.dashboard() + "/" : recordPage);
    }

    /** Passes a request on to the next handler only if its browser has a session. */
    void requireSession(RoutingContext context) {
        if (secret.matches(read(context, "").orElse(""), "browser")) {
            context.next();
        } else {
            refuse(context);
        }
    }

    /** Returns the access that the session gives to the page at this address, or empty if it is not a known page. */
    Optional<PageGrant> grantFor(RoutingContext context, String page) {
        Optional<OrganizationId> entered = read(context, ORGANIZATION_SUFFIX).flatMap(addresses::organizationNamed);
        if (addresses.isDashboard(page)) {
            return entered.map(organization -> new PageGrant(organization, Optional.empty(), Optional.empty()));
        }
        Optional<String> patient = read(context, PATIENT_SUFFIX).filter(FHIR_ID.asMatchPredicate());
        Optional<SiteId> site =
                entered.flatMap(host -> read(context, SITE_SUFFIX).flatMap(name -> SiteId.parse(host + "/" + name)));
        return addresses
                .organizationAt(page, "/record/")
                .map(organization -> new PageGrant(
                        organization, patient, site.filter(id -> id.host().equals(organization))));
    }

    /** Ends the session (OpenID Connect RP-Initiated Logout 1.0). */
    void logout(RoutingContext context) {
        String page = RequestParameters.of(context)
                .optional("post_logout_redirect_uri")
                .filter(addresses::isPage)
                .orElseThrow(() -> Problems.malformed("'post_logout_redirect_uri' must be the address of this"
                        + " consortium's dashboard or of one of its record pages."));
        context.response().addCookie(cookie("", "").setMaxAge(0));
        BrowserResponses.redirect(context, page);
    }

    private Optional<String> read(RoutingContext context, String suffix) {
        return Optional.ofNullable(context.request().getCookie(cookieName + suffix))
                .map(Cookie::getValue);
    }

    private Cookie cookie(String suffix, String value) {
        return Cookie.cookie(cookieName + suffix, value)
                .setPath("/authorize")
                .setHttpOnly(true)
                .setSameSite(CookieSameSite.LAX)
                .setMaxAge(LIFETIME.toSeconds());
    }

    private static void refuse(RoutingContext context) {
        BrowserResponses.text(
                context, 403, "Open the link that 'countersign up' printed to sign in with this browser.");
    }
}

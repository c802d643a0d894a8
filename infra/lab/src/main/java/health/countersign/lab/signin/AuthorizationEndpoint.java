package health.countersign.lab.signin;

import health.countersign.domain.OrganizationId;
import health.countersign.lab.signin.AuthorizationCodes.AuthorizationCallback;
import health.countersign.lab.signin.Grant.PageGrant;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Handles authorization requests from a browser that has a session. The consortium's own pages get a code at once. A
 * SMART app gets a code after the user has allowed its request.
 */
final class AuthorizationEndpoint {
    private static final Duration APPROVAL_LIFETIME = Duration.ofMinutes(15);

    private final BrowserSession session;
    private final SignInAddresses addresses;
    private final SmartClients clients;
    private final AuthorizationCodes codes;
    private final PersonLookup people;
    private final ExpiringStore<Approval> approvals;

    AuthorizationEndpoint(
            BrowserSession session,
            SignInAddresses addresses,
            SmartClients clients,
            AuthorizationCodes codes,
            PersonLookup people,
            InstantSource clock) {
        this.session = session;
        this.addresses = addresses;
        this.clients = clients;
        this.codes = codes;
        this.people = people;
        this.approvals = new ExpiringStore<>(clock, APPROVAL_LIFETIME);
    }

    void mount(Router router) {
        router.route("/authorize*").handler(session::requireSession);
        router.get("/authorize").handler(showingErrors(this::authorize));
        router.post("/authorize/search").handler(showingErrors(this::search));
        router.post("/authorize/decision").handler(showingErrors(this::decide));
    }

    private void authorize(RoutingContext context) {
        RequestParameters parameters = RequestParameters.of(context);
        String redirectUri = parameters.required("redirect_uri");
        Optional<PageGrant> page = session.grantFor(context, redirectUri);
        if (page.isPresent()) {
            BrowserResponses.redirect(context, codes.issue(AuthorizationCallback.of(parameters), page.get()));
            return;
        }
        String client = parameters.optional("client_id").orElse("");
        if (!clients.allowsRedirect(client, redirectUri)) {
            throw new OAuthException(
                    "invalid_request",
                    ("The client '%s' is not registered with the redirect URI '%s'. To register an app on this machine,"
                                    + " start 'countersign up' with --smart-app CLIENT_ID=REDIRECT_URI.")
                            .formatted(client, redirectUri));
        }
        try {
            offer(context, AppRequest.of(parameters, addresses), "");
        } catch (OAuthException invalid) {
            reject(context, redirectUri, parameters.optional("state"), invalid);
        }
    }

    private void search(RoutingContext context) {
        RequestParameters form = RequestParameters.of(context);
        offer(context, findApproval(form).request(), form.optional("name").orElse(""));
    }

    private void offer(RoutingContext context, AppRequest request, String search) {
        OrganizationId organization = request.organization();
        Future<List<Person>> patients =
                request.needsPatient() ? people.patients(organization, search) : Future.succeededFuture(List.of());
        patients.compose(found -> people.practitioners(organization).map(staff -> new Approval(request, found, staff)))
                .onSuccess(approval -> ApprovalPage.send(context, approvals.add(approval), approval, search))
                .onFailure(failure -> BrowserResponses.text(
                        context,
                        502,
                        "Failed to list the people at %s: %s".formatted(organization.value(), failure.getMessage())));
    }

    private void decide(RoutingContext context) {
        RequestParameters form = RequestParameters.of(context);
        Approval approval = findApproval(form);
        AuthorizationCallback callback = approval.request().callback();
        if (form.required("decision").equals("allow")) {
            BrowserResponses.redirect(context, codes.issue(callback, approval.grant(form)));
        } else {
            OAuthException denied = new OAuthException("access_denied", "The user denied the request.");
            reject(context, callback.redirectUri(), Optional.of(callback.state()), denied);
        }
        approvals.take(form.required("approval"));
    }

    private Approval findApproval(RequestParameters form) {
        return approvals
                .find(form.required("approval"))
                .orElseThrow(() -> new OAuthException(
                        "invalid_request", "This request has expired or is already decided. Launch the app again."));
    }

    /** Reports an error to the app. Call this method only with a registered redirect URI. */
    private static void reject(
            RoutingContext context, String redirectUri, Optional<String> state, OAuthException error) {
        Map<String, String> response = new HashMap<>(error.parameters());
        state.ifPresent(value -> response.put("state", value));
        BrowserResponses.redirect(context, BrowserResponses.withQuery(redirectUri, response));
    }

    /** Wraps a handler so that the user sees the errors that cannot be reported to the client. */
    private static Handler<RoutingContext> showingErrors(Handler<RoutingContext> handler) {
        return context -> {
            try {
                handler.handle(context);
            } catch (OAuthException invalid) {
                BrowserResponses.text(context, 400, invalid.getMessage());
            }
        };
    }
}

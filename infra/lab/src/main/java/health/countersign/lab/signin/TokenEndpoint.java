package health.countersign.lab.signin;

import health.countersign.domain.OrganizationId;
import health.countersign.lab.signin.Grant.AppGrant;
import health.countersign.lab.signin.Grant.PageGrant;
import health.countersign.platform.auth.SmartScope;
import health.countersign.platform.http.ApiResponse;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** Handles token requests (RFC 6749, sections 4.1.3, 4.4 and 6). */
final class TokenEndpoint implements Handler<RoutingContext> {
    private static final Duration APP_REFRESH_LIFETIME = Duration.ofDays(1);

    private final SignInAddresses addresses;
    private final AuthorizationCodes codes;
    private final ClientAuthenticator clients;
    private final PageTokenIssuer pageTokens;
    private final AppTokenIssuer appTokens;
    private final ExpiringStore<AppGrant> appRefreshTokens;

    TokenEndpoint(
            SignInAddresses addresses,
            AuthorizationCodes codes,
            ClientAuthenticator clients,
            PageTokenIssuer pageTokens,
            AppTokenIssuer appTokens,
            InstantSource clock) {
        this.addresses = addresses;
        this.codes = codes;
        this.clients = clients;
        this.pageTokens = pageTokens;
        this.appTokens = appTokens;
        this.appRefreshTokens = new ExpiringStore<>(clock, APP_REFRESH_LIFETIME);
    }

    @Override
    public void handle(RoutingContext context) {
        context.response().putHeader("pragma", "no-cache");
        Future.succeededFuture(new RequestParameters(context.request().formAttributes()))
                .compose(form -> switch (form.required("grant_type")) {
                    case "authorization_code" -> redeemCode(context, form);
                    case "refresh_token" -> refresh(context, form);
                    case "client_credentials" -> authorizeBackend(context, form);
                    default ->
                        throw new OAuthException(
                                "unsupported_grant_type",
                                "'grant_type' must be authorization_code, refresh_token or client_credentials.");
                })
                .onSuccess(
                        response -> ApiResponse.json(200, response.toBuffer()).send(context))
                .onFailure(failure -> {
                    if (failure instanceof OAuthException invalid) {
                        ApiResponse.json(
                                        400,
                                        JsonObject.mapFrom(invalid.parameters()).toBuffer())
                                .send(context);
                    } else {
                        context.fail(failure);
                    }
                });
    }

    private Future<JsonObject> redeemCode(RoutingContext context, RequestParameters form) {
        Grant grant = codes.redeem(form);
        if (!(grant instanceof AppGrant app)) {
            return pageTokens.issue((PageGrant) grant);
        }
        clients.requireClient(app.request().client(), form, endpoint(context));
        boolean refreshable =
                app.scopes().contains("offline_access") || app.scopes().contains("online_access");
        return context.vertx()
                .executeBlocking(() -> appTokens.issueToApp(app))
                .map(response -> refreshable ? response.put("refresh_token", appRefreshTokens.add(app)) : response);
    }

    private Future<JsonObject> refresh(RoutingContext context, RequestParameters form) {
        String token = form.required("refresh_token");
        Optional<PageGrant> page = pageTokens.findByRefreshToken(token);
        if (page.isPresent()) {
            return pageTokens.issue(page.get());
        }
        AppGrant app = appRefreshTokens
                .find(token)
                .orElseThrow(() -> new OAuthException("invalid_grant", "The refresh token is unknown or expired."));
        clients.requireClient(app.request().client(), form, endpoint(context));
        List<String> scopes = form.optional("scope").isPresent() ? form.scopes() : app.scopes();
        if (!app.scopes().containsAll(scopes)) {
            throw new OAuthException("invalid_scope", "A refresh can request only scopes that the user has granted.");
        }
        return context.vertx().executeBlocking(() -> appTokens.issueToApp(app.withScopes(scopes)));
    }

    private Future<JsonObject> authorizeBackend(RoutingContext context, RequestParameters form) {
        String client = clients.authenticate(form, endpoint(context));
        OrganizationId organization = addresses
                .organizationNamed(context.pathParam("organization"))
                .orElseThrow(() -> new OAuthException(
                        "invalid_request", "Use the token endpoint in an organization's smart-configuration."));
        List<String> scopes = form.scopes();
        if (!scopes.stream()
                .allMatch(scope ->
                        scope.startsWith("system/") && SmartScope.parse(scope).isPresent())) {
            throw new OAuthException(
                    "invalid_scope", "A backend service can request only system/ scopes, such as system/*.read.");
        }
        return context.vertx().executeBlocking(() -> appTokens.issueToBackend(client, organization, scopes));
    }

    private String endpoint(RoutingContext context) {
        return addresses.provider() + context.request().path();
    }
}

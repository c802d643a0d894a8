package health.countersign.platform.http;

import health.countersign.domain.OrganizationId;
import health.countersign.domain.SiteId;
import health.countersign.platform.auth.Authenticator;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.auth.TokenException;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Admits requests with a valid {@code Authorization: Bearer} token and stores their caller in the routing context. */
public record BearerAuthHandler(Authenticator authenticator) implements Handler<RoutingContext> {
    private static final String KEY = BearerAuthHandler.class.getName();
    private static final String SCHEME = "Bearer ";
    private static final Logger LOG = LoggerFactory.getLogger(BearerAuthHandler.class);

    /** Returns the caller of a request that passed this handler. */
    public static Caller caller(RoutingContext context) {
        Caller caller = context.get(KEY);
        if (caller == null) {
            throw Problems.unauthenticated();
        }
        return caller;
    }

    /** Returns the caller's site, or empty if the request has no caller or its caller works for a member. */
    public static Optional<SiteId> site(RoutingContext context) {
        return Optional.ofNullable(context.<Caller>get(KEY)).flatMap(Caller::site);
    }

    /** Replaces the caller with {@link Caller#withinSite}. */
    public static void enterSite(RoutingContext context) {
        setCaller(context, caller(context).withinSite());
    }

    /** Returns the caller, or fails with 403 if the caller lacks this scope. */
    public static Caller caller(RoutingContext context, String scope) {
        Caller caller = caller(context);
        if (!caller.hasScope(scope)) {
            throw Problems.forbidden("The access token does not have the required scope " + scope + ".");
        }
        return caller;
    }

    /** Fails with 403 unless the verified token of the request was issued to a person. */
    public static void requirePerson(RoutingContext context) {
        Caller caller = caller(context);
        if (!Authenticator.isForPerson(token(context))) {
            throw new ProblemException(
                    403,
                    "person-required",
                    "Token does not name a person",
                    "This request must be made by a person, but the access token was issued to the application '%s'."
                                    .formatted(caller.subject())
                            + " Sign in with a personal account.");
        }
    }

    /** Returns the token of a request that passed this handler. */
    static String token(RoutingContext context) {
        return context.request()
                .getHeader("authorization")
                .substring(SCHEME.length())
                .strip();
    }

    static void setCaller(RoutingContext context, Caller caller) {
        context.put(KEY, caller);
    }

    @Override
    public void handle(RoutingContext context) {
        admit(context, authenticator::authenticate);
    }

    /** Passes a request on to the next handler if the verifier accepts its bearer token, and fails it otherwise. */
    public static void admit(RoutingContext context, Function<String, Future<Caller>> verifier) {
        String header = context.request().getHeader("authorization");
        if (header == null || !header.regionMatches(true, 0, SCHEME, 0, SCHEME.length())) {
            context.fail(Problems.unauthenticated());
            return;
        }
        verifier.apply(header.substring(SCHEME.length()).strip())
                .onSuccess(caller -> {
                    setCaller(context, caller);
                    context.next();
                })
                .onFailure(failure -> {
                    Object reason = failure instanceof TokenException token ? token.reason() : failure.getClass();
                    LOG.atInfo()
                            .addKeyValue("traceId", TraceId.of(context))
                            .addKeyValue("reason", reason)
                            .log("rejected a token");
                    context.fail(problem(reason));
                });
    }

    private static ProblemException problem(Object reason) {
        if (reason == TokenException.Reason.ID_TOKEN) {
            return Problems.unauthenticated("Expected an access token, but received an ID token or similar."
                    + " Request an access token from the identity provider.");
        }
        if (reason == TokenException.Reason.SUBJECT) {
            return Problems.unauthenticated("The access token lacks the claim that identifies its user."
                    + " Ask your administrator to check the issuer setting subject-claim.");
        }
        if (reason == TokenException.Reason.KEYS_AWAY) {
            return Problems.unavailable(
                    "The identity provider that issued the token cannot be reached. Try again later.");
        }
        if (reason == TokenException.Reason.TOO_MANY) {
            return Problems.unavailable("The client has sent too many JWTs that have not expired yet."
                    + " Try again later, and issue JWTs with a shorter lifetime.");
        }
        return reason == TokenException.Reason.LEFT
                ? Problems.forbidden("The organization in the access token is no longer a member of the consortium.")
                : Problems.unauthenticated();
    }

    /** Returns the caller, or fails with 403 if the caller lacks this scope or belongs to another organization. */
    public static Caller ownCaller(RoutingContext context, String scope, OrganizationId self) {
        return ownCaller(caller(context, scope), self);
    }

    public static Caller ownCaller(Caller caller, OrganizationId self) {
        if (!caller.organization().equals(self)) {
            throw Problems.forbidden("Only callers that belong to " + self + " may use this service.");
        }
        return caller;
    }
}

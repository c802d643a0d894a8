package health.countersign.platform.http;

import health.countersign.platform.auth.Authenticator;
import health.countersign.platform.auth.Caller;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Recognizes a patient whose token names her by two different ids, in the claims {@code fhirUser} and {@code patient}.
 * The token alone makes such a caller a guardian. Mount this handler after {@link BearerAuthHandler}.
 *
 * @param isSamePerson finds out whether two Patient ids belong to one person
 */
public record SamePatientHandler(BiFunction<String, String, Future<Boolean>> isSamePerson)
        implements Handler<RoutingContext> {

    @Override
    public void handle(RoutingContext context) {
        Caller caller = BearerAuthHandler.caller(context);
        Optional<String> user = caller.isGuardian() && caller.patients().size() == 1
                ? Authenticator.userPatient(BearerAuthHandler.token(context))
                : Optional.empty();
        if (user.isEmpty()) {
            context.next();
            return;
        }
        String patient = caller.patients().iterator().next();
        isSamePerson
                .apply(user.get(), patient)
                .onSuccess(isSame -> {
                    BearerAuthHandler.setCaller(context, isSame ? caller.asPatient(patient) : caller);
                    context.next();
                })
                .onFailure(context::fail);
    }
}

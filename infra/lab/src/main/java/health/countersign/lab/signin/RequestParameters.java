package health.countersign.lab.signin;

import io.vertx.core.MultiMap;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The query parameters and form fields of a request. An empty value counts as absent (RFC 6749, section 3.1). */
record RequestParameters(MultiMap values) {
    static RequestParameters of(RoutingContext context) {
        return new RequestParameters(context.request().params());
    }

    Optional<String> optional(String name) {
        return Optional.ofNullable(values.get(name)).filter(value -> !value.isEmpty());
    }

    /** Returns a parameter, or throws {@link OAuthException} if it is absent. */
    String required(String name) {
        return optional(name)
                .orElseThrow(
                        () -> new OAuthException("invalid_request", "The parameter '%s' is missing.".formatted(name)));
    }

    /** Returns the requested scopes, in their order and without duplicates. */
    List<String> scopes() {
        return Stream.of(required("scope").strip().split("\\s+", -1)).distinct().toList();
    }
}

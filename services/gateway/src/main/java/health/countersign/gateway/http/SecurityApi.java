package health.countersign.gateway.http;

import health.countersign.domain.OrganizationId;
import health.countersign.gateway.hl7v2.EndpointSettings;
import health.countersign.gateway.hl7v2.feed.FeedSettings;
import health.countersign.gateway.hl7v2.feed.ReceiverAddress;
import health.countersign.network.Loopback;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.operations.SecurityCheck;
import io.vertx.ext.web.Router;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Handles {@code GET /v1/security}, which reports whether MLLP connections to other machines are protected. */
public record SecurityApi(OrganizationId self, Map<String, EndpointSettings> mllp, Map<String, FeedSettings> feeds) {
    /** Adds the route. Call it after mounting the handler that checks tokens. */
    public void mount(Router router) {
        router.get("/v1/security").handler(context -> {
            BearerAuthHandler.ownCaller(context, "cards:read", self);
            context.json(check());
        });
    }

    SecurityCheck check() {
        Set<String> missing = new TreeSet<>();
        mllp.forEach((name, endpoint) -> {
            missingForListener(endpoint).ifPresent(keys -> missing.add(keys + " under 'mllp." + name + "'"));
            if (endpoint.applicationAcks().filter(SecurityApi::isExposed).isPresent()) {
                missing.add("'tls' under 'mllp." + name + ".application-acks'");
            }
        });
        feeds.forEach((name, feed) -> {
            if (isExposed(feed.address())) {
                missing.add("'tls' under 'feeds." + name + "'");
            }
        });
        return missing.isEmpty()
                ? SecurityCheck.ok(
                        SecurityCheck.MLLP,
                        "MLLP stays on the gateway's machine, or uses TLS and authenticates senders.")
                : SecurityCheck.unsafe(
                        SecurityCheck.MLLP,
                        "Other machines can read or forge HL7 v2 messages. In the gateway's settings, set "
                                + String.join("; ", missing) + ".");
    }

    private static Optional<String> missingForListener(EndpointSettings endpoint) {
        if (Loopback.contains(endpoint.host()) || endpoint.tls().clientCa().isPresent()) {
            return Optional.empty();
        }
        return Optional.of(
                endpoint.tls().certificate().isPresent() ? "'client-ca'" : "'certificate', 'key' and 'client-ca'");
    }

    private static boolean isExposed(ReceiverAddress receiver) {
        return !receiver.tls() && !Loopback.contains(receiver.host());
    }
}

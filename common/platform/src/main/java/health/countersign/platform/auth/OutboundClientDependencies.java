package health.countersign.platform.auth;

import java.time.InstantSource;

/** The settings, registry of member URLs and clock that a service needs to call the services of other organizations. */
public record OutboundClientDependencies(
        OutboundSettings settings, MemberEndpointRegistry endpoints, InstantSource clock) {}

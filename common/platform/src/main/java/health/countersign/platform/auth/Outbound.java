package health.countersign.platform.auth;

import java.time.InstantSource;

/** All that a service needs to call those of other organizations. */
public record Outbound(OutboundSettings settings, Contacts contacts, InstantSource clock) {}

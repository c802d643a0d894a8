package health.countersign.platform.auth;

/** Selects whether a service enforces the privacy rules that would reject requests that earlier releases accepted. */
public enum PrivacyMode {
    /** All privacy rules are enforced. Newly generated settings select this mode. */
    STRICT,
    /** Requests that earlier releases accepted are still accepted. The service logs a warning at startup. */
    LEGACY
}

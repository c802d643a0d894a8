package health.countersign.platform.auth;

import health.countersign.platform.settings.Settings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Builds the settings of a service that trusts one issuer, whose keys are in a file. */
public final class SingleIssuerSettingsFactory {
    /** The organizations for which tests issue tokens. Some are not members of the test's consortium. */
    public static final List<String> ORGANIZATIONS = List.of(
            "hospital-a",
            "hospital-b",
            "clinic",
            "billing-office",
            "insurer",
            "rival-office",
            "rival-insurer",
            "lab",
            "stranger",
            "riverside",
            "st-mary",
            "lakeside",
            "meridian",
            "northstar",
            "hilltop");

    private SingleIssuerSettingsFactory() {}

    public static AuthSettings auth(String audience, String issuer, Path jwks) {
        Map<String, Object> pinned = Map.of("issuer", issuer, "jwks", jwks.toString(), "organizations", ORGANIZATIONS);
        return Settings.of(AuthSettings.class, Map.of("audience", audience, "issuers", Map.of("local", pinned)));
    }
}

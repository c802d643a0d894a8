package health.countersign.gateway.x12;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/** Escapes and URL-encodes values for search requests to the organization's service. */
public final class FhirSearchEncoder {
    private FhirSearchEncoder() {}

    /** Escapes a value for use in a FHIR search. */
    public static String escape(String value) {
        return value.replaceAll("[\\\\,|$]", "\\\\$0");
    }

    public static String parameter(String name, Object value) {
        return name + "=" + URLEncoder.encode(value.toString(), StandardCharsets.UTF_8);
    }
}

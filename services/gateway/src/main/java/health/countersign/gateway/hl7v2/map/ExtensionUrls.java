package health.countersign.gateway.hl7v2.map;

/** The URLs of the extensions that inbound messages write and outbound feeds read. */
public final class ExtensionUrls {
    /** The HL7 v2 name of a Coding's system, if that system has no known URI. */
    public static final String LOCAL_SYSTEM = "https://countersign.health/hl7v2-coding-system";

    /** The relevant clinical information (OBR-13) of a DiagnosticReport. */
    public static final String CLINICAL_INFORMATION = "https://countersign.health/clinical-information";

    private ExtensionUrls() {}
}

package health.countersign.platform.auth;

/** The resources to which a token grants a FHIR permission, in increasing order: none, those of one patient, or all. */
public enum FhirAccessLevel {
    NONE,

    /** Only the resources in the compartment of the token's patient. */
    PATIENT,

    ALL
}

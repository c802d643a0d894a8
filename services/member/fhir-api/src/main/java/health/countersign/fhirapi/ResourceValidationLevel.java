package health.countersign.fhirapi;

/** How thoroughly the resources that clients write are validated. */
public enum ResourceValidationLevel {
    /** Checks the structure of each type: fields, lists, value formats and required codes. */
    STRUCTURE,
    /** Also checks the invariants and codes of the FHIR base definitions, using HAPI's validator. */
    BASE
}

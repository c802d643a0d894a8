package health.countersign.fhir.identity;

/** The certainty with which two Patient resources describe the same person. */
public enum IdentityGrade {
    /** The evidence is sufficient to put both Patients on one card without manual review. */
    SAME,
    /** The Patients may be the same person, but this needs manual review. */
    POSSIBLY_SAME,
    /** The demographics conflict, or nothing suggests that the Patients are the same person. */
    DIFFERENT
}

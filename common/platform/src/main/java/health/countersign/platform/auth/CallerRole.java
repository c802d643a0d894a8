package health.countersign.platform.auth;

/** The relation of a token's user to the records that the token reaches. */
public enum CallerRole {
    /** A user or a system of an organization. */
    STAFF,

    /** The patient herself, whom the token names as its user. */
    PATIENT,

    /** A person who acts for patients. */
    GUARDIAN,

    /**
     * The user of an app that was launched for one patient, if the token does not identify that user. The user may have
     * any of the other roles, and therefore has the limits of staff and those of a guardian.
     */
    UNIDENTIFIED
}

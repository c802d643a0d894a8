package health.countersign.app.consortium;

/** What an organization runs, in the order of their blocks of ports on one machine. */
public enum ProgramKind {
    /** Its own service: medical, billing or insurance. */
    SERVICE,
    NOTIFICATION,
    VALIDATOR
}

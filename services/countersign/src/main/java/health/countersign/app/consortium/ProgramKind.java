package health.countersign.app.consortium;

/**
 * The kinds of program that an organization runs. On a single machine, each kind gets a range of ports, in the order of
 * these constants.
 */
public enum ProgramKind {
    /** The organization's own service: medical, billing or insurance. */
    SERVICE,
    NOTIFICATION,
    VALIDATOR
}

package health.countersign.app.consortium;

/**
 * The kinds of program that an organization runs. On a single machine, each kind gets its own range of ports. The
 * ranges are assigned in the order of these constants.
 */
public enum ProgramKind {
    /** The organization's own service: medical, billing or insurance. */
    SERVICE,
    NOTIFICATION,
    VALIDATOR
}

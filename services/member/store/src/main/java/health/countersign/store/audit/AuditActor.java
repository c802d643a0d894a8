package health.countersign.store.audit;

import java.util.Locale;

/** The capacity in which the subject of an audit log entry acted. */
public enum AuditActor {
    /** A user or a system of an organization. */
    STAFF,
    PATIENT,
    GUARDIAN,

    /** The organization's service, which generated a change without a caller's request. */
    SERVICE;

    /** Returns the name that the database and the APIs use. */
    public String wire() {
        return name().toLowerCase(Locale.ROOT);
    }
}

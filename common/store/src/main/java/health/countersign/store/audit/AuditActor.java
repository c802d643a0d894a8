package health.countersign.store.audit;

import java.util.Locale;

/** The capacity in which the person in an audit log entry acted. */
public enum AuditActor {
    /** A user or a system of an organization. */
    STAFF,
    PATIENT,
    GUARDIAN;

    /** Returns the name that the database and the APIs use. */
    public String wire() {
        return name().toLowerCase(Locale.ROOT);
    }
}

package health.countersign.server;

/** The extent to which a key service protects an organization's keys. */
enum KeyCustody {
    /** The current signing keys are files. */
    FILES,
    /** The current signing keys are in a key service, but a wrapping key or the database's keys are not encrypted. */
    SIGNING_ONLY,
    /** The current keys refer to a key service, but a transit key is missing or unsafe, or no service is set. */
    INVALID,
    /** The key service is unavailable, so its keys cannot be checked. */
    UNKNOWN,
    /** The key service holds or protects all keys in use. */
    KEY_SERVICE
}

package health.countersign.member.access;

/** The token scopes of the REST API. */
public final class ApiScopes {
    /** The scope for reading cards and proposals. */
    public static final String READ = "cards:read";

    /** The scope for submitting changes. */
    public static final String WRITE = "cards:write";

    /**
     * The scope for requesting citations. A citation consists of selected fields of an entry, with proof that the entry
     * was committed.
     */
    public static final String CITE = "citations:read";

    /** The scope for finding out who has read a patient's card. Callers make this request on the patient's behalf. */
    public static final String READS = "reads:read";

    /** The scope for proposing and approving erasures. No other scope includes it. */
    public static final String ERASE = "cards:erase";

    /** The scope with which a person requests emergency access to a card, or searches for a card in an emergency. */
    public static final String REQUEST_EMERGENCY = "emergency:request";

    /** The scope for searching the audit log and for reviewing emergencies. No other scope includes it. */
    public static final String AUDIT = "audit:read";

    /** The scope with which another organization's service requests emergency access to a card. */
    public static final String EMERGENCY = "emergencies:write";

    /** The scope with which another provider's service looks up its patient, and asks to be admitted to her cards. */
    public static final String ADMISSIONS = "admissions:write";

    /** The scope with which another organization's service fetches encrypted attachment files. */
    public static final String ATTACHMENTS = "attachments:read";

    /** The scope for writing the organization's profile, which decides where claims go. No other scope includes it. */
    public static final String PROFILE = "profile:write";

    private ApiScopes() {}
}

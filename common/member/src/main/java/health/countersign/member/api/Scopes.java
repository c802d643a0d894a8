package health.countersign.member.api;

/** The token scopes of the REST API. */
public final class Scopes {
    /** Allows reading cards and proposals. */
    public static final String READ = "cards:read";

    /** Allows submitting changes. */
    public static final String WRITE = "cards:write";

    /** Allows requesting citations. */
    public static final String CITE = "citations:read";

    /** Allows asking, on a patient's behalf, who read the patient's card. */
    public static final String READS = "reads:read";

    /** Allows proposing and approving erasures. No other scope includes it. */
    public static final String ERASE = "cards:erase";

    /** Allows the service of another organization to request emergency access to a card. */
    public static final String EMERGENCY = "emergencies:write";

    /** Allows the service of another organization to fetch the encrypted files of attachments. */
    public static final String ATTACHMENTS = "attachments:read";

    private Scopes() {}
}

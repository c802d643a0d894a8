package health.countersign.platform.operations;

/**
 * The outcome of one security check of an installation.
 *
 * @param check the stable name of the check
 * @param result {@code ok}, {@code unsafe} or {@code unknown}
 * @param detail the finding and its remedy, without secrets
 */
public record SecurityCheck(String check, String result, String detail) {
    /** The name of the check that the gateway performs, and that its member service passes on. */
    public static final String MLLP = "mllp-tls";

    private static final String OK = "ok";

    public static SecurityCheck ok(String check, String detail) {
        return new SecurityCheck(check, OK, detail);
    }

    public static SecurityCheck unsafe(String check, String detail) {
        return new SecurityCheck(check, "unsafe", detail);
    }

    public static SecurityCheck unknown(String check, String detail) {
        return new SecurityCheck(check, "unknown", detail);
    }

    /** Returns whether the check was possible and found nothing unsafe. */
    public boolean passed() {
        return OK.equals(result);
    }
}

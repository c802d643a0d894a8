package health.countersign.gateway.hl7v2.wire;

/** A message cannot be taken, for a reason that its answer names. */
public final class UnusableException extends RuntimeException {
    private final transient Finding finding;

    public UnusableException(Finding.Code code, String place, String text) {
        super(text, null, false, false);
        this.finding = new Finding(code, place, text);
    }

    public Finding finding() {
        return finding;
    }
}

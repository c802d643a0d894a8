package health.countersign.fhir;

/** Signals that a patch cannot be applied. The message never echoes a value from the patch or the resource. */
public final class PatchException extends RuntimeException {
    private final boolean malformed;

    private PatchException(boolean malformed, String message) {
        super(message, null, false, false);
        this.malformed = malformed;
    }

    /** Creates an exception for a patch that is invalid for any resource. */
    static PatchException malformed(String message) {
        return new PatchException(true, message);
    }

    /** Creates an exception for a patch that does not apply to this resource. */
    static PatchException notApplicable(String message) {
        return new PatchException(false, message);
    }

    /** Returns a copy whose message names the failing operation by its zero-based index. */
    PatchException atOperation(int operation) {
        return new PatchException(malformed, "Patch operation at index " + operation + ": " + getMessage());
    }

    /** Returns whether the patch is invalid regardless of the resource. */
    public boolean isMalformed() {
        return malformed;
    }
}

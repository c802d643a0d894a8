package health.countersign.faults.invariant;

/** A violation of an invariant: the invariant's id and a description of the finding. */
public record Violation(String invariant, String message) {
    /** Returns a human-readable line. */
    public String line() {
        return invariant + ": " + message;
    }
}

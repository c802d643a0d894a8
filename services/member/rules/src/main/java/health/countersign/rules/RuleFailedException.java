package health.countersign.rules;

/**
 * Signals that a review rule threw an exception instead of reporting findings. The cause's message may quote patient
 * data.
 */
public final class RuleFailedException extends RuntimeException {
    private final String rule;

    RuleFailedException(String rule, RuntimeException cause) {
        super("the review rule " + rule + " failed", cause);
        this.rule = rule;
    }

    /** Returns the code of the rule. */
    public String rule() {
        return rule;
    }
}

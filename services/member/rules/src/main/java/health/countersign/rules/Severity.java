package health.countersign.rules;

/** The severity of a review rule, which determines whether the organization refuses a change that violates the rule. */
public enum Severity {
    /** The organization refuses the change and gives the defect as the reason. */
    REFUSE,
    /** The organization approves the change and attaches the defect as a non-blocking remark. */
    REMARK
}

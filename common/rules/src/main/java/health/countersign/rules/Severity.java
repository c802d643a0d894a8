package health.countersign.rules;

/** Whether a defect that a review rule finds makes the organization refuse the change. */
public enum Severity {
    /** The organization refuses the change and gives the defect as the reason. */
    REFUSE,
    /** The organization approves the change and attaches the defect as a non-blocking remark. */
    REMARK
}

package health.countersign.chart.reading;

/** The attention that a result or an allergy needs, in descending order. */
public enum Severity {
    CRITICAL,
    ABNORMAL,
    /** Not flagged. This does not mean that a result is known to be normal. */
    NONE
}

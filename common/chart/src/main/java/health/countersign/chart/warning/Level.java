package health.countersign.chart.warning;

import java.util.Locale;

/** The urgency of a {@link ClinicalWarning}, in descending order. */
public enum Level {
    CRITICAL,
    WARNING,
    INFO;

    /** Returns the name that APIs use, such as {@code critical}. */
    public String code() {
        return name().toLowerCase(Locale.ROOT);
    }
}

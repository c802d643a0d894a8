package health.countersign.chart.warning;

import java.util.Locale;

/** The check that produced a {@link ClinicalWarning}. */
public enum WarningKind {
    ALLERGY,
    DUPLICATE_MEDICATION,
    DUPLICATE_TEST,
    IMPOSSIBLE_QUANTITY,
    EMERGENCY_VITAL_SIGN,
    /** A check was not possible, so the lack of a warning means nothing. */
    NOT_CHECKED;

    /** Returns the name that APIs use, such as {@code duplicate-medication}. */
    public String code() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}

package health.countersign.gateway.delivery;

import health.countersign.chart.warning.WarningKind;
import health.countersign.gateway.journal.MessageWarning;

/** The fixed notes that stand for a message's clinical warnings in the journal and in lists. */
public final class ClinicalWarningNote {
    /** The start of each note, and of each warning that replaces one. */
    public static final String PREFIX = "clinical-warning: ";

    /** The note that puts a message on the work list. */
    public static final MessageWarning WARNING = MessageWarning.attention(
            PREFIX + "An order or a vital sign had a warning at delivery. Open the message to see it.");

    /** The note for mere information, and for a check that was not possible. */
    public static final MessageWarning NOTICE = MessageWarning.routine(
            PREFIX + "An order or a vital sign had a notice at delivery. Open the message to see it.");

    private ClinicalWarningNote() {}

    /**
     * Returns whether a person should look at a warning. An incomplete record does not count, because it would put
     * every order of its patient on the work list.
     *
     * @param isUrgent whether the warning's level is above {@code info}
     */
    static boolean needsAttention(String kind, boolean isUrgent) {
        return isUrgent && !kind.equals(WarningKind.NOT_CHECKED.code());
    }
}
